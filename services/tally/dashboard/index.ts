import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.TallyPanel),
  alone: true,
} satisfies Room;
