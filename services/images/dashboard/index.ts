import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.ImagesPanel),
  questions: ['share', 'room', 'rate', 'hours'],
  announces: ({ id }) => id === 'apt-cacher-ng',
} satisfies Room;
