/** How one stack is backed up. */
import type { ComponentChildren } from 'preact';
import { language } from '../i18n';
import { begin } from '../jobs';
import { useLive } from '../live';
import { link } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Backup, BackupSchedule } from '../types';
import { Ago, Button, Card, Failure, State } from '../ui';
import { Replaced, useBackups } from './backup';
import { choose, useChoices } from './nightly';
import { nightly } from './nightly.lang';

const DAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];

/** Returns what a day of the week is called. */
export function weekday(day: string): string {
  // The first of February 2026 was a Sunday.
  const date = new Date(2026, 1, 1 + DAYS.indexOf(day));
  return new Intl.DateTimeFormat(language(), { weekday: 'long' }).format(date);
}

/** Says when backups are made. */
function when({ at, day }: BackupSchedule): string {
  const t = nightly();
  if (day) return t.weekly(weekday(day), at);
  return at < '06:00' ? t.night(at) : t.daily(at);
}

/**
 * How one stack is backed up, and `inside` the page that its link leads to, the presses that
 * change that.
 */
export function StackBackups({
  stack,
  inside,
  nights,
}: {
  stack: string;
  inside?: boolean;
  nights?: (backups: Backup[]) => ComponentChildren;
}) {
  const t = nightly();
  const operator = useMay('operator');
  const schedules = useLive<{ schedules: BackupSchedule[] }>('/v1/backup-schedules', ['job']);
  const backups = useBackups();
  const choices = useChoices();
  const schedule = schedules.value?.schedules.find((one) => one.stack === stack);
  const off = choices.value?.stacks.some((one) => one.stack === stack);
  const newest = backups.value?.backups.find((one) => one.stack === stack);
  // What has no data is not backed up, and nothing is to be said of it.
  if (!schedule && !off && !newest) return null;
  const turn = async (to: 'on' | 'off') => {
    await choose(to === 'off', [stack]);
    await Promise.all([schedules.reload(), choices.reload()]);
  };
  return (
    <Card
      title={t.title}
      kind="most"
      more={!inside && <a href={link('apps', 'backups', stack)}>{newest ? t.open : t.all}</a>}
    >
      {newest && nights?.(backups.value!.backups)}
      <p>{schedule ? when(schedule) : t.none}</p>
      {schedule?.problem && (
        <p role="alert">
          <State state="failing" word={said(schedule.problem, schedule.problem_said)} />
        </p>
      )}
      <p class="dim">
        {newest ? (
          <>
            {t.newest} <Ago time={newest.made} />
          </>
        ) : (
          backups.value && t.notYet
        )}
      </p>
      {backups.error !== undefined && <Failure error={backups.error} />}
      <Replaced stack={stack} backups={backups.value?.backups ?? []} />
      {operator && inside && (
        <div class="row end">
          <Button onClick={() => begin('POST', '/v1/backups', { stack })}>{t.now}</Button>
          {schedule ? (
            <Button onClick={() => turn('off')}>{t.turnOff}</Button>
          ) : (
            off && (
              <Button kind="primary" onClick={() => turn('on')}>
                {t.turnOn}
              </Button>
            )
          )}
        </div>
      )}
    </Card>
  );
}
