/** Who waits for the owner's word on standing in. */
import { plain } from 'cloudy/plain';
import type { Line } from 'cloudy/rooms';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { Way } from 'cloudy/ui/way';
import { useShared } from './apps';
import { standin } from './standin.lang';

export default function useWishes(module: Module | undefined): Line[] {
  const t = standin();
  const live = useShared(useMay('admin') && module?.phase === 'running');
  return (live.value?.apps ?? [])
    .filter((one) => !one.own && one.state === 'asked')
    .map((one) => ({
      id: `standin ${one.home}/${one.app}`,
      state: 'waiting',
      name: plain(one.home),
      text: one.silence_minutes ? t.wish(one.app) : t.wishMove(one.app),
      way: <Way to={['modules', 'standin']} word={t.answer} />,
    }));
}
