/** How full the disks are, by what, and how room is made. */

import type { ComponentChildren } from 'preact';
import { path } from '../api';
import { app } from '../app.lang';

import { bytes, language } from '../i18n';
import { begin, ended } from '../jobs';
import { useLive } from '../live';
import { link } from '../router';
import { useMay } from '../session';
import type { Engine, Module, Space, SpaceDisk, Usage, Volume } from '../types';
import { ask, Await, Button, Card, Empty, Page, toast } from '../ui';
import { Way } from '../ui/way';
import { containers } from './containers.lang';
import { doctor } from './doctor.lang';
import { space } from './space.lang';

/** What is not worth a line. */
const LITTLE = 1 << 20;
const PROJECT = 'com.docker.compose.project';

interface Use {
  name: string;
  bytes: number;
  /** Where it is looked at. */
  to: string[];
  way?: ComponentChildren;
}

export function SpacePage() {
  const t = space();
  const operator = useMay('operator');
  const live = useLive<Space>(operator ? '/v1/space' : undefined, ['job']);
  const own = live.value?.disks[0];
  return (
    <Page title={own ? t.title(bytes(own.free), bytes(own.size)) : app().pages.space}>
      {operator ? (
        <Await live={live}>
          {(found) => (
            <div class="grid">
              <Uses found={found} />
              <Card title={t.disks}>
                <ul class="list">
                  {found.disks.map((disk) => (
                    <li key={disk.folder}>
                      <span class="grow">
                        {nameOf(disk)}
                        <small>{t.title(bytes(disk.free), bytes(disk.size))}</small>
                      </span>
                      <meter
                        max={disk.size}
                        high={disk.size * 0.9}
                        value={disk.size - disk.free}
                        aria-label={nameOf(disk)}
                      />
                    </li>
                  ))}
                </ul>
              </Card>
            </div>
          )}
        </Await>
      ) : (
        <Empty title={doctor().denied} />
      )}
    </Page>
  );
}

function nameOf({ folder }: SpaceDisk): string {
  return folder === '/' ? space().inside : folder.replace(/.*\//, '');
}

/** What the engine keeps, where there is one. */
function useEngine() {
  const isThere = useLive<Engine>('/v1/engine').value?.state === 'ok';
  return {
    usage: useLive<Usage>(isThere ? '/v1/engine/usage' : undefined, ['job']).value,
    volumes:
      useLive<{ volumes: Volume[] }>(isThere ? '/v1/volumes' : undefined, ['job']).value?.volumes ??
      [],
  };
}

function Uses({ found }: { found: Space }) {
  const t = space();

  const { usage, volumes } = useEngine();
  const modules = useLive<{ modules: Module[] }>('/v1/modules').value?.modules ?? [];
  const prune = async () => {
    const { prune, pruneLoses } = containers();
    if (!(await ask(prune, pruneLoses, prune))) return;
    const { result } = await ended(await begin('POST', '/v1/images/prune', { unused_for: 0 }));
    if (result) toast(t.freed(bytes(Number(result.bytes ?? 0))));
  };
  const byApp = new Map<string, number>();
  for (const { name, labels } of volumes) {
    const stack = labels[PROJECT] ?? '';
    byApp.set(stack, (byApp.get(stack) ?? 0) + Math.max(0, usage?.volumes[name] ?? 0));
  }
  const uses: Use[] = [
    ...[...byApp].map(([stack, bytes]) => ({
      name: stack ? t.data(stack) : t.loose,
      bytes,
      to: stack ? ['stacks', 'of', stack, 'advanced'] : ['stacks', 'volumes'],
    })),
    {
      name: t.programs,
      bytes: usage?.images ?? 0,
      to: ['stacks', 'images'],
      way: <Button onClick={prune}>{t.prune}</Button>,
    },
    ...found.uses
      .filter((use) => use.bytes > LITTLE)
      .map(({ by, bytes }) =>
        by === 'backups'
          ? {
              name: app().pages.backups,
              bytes,
              to: ['apps', 'backups'],
              way: <Way to={['apps', 'schedules']} word={t.keepFewer} />,
            }
          : {
              name: modules.find((one) => one.id === by)?.title[language()] ?? by,
              bytes,
              to: ['modules', by],
            },
      ),
  ];
  return (
    <Card title={t.by} kind="most">
      <ul class="list">
        {uses
          .filter((use) => use.bytes > 0)
          .sort((a, b) => b.bytes - a.bytes)
          .map((use) => (
            <li key={use.name}>
              <a class="grow" href={link(...use.to)}>
                {use.name}
              </a>
              <strong>{bytes(use.bytes)}</strong>
              {use.way}
            </li>
          ))}
      </ul>
    </Card>
  );
}

/** The other disks to which an app's data can be moved, on its page. */
export function MoveCard({ stack }: { stack: string }) {
  const t = space();
  const disks = useLive<Space>('/v1/space?disks=true').value?.disks ?? [];
  const own = (useLive<{ volumes: Volume[] }>('/v1/volumes', ['job']).value?.volumes ?? []).filter(
    (one) => one.labels[PROJECT] === stack,
  );
  const holds = ({ folder }: SpaceDisk) =>
    own.some((one) => one.options.device?.startsWith(`${folder}/`));
  const now = disks.find(holds) ?? disks[0];
  const move = async (disk: SpaceDisk) => {
    if (await ask(t.moveTo(nameOf(disk)), t.moveLoses(stack), t.move)) {
      await begin('POST', path`/v1/stacks/${stack}/move`, {
        to: disk.folder === '/' ? '/srv' : disk.folder,
      });
    }
  };
  if (!now || own.length === 0) return null;
  const others = disks.filter((disk) => disk !== now);
  return (
    <Card title={t.where}>
      <p>
        {nameOf(now)}
        <small>{t.title(bytes(now.free), bytes(now.size))}</small>
      </p>
      {others.length === 0 && <p class="dim">{t.noOther}</p>}
      <ul class="list">
        {others.map((disk) => (
          <li key={disk.folder}>
            <span class="grow">
              {nameOf(disk)}
              <small>
                {disk.for_apps ? t.title(bytes(disk.free), bytes(disk.size)) : t.notForApps}
              </small>
            </span>
            {disk.for_apps && <Button onClick={() => move(disk)}>{t.move}</Button>}
          </li>
        ))}
      </ul>
    </Card>
  );
}
