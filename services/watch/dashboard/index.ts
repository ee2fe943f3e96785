import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.WatchPanel),
  waiting: () => import('./waiting'),
  alone: true,
  questions: ['watchers', 'to'],
  announces: (service) => service.type === 'watch-request',
} satisfies Room;
