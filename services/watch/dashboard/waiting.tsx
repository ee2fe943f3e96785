/** Who waits for the owner's word on being watched. */
import { texts } from 'cloudy/i18n';
import { plain } from 'cloudy/plain';
import type { Line } from 'cloudy/rooms';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { Way } from 'cloudy/ui/way';
import { useWatching } from './nodes';

const words = texts(
  {
    wish: 'asks your box to send word when theirs goes silent.',
    answer: 'Answer',
  },
  {
    wish: 'demana que el vostre equip avisi quan el seu deixi de respondre.',
    answer: 'Respon',
  },
  {
    wish: 'pide que su equipo le avise cuando el suyo deje de responder.',
    answer: 'Responder',
  },
);

export default function useWishes(module: Module | undefined): Line[] {
  const t = words();
  const live = useWatching(useMay('admin') && module?.phase === 'running');
  return (live.value?.nodes ?? [])
    .filter((one) => one.state === 'asks')
    .map((one) => ({
      id: `watch ${one.node}`,
      state: 'waiting',
      name: plain(one.node),
      text: t.wish,
      way: <Way to={['modules', 'watch']} word={t.answer} />,
    }));
}
