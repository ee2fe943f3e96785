/** Links to apps, and to what a phone or a television needs for them. */
import type { ComponentChildren } from 'preact';
import { call } from './api';
import { overview } from './pages/overview.lang';
import type { OwnSites } from './types';

/** A link to the home network holds no secret: a press fetches a code that signs in there once. */
export function AppLink(props: {
  url: URL;
  class?: string;
  onOpen?: () => unknown;
  children: ComponentChildren;
}) {
  const shown = new URL(props.url);
  const handsOver = shown.pathname.startsWith('/.cloudy/') && shown.searchParams.has('pass');
  if (handsOver) shown.searchParams.delete('pass');
  const press = async (event: Event) => {
    props.onOpen?.();
    // Browsers open a tab only during the press.
    const tab = handsOver && window.open();
    if (!tab) return;
    event.preventDefault();
    tab.opener = null;
    const code = await freshCode().catch(() => undefined);
    tab.location.replace(code ? `${shown.href}&pass=${code}` : shown.href);
  };
  return (
    <a
      class={props.class}
      href={shown.href}
      target="_blank"
      rel="noopener noreferrer"
      onClick={press}
    >
      {props.children}
    </a>
  );
}

/** A code is for the device, so that of any site will do. */
async function freshCode() {
  const { sites } = await call<OwnSites>('GET', '/v1/whoami/sites');
  return sites.map(({ direct }) => /&pass=([\w-]+)$/.exec(direct ?? '')?.[1]).find(Boolean);
}

/** Nothing unless `way` leads through the reverse proxy, which has that page. */
export function ConnectLink(props: { way: URL; byName: boolean; class: string }) {
  const url = new URL(props.way);
  if (!props.byName && url.pathname !== '/.cloudy/open') return null;
  url.pathname = '/.cloudy/connect';
  return (
    <AppLink url={url} class={props.class}>
      {overview().connect}
    </AppLink>
  );
}

/** Single sign-on works only at an app's name. */
export function OwnAccount(props: {
  app: { own_account: boolean; single_sign_on: boolean };
  byName: boolean;
}) {
  const { own_account, single_sign_on } = props.app;
  return own_account || (single_sign_on && !props.byName) ? (
    <small>{overview().ownAccount}</small>
  ) : null;
}
