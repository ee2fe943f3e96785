/** Whether each app would come back on a new box, and the press for what is lacking. */
import type { ComponentChildren } from 'preact';
import type { BackupVerdict } from '../types';
import { call, path } from '../api';
import { told } from '../checks';
import { common } from '../common.lang';
import { moment } from '../i18n';
import { begin } from '../jobs';
import type { Check } from '../types';
import { ask, Button, Card, Mark } from '../ui';
import { Way } from '../ui/way';
import { nightly } from './nightly.lang';
import { recovery } from './recovery.lang';

type Again = () => Promise<void>;

const choose = (stack: string, off: boolean, places: string[] = []) =>
  call('POST', path`/v1/backup-places/${stack}`, { off, places });

/** Returns the press that answers a finding about backups, if one does. */
export function backupPress({ code, seen }: Check, again: Again): ComponentChildren {
  const t = recovery();
  const stack = seen.stack ?? '';
  const save = () => begin('POST', '/v1/backups', { stack });
  const accept = async () => (await ask(t.intended, t.intendedLoses, t.intended)) && save();
  const startEmpty = async () =>
    (await ask(t.startEmpty, t.startEmptyLoses, t.startEmpty)) &&
    begin('POST', path`/v1/stacks/${stack}/start-empty`);
  const dispose = async () =>
    (await ask(t.disposable, t.disposableLoses, t.disposable)) &&
    call('POST', path`/v1/stacks/${stack}/disposable`, {}).then(again);
  const places = seen.places?.split(', ');
  switch (code) {
    case 'backup-late':
    case 'backup-gone':
    case 'backup-missed':
    case 'backup-damaged':
      return <Button onClick={save}>{nightly().now}</Button>;
    case 'backup-places-open':
    case 'backup-places-missing':
      return (
        <div class="row">
          <Button onClick={() => choose(stack, false, places).then(save)}>{t.include}</Button>
          <Button onClick={() => choose(stack, true, places).then(again)}>{t.exclude}</Button>
        </div>
      );
    case 'backup-loss':
      return (
        <div class="row">
          <Way to={['apps', 'backups', stack, seen.backup!]} word={common().details} />
          <Button onClick={accept}>{t.intended}</Button>
        </div>
      );
    case 'backup-awaited':
    case 'volume-missing':
      return (
        <div class="row">
          <Way to={['apps', 'backups', stack]} word={t.seeBackups} />
          <Button onClick={startEmpty}>{t.startEmpty}</Button>
        </div>
      );
    case 'data-in-container':
      return <Button onClick={dispose}>{t.disposable}</Button>;
    case 'backup-rolled-back':
      return <Way to={['apps', 'backups', stack, seen.backup!]} word={common().details} />;
    case 'backup-rot':
    case 'backups-unread':
      return <Button onClick={() => begin('POST', '/v1/backup-check', {})}>{t.readAll}</Button>;
    default:
      return undefined;
  }
}

export function Verdicts({ all, again }: { all: BackupVerdict[]; again: Again }) {
  const t = recovery();
  return (
    <Card title={t.title} kind="most">
      <ul class="list verdicts">
        {all.map((one) => (
          <li key={one.stack}>
            <Mark state={one.check.state} />
            <span class="grow">
              <strong>{one.stack}</strong>
              <small>
                {one.comes_back ? t.asOf(moment(one.as_of!)) : told(one.check).evidence}
              </small>
              {one.left_out.length > 0 && <small>{t.leftOut(one.left_out.join(', '))}</small>}
            </span>
            {backupPress(one.check, again) ??
              (one.declined.length > 0 && (
                <Button kind="quiet" onClick={() => choose(one.stack, false).then(again)}>
                  {t.include}
                </Button>
              ))}
          </li>
        ))}
      </ul>
    </Card>
  );
}
