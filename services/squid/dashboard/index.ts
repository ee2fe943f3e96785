import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.SquidPanel),
  questions: ['port', 'disk_mb', 'who'],
} satisfies Room;
