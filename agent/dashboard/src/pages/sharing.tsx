import { call, path } from '../api';
import { plain } from '../plain';
import { link } from '../router';
import type { Installed } from '../types';
import { ask, Button, Icon } from '../ui';
import { hostAndPort, webAddress } from './myapps';
import { services } from './services.lang';

/** Shares an app with the community, or keeps it to the node. */
export function Sharing({ app, reload }: { app: Installed; reload: () => Promise<void> }) {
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
