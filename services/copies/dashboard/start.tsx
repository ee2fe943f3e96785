/** The guide's step for a backup neighbour: done when the node and each app have a copy there. */
import { call } from 'cloudy/api';
import { begin, ended } from 'cloudy/jobs';
import { ofModule, useLive } from 'cloudy/live';
import { Invite } from 'cloudy/pages/invite';
import { Join } from 'cloudy/pages/lone';
import { useVerdicts } from 'cloudy/pages/recovery';
import { plain } from 'cloudy/plain';
import type { Step } from 'cloudy/rooms';
import { said } from 'cloudy/said';
import type { Agent, AgreementList, Member, Module } from 'cloudy/types';
import { Button } from 'cloudy/ui';
import { Picture } from 'cloudy/ui/tile';
import { Way } from 'cloudy/ui/way';
import type { View } from './panel';
import { work } from './work';
import { backupNeighbour } from './start.lang';

const SHOWN = 8;

export default function useSteps(modules: Module[]): Step[] {
  const t = backupNeighbour();
  const runs = modules.some((one) => one.id === 'copies' && one.phase === 'running');
  const view = useLive<View>(runs ? '/v1/modules/copies/copies' : undefined, [
    ...ofModule('copies'),
    'job',
  ]).value;
  const stacks = useVerdicts().value?.stacks ?? [];
  const places = view?.neighbours.filter((one) => one.said === 'yes') ?? [];
  const done = places.some(
    ({ copies, problem }) =>
      !problem &&
      copies.some((one) => one.node) &&
      stacks.every(({ stack }) => copies.some((one) => one.name === stack)),
  );
  const copy = async () => {
    for (const { stack } of stacks.filter((one) => !one.saved))
      await ended(await begin('POST', '/v1/backups', { stack }));
    await work('/now');
  };
  const body =
    places.length === 0 ? (
      <Ask />
    ) : (
      <>
        {places.map((one) => (
          <p key={one.node}>
            {t.agreed(plain(one.node))} {said(one.problem, one.problem_said)}
          </p>
        ))}
        <Button onClick={copy}>{t.copyNow}</Button>
      </>
    );
  return [{ order: 60, title: t.title, done, body }];
}

function Ask() {
  const t = backupNeighbour();
  const self = useLive<Agent>('/v1/agent').value?.name;
  const members = useLive<{ members: Member[] }>('/v1/members?status=alive&limit=100', ['member'])
    .value?.members;
  const live = useLive<AgreementList>('/v1/agreements', ofModule('cloudy.node'));
  if (!self || !members) return null;
  const others = members.filter((one) => one.name !== self && one.tags.cloudy);
  const isAsked = (node: string) => {
    const own = (live.value?.agreements ?? []).filter(
      (one) => one.node === node && one.direction === 'outgoing',
    );
    const isOpen = ({ state }: { state: string }) => ['asked', 'granted'].includes(state);
    return (
      own.some((one) => one.kind === 'backup' && isOpen(one)) &&
      !own.some((one) => one.kind === 'copies' && one.lost && !isOpen(one))
    );
  };
  const ask = (node: string) =>
    call('POST', '/v1/agreements', { node, kind: 'backup', terms: { room: '10g' } }).then(
      live.reload,
    );
  return (
    <>
      <p>{t.how}</p>
      {others.length === 0 ? (
        <>
          <Join />
          <Invite />
        </>
      ) : (
        <>
          <ul class="list">
            {others.slice(0, SHOWN).map(({ name, tags }) => (
              <li key={name}>
                <Picture name={name} />
                <span class="grow">{plain(tags['cloudy-title'] || name)}</span>
                {isAsked(name) ? (
                  <span class="dim">{t.waiting}</span>
                ) : (
                  <Button onClick={() => ask(name)}>{t.ask}</Button>
                )}
              </li>
            ))}
          </ul>
          <Way to={['neighbours']} word={t.more} />
        </>
      )}
    </>
  );
}
