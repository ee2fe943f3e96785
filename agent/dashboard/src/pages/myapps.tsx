/** What is installed here, as tiles that open it. */
import { useState } from 'preact/hooks';
import rooms from 'rooms:index.ts';
import { call, path } from '../api';
import { AppLink, ConnectLink, OwnAccount } from '../applink';
import { common } from '../common.lang';
import { language } from '../i18n';
import { type Live, useLive } from '../live';
import { plain } from '../plain';
import { useOpens } from '../probe';
import { link } from '../router';
import { useMay } from '../session';
import type { AppLoginField as Part, Installed, Module } from '../types';
import { Await, Button, Copy, Empty, Icon, wordOf } from '../ui';
import { Picture } from '../ui/tile';
import { overview } from './overview.lang';

type All = { installed: Installed[] };

export function useInstalled(): Live<All> {
  return useLive<All>(`/v1/installed?lang=${language()}`, ['container', 'job', 'service']);
}

export function MyApps({ installed, modules }: { installed: Live<All>; modules: Module[] }) {
  const t = overview();
  const own = modules.flatMap(({ id, enabled }) => {
    const page = Object.hasOwn(rooms, id) ? rooms[id]!.page : undefined;
    return enabled && page && !page.technical ? [{ id, title: page.title() }] : [];
  });
  return (
    <Await live={installed}>
      {({ installed }) =>
        installed.length + own.length === 0 ? (
          <Empty title={t.appsNone}>{t.appsNoneHow}</Empty>
        ) : (
          <ul class="apps">
            {installed.map((app) => (
              <App key={app.name} app={app} />
            ))}
            {own.map(({ id, title }) => (
              <li key={id}>
                <a href={link('modules', id)}>
                  <Picture name={id} title={title} />
                  {title}
                </a>
              </li>
            ))}
          </ul>
        )
      }
    </Await>
  );
}

/** A press opens it; one that cannot be opened leads to its page. */
function App({ app }: { app: Installed }) {
  const title = plain(app.title);
  const { url: way, needsSetup } = useWay(app);
  const url = app.state === 'ok' && way;
  const byName = isByName(way, app.by_name);
  const face = (
    <>
      <Picture name={app.name} title={title} src={app.icon} />
      {title}
      {app.state !== 'ok' && <small>{stateWord(app)}</small>}
      {app.state === 'ok' && <OwnAccount app={app} byName={byName} />}
      {app.state === 'ok' && needsSetup && <small>{overview().setUpDevice}</small>}
      {app.state === 'ok' && app.address && <Address text={hostAndPort(app.address)} />}
    </>
  );
  return (
    <li class={app.state === 'ok' ? '' : 'off'}>
      {url ? (
        <AppLink url={url}>{face}</AppLink>
      ) : (
        <a href={link('stacks', 'of', app.name)}>{face}</a>
      )}
      {url && <ConnectLink way={url} byName={byName} class="connect" />}
    </li>
  );
}

/** Whether a link leads to a site's HTTPS name. */
export function isByName(way: URL | undefined, name: string | undefined): boolean {
  return way?.protocol === 'https:' && way.origin === webAddress(name)?.origin;
}

/** Nobody has stopped an app whose installation failed. */
export function stateWord(app: Pick<Installed, 'state' | 'install_failed'>): string {
  return app.install_failed ? overview().notInstalled : wordOf(app.state);
}

/** A tile is narrow: the line breaks between numbers, never inside one. */
function Address({ text }: { text: string }) {
  return <small>{text.split(/(?=[.:])/).map((part) => [part, <wbr />])}</small>;
}

/** An address that a browser may be sent to; nothing but http and https. */
export function webAddress(text: string | undefined): URL | undefined {
  try {
    const url = new URL(text ?? '');
    return url.protocol === 'http:' || url.protocol === 'https:' ? url : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Where to open something: by name where that leads there for sure, since this page came by the same
 * door, or where there is no other way.
 */
export function wayTo(url: string | undefined, byName: string | undefined): URL | undefined {
  const named = webAddress(byName);
  const isNear = named?.hostname.endsWith(`.${location.hostname}`);
  return isNear ? named : (webAddress(url) ?? named);
}

/** The link to an app that works on this device; none if its name is the only way and does not. */
function useWay(app: Installed): { url: URL | undefined; needsSetup: boolean } {
  const named = webAddress(app.by_name);
  const works = useOpens(app.state === 'ok' ? named?.origin : undefined);
  const home = webAddress(app.home_link);
  if (works || home) return { url: works ? named : home, needsSetup: false };
  if (works !== false) return { url: wayTo(app.url, app.by_name), needsSetup: false };
  const direct = webAddress(app.url);
  return { url: direct?.host === named?.host ? undefined : direct, needsSetup: true };
}

/** What people type into a game or another program. */
export function hostAndPort(address: string): string {
  return address.split('/')[2] ?? address;
}

/** How one gets into an app: the button, the address, and the name and password if one may. */
export function Entrance({ app }: { app: Installed }) {
  const { url, needsSetup } = useWay(app);
  const operator = useMay('operator');
  return (
    <>
      {url && (
        <>
          <AppLink class="button primary" url={url}>
            <Icon name="open" /> {common().open}
          </AppLink>
          <span class="dim clip">
            {url.href === app.home_link && app.home
              ? `${url.hostname}:${new URL(app.home).port}`
              : url.host}
          </span>
          <ConnectLink way={url} byName={isByName(url, app.by_name)} class="button" />
        </>
      )}
      {!url && app.home && (
        <span class="dim">
          {overview().onlyAtHome} <code>{app.home}</code>
        </span>
      )}
      {needsSetup && (
        <a class="button" href={link('modules', 'web')}>
          {overview().setUpDevice}
        </a>
      )}
      {!url && app.address && (
        <span>
          <code>{hostAndPort(app.address)}</code> <Copy text={hostAndPort(app.address)} />
        </span>
      )}
      {operator && app.login && <Login name={app.name} />}
    </>
  );
}

/** Name and password of an app, fetched when they are asked for: the node writes down by whom. */
export function Login({ name, all }: { name: string; all?: [show: string, hide: string] }) {
  const t = overview();
  const [parts, show] = useState<Part[]>();
  const fetch = async () => {
    const body = { lang: language(), all: all !== undefined };
    const { login } = await call<{ login: Part[] }>(
      'POST',
      path`/v1/installed/${name}/login`,
      body,
    );
    show(login);
  };
  return (
    <>
      <Button icon="key" onClick={() => (parts ? show(undefined) : fetch())}>
        {(all ?? [t.login, t.hideLogin])[parts ? 1 : 0]}
      </Button>
      {parts && (
        <dl class="facts login-details">
          {parts.length === 0 && <p>{t.noLogin}</p>}
          {parts.map((part) => (
            <div key={part.name}>
              <dt>{part.label}</dt>
              <dd>
                <code class="wrap">{part.value}</code> <Copy text={part.value} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}
