import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.SyncthingPanel),
  questions: ['paths', 'global_discovery', 'relays'],
  uses: ({ type }) => (type === 'syncthing' ? 'Syncthing' : undefined),
} satisfies Room;
