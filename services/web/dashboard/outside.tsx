/** The sites that people open from the Internet, and the neighbours who lead them here. */
import { useRef, useState } from 'preact/hooks';
import { call, get } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import { Await, Button, Card, Failure, Field, State } from 'cloudy/ui';
import { outside } from './outside.lang';

const BASE = '/v1/modules/web';
const CHANGES = [...ofModule('web'), 'service'];

interface Name {
  name: string;
  site?: string;
  led_by: string[];
  ends?: string;
}

interface Told {
  names: Name[];
  relays: { node: string; address: string; asked: boolean }[];
}

interface Site {
  id: string;
  title: string;
  allow?: object;
}

interface Settings {
  names?: Record<string, string>;
  login?: string | undefined;
  relays?: string[];
}

async function change(to: (before: Settings) => Settings) {
  const config = await get<{ outside?: Settings }>(`${BASE}/config`);
  await call('PUT', `${BASE}/config`, {
    ...config,
    outside: { ...config.outside, ...to(config.outside ?? {}) },
  });
}

export function Outside() {
  const t = outside();
  const admin = useMay('admin');
  const live = useLive<Told>(`${BASE}/outside`, CHANGES);
  const sites = useLive<{ sites: Site[] }>(`${BASE}/sites`, CHANGES).value?.sites ?? [];
  const off = async (site: string) => {
    await change(({ names }) => ({
      names: Object.fromEntries(Object.entries(names ?? {}).filter(([id]) => id !== site)),
    }));
    await live.reload();
  };
  return (
    <Card title={t.title}>
      <p class="dim">{t.lead}</p>
      <Await live={live}>
        {(told) => {
          const asked = told.relays.filter((one) => one.asked);
          const word = (one: Name) =>
            asked.length > 0 && one.led_by.length === 0
              ? t.waits
              : one.ends
                ? t.ready
                : t.uncertified;
          const closed = sites.filter((site) => !told.names.some((one) => one.site === site.id));
          return (
            <>
              <ul class="list">
                {told.names.map((one) => (
                  <li key={one.name}>
                    <span class="grow row">
                      <a href={`https://${one.name}/`}>{one.name}</a>
                      <State state={word(one) === t.ready ? 'ok' : 'waiting'} word={word(one)} />
                      {sites.some((site) => site.id === one.site && !site.allow) && (
                        <span class="dim">{t.everybody}</span>
                      )}
                    </span>
                    {admin && one.site && <Button onClick={() => off(one.site!)}>{t.off}</Button>}
                  </li>
                ))}
              </ul>
              {told.names.length > 0 && asked.length > 0 && (
                <p>{t.point(asked.map((one) => plain(one.address || one.node)).join(', '))}</p>
              )}
              {admin && closed.length > 0 && (
                <Opening told={told} sites={closed} done={live.reload} />
              )}
            </>
          );
        }}
      </Await>
    </Card>
  );
}

function Opening({ told, sites, done }: { told: Told; sites: Site[]; done: () => Promise<void> }) {
  const t = outside();
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState<unknown>();
  const open = async () => {
    if (!form.current!.reportValidity()) return;
    const typed = new FormData(form.current!);
    const text = (name: string) => String(typed.get(name)).trim();
    setError(undefined);
    await change(({ names, login, relays }) => ({
      names: { ...names, [text('site')]: text('name') },
      login: text('login') || login,
      // One that is away just now has no box to tick.
      relays: [
        ...(relays ?? []).filter((node) => !told.relays.some((one) => one.node === node)),
        ...typed.getAll('relay').map(String),
      ],
    })).then(done, setError);
  };
  return (
    <details>
      <summary>{t.open}</summary>
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Field label={t.site}>
          <select name="site">
            {sites.map((site) => (
              <option key={site.id} value={site.id}>
                {plain(site.title)}
              </option>
            ))}
          </select>
        </Field>
        <Field label={t.name} hint={t.nameHint}>
          <input name="name" required autocapitalize="none" spellcheck={false} />
        </Field>
        <Field label={t.login} hint={t.loginHint}>
          <input
            name="login"
            autocapitalize="none"
            spellcheck={false}
            defaultValue={told.names.find((one) => !one.site)?.name ?? ''}
          />
        </Field>
        {told.relays.map((one, place) => (
          <label class="tick field" key={one.node}>
            <input
              type="checkbox"
              name="relay"
              value={one.node}
              defaultChecked={one.asked || (place === 0 && told.names.length === 0)}
            />
            {t.by(plain(one.node))}
          </label>
        ))}
        {told.relays.length === 0 && <p>{t.none}</p>}
        <p class="dim">{t.terms}</p>
        {error !== undefined && <Failure error={error} />}
        <Button kind="primary" type="submit" onClick={open}>
          {t.open}
        </Button>
      </form>
    </details>
  );
}
