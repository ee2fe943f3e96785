/** What would be lost if the box broke now, and the backups of all apps night by night. */

import hooks from 'rooms:backups.tsx';
import { app } from '../app.lang';
import { clock, day, language } from '../i18n';
import { begin } from '../jobs';
import { link } from '../router';
import { useMay } from '../session';
import type { Backup } from '../types';
import { Await, Button, Card, Empty, Page } from '../ui';
import { Picture } from '../ui/tile';
import { apps } from './apps.lang';
import { called, restore, useBackups } from './backup';
import { useInstalled } from './myapps';
import { nightly } from './nightly.lang';
import { nights } from './nights.lang';
import { SheetCard, useVerdicts } from './recovery';
import { recovery } from './recovery.lang';
import { Verdicts } from './verdicts';

const NIGHTS = 14;
/** A day, and the time that a night's backups may take. */
const FRESH = 30 * 3_600_000;

const isFresh = (time: string | undefined) => Date.now() - Date.parse(time ?? '') < FRESH;

export function Safe() {
  const t = nights();
  const operator = useMay('operator');
  const live = useBackups();
  const admin = useMay('admin');
  const verdicts = useVerdicts();
  const all = verdicts.value?.stacks ?? [];
  // The same hooks in the same order each time: the list is made by the build.
  const elsewhere = Object.entries(hooks).map(([id, useCopies]) => ({ id, ...useCopies() }));
  const backups = live.value?.backups ?? [];
  const wanted = all.filter((one) => one.check.code !== 'backup-left-out');
  const unsure = wanted.filter((one) => !one.comes_back).length;
  const answer = () => {
    if (wanted.length === 0) return app().pages.backups;
    if (unsure > 0) return recovery().unsure(unsure);
    return all.every((one) => isFresh(one.as_of) && one.declined.length === 0)
      ? t.safe
      : recovery().comeBack(wanted.length);
  };
  const saveAll = async () => {
    // A backup by hand would accept a loss of files.
    for (const { stack, check } of wanted)
      if (check.code !== 'backup-loss') await begin('POST', '/v1/backups', { stack });
  };
  const sheet = verdicts.value && (
    <SheetCard
      verdicts={verdicts}
      offSite={() => Promise.all(elsewhere.map((one) => one.sheet()))}
    />
  );
  return (
    <Page
      title={answer()}
      lead={t.lead}
      actions={
        <>
          <a class="button quiet" href={link('apps', 'schedules')}>
            {apps().schedules}
          </a>
          {wanted.length > 0 && <Button onClick={saveAll}>{nightly().now}</Button>}
        </>
      }
    >
      <div class="grid">
        {all.length > 0 && <Verdicts all={all} again={verdicts.reload} />}
        {admin && all.length > 0 && sheet}
        <Card title={t.nightByNight} kind="most">
          <Await live={live}>{() => <Calendar backups={backups} />}</Await>
        </Card>
        {elsewhere.map(({ card }) => card)}
        {admin && all.length === 0 && sheet}
        {operator && backups.length > 0 && <Newest backups={backups} />}
      </div>
    </Page>
  );
}

/** The last two weeks of all apps, or of one. */
export function Calendar({ backups, only }: { backups: Backup[]; only?: string }) {
  const t = nights();
  const installed = (useInstalled().value?.installed ?? []).filter((one) => one.managed);
  const names = [
    ...new Set([...backups.map((one) => one.stack), ...installed.map((one) => one.name)]),
  ]
    .filter((name) => name === (only ?? name))
    .sort();
  const days = Array.from({ length: NIGHTS }, (_, i) => {
    const date = new Date();
    date.setDate(date.getDate() - NIGHTS + 1 + i);
    return date;
  });
  const saved = new Set(backups.map((one) => `${one.stack} ${new Date(one.made).toDateString()}`));
  const weekday = new Intl.DateTimeFormat(language(), { weekday: 'narrow' });
  if (names.length === 0) return <Empty title={apps().noBackups}>{apps().noBackupsHow}</Empty>;
  return (
    <table class="nights">
      <thead>
        <tr>
          <th scope="col">
            <span class="unseen">{apps().app}</span>
          </th>
          {days.map((date) => (
            <th scope="col" title={day(date)}>
              {weekday.format(date)}
              <br />
              {date.getDate()}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names.map((stack) => (
          <tr key={stack}>
            <th scope="row">
              <a href={link('apps', 'backups', stack)}>
                <Picture
                  name={stack}
                  title={stack}
                  size="s"
                  src={installed.find((one) => one.name === stack)?.icon}
                />
                {stack}
              </a>
            </th>
            {days.map((date) => {
              const has = saved.has(`${stack} ${date.toDateString()}`);
              return (
                <td>
                  <span class={has ? 'night' : 'night gap'}>
                    <span class="unseen">{has ? t.has : t.hasNone}</span>
                  </span>
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The newest backup of each app, to go back to or to take a file from. */
function Newest({ backups }: { backups: Backup[] }) {
  const t = nights();
  // What a restore or a rollback replaced is had back on the page of the app.
  const replaced = ['before restore', 'failed update', 'failed restore'];
  const own = backups.filter((one) => !replaced.includes(one.reason ?? ''));
  const newest = [...new Map(own.reverse().map((one) => [one.stack, one])).values()].sort((a, b) =>
    a.stack.localeCompare(b.stack),
  );
  return (
    <Card title={t.getBack} wide>
      <ul class="list">
        {newest.map((one) => (
          <li key={one.stack}>
            <span class="grow">
              <strong>{one.stack}</strong>
              <small>
                {called(one)}, {clock(one.made)}
              </small>
            </span>
            <a
              class="button quiet"
              href={link('apps', 'backups', one.stack, one.id)}
              aria-label={`${t.oneFile}: ${one.stack}`}
            >
              {t.oneFile}
            </a>
            <Button onClick={() => restore(one)}>{apps().restore}</Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
