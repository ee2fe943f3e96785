/** One stack: how its services are, its file, its versions, its log. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import cards from 'rooms:stack.tsx';
import { call, path } from '../api';
import { common } from '../common.lang';
import { begin, ended, Running, tellNotes, useWorkOn } from '../jobs';
import { useLive } from '../live';
import { plain } from '../plain';
import { link, onwards } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type {
  Job,
  Refusal,
  Stack,
  StackContainer,
  StackFile,
  StackVersion as Version,
} from '../types';
import { Ago, ask, Await, Back, Button, Card, Empty, Fold, Page, State, Table } from '../ui';
import { Log } from '../ui/log';

import { Picture } from '../ui/tile';
import { containers } from './containers.lang';
import { Decision, useCheck } from './decision';
import { useInstalled } from './myapps';
import { StackBackups } from './nightly';
import { Calendar } from './safe';
import { MoveCard } from './space';
import { AppCard } from './stackapp';

/** What the policy says of a file, with the lines it means; nothing before it was asked. */
export function Refusals({ found, text }: { found: Refusal[] | undefined; text: string }) {
  const t = containers();
  if (!found) return null;
  if (found.length === 0) {
    return (
      <p role="status">
        <State state="ok" word={t.allowed} />
      </p>
    );
  }
  const lines = text.split('\n');
  return (
    <ul class="needs" role="alert">
      {found.map((one) => (
        <li key={one.key + one.line}>
          <State state="refused" word={one.line ? `${one.file ?? ''}:${one.line}` : one.key} />
          <div>
            {one.line && <code class="wrap">{lines[one.line - 1]}</code>}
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

/** One container of a service. */
interface Part {
  service: { name: string };
  container: StackContainer;
}

/** Work at whose beginning there is no stack yet. */
const MAKING = ['app.install', 'stack.create'];

export function StackPage({ name }: { name: string }) {
  const t = containers();
  const work = useWorkOn(name);
  const [made, setMade] = useState(false);
  const making = made ? undefined : work.find((job) => MAKING.includes(job.action) && !job.ready);
  return making ? (
    <>
      <Back to={['stacks']}>{t.allApps}</Back>
      <Page title={name}>
        <Running job={making} ready={() => setMade(true)} />
      </Page>
    </>
  ) : (
    <MadeStack name={name} work={work} />
  );
}

/** Its page begins with Open; Restart and Stop are at the end. */
const isRunningApp = (stack: Stack) =>
  stack.app !== undefined && stack.desired === 'up' && !stack.changed && !stack.problem;

function MadeStack({ name, work }: { name: string; work: Job[] }) {
  const t = containers();
  const live = useLive<Stack>(path`/v1/stacks/${name}`, ['container', 'job']);
  const operator = useMay('operator');
  const admin = useMay('admin');
  const app = useInstalled().value?.installed.find((one) => one.name === name);
  return (
    <>
      <Back to={['stacks']}>{t.allApps}</Back>
      <Await live={live} title={name}>
        {(stack) => (
          <Page
            picture={<Picture name={name} title={app?.title ?? name} src={app?.icon} size="l" />}
            // Who gave it a name knows it by that.
            title={app && stack.app?.id === name ? plain(app.title) : name}
            lead={stack.problem && said(stack.problem, stack.problem_said)}
            actions={
              operator &&
              work.length === 0 &&
              !isRunningApp(stack) && <Deeds stack={stack} reload={live.reload} />
            }
          >
            {work.map((job) => (
              <Running key={job.id} job={job} />
            ))}
            <div class="grid">
              {stack.managed && (
                <StackBackups
                  stack={name}
                  nights={(backups) => <Calendar backups={backups} only={name} />}
                />
              )}
              {stack.app && <AppCard stack={stack} app={stack.app} busy={work.length > 0} />}
              {Object.entries(cards).map(([id, OfModule]) => (
                <OfModule key={id} stack={stack.name} />
              ))}
              {admin && stack.managed && !stack.swarm && <MoveCard stack={name} />}
              <Card title={t.services} more={<State state={stack.state} />} wide>
                <Table
                  caption={t.services}
                  rows={(stack.services ?? []).flatMap((service) =>
                    service.containers.map((container) => ({ service, container })),
                  )}
                  id={({ container }) => container.id}
                  columns={[
                    { title: common().name, cell: ({ service }) => service.name },
                    {
                      title: common().state,
                      cell: ({ container }) => (
                        <State
                          state={
                            container.health && container.health !== 'none'
                              ? container.health
                              : container.state
                          }
                        />
                      ),
                    },
                    ...(stack.swarm
                      ? [
                          { title: t.node, cell: ({ container }: Part) => container.node },
                          { title: t.doing, cell: ({ container }: Part) => container.status },
                        ]
                      : [
                          {
                            title: t.image,
                            cell: ({ container }: Part) => <code>{container.image}</code>,
                          },
                          {
                            title: t.single,
                            cell: ({ container }: Part) => (
                              <a href={link('stacks', 'container', container.id)}>
                                {container.name}
                              </a>
                            ),
                          },
                        ]),
                  ]}
                />
              </Card>
              {stack.managed && (
                <Insides folded={stack.app !== undefined}>
                  {operator && <Editor key={stack.version} name={name} busy={work.length > 0} />}
                  <Versions stack={stack} />
                  <Exceptions name={name} />
                </Insides>
              )}
              {operator && (
                <Log
                  key={(stack.services ?? [])
                    .flatMap((service) => service.containers)
                    .filter((container) => container.state === 'running')
                    .map((container) => container.id)
                    .join()}
                  path={path`/v1/stacks/${name}/logs?tail=200`}
                />
              )}
            </div>
            {operator && stack.managed && work.length === 0 && (
              <Removal name={name}>
                {isRunningApp(stack) && <Deeds stack={stack} reload={live.reload} />}
              </Removal>
            )}
          </Page>
        )}
      </Await>
    </>
  );
}

/** Who installed an app from the store need not see its Compose file; who wrote one does. */
function Insides({ folded, children }: { folded: boolean; children: ComponentChildren }) {
  return folded ? (
    <Fold title={containers().advanced}>
      <div class="grid">{children}</div>
    </Fold>
  ) : (
    <>{children}</>
  );
}

function Deeds({ stack, reload }: { stack: Stack; reload: () => Promise<void> }) {
  const t = containers();
  const admin = useMay('admin');
  const { name } = stack;
  const run = (deed: string) => begin('POST', path`/v1/stacks/${name}/${deed}`);
  const down = async () => {
    if (await ask(t.bringDown, t.downLoses(name), t.bringDown)) await run('down');
  };

  const adopt = async () => {
    await call('POST', path`/v1/stacks/${name}/adopt`, {});
    await reload();
  };
  if (!stack.managed) {
    return admin ? (
      <Button kind="primary" onClick={adopt}>
        {t.adopt}
      </Button>
    ) : null;
  }
  return (
    <>
      {stack.changed && (
        <Button kind="primary" onClick={() => run('apply')}>
          {t.apply}
        </Button>
      )}
      {stack.desired === 'up' ? (
        <>
          <Button onClick={() => run('restart')}>{t.restart}</Button>
          <Button onClick={down}>{t.bringDown}</Button>
        </>
      ) : (
        <Button kind="primary" onClick={() => run('up')}>
          {stack.problem && stack.version === 0 ? common().retry : t.bringUp}
        </Button>
      )}
    </>
  );
}

/** What is seldom wanted, or cannot be undone. */
function Removal({ name, children }: { name: string; children: ComponentChildren }) {
  const t = containers();
  const update = async () => {
    const job = await begin('POST', path`/v1/stacks/${name}/pull`, { update: true });
    void ended(job).then(tellNotes, () => {});
  };
  const remove = async (data: 'keep' | 'remove') => {
    const go = onwards();
    const loses = data === 'keep' ? t.removeStackLoses(name) : t.removeDataLoses(name);
    const word = data === 'keep' ? t.remove : t.removeData;
    if (await ask(word, loses, word)) {
      await begin('DELETE', path`/v1/stacks/${name}` + `?data=${data}`, undefined);
      go('stacks');
    }
  };
  return (
    <div class="row">
      {children}
      <Button onClick={update}>{t.pull}</Button>
      <Button kind="danger" onClick={() => remove('keep')}>
        {t.remove}
      </Button>
      <Button kind="danger" onClick={() => remove('remove')}>
        {t.removeData}
      </Button>
    </div>
  );
}

function Editor({ name, busy }: { name: string; busy: boolean }) {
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
  const main = files.find(
    (file) => file.text !== undefined && /^(docker-)?compose\.ya?ml$/.test(file.path),
  );
  const others = files.filter((file) => file !== main && file.text !== undefined);
  const [text, setText] = useState(main?.text ?? '');
  const decision = useCheck();
  const { plan, check } = decision;
  if (!main) return null;
  const wanted = Object.fromEntries(
    [{ ...main, text }, ...others].map((file) => [file.path, file.text ?? '']),
  );
  const save = async () => {
    const answers = await check(name, wanted);
    if (answers) {
      await begin('PUT', path`/v1/stacks/${name}`, { files: wanted, ...answers });
    }
  };
  return (
    <>
      <textarea
        class="code"
        rows={Math.min(24, text.split('\n').length + 2)}
        spellcheck={false}
        aria-label={t.files}
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <Refusals found={plan?.refusals} text={text} />
      <Decision {...decision} />
      <div class="row end">
        <Button onClick={() => check(name, wanted)}>{t.check}</Button>
        <Button kind="primary" disabled={busy || text === main.text} onClick={save}>
          {t.saveStack}
        </Button>
      </div>
    </>
  );
}

function Versions({ stack }: { stack: Stack }) {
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

function Exceptions({ name }: { name: string }) {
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
