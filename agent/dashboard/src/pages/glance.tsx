/** On Home: how full the disk is, and when the last backup was made. */
import { app } from '../app.lang';
import { bytes } from '../i18n';
import { useLive } from '../live';
import { link } from '../router';
import type { Backup, Check } from '../types';
import { Ago } from '../ui';
import { nightly } from './nightly.lang';
import { overview } from './overview.lang';

const MIB = 1 << 20;

/** Only operators get the checks that pass, and so the disk. */
export function Glance({ checks, hasApps }: { checks: Check[]; hasApps: boolean }) {
  const disk = checks.find((check) => check.name === 'disk' && check.seen.size)?.seen;
  const [free, size] = [Number(disk?.free) * MIB, Number(disk?.size) * MIB];
  const backups = useLive<{ backups: Backup[] }>(
    hasApps ? '/v1/backups?cursor=start&limit=1' : undefined,
    ['job'],
  ).value?.backups;
  return (
    <div class="glance">
      {disk && (
        <a href={link('space')}>
          <span class="dim">{app().pages.space}</span>
          {overview().free(bytes(free), bytes(size))}
          <meter max={size} high={size * 0.9} value={size - free} aria-hidden />
        </a>
      )}
      {backups && (
        <a href={link('apps', 'backups')}>
          <span class="dim">{overview().lastBackup}</span>
          {backups[0] ? <Ago time={backups[0].made} /> : nightly().notYet}
        </a>
      )}
    </div>
  );
}
