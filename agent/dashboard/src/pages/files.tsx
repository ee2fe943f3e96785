/** The files of a backup, a folder and a page at a time; each is downloaded or put back by a press. */
import { useState } from 'preact/hooks';
import { path, save } from '../api';
import { common } from '../common.lang';
import { bytes, moment } from '../i18n';
import { begin, ended } from '../jobs';
import { useOnce } from '../live';
import { link } from '../router';
import type { Backup, BackupEntry, BackupFolder, BackupVersion } from '../types';
import { ask, Await, Button, Card, Icon, Search, toast } from '../ui';
import { nights } from './nights.lang';

/** Where a file of a backup is had from. */
const fileOf = (id: string, file: string) => path`/v1/backups/${id}/file?path=${file}`;

export function Files({ backup, folder }: { backup: Backup; folder: string[] }) {
  const t = nights();
  const [typed, type] = useState('');
  const [words, setWords] = useState('');
  const whole = folder.join('/');
  return (
    <Card title={t.files} wide>
      <form
        class="row"
        onSubmit={(event) => {
          event.preventDefault();
          setWords(typed.trim());
        }}
      >
        <div class="grow">
          <Search
            label={t.find}
            words={typed}
            change={(next) => {
              type(next);
              if (!next) setWords('');
            }}
          />
        </div>
        <Button type="submit">{common().search}</Button>
      </form>
      <Pages key={`${whole}\n${words}`} backup={backup} folder={whole} words={words} />
    </Card>
  );
}

/** What a folder has, or what is called so below it: the next page once somebody asks for it. */
function Pages({ backup, folder, words }: { backup: Backup; folder: string; words: string }) {
  const [marks, setMarks] = useState(['']);
  return (
    <>
      {marks.map((after, i) => (
        <Some
          key={after}
          {...{ backup, folder, words, after }}
          more={i === marks.length - 1 ? (next) => setMarks([...marks, next]) : undefined}
        />
      ))}
    </>
  );
}

interface Asked {
  backup: Backup;
  folder: string;
  words: string;
  after: string;
  more: ((next: string) => void) | undefined;
}

function Some({ backup, folder, words, after, more }: Asked) {
  const t = nights();
  const query = new URLSearchParams({ path: folder });
  if (words) query.set('name', words);
  if (after) query.set('after', after);
  const found = useOnce<BackupFolder>(`${path`/v1/backups/${backup.id}/files`}?${query}`);
  return (
    <Await live={found}>
      {({ path: here, top, files, next }) => (
        <>
          {!after && <Way {...{ backup, here, top }} />}
          {!after && files.length === 0 && (
            <p class="spaced">{words ? t.notFound(words) : t.empty}</p>
          )}
          <ul class="list">
            {files.map((file) => (
              <File key={file.path} backup={backup} file={file} found={words !== ''} />
            ))}
          </ul>
          {next && more && (
            <div class="row end">
              <Button onClick={() => more(next)}>{common().more}</Button>
            </div>
          )}
        </>
      )}
    </Await>
  );
}

const parts = (whole: string) => whole.split('/').filter(Boolean);

/** The folders above this one, and all of it at once. */
function Way({ backup, here, top }: { backup: Backup; here: string; top: string }) {
  const t = nights();
  const first = parts(top).length;
  const above = parts(here);
  if (above.length === first) return null;
  const to = (count: number) =>
    link('apps', 'backups', backup.stack, backup.id, ...above.slice(0, count));
  const name = shown(above.at(-1)!);
  return (
    <div class="row spaced">
      <nav class="way" aria-label={t.files}>
        <a href={to(first)}>{backup.stack}</a>
        {above.slice(first).map((part, i) => (
          <>
            {' / '}
            {i === above.length - first - 1 ? (
              <span aria-current="page">{shown(part)}</span>
            ) : (
              <a href={to(first + i + 1)}>{shown(part)}</a>
            )}
          </>
        ))}
      </nav>
      <Button
        onClick={() => save(path`/v1/backups/${backup.id}/folder?path=${here}`, `${name}.zip`)}
      >
        {t.folder}
      </Button>
      {above.length > 1 && <PutBack stack={backup.stack} id={backup.id} file={here} folder />}
    </div>
  );
}

/** A name without what stands for bytes that nobody can read. */
function shown(name: string): string {
  return name.replace(/[\uef80-\uefff]/g, '\ufffd');
}

interface Saved {
  stack: string;
  id: string;
  file: string;
  folder?: boolean;
}

function PutBack({ stack, id, file, folder }: Saved) {
  const t = nights();
  const nameOf = (whole: string) => shown(parts(whole).at(-1)!);
  const title = t.putBackOf(nameOf(file));
  const press = async () => {
    if (!(await ask(title, t.putBackDoes(stack), t.putBack))) return;
    const job = await ended(await begin('POST', path`/v1/backups/${id}/put-back`, { path: file }));
    if (job.state !== 'done') return;
    const now = job.result as { path: string; renamed: boolean };
    toast((now.renamed ? t.isBeside : t.isBack)(nameOf(now.path)));
  };
  if (folder) return <Button onClick={press}>{t.putBackFolder}</Button>;
  return (
    <Button aria-label={title} onClick={press}>
      {t.putBack}
    </Button>
  );
}

function File({ backup, file, found }: { backup: Backup; file: BackupEntry; found: boolean }) {
  const t = nights();
  const [open, setOpen] = useState(false);
  const way = parts(file.path);
  const about = (
    <span class="dim line">
      {found && shown(`${way.slice(0, -1).join('/')} · `)}
      {file.kind === 'file' && file.size >= 0 && `${bytes(file.size)} · `}
      {moment(file.modified)}
    </span>
  );
  if (file.kind === 'folder') {
    return (
      <li>
        <a class="grow door" href={link('apps', 'backups', backup.stack, backup.id, ...way)}>
          <Icon name="folder" /> <strong>{file.name}</strong>
          {found && about}
        </a>
      </li>
    );
  }
  if (file.kind !== 'file') {
    return (
      <li>
        <span class="grow door">
          {file.name}
          {about}
        </span>
      </li>
    );
  }
  return (
    <li class="tall">
      <a class="grow door" href={fileOf(backup.id, file.path)} download={file.name}>
        {file.name}
        {about}
      </a>
      <div class="row">
        <PutBack stack={backup.stack} id={backup.id} file={file.path} />
        {backup.form === 'repository' && (
          <Button
            kind="quiet"
            icon="activity"
            aria-label={t.versionsOf(file.name)}
            aria-expanded={open}
            onClick={() => setOpen(!open)}
          />
        )}
      </div>
      {open && <Versions backup={backup} file={file} />}
    </li>
  );
}

/** How else a file was, with the last backup that has it so. */
function Versions({ backup, file }: { backup: Backup; file: BackupEntry }) {
  const t = nights();
  const live = useOnce<{ versions: BackupVersion[] }>(
    path`/v1/backups/${backup.id}/versions?path=${file.path}`,
  );
  return (
    <div class="below">
      <Await live={live}>
        {({ versions }) => {
          const others = versions.filter(
            (one) => one.size !== file.size || one.modified !== file.modified,
          );
          return others.length === 0 ? (
            <p class="dim">{t.noVersions}</p>
          ) : (
            <>
              <p>{t.versions}</p>
              <ul class="plain">
                {others.map((one) => (
                  <li key={one.id}>
                    <a href={fileOf(one.id, file.path)} download={file.name}>
                      {moment(one.modified)}
                    </a>{' '}
                    <span class="dim">{bytes(one.size)}</span>{' '}
                    <PutBack stack={backup.stack} id={one.id} file={file.path} />
                  </li>
                ))}
              </ul>
            </>
          );
        }}
      </Await>
    </div>
  );
}
