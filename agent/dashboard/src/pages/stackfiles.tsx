/** A stack's Compose files, their versions, and its exceptions to the policy. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { begin } from '../jobs';
import { useLive } from '../live';
import { said } from '../said';
import { useMay } from '../session';
import type { Refusal, Stack, StackFile, StackVersion as Version } from '../types';
import { Ago, ask, Await, Button, Card, Empty, Field, State } from '../ui';
import { containers } from './containers.lang';
import { Decision, useCheck } from './decision';

/** What the policy says of a file, with the lines it means; nothing before it was asked. */
export function Refusals({
  found,
  files,
}: {
  found: Refusal[] | undefined;
  files: Record<string, string>;
}) {
  const t = containers();
  if (!found) return null;
  if (found.length === 0) {
    return (
      <p role="status">
        <State state="ok" word={t.allowed} />
      </p>
    );
  }
  return (
    <ul class="needs" role="alert">
      {found.map((one) => (
        <li key={`${one.key} ${one.file} ${one.line}`}>
          <State state="refused" word={one.line ? `${one.file ?? ''}:${one.line}` : one.key} />
          <div>
            {one.line && (
              <code class="wrap">{files[one.file ?? '']?.split('\n')[one.line - 1]}</code>
            )}
            <p>
              {one.key}: {said(one.reason, one.reason_said)}
            </p>
          </div>
          <p class="remedy">{said(one.remedy, one.remedy_said)}</p>
        </li>
      ))}
    </ul>
  );
}

export function Editor({ name, busy }: { name: string; busy: boolean }) {
  const t = containers();
  const live = useLive<{ files: StackFile[] }>(path`/v1/stacks/${name}/files`);
  return (
    <Card title={t.files} wide>
      <Await live={live}>
        {({ files }) => (
          <EditorForm key={JSON.stringify(files)} name={name} files={files} busy={busy} />
        )}
      </Await>
    </Card>
  );
}

function EditorForm({ name, files, busy }: { name: string; files: StackFile[]; busy: boolean }) {
  const t = containers();
  const saved: Record<string, string> = Object.fromEntries(
    files.flatMap((file) => (file.text === undefined ? [] : [[file.path, file.text]])),
  );
  const paths = Object.keys(saved).filter((one) => /\.ya?ml$/.test(one) && one !== 'app.yaml');
  const [shown, setShown] = useState(
    paths.find((one) => /^(docker-)?compose\.ya?ml$/.test(one)) ?? paths[0],
  );
  const [edits, setEdits] = useState<Record<string, string>>({});
  const [force, setForce] = useState(false);
  const decision = useCheck();
  const { plan, check, last } = decision;
  if (shown === undefined) return null;
  // The app may have written to its other files since they were loaded.
  const wanted = Object.fromEntries(paths.map((one) => [one, edits[one] ?? saved[one]!]));
  const text = wanted[shown] ?? '';
  const changed = paths.some((one) => wanted[one] !== saved[one]);
  const save = async () => {
    const answers = await check(name, wanted);
    if (answers && (force || last.current?.conflicts.length === 0)) {
      await begin('PUT', path`/v1/stacks/${name}`, { files: wanted, ...answers, force });
    }
  };
  return (
    <>
      {paths.length > 1 && (
        <Field label={t.shownFile}>
          <select value={shown} onChange={(event) => setShown(event.currentTarget.value)}>
            {paths.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </Field>
      )}
      <textarea
        class="code"
        rows={Math.min(24, text.split('\n').length + 2)}
        spellcheck={false}
        aria-label={t.files}
        value={text}
        onInput={(event) => setEdits({ ...edits, [shown]: event.currentTarget.value })}
      />
      <Refusals found={plan?.refusals} files={wanted} />
      <Decision {...decision} />
      <label class="tick">
        <input
          type="checkbox"
          checked={force}
          onChange={(event) => setForce(event.currentTarget.checked)}
        />
        {t.force}
      </label>
      <div class="row end">
        <Button onClick={() => check(name, wanted)}>{t.check}</Button>
        <Button kind="primary" disabled={busy || !changed} onClick={save}>
          {t.saveStack}
        </Button>
      </div>
    </>
  );
}

export function Versions({ stack }: { stack: Stack }) {
  const t = containers();
  const operator = useMay('operator');
  const live = useLive<{ versions: Version[] }>(path`/v1/stacks/${stack.name}/versions`, ['job']);
  const back = async (version: number) => {
    if (await ask(t.rollback, t.rollbackLoses(version), t.rollback)) {
      await begin('POST', path`/v1/stacks/${stack.name}/rollback`, { version });
    }
  };
  return (
    <Card title={t.versions}>
      <Await live={live}>
        {({ versions }) => (
          <ul class="list">
            {[...versions].reverse().map((one) => (
              <li key={one.version}>
                <span class="grow">
                  <strong>{one.version}</strong>{' '}
                  <span class="dim">
                    {one.by}, <Ago time={one.at} />{' '}
                    {one.outcome === 'applied' ? t.applied : one.outcome}
                  </span>
                </span>
                {one.version === stack.version ? (
                  <State state="ok" word={t.current} />
                ) : (
                  operator && <Button onClick={() => back(one.version)}>{t.rollback}</Button>
                )}
              </li>
            ))}
          </ul>
        )}
      </Await>
    </Card>
  );
}

export function Exceptions({ name }: { name: string }) {
  const t = containers();
  const admin = useMay('admin');
  const live = useLive<{ exceptions: { exception: string; by: string; at: string }[] }>(
    path`/v1/stacks/${name}/exceptions`,
  );
  const wanted = useRef<HTMLInputElement>(null);
  const allow = async () => {
    await call('POST', path`/v1/stacks/${name}/exceptions`, { exception: wanted.current!.value });
    if (wanted.current) wanted.current.value = '';
    await live.reload();
  };
  const revoke = async (exception: string) => {
    await call('DELETE', path`/v1/stacks/${name}/exceptions?exception=${exception}`);
    await live.reload();
  };
  return (
    <Card title={t.exceptions}>
      <Await live={live}>
        {({ exceptions }) =>
          exceptions.length === 0 ? (
            <Empty title={t.noExceptions} />
          ) : (
            <ul class="list">
              {exceptions.map((one) => (
                <li key={one.exception}>
                  <span class="grow">
                    <code>{one.exception}</code>{' '}
                    <span class="dim">
                      {one.by}, <Ago time={one.at} />
                    </span>
                  </span>
                  {admin && <Button onClick={() => revoke(one.exception)}>{t.revoke}</Button>}
                </li>
              ))}
            </ul>
          )
        }
      </Await>
      {admin && (
        <>
          <div class="row">
            <input class="short" ref={wanted} aria-label={t.exceptions} />
            <Button onClick={allow}>{t.allow}</Button>
          </div>
          <p class="dim">{t.allowHint}</p>
        </>
      )}
    </Card>
  );
}
