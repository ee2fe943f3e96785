/** What only a box without neighbours can do: accept an invitation, and take another name. */
import { useRef, useState } from 'preact/hooks';
import { call, get, Problem } from '../api';
import { poll } from '../poll';
import type { Agent } from '../types';
import { ask, Button, Card, Field, toast } from '../ui';
import { lone } from './lone.lang';

const LOOKS = 120;

/** Waits through the restart, until the node is as wanted; tells whether it came to that. */
const becomes = (wanted: (node: Agent) => boolean) =>
  poll(LOOKS, () => get<Agent>('/v1/agent').then(wanted, () => false));

export function Join({ joined }: { joined?: () => unknown }) {
  const t = lone();
  const form = useRef<HTMLFormElement>(null);
  const [taken, setTaken] = useState(false);
  const [waits, setWaits] = useState(false);
  const join = async () => {
    if (!form.current!.reportValidity()) return;
    try {
      await call('POST', '/v1/agent/join', Object.fromEntries(new FormData(form.current!)));
    } catch (error) {
      if (error instanceof Problem && error.said?.code === 'join-name-taken') setTaken(true);
      throw error;
    }
    setWaits(true);
    const met = await becomes((node) => node.members.alive > 1);
    setWaits(false);
    if (!met) throw taken ? t.away : t.silent;
    toast(t.joined);
    await joined?.();
  };
  return (
    <Card title={t.have}>
      <form ref={form} class="flow" onSubmit={(event) => event.preventDefault()}>
        <p class="dim">
          {t.how} {t.seen}
        </p>
        <Field label={t.invitation} hint={t.paste}>
          <input
            name="invitation"
            required
            autocomplete="off"
            autocapitalize="none"
            spellcheck={false}
          />
        </Field>
        {taken && (
          <Field label={t.name} hint={t.loses}>
            <input name="name" required maxLength={63} />
          </Field>
        )}
        <div class="row">
          <Button kind="primary" type="submit" onClick={join}>
            {t.join}
          </Button>
          <span role="status">{waits && t.joining}</span>
        </div>
      </form>
    </Card>
  );
}

export async function rename(typed: string) {
  const t = lone();
  if (!(await ask(t.rename, `${t.stays} ${t.loses}`, t.rename))) return;
  const { name } = await call<{ name: string }>('POST', '/v1/agent/rename', { name: typed });
  if (!(await becomes((node) => node.name === name))) throw t.away;
  toast(t.renamed(name));
}
