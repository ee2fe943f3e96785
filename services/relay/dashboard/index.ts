import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.RelayPanel),
  questions: ['address', 'monthly', 'port'],
} satisfies Room;
