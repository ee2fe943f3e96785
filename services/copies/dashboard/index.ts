import { copies } from './copies.lang';
import type { Room } from 'cloudy/rooms';

export default {
  panel: () => import('./panel').then((it) => it.CopiesPanel),
  alone: true,
  questions: ['offer'],
  // Nothing is to be seen there by who may not ask.
  uses: ({ type }, operator) => (operator && type === 'copies' ? copies().ask : undefined),
} satisfies Room;
