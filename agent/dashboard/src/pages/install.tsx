/** Installs an app. It asks who the app is for; all that has a default is under Advanced. */
import { useRef, useState } from 'preact/hooks';
import { path } from '../api';
import { plain } from '../plain';
import { useOpens, useOwnUrl } from '../probe';
import { onwards } from '../router';
import { useMay } from '../session';
import type { App } from '../types';
import { Button, Card, Field } from '../ui';
import { Way } from '../ui/way';
import { AppControl, AppWarnings, filledIn } from './appform';
import { apps } from './apps.lang';
import { create, type Audience } from './creation';
import { Allowance } from './decision';
import { enable } from './needs';

/** `catalogue` is where it was found: what is on a stick may be of another. */
export function Install({ app, catalogue }: { app: App; catalogue: string }) {
  const t = apps();
  const form = useRef<HTMLFormElement>(null);
  const name = useRef<HTMLInputElement>(null);
  const advanced = useRef<HTMLDetailsElement>(null);
  const [allow, setAllow] = useState<string[]>([]);
  const hasSite = app.announces.some(({ port, path }) => path && /^[A-Z]/.test(port));
  // Its port is closed only if this device was seen to open names.
  const opensNames = useOpens(useOwnUrl(hasSite && app.door)) === true;
  const [wantsDoor, setByDoor] = useState(true);
  const admin = useMay('admin');
  const lacksHttps = app.needs_https && !opensNames;
  const asksWho = hasSite && (opensNames || app.home || admin);
  const isAsked = (field: App['fields'][number]) => field.required && field.type !== 'secret';
  const install = async (audience: Audience) => {
    const go = onwards();
    if (advanced.current!.querySelector(':invalid')) advanced.current!.open = true;
    if (!form.current!.reportValidity()) return;
    const values = filledIn(form.current!, app.fields);
    // The node moves a default port that is taken, but refuses a chosen one.
    for (const { name, type, default: usual } of app.fields)
      if (type === 'port' && values[name] === usual) delete values[name];
    if (audience !== 'everybody' && !opensNames && !app.home)
      await enable('web', { home: { enabled: true } });
    const job = await create(path`/v1/apps/${app.id}/install`, {
      catalogue,
      ...(name.current!.value ? { name: name.current!.value } : {}),
      values,
      audience,
      by_door: opensNames && wantsDoor,
      ...(allow.length ? { allow } : {}),
    });
    if (job) go('stacks', 'of', job.object);
  };
  const choice = (audience: Audience, word: string, first = false) => (
    <Button
      {...(first ? { kind: 'primary' } : {})}
      disabled={!app.fits}
      onClick={() => install(audience)}
    >
      {word}
    </Button>
  );
  if (lacksHttps)
    return (
      <Card title={t.install}>
        <AppWarnings warnings={app.warnings} />
        <p>{t.httpsFirst}</p>
        <p class="spaced">
          <Way to={['start', 'names']} word={t.setUpHttps} />
        </p>
      </Card>
    );
  return (
    <Card title={t.install}>
      <AppWarnings warnings={app.warnings} />
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        {app.fields.filter(isAsked).map((field) => (
          <AppControl field={field} key={field.name} />
        ))}
        <Allowance asks={app.asks} allowed={allow} change={setAllow} />
        {asksWho ? (
          <fieldset class="audience">
            <legend>{t.whoFor}</legend>
            {choice('household', t.forFamily, true)}
            {choice('me', t.forMe)}
            <p class="dim">{opensNames ? t.privateByName : t.privateAtHome}</p>
            {choice('everybody', t.forEverybody)}
            <p class="dim">{t.everybodyHow}</p>
          </fieldset>
        ) : (
          choice('everybody', app.announces.length ? t.forEverybody : t.install, true)
        )}
        {app.node_login !== undefined && <p>{app.node_login ? t.nodeLogin : t.ownLogin}</p>}
        {app.notes.map((note) => (
          <p class="dim" key={note}>
            {plain(note)}
          </p>
        ))}
        <details ref={advanced} class="spaced">
          <summary>{t.advanced}</summary>
          {app.fields
            .filter((field) => !isAsked(field))
            .map((field) => (
              <AppControl field={field} key={field.name} />
            ))}
          <Field label={t.stackName}>
            <input ref={name} pattern="[a-z0-9][a-z0-9_\-]{0,62}" placeholder={app.id} />
          </Field>
          {opensNames && (
            <>
              <label class="tick field">
                <input
                  type="checkbox"
                  checked={wantsDoor}
                  onChange={(event) => setByDoor(event.currentTarget.checked)}
                />
                {t.byDoor}
              </label>
              <p class="dim">{t.byDoorHint}</p>
            </>
          )}
        </details>
      </form>
    </Card>
  );
}
