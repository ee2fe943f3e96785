import { texts } from 'cloudy/i18n';
import type { Room } from 'cloudy/rooms';

export default {
  page: { title: texts('Network graphs', 'Gràfics de xarxa', 'Gráficas de red'), technical: true },
  panel: () => import('./panel').then((it) => it.GraphsPanel),
  alone: true,
} satisfies Room;
