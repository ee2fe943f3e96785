/** What is backed up each night by itself, and how people turn that on and off. */
import { call } from '../api';
import { bytes } from '../i18n';
import { type Live, useLive } from '../live';
import type { BackupChoice } from '../types';
import { Button } from '../ui';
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
export function asked(open: BackupChoice[], name = (stack: string) => stack): string {
  const names = open.map((one) => name(one.stack)).join(', ');
  const size = open.reduce((sum, one) => sum + one.size, 0);
  return open.some((one) => one.size < 0) ? names : nightly().holds(names, bytes(size));
}
