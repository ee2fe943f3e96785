import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.WebPanel),
  questions: ['trusted', 'domain', 'certificates'],
} satisfies Room;
