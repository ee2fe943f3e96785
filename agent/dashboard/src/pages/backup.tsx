/** What several pages say of backups, and how one is restored. */
import { get, path } from '../api';
import { bytes, clock, day } from '../i18n';
import { begin, ended, tellNotes } from '../jobs';
import { useLive } from '../live';
import { useMay } from '../session';
import type { Backup, BackupContent } from '../types';
import { Ago, ask, Button, toast } from '../ui';
import { apps } from './apps.lang';
import { nights } from './nights.lang';
import { recovery } from './recovery.lang';

const MORNING = 6;
const DAY = 86_400_000;
/** How long the way back from a restore is shown; after that it stands in the list. */
const FRESH = 14 * DAY;

export function useBackups() {
  return useLive<{ backups: Backup[] }>('/v1/backups', ['job']);
}

/** Says when a backup was made, as people call its night or day. */
export function called({ made }: Backup): string {
  const t = nights();
  const time = new Date(made);
  const days = Math.round((midnight(new Date()) - midnight(time)) / DAY);
  if (days === 0) return time.getHours() < MORNING ? t.lastNight : t.today;
  return days === 1 ? t.yesterday : day(time);
}

function midnight(time: Date): number {
  return new Date(time).setHours(0, 0, 0, 0);
}

/** Says the rest: its time, and why it was made. */
export function about({ made, reason = '' }: Backup): string {
  const why = nights().why;
  return [clock(made), Object.hasOwn(why, reason) ? why[reason] : ''].filter(Boolean).join(' · ');
}

export const sizeOf = (backup: Backup) => bytes(backup.unpacked_size ?? backup.size);

/** Puts a backup in the place of what is there, once somebody has read what that means. */
export async function restore(backup: Backup, title = apps().restore) {
  const loses = nights().restoreLoses(backup.stack, `${called(backup)}, ${clock(backup.made)}`);
  const t = recovery();
  const { data, left_out } = await get<BackupContent>(path`/v1/backups/${backup.id}`);
  const leftOut = left_out.map((one) => one.place).join(', ');
  if (!(await ask(title, leftOut ? `${loses} ${t.leftOut(leftOut)}` : loses, title))) return;
  const shared = data.flatMap((one) => one.shared ?? []).join(', ');
  const overwrite_shared =
    shared !== '' && (await ask(t.overwrite, t.overwriteLoses(shared), t.overwrite));
  const job = await ended(
    await begin('POST', path`/v1/backups/${backup.id}/restore`, {
      replace: true,
      overwrite_shared,
    }),
  );
  tellNotes(job);
  const kept = (job.result as { kept?: string[] } | undefined)?.kept ?? [];
  if (kept.length > 0) toast(t.kept(kept.join(', ')));
}

/** The way back from the last restore of an app. */
export function Replaced({ stack, backups }: { stack: string; backups: Backup[] }) {
  const t = nights();
  const operator = useMay('operator');
  const before = backups.find((one) => one.stack === stack && one.reason === 'before restore');
  if (!before || Date.now() - Date.parse(before.made) > FRESH) return null;
  return (
    <div class="row spaced" role="status">
      <p>
        {t.restored(stack)} <Ago time={before.made} />
      </p>
      {operator && <Button onClick={() => restore(before, t.undo)}>{t.undo}</Button>}
    </div>
  );
}
