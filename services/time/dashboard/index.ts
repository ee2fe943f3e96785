import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.TimePanel),
  alone: true,
} satisfies Room;
