import { texts } from 'cloudy/i18n';
import type { Room } from 'cloudy/rooms';

export default {
  page: { title: texts('Folder sync', 'Carpetes sincronitzades', 'Carpetas sincronizadas') },
  panel: () => import('./panel').then((it) => it.SyncthingPanel),
  waiting: () => import('./waiting'),
  uses: ({ type }) => (type === 'syncthing' ? 'Syncthing' : undefined),
} satisfies Room;
