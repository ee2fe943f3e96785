/** Who wants to keep copies of backups on this node, and disks that have none yet. */
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import type { Line } from 'cloudy/rooms';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { Way } from 'cloudy/ui/way';
import { copiesAtHome } from './home.lang';
import { useDisks } from './disks';
import type { Room } from './room';

export default function useWaiting(module: Module | undefined): Line[] {
  const t = copiesAtHome();
  const runs = module?.enabled ?? false;
  const live = useLive<Room>(
    useMay('operator') && runs ? '/v1/modules/copies/guests' : undefined,
    ofModule('copies'),
  );
  const guests = (live.value?.requests ?? []).map((one) => ({
    id: `copies ${one.key}`,
    name: t.asks(plain(one.node)),
    text: t.asksHow,
    way: <Way to={['modules', 'copies']} word={t.answer} />,
  }));
  return [...guests, ...useDisks(runs)].map((line) => ({
    ...line,
    state: 'waiting',
  }));
}
