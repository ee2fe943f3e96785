/** Under an app's Advanced: who carries it on if this box dies, and moving it to another. */
import { useState } from 'preact/hooks';
import { call, get } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { useAlone } from 'cloudy/pages/alone';
import { plain } from 'cloudy/plain';
import { said } from 'cloudy/said';
import { useMay } from 'cloudy/session';
import type { Module } from 'cloudy/types';
import { Button, Card, Copy } from 'cloudy/ui';
import { type Asked, useShared } from './apps';
import { Offer } from './offer';
import { SharedApp } from './shared';
import { standin } from './standin.lang';

const CONFIG = '/v1/modules/standin/config';
const RUNS_THERE = ['carried', 'moved'];
const AWAY = [...RUNS_THERE, 'torn', 'kept', 'nowhere', 'changing'];

export default function StandInCard({ stack }: { stack: string }) {
  const t = standin();
  const [operator, admin] = [useMay('operator'), useMay('admin')];
  const modules = useLive<{ modules: Module[] }>('/v1/modules', ofModule('standin')).value?.modules;
  const module = modules?.find(({ id }) => id === 'standin');
  const live = useShared(operator && module?.phase === 'running');
  const [asked, show] = useState<Asked>();
  const alone = useAlone();
  const one = live.value?.apps.find((it) => it.stack === stack);
  const turnOn = async () => call('PUT', CONFIG, { ...(await get<object>(CONFIG)), enabled: true });
  if (!module || (!one && (!admin || alone)) || (module.enabled && !live.value)) return null;
  const others = one ? [one.own ? one.neighbour : one.home] : (live.value?.neighbours ?? []);
  const runs = !one || (one.own ? !AWAY.includes(one.state) : RUNS_THERE.includes(one.state));
  return (
    <Card title={one && !one.own ? t.of(one.app, plain(one.home)) : t.title}>
      {one ? <SharedApp one={one} reload={live.reload} /> : <p>{t.promise}</p>}
      {asked && <Passwords asked={asked} />}
      {!module.enabled && (
        <p class="spaced">
          <Button onClick={turnOn}>{t.turnOn}</Button>
        </p>
      )}
      {module.enabled && others.length === 0 && <p class="dim">{t.nobody}</p>}
      {admin && runs && others.length > 0 && (
        <Offer
          stack={stack}
          one={one}
          others={others}
          done={(answer) => {
            show(answer);
            live.reload();
          }}
        />
      )}
    </Card>
  );
}

function Passwords({ asked }: { asked: Asked }) {
  const t = standin();
  const all = [[t.you, asked.password], ...Object.entries(asked.deputies)] as [string, string][];
  return (
    <div class="spaced" role="status">
      <p>
        <strong>{t.passwords}</strong> {t.passwordsHow}
      </p>
      <ul class="list">
        {all.map(([who, password]) => (
          <li key={password}>
            <span class="grow">
              {plain(who)}
              <br />
              <code>{password}</code>
            </span>
            <Copy text={password} />
          </li>
        ))}
      </ul>
      <p class="dim">{asked.notes_said.map((note) => said(note.text, note.said)).join(' ')}</p>
    </div>
  );
}
