import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.StandInPanel),
  waiting: () => import('./waiting'),
  announces: (service) => service.type.startsWith('standin'),
} satisfies Room;
