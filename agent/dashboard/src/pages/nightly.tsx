/** What is backed up each night by itself, and how people turn that on and off. */
import type { ComponentChildren } from 'preact';
import { call } from '../api';
import { bytes, language } from '../i18n';
import { begin } from '../jobs';
import { type Live, useLive } from '../live';
import { link } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Backup, BackupChoice, BackupSchedule } from '../types';
import { Ago, Button, Card, Failure, State } from '../ui';
import { Replaced, useBackups } from './backup';
import { nightly } from './nightly.lang';

export type Choices = { stacks: BackupChoice[] };

export function useChoices(): Live<Choices> {
  return useLive<Choices>('/v1/backup-choices', ['job', 'container']);
}

/** Returns what turns the backups of each night on or off; for all that wait if none are named. */
export function choose(off: boolean, stacks: string[] = []): Promise<unknown> {
  return call('POST', '/v1/backup-choices', { off, stacks });
}

/** The question about stacks that were here before backups were made by themselves. */
export function Question({ done }: { done: () => Promise<void> }) {
  const t = nightly();
  const answer = async (off: boolean) => {
    await choose(off);
    await done();
  };
  return (
    <div class="row">
      <Button kind="primary" onClick={() => answer(false)}>
        {t.yes}
      </Button>
      <Button onClick={() => answer(true)}>{t.no}</Button>
    </div>
  );
}

/** Says what is asked about, and how much room it takes where that is known. */
export function asked(open: BackupChoice[]): string {
  const names = open.map((one) => one.stack).join(', ');
  const size = open.reduce((sum, one) => sum + one.size, 0);
  return open.some((one) => one.size < 0) ? names : nightly().holds(names, bytes(size));
}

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
 * How one stack is backed up, with the press that turns it off or on; `inside` the page that its link
 * leads to.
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
      more={newest && !inside && <a href={link('apps', 'backups', stack)}>{t.open}</a>}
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
      {operator && (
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
