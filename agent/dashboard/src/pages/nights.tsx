/** The backups of one app: which there are, what is in one, and how all of it comes back. */
import { useRef } from 'preact/hooks';
import { call, path } from '../api';

import { begin, ended } from '../jobs';
import { useLive } from '../live';
import { link, onwards } from '../router';
import { useMay } from '../session';
import type { Backup, Stack } from '../types';
import { ask, Await, Back, Button, Card, Empty, Field, Page } from '../ui';
import { apps } from './apps.lang';
import { about, called, restore, sizeOf, useBackups } from './backup';
import { Files } from './files';
import { StackBackups } from './stackbackups';
import { nightly } from './nightly.lang';
import { nights } from './nights.lang';

export function Nights({ stack }: { stack: string }) {
  const t = nights();
  const live = useBackups();
  const stacks = useLive<{ stacks: Stack[] }>('/v1/stacks', ['job']);
  const there = stacks.value?.stacks.some((one) => one.name === stack && one.managed);
  return (
    <>
      <Back to={['apps', 'backups']}>{nightly().all}</Back>
      <Page title={t.title(stack)}>
        <Card title={t.kept} wide>
          <Await live={live}>
            {({ backups }) => {
              const own = backups.filter((one) => one.stack === stack);
              return own.length === 0 ? (
                <Empty title={apps().noBackups} />
              ) : (
                <ul class="list">
                  {own.map((one) => (
                    <li key={one.id}>
                      <a class="grow door" href={link('apps', 'backups', stack, one.id)}>
                        <strong>{called(one)}</strong> <span class="dim line">{about(one)}</span>
                      </a>
                      <span class="dim">{sizeOf(one)}</span>
                    </li>
                  ))}
                </ul>
              );
            }}
          </Await>
        </Card>
        {there && <StackBackups stack={stack} inside />}
      </Page>
    </>
  );
}

/** One backup: its files, and all of it. */
export function Night({ stack, id, folder }: { stack: string; id: string; folder: string[] }) {
  const t = nights();
  const operator = useMay('operator');
  const live = useBackups();
  const go = onwards();
  const remove = async () => {
    if (await ask(apps().remove, apps().removeLoses(id), apps().remove)) {
      await call('DELETE', path`/v1/backups/${id}`);
      go('apps', 'backups', stack);
    }
  };
  return (
    <>
      <Back to={['apps', 'backups', stack]}>{t.title(stack)}</Back>
      <Await live={live} title={stack}>
        {({ backups }) => {
          const one = backups.find((backup) => backup.id === id);
          return one ? (
            <Page title={`${stack}: ${called(one)}`} lead={`${about(one)} · ${sizeOf(one)}`}>
              {operator && <Files key={folder.join('/')} backup={one} folder={folder} />}
              {operator && <Whole backup={one} />}
              {operator && (
                <div class="row end">
                  <Button kind="danger" onClick={remove}>
                    {apps().remove}
                  </Button>
                </div>
              )}
            </Page>
          ) : (
            <Page title={stack}>
              <Empty title={t.unknown} />
            </Page>
          );
        }}
      </Await>
    </>
  );
}

/** Brings back all of an app, in its place or beside it. */
function Whole({ backup }: { backup: Backup }) {
  const t = nights();
  const name = useRef<HTMLInputElement>(null);
  const copy = async () => {
    const as = name.current!;
    if (!as.reportValidity()) return;
    const go = onwards();
    const job = await begin('POST', path`/v1/backups/${backup.id}/restore`, { as: as.value });
    if ((await ended(job)).state === 'done') go('stacks', 'of', as.value);
  };
  return (
    <Card title={t.restoreAll} wide>
      <Button kind="primary" onClick={() => restore(backup, t.replace)}>
        {t.replace}
      </Button>
      <form class="spaced" onSubmit={(event) => event.preventDefault()}>
        <Field label={t.copyName} hint={t.copyHow}>
          <input
            ref={name}
            required
            pattern="[a-z0-9][a-z0-9\-]*"
            maxLength={40}
            defaultValue={`${backup.stack.slice(0, 35)}-copy`}
            autocomplete="off"
          />
        </Field>
        <Button type="submit" onClick={copy}>
          {t.copy}
        </Button>
      </form>
    </Card>
  );
}
