/** Which ports of a private stack stay open to the network, without the box's login. */
import { useRef } from 'preact/hooks';
import { path } from 'cloudy/api';
import { begin, useWorkOn } from 'cloudy/jobs';
import { useLive } from 'cloudy/live';
import { useMay } from 'cloudy/session';
import type { StackPortList } from 'cloudy/types';
import { Button } from 'cloudy/ui';
import { access } from './access.lang';

/** `beforeClosing` throws if closing them would lock the visitor out. */
export function Ports({
  stack,
  beforeClosing,
}: {
  stack: string;
  beforeClosing: () => Promise<unknown>;
}) {
  const t = access();
  const at = path`/v1/stacks/${stack}/ports`;
  const { value } = useLive<StackPortList>(at, ['container', 'job']);
  const admin = useMay('admin');
  const busy = useWorkOn(stack).length > 0;
  const form = useRef<HTMLFormElement>(null);
  const ports = value?.ports.filter(({ state }) => state !== 'loopback') ?? [];
  if (!value?.restricted || ports.length === 0) return null;
  const exposed = ports.filter(({ state }) => state === 'exposed').map(({ port }) => port);
  const save = async () => {
    await beforeClosing();
    await begin('POST', at, { close: ['all'], open: new FormData(form.current!).getAll('open') });
  };
  return (
    <details class="spaced" open={ports.some(({ state }) => state !== 'closed')}>
      <summary>{t.ports}</summary>
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        {exposed.length > 0 && !value.pending && (
          <p class="remedy">{t.exposed(exposed.join(', '))}</p>
        )}
        <p class="dim">{t.portsHint}</p>
        {ports.map(({ port, service, state }) => (
          <div key={port + state}>
            <label class="tick">
              <input
                type="checkbox"
                name="open"
                value={port}
                disabled={!admin}
                defaultChecked={state === 'exception'}
              />
              {port === 'host' ? t.keepHost(service) : t.keepOpen(port, service)}
            </label>
          </div>
        ))}
        {admin && (
          <Button type="submit" disabled={busy} onClick={save}>
            {t.savePorts}
          </Button>
        )}
      </form>
    </details>
  );
}
