/** Who waits for the owner's word on a public name. */
import { plain } from 'cloudy/plain';
import type { Line } from 'cloudy/rooms';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { Way } from 'cloudy/ui/way';
import { useNames } from './names';
import { relay } from './relay.lang';

export default function useWishes(module: Module | undefined): Line[] {
  const t = relay();
  const live = useNames(useMay('admin') && module?.phase === 'running');
  return (live.value?.names ?? [])
    .filter((one) => one.state === 'asks')
    .map((one) => ({
      id: `relay ${one.name} ${one.node}`,
      state: 'waiting',
      name: one.name,
      text: t.wish(plain(one.node)),
      way: <Way to={['modules', 'relay']} word={t.answer} />,
    }));
}
