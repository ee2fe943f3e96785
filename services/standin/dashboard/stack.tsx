/** On the page of an app that two boxes share: how it is, with a link to the rest. */
import { common } from 'cloudy/common.lang';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { link } from 'cloudy/router';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { State } from 'cloudy/ui';
import { TONES, useShared } from './apps';
import { standin } from './standin.lang';

export default function StandInState({ stack }: { stack: string }) {
  const t = standin();
  const modules = useLive<{ modules: Module[] }>('/v1/modules', ofModule('standin')).value?.modules;
  const runs = modules?.some(({ id, phase }) => id === 'standin' && phase === 'running') ?? false;
  const one = useShared(useMay('operator') && runs).value?.apps.find((it) => it.stack === stack);
  return one ? (
    <p class="wide row">
      <State
        state={TONES[one.state]}
        word={t.states(plain(one.home), plain(one.neighbour))[one.state]}
      />
      <a href={link('stacks', 'of', stack, 'advanced')}>{common().details}</a>
    </p>
  ) : null;
}
