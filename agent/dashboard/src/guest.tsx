/** All that a guest or a tenant sees: their apps and their account. It asks nothing about the node. */
import { useEffect } from 'preact/hooks';
import { call } from './api';
import { app } from './app.lang';
import { AppLink, ConnectLink, OwnAccount } from './applink';
import { LanguageChoice, ThemeChoice } from './choices';
import type { Frame } from './frame';
import { language } from './i18n';
import { Jobs } from './jobs';
import { useLive } from './live';
import { isByName, webAddress } from './pages/myapps';
import { overview } from './pages/overview.lang';
import { Me } from './pages/people';
import { people } from './pages/people.lang';
import { MailMissing } from './pages/profile';
import { TenantPages } from './pages/tenant';
import { plain } from './plain';
import { useOpens } from './probe';
import { usePlace } from './router';
import { usePerson } from './session';
import { SignOut } from './signout';
import type { OwnSites } from './types';
import { Await, Empty, Icon, Page } from './ui';
import { Picture } from './ui/tile';

export const GuestFrame: typeof Frame = ({ changeLanguage, leave }) => {
  const t = people();
  const { parts } = usePlace();
  const isAccount = parts[0] === 'people';
  const { tenant: isTenant, role } = usePerson();
  return (
    <>
      <header class="top">
        <a class="brand" href="#/">
          Cloudy
        </a>
        <nav id="menu" aria-label={app().menu}>
          <a href="#/" aria-current={isAccount ? undefined : 'page'}>
            <Icon name="overview" />
            {t.myApps}
          </a>
          <a href="#/people/me" aria-current={isAccount ? 'page' : undefined}>
            <Icon name="person" />
            {t.me}
          </a>
          {role !== 'guest' && role !== 'tenant' && (
            <a href={location.pathname}>
              <Icon name="menu" />
              {t.wholeBox}
            </a>
          )}
        </nav>
        {isTenant && <Jobs />}
        <SignOut leave={leave} />
      </header>
      <main id="main" class="page">
        {isTenant && !isAccount ? (
          <TenantPages parts={parts} sites={<Sites />} />
        ) : (
          <Page title={isAccount ? t.me : t.myApps}>
            {isAccount ? <Me /> : <Sites />}
            {!isAccount && <MailMissing />}
          </Page>
        )}
      </main>
      <footer class="choices">
        <LanguageChoice change={changeLanguage} />
        <ThemeChoice />
      </footer>
    </>
  );
};

/** The reverse proxy has the family's page; this list is for tenants, and for the node's own port. */
function Sites() {
  const t = people();
  const live = useLive<OwnSites>('/v1/whoami/sites');
  const { tenant } = usePerson();
  const byProxy = live.value?.sites.some(({ url }) =>
    webAddress(url)?.host.endsWith(`.${location.host}`),
  );
  useEffect(() => {
    if (byProxy && !tenant) location.replace('/.cloudy/apps');
  }, [byProxy, tenant]);
  return (
    <Await live={live}>
      {({ sites, opened_app }) =>
        sites.length === 0 ? (
          <Empty title={t.noApps}>{t.noAppsHow}</Empty>
        ) : (
          <ul class="apps">
            {sites.map((site) => (
              <Site key={site.url} site={site} isFirst={!opened_app} />
            ))}
          </ul>
        )
      }
    </Await>
  );
}

/** By name where that works on this device, else by address, else to the steps for the device. */
function Site({ site, isFirst }: { site: OwnSites['sites'][number]; isFirst: boolean }) {
  const { title, url, direct, icon } = site;
  const works = useOpens(url === direct ? undefined : url);
  const way = webAddress(works ? url : (direct ?? (works === false ? undefined : url)));
  // Behind a login, the node sees for itself who opens an app.
  const tells = isFirst && way && !way.pathname.startsWith('/.cloudy/') && (works || direct);
  const byName = url !== direct && isByName(way, url);
  return (
    <li>
      <AppLink
        url={way ?? new URL(`http://${location.hostname}/${language()}`)}
        onOpen={() => tells && call('POST', '/v1/whoami/opened-app').catch(() => undefined)}
      >
        <Picture name={title} title={plain(title)} src={icon} />
        {plain(title)}
        <OwnAccount app={site} byName={byName} />
        {!way && <small>{overview().setUpDevice}</small>}
      </AppLink>
      {way && <ConnectLink way={way} byName={byName} class="connect" />}
    </li>
  );
}
