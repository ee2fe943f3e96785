/** One stack: how it is and what its owner does with it, and the rest under Advanced. */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import advanced from 'rooms:advanced.tsx';
import cards from 'rooms:stack.tsx';
import { call, path, Problem } from '../api';
import { common } from '../common.lang';
import { begin, ended, Running, tellNotes, useWorkOn } from '../jobs';
import { useLive } from '../live';
import { noInternet, Offline } from '../offline';
import { plain } from '../plain';
import { onwards } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { AdoptedStack, Job, Stack } from '../types';
import { ask, Await, Back, Button, Fold, Page, State, toast } from '../ui';
import { dismiss, useNotices } from '../ui/notices';
import { Picture } from '../ui/tile';
import { AppNotes } from './appsettings';
import { containers } from './containers.lang';
import { stateWord, useInstalled } from './myapps';
import { Calendar } from './safe';
import { Sharing } from './sharing';
import { MoveCard } from './space';
import { AppCard, NewVersion } from './stackapp';
import { StackBackups } from './stackbackups';
import { Editor, Exceptions, Versions } from './stackfiles';
import { Parts, StackLog } from './stackparts';

/** Work at whose beginning there is no stack yet. */
const MAKING = ['app.install', 'stack.create'];

/** A link to the `part` "advanced" opens that. */
export function StackPage({ name, part }: { name: string; part: string | undefined }) {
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
    <MadeStack name={name} part={part} work={work} />
  );
}

function MadeStack({ name, part, work }: { name: string; part: string | undefined; work: Job[] }) {
  const live = useLive<Stack>(path`/v1/stacks/${name}`, ['container', 'job']);
  const operator = useMay('operator');
  const installed = useInstalled();
  const app = installed.value?.installed.find((one) => one.name === name);
  const busy = work.length > 0;
  return (
    <>
      <Back to={['stacks']}>{containers().allApps}</Back>
      <Await live={live} title={name}>
        {(stack) => (
          <Page
            picture={<Picture name={name} title={app?.title ?? name} src={app?.icon} size="l" />}
            // Who gave it a name knows it by that.
            title={app && stack.app?.id === name ? plain(app.title) : name}
            lead={<State state={stack.state} word={stateWord(stack)} />}
            actions={operator && !busy && <Deeds stack={stack} reload={live.reload} />}
          >
            {!busy && <StackProblem stack={stack} />}
            {work.map((job) => (
              <Running key={job.id} job={job} />
            ))}
            <div class="grid">
              {!stack.install_failed && <Everyday stack={stack} busy={busy} />}
              <Advanced stack={stack} asked={part === 'advanced'} busy={busy}>
                {app && <Sharing app={app} reload={installed.reload} />}
              </Advanced>
            </div>
          </Page>
        )}
      </Await>
    </>
  );
}

/** Why its last change failed. The failure of that job is then not shown a second time. */
function StackProblem({
  stack: { name, problem, problem_said, install_failed },
}: {
  stack: Stack;
}) {
  const cause = noInternet(problem_said);
  const same = useNotices().troubles.find(
    ({ job }) =>
      problem &&
      job?.object === name &&
      (job.problem?.detail?.includes(problem) || (cause && noInternet(job.problem?.detail_said))),
  );
  useLayoutEffect(() => same && dismiss(same.id), [same]);
  return problem ? (
    <div class="failure" role="alert">
      {cause ? (
        <Offline cause={cause} installs={install_failed} />
      ) : (
        <p>{said(problem, problem_said)}</p>
      )}
    </div>
  ) : null;
}

function Everyday({ stack, busy }: { stack: Stack; busy: boolean }) {
  const operator = useMay('operator');
  const { name, app } = stack;
  return (
    <>
      {operator && app && <AppNotes stack={stack} busy={busy} />}
      {app?.newest && <NewVersion stack={stack} app={app} newest={app.newest} busy={busy} />}
      {Object.entries(cards).map(([id, OfModule]) => (
        <OfModule key={id} stack={name} />
      ))}
      {stack.managed && (
        <StackBackups
          stack={name}
          nights={(backups) => <Calendar backups={backups} only={name} />}
        />
      )}
      {operator && isFailing(stack) && <StackLog stack={stack} />}
    </>
  );
}

/** Its log and Restart are then not under Advanced. */
const isFailing = (stack: Stack) => stack.state === 'failing';

/** Who installed an app from the store need not see this; who wrote a Compose file does. */
function Advanced({
  stack,
  asked,
  busy,
  children,
}: {
  stack: Stack;
  asked: boolean;
  busy: boolean;
  children: ComponentChildren;
}) {
  const [operator, admin] = [useMay('operator'), useMay('admin')];
  const { name, app, managed } = stack;
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => void (asked && place.current!.scrollIntoView()), [asked]);
  return (
    <div class="wide advanced" ref={place}>
      <Fold title={containers().advanced} opened={asked || !app}>
        {operator && (
          <div class="row">
            {managed && !busy && <Controls stack={stack} />}
            {children}
          </div>
        )}
        <div class="grid">
          {app && <AppCard stack={stack} app={app} busy={busy} />}
          {admin && managed && !stack.swarm && <MoveCard stack={name} />}
          {Object.entries(advanced).map(([id, OfModule]) => (
            <OfModule key={id} stack={name} />
          ))}
          <Parts stack={stack} />
          {managed && (
            <>
              {operator && <Editor key={stack.version} name={name} busy={busy} />}
              <Versions stack={stack} />
              <Exceptions name={name} />
            </>
          )}
          {operator && !isFailing(stack) && <StackLog stack={stack} />}
        </div>
        {operator && managed && !busy && (
          <div class="row">
            {!stack.install_failed && <Remove name={name} data="keep" />}
            <Remove name={name} data="remove" />
          </div>
        )}
      </Fold>
    </div>
  );
}

const run = ({ name }: Stack, deed: string) => begin('POST', path`/v1/stacks/${name}/${deed}`);

/** What it needs to run as it should; nothing while it does. */
function Deeds({ stack, reload }: { stack: Stack; reload: () => Promise<void> }) {
  const t = containers();
  const admin = useMay('admin');
  const { name } = stack;
  const adopt = async () => {
    const post = (anyway: boolean) =>
      call<AdoptedStack>('POST', path`/v1/stacks/${name}/adopt`, { anyway });
    const adopted = await post(false).catch(async (error: unknown) => {
      const refusal = error instanceof Problem ? error.said : undefined;
      const differences = refusal?.code === 'adopt-would-change' && refusal.values?.[1];
      if (!differences) throw error;
      const loses = t.adoptChanges(said(differences.text, differences.said));
      if (await ask(t.adopt, loses, t.adoptAnyway)) await post(true);
    });
    adopted?.notes_said?.forEach((note) => toast(said(note.text, note.said)));
    await reload();
  };
  if (!stack.managed) {
    return admin ? (
      <Button kind="primary" onClick={adopt}>
        {t.adopt}
      </Button>
    ) : null;
  }
  const isDown = stack.desired !== 'up';
  if (stack.install_failed) {
    return (
      <>
        <Button kind="primary" onClick={() => run(stack, 'up')}>
          {common().retry}
        </Button>
        <Remove name={name} data="keep" />
      </>
    );
  }
  return (
    <>
      {stack.changed && (
        <Button kind="primary" onClick={() => run(stack, 'apply')}>
          {t.apply}
        </Button>
      )}
      {isDown && (
        <Button {...(!stack.changed && { kind: 'primary' })} onClick={() => run(stack, 'up')}>
          {t.bringUp}
        </Button>
      )}
      {isFailing(stack) && <Button onClick={() => run(stack, 'restart')}>{t.restart}</Button>}
    </>
  );
}

function Controls({ stack }: { stack: Stack }) {
  const t = containers();
  const isUp = stack.desired === 'up';
  const down = async () => {
    if (await ask(t.bringDown, t.downLoses(stack.name), t.bringDown)) await run(stack, 'down');
  };
  const update = async () => {
    const job = await begin('POST', path`/v1/stacks/${stack.name}/pull`, { update: true });
    void ended(job).then(tellNotes, () => {});
  };
  return (
    <>
      {isUp && !isFailing(stack) && (
        <Button onClick={() => run(stack, 'restart')}>{t.restart}</Button>
      )}
      {isUp && <Button onClick={down}>{t.bringDown}</Button>}
      <Button onClick={update}>{t.pull}</Button>
    </>
  );
}

function Remove({ name, data }: { name: string; data: 'keep' | 'remove' }) {
  const t = containers();
  const word = data === 'keep' ? t.remove : t.removeData;
  const remove = async () => {
    const go = onwards();
    const loses = data === 'keep' ? t.removeStackLoses(name) : t.removeDataLoses(name);
    if (await ask(word, loses, word)) {
      await begin('DELETE', path`/v1/stacks/${name}` + `?data=${data}`, undefined);
      go('stacks');
    }
  };
  return (
    <Button kind="danger" onClick={remove}>
      {word}
    </Button>
  );
}
