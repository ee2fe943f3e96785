/** Runs a pasted Compose file, and asks who it is for. */
import { useRef, useState } from 'preact/hooks';
import { get } from '../api';
import { common } from '../common.lang';
import { opens } from '../probe';
import { link, onwards } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import { ask, Button, Card, Field } from '../ui';
import { apps } from './apps.lang';
import { containers } from './containers.lang';
import { create, type Audience } from './creation';
import { Decision, useCheck } from './decision';
import { enable } from './needs';
import { Refusals } from './stackfiles';

const EXAMPLE = `services:
  web:
    image: nginx:stable
    ports:
      - "8080:80"
    restart: unless-stopped
`;

/** A private app needs a way in: by name from this device, or else on the home network. */
async function requireProxy() {
  const proxy = await get<{ url: string; home?: string }>('/v1/modules/web/certificate').catch(
    () => undefined,
  );
  if (!proxy?.home && !(proxy && (await opens(proxy.url))))
    await enable('web', { home: { enabled: true } });
}

export function NewStack({ swarm }: { swarm: boolean }) {
  const t = containers();
  const name = useRef<HTMLInputElement>(null);
  const [text, setText] = useState(EXAMPLE);
  const [shared, share] = useState(false);
  const [wanted, setWanted] = useState<Audience>('household');
  const admin = useMay('admin');
  const words = apps();
  const decision = useCheck();
  const files = { 'compose.yaml': text };
  const check = async () =>
    name.current!.reportValidity()
      ? decision.check(name.current!.value, files, shared)
      : Promise.resolve(undefined);
  const make = async () => {
    const go = onwards();
    const answers = await check();
    if (!answers) return;
    const { not_private, not_private_said, has_site } = decision.last.current!;
    const audience = not_private ? 'everybody' : wanted;
    const why = words.cannotBePrivate(said(not_private ?? '', not_private_said));
    if (audience !== wanted && !(await ask(words.whoFor, why, words.openAnyway))) return;
    if (audience !== 'everybody' && has_site && admin) await requireProxy();
    const job = await create('/v1/stacks', {
      name: name.current!.value,
      files,
      audience,
      ...answers,
      ...(shared && { swarm: true }),
    });
    if (job) go('stacks', 'of', job.object);
  };
  return (
    <Card title={t.make} wide>
      <Field label={t.stackName}>
        <input ref={name} required pattern="[a-z0-9][a-z0-9_\-]{0,62}" autocapitalize="none" />
      </Field>
      <Field label={t.files}>
        <textarea
          class="code"
          rows={16}
          spellcheck={false}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      <Field
        label={words.whoFor}
        hint={wanted === 'everybody' ? words.everybodyHow : words.privateStack}
      >
        <select
          value={wanted}
          onChange={(event) => setWanted(event.currentTarget.value as Audience)}
        >
          {Object.entries(words.audiences).map(([value, word]) => (
            <option value={value}>{word}</option>
          ))}
        </select>
      </Field>
      {swarm && (
        <label class="tick">
          <input
            type="checkbox"
            checked={shared}
            onChange={(event) => share(event.currentTarget.checked)}
          />
          {t.inSwarm}
        </label>
      )}
      <Refusals found={decision.plan?.refusals} files={files} />
      <Decision {...decision} />
      <div class="row end">
        <a class="button" href={link('stacks')}>
          {common().cancel}
        </a>
        <Button onClick={check}>{t.check}</Button>
        <Button kind="primary" onClick={make}>
          {t.saveStack}
        </Button>
      </div>
    </Card>
  );
}
