import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.RelayPanel),
  waiting: () => import('./waiting'),
  questions: ['address', 'monthly', 'port'],
} satisfies Room;
