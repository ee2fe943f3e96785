import { texts } from 'cloudy/i18n';
import type { Room } from 'cloudy/rooms';

export default {
  page: { title: texts('Reverse proxy', 'Proxy invers', 'Proxy inverso'), technical: true },
  panel: () => import('./panel').then((it) => it.WebPanel),
} satisfies Room;
