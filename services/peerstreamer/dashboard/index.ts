import { texts } from 'cloudy/i18n';
import type { Room } from 'cloudy/rooms';

export default {
  page: { title: texts('Live video', 'Vídeo en directe', 'Vídeo en directo') },
  panel: () => import('./panel').then((it) => it.VideoPanel),
  alone: true,
  announces: ({ id, type }) =>
    (type === 'cloudy-video' && id.startsWith('video-')) || id.startsWith('peerstreamer-'),
  uses: ({ type }) =>
    ['peerstreamer', 'cloudy-video'].includes(type) ? texts('Watch', 'Mira', 'Ver')() : undefined,
} satisfies Room;
