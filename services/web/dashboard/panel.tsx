/** The front door: which names there are, and the padlock that one person gives to all nodes. */
import { useState } from 'preact/hooks';
import { language } from 'cloudy/i18n';
import { type Live, ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { useOpens } from 'cloudy/probe';
import { useMay } from 'cloudy/session';
import { Await, Card, Empty, Fold, Icon, State } from 'cloudy/ui';
import { Picture } from 'cloudy/ui/tile';
import { CommunityDomain } from './domain';
import { Outside } from './outside';
import { FirstRoot, OtherRoot } from './roots';
import { type Made, Root, Sign } from './signing';
import { ThisDevice } from './device';
import { device } from './device.lang';
import { web } from './web.lang';

const BASE = '/v1/modules/web';
const CHANGES = ofModule('web');

interface Certificate {
  label: string;
  zone: string;
  unconfirmed_root?: string;
  url: string;
  root?: string;
  ends?: string;
}

interface Site {
  id: string;
  title: string;
  url: string;
  at: string;
  stack?: string;
  around?: boolean;
}

export function WebPanel() {
  const t = web();
  const admin = useMay('admin');
  // A root that was just made signs the first nodes without being chosen; it is gone with the page.
  const [made, setMade] = useState<Made>();
  const certificate = useLive<Certificate>(`${BASE}/certificate`, CHANGES);
  // Who has a padlock needs another root once in twenty years.
  const Frame = certificate.value?.ends && !made ? Fold : Card;
  return (
    <>
      {admin && certificate.value?.unconfirmed_root && (
        <FirstRoot root={certificate.value.unconfirmed_root} />
      )}
      <Sites /> <Padlock live={certificate} />
      {admin && certificate.value?.root && <OtherRoot own={certificate.value.root} />}
      <CommunityDomain />
      <Outside />
      {admin && (
        <Frame title={t.root}>
          <Root signs={!certificate.value?.ends} made={made} keep={setMade} />
        </Frame>
      )}
      {admin && <Sign made={made} />}
    </>
  );
}

function Padlock({ live }: { live: Live<Certificate> }) {
  const t = web();
  const works = useOpens(live.value?.url);
  const date = (time: string) =>
    new Intl.DateTimeFormat(language(), { dateStyle: 'long' }).format(new Date(time));
  return (
    <Card title={t.padlock}>
      <Await live={live}>
        {({ label, zone, ends, url }) => (
          <>
            <p>{ends ? t.signed(`${label}.${zone}`, date(ends)) : t.bare(`${label}.${zone}`)}</p>
            {url.startsWith('https:') && <ThisDevice url={url} works={works} />}
          </>
        )}
      </Await>
    </Card>
  );
}

function Sites() {
  const t = web();
  const live = useLive<{ sites: Site[] }>(`${BASE}/sites`, CHANGES);
  return (
    <Card title={t.sites} kind="most">
      <Await live={live}>
        {({ sites }) =>
          sites.length === 0 ? (
            <Empty title={t.noSites} />
          ) : (
            <ul class="list">
              {sites.map((site) => (
                <li key={site.id}>
                  <Picture name={site.stack ?? site.id} title={site.title} />
                  <span class="grow">
                    <a href={site.url}>{plain(site.title)}</a>
                    <small>
                      {new URL(site.url).hostname}
                      {site.around && `, ${t.around(site.at)}`}
                    </small>
                  </span>
                  {site.url.startsWith('https:') && <Opens url={site.url} />}
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}

function Opens({ url }: { url: string }) {
  const works = useOpens(url);
  if (works === undefined) return null;
  return works ? (
    <span class="state ok" role="img" aria-label={device().works}>
      <Icon name="check" />
    </span>
  ) : (
    <State state="warning" word={device().notHere} />
  );
}
