/** When stacks are saved by themselves. */
import { useRef } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { bytes } from '../i18n';
import { useLive } from '../live';
import { said } from '../said';
import { useMay } from '../session';
import type { BackupChoice, BackupSchedule as Schedule, Stack } from '../types';
import { Ago, Await, Button, Card, Empty, Field, State, Table } from '../ui';
import { apps } from './apps.lang';
import { choose, useChoices } from './nightly';
import { weekday } from './stackbackups';
import { nightly } from './nightly.lang';

/** Of how many days, weeks and months a backup is kept, unless somebody says. */
const KEPT = [
  ['daily', 7],
  ['weekly', 4],
  ['monthly', 6],
] as const;

function useStacks(): Stack[] {
  const live = useLive<{ stacks: Stack[] }>('/v1/stacks', ['job']);
  return (live.value?.stacks ?? []).filter((stack) => stack.managed);
}

/** Stacks that nothing backs up by itself, with the press that changes that. */
function Unsaved({ stacks, done }: { stacks: BackupChoice[]; done: () => Promise<unknown> }) {
  const t = nightly();
  const operator = useMay('operator');
  if (stacks.length === 0) return null;
  const turnOn = async (stack: string) => {
    await choose(false, [stack]);
    await done();
  };
  return (
    <>
      <p>
        <State state="warning" word={t.missing(stacks.length)} />
      </p>
      <ul class="list">
        {stacks.map(({ stack, size }) => (
          <li key={stack}>
            <span class="grow">
              {stack} {size >= 0 && <span class="dim">{bytes(size)}</span>}
            </span>
            {operator && <Button onClick={() => turnOn(stack)}>{t.turnOn}</Button>}
          </li>
        ))}
      </ul>
    </>
  );
}

export function Schedules() {
  const t = apps();
  const operator = useMay('operator');
  const live = useLive<{ schedules: Schedule[] }>('/v1/backup-schedules', ['job']);
  const choices = useChoices();
  const reload = () => Promise.all([live.reload(), choices.reload()]);
  const stacks = useStacks();
  const form = useRef<HTMLFormElement>(null);
  const set = async () => {
    if (!form.current!.reportValidity()) return;
    const data = new FormData(form.current!);
    await call('PUT', path`/v1/backup-schedules/${String(data.get('stack'))}`, {
      at: String(data.get('at')),
      ...Object.fromEntries(KEPT.map(([key]) => [key, Number(data.get(key))])),
    });
    await reload();
  };
  const end = async (stack: string) => {
    await call('DELETE', path`/v1/backup-schedules/${stack}`);
    await reload();
  };
  return (
    <Card title={t.schedules} wide>
      <Unsaved stacks={choices.value?.stacks ?? []} done={reload} />
      <Await live={live}>
        {({ schedules }) =>
          schedules.length === 0 ? (
            <Empty title={t.noSchedules} />
          ) : (
            <Table
              caption={t.schedules}
              rows={schedules}
              id={(schedule) => schedule.stack}
              columns={[
                { title: t.stack, cell: (one) => one.stack },
                {
                  title: t.every,
                  cell: (one) => [one.day && weekday(one.day), one.at].filter(Boolean).join(' '),
                },
                { title: t.keep, cell: (one) => `${one.daily}, ${one.weekly}, ${one.monthly}` },
                { title: t.last, cell: (one) => (one.last ? <Ago time={one.last} /> : '–') },
                { title: common().why, cell: (one) => said(one.problem ?? '', one.problem_said) },
                {
                  title: common().actions,
                  cell: (one) =>
                    operator && <Button onClick={() => end(one.stack)}>{t.end}</Button>,
                },
              ]}
            />
          )
        }
      </Await>
      {operator && stacks.length > 0 && (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          <Field label={t.stack}>
            <select name="stack">
              {stacks.map((stack) => (
                <option value={stack.name}>{stack.name}</option>
              ))}
            </select>
          </Field>
          <Field label={t.every}>
            <input type="time" name="at" value="03:30" required />
          </Field>
          <div class="in-a-row field">
            {KEPT.map(([key, usual]) => (
              <Field key={key} label={nightly().kept[key]}>
                <input
                  type="number"
                  name={key}
                  min={key === 'daily' ? 1 : 0}
                  max={99}
                  defaultValue={usual}
                  required
                />
              </Field>
            ))}
          </div>
          <Button kind="primary" type="submit" onClick={set}>
            {t.set}
          </Button>
        </form>
      )}
    </Card>
  );
}
