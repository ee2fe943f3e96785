import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.GraphsPanel),
  alone: true,
  questions: ['interval'],
} satisfies Room;
