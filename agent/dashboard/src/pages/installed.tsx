/** Installed apps and stacks; on the page of one, how to get in and who else can find it. */
import { call, path } from '../api';
import { plain } from '../plain';
import { link, type Place } from '../router';
import { useMay } from '../session';
import type { Installed } from '../types';
import { ask, BelowHead, Button, Icon } from '../ui';
import { Entrance, hostAndPort, useInstalled, webAddress } from './myapps';
import { services } from './services.lang';
import { Stacks } from './stacks';

export function InstalledPage({ place }: { place: Place }) {
  const [, tab, name] = place.parts;
  const below = tab === 'of' && name ? <Access name={name} key={name} /> : null;
  return (
    <BelowHead.Provider value={below}>
      <Stacks place={place} />
    </BelowHead.Provider>
  );
}

function Access({ name }: { name: string }) {
  const live = useInstalled();
  const operator = useMay('operator');
  const app = live.value?.installed.find((one) => one.name === name);
  if (!app || !(app.url || app.address || app.login || app.service)) return null;
  return (
    <div class="access row">
      <Entrance app={app} />
      {operator && <Sharing app={app} reload={live.reload} />}
    </div>
  );
}

/** Shares an app with the community, or keeps it to the node. */
function Sharing({ app, reload }: { app: Installed; reload: () => Promise<void> }) {
  const t = services();
  const { service, shared } = app;
  const title = plain(app.title);
  const url = webAddress(app.url);
  if (service === undefined) {
    const port = url && (url.port || (url.protocol === 'https:' ? '443' : '80'));
    const about = new URLSearchParams({ name: title, port: port ?? '', path: url?.pathname ?? '' });
    if (!url && app.address) {
      about.set('port', hostAndPort(app.address).replace(/.*:/, ''));
      about.set('scheme', app.address.startsWith('udp:') ? 'udp' : 'tcp');
    }
    return url || app.address ? (
      <a class="button" href={`${link('services', 'share')}?${about}`}>
        <Icon name="share" />
        {t.shareIt}
      </a>
    ) : null;
  }
  const stop = async () => {
    if (await ask(t.stopSharing, t.stopSharingLoses(title), t.stopSharing)) {
      await call('DELETE', path`/v1/announcements/${service}`);
      await reload();
    }
  };
  const share = async () => {
    await call('POST', path`/v1/announcements/${service}/share`, {});
    await reload();
  };
  return shared ? (
    <Button onClick={stop}>{t.stopSharing}</Button>
  ) : (
    <Button icon="share" onClick={share}>
      {t.shareIt}
    </Button>
  );
}
