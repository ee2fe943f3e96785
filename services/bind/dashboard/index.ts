import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.BindPanel),
  questions: ['zones', 'recursion', 'forwarders'],
  announces: ({ id }) => id === 'dnsservice',
} satisfies Room;
