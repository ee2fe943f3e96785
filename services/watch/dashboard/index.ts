import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.WatchPanel),
  alone: true,
  questions: ['watchers', 'to'],
  announces: (service) => service.type === 'watch-request',
} satisfies Room;
