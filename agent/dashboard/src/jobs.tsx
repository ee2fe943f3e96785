/** Long work: what runs goes on when the page is left, and is shown again by whoever looks. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { call, get, type Method, path } from './api';
import { app } from './app.lang';
import { common } from './common.lang';
import { plural } from './i18n';
import { taskName } from './jobs.lang';
import { readNewest, useEvents, useNewest } from './live';
import { noInternet, Offline } from './offline';
import { evidence } from './plain';
import { link } from './router';
import { said } from './said';
import { AS_TENANT, useMay, usePerson } from './session';
import type { Job, Said } from './types';
import { Ago, Button, Icon, toast } from './ui';
import { dismiss, type Notice, trouble, useNotices } from './ui/notices';

export const isOver = (job: { state?: unknown }) =>
  job.state !== 'waiting' && job.state !== 'running';

/** What is in progress, by id: told by the node's events, and by what began it here. */
let going = new Map<string, Job>();
const over = new Set<string>();
const watchers = new Set<() => void>();

/** Where work was begun that this browser asked for, and what has failed, by id. */
const begunAt = new Map<string, string>();
const failed = new Map<string, Job>();

/** Who began it and is still there, or at what it was done to, sees it on the page. */
function tellOfFailure(job: Job) {
  failed.set(job.id, job);
  const { detail, detail_said } = job.problem ?? {};
  const places = begunAt.has(job.id) ? [begunAt.get(job.id), link('stacks', 'of', job.object)] : [];
  trouble({
    // However many downloads fail for it, that is said once.
    id: noInternet(detail_said)?.code ?? job.id,
    job,
    text: said(detail ?? '', detail_said) || taskName(job.action, job.object),
    place: places.find((place) => place === location.hash),
  });
}

function note(job: Job) {
  if (isOver(job)) over.add(job.id);
  going = new Map(going);
  // The event of its end may come before the answer that it has begun.
  if (over.has(job.id)) going.delete(job.id);
  else going.set(job.id, job);
  watchers.forEach((watcher) => watcher());
}

async function look() {
  const { jobs } = await get<{ jobs: Job[] }>('/v1/jobs');
  going = new Map();
  jobs.forEach(note);
  watchers.forEach((watcher) => watcher());
}

/** The work that is in progress. */
function useGoing(): Job[] {
  const [, redraw] = useState(0);
  useEffect(() => {
    const watcher = () => redraw((count) => count + 1);
    watchers.add(watcher);
    return () => void watchers.delete(watcher);
  }, []);
  // The stream of events also has the jobs that the role may see.
  const { tenant, login } = usePerson();
  const ownOnly = tenant && location.search === AS_TENANT;
  return [...going.values()].filter((job) => !ownOnly || job.by === login);
}

export function Jobs() {
  const running = useGoing();
  const { troubles } = useNotices();
  const count = running.length + troubles.length;
  const [open, setOpen] = useState(false);
  useEffect(() => void look().catch(() => {}), []);
  useEvents(['job'], (event) => {
    if (event === null) {
      void look().catch(() => {});
      return;
    }
    const job = event.data as unknown as Job;
    note(job);
    // What the node began by itself is retried, and is in the list of issues while it fails.
    if (job.problem && job.by !== 'automatic') tellOfFailure(job);
  });
  return (
    <details class="jobs" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary class="button quiet" aria-label={app().jobs}>
        <Icon name="bell" />
        {count > 0 && <span class="count">{plural(count, '#', '#')}</span>}
      </summary>
      <div class="popover">
        <h2>{app().jobs}</h2>
        {running.length === 0 ? (
          <p>{app().jobsNone}</p>
        ) : (
          open && running.map((job) => <Running key={job.id} job={job} />)
        )}
        {open && troubles.map((one) => <Trouble key={one.id} {...one} />)}
      </div>
    </details>
  );
}

function Trouble({ id, text, job }: Notice) {
  const cause = noInternet(job?.problem?.detail_said);
  return (
    <div class="failure" role="alert">
      {cause ? <Offline cause={cause} installs={job!.action === 'app.install'} /> : <p>{text}</p>}
      <Button kind="quiet" onClick={() => dismiss(id)}>
        {common().close}
      </Button>
    </div>
  );
}

/** What went wrong of what was begun on this page. */
export function TroubleHere() {
  const here = useNotices().troubles.filter((one) => one.place === location.hash);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (here[0]) box.current?.scrollIntoView({ block: 'center' });
  }, [here[0]?.id]);
  return (
    <div ref={box}>
      {here.map((one) => (
        <Trouble key={one.id} {...one} />
      ))}
    </div>
  );
}

/** The work that is in progress on something, such as a stack. */
export function useWorkOn(object: string): Job[] {
  return useGoing().filter((job) => job.object === object);
}

/** Begins long work, and says so; whoever is told of it sees how far it is. */
export async function begin(method: Method, path: string, body: unknown = {}): Promise<Job> {
  const place = location.hash;
  const job = await call<Job>(method, path, body);
  begunAt.set(job.id, place);
  if (failed.has(job.id)) tellOfFailure(failed.get(job.id)!);
  note(job);
  toast(app().begun(taskName(job.action, job.object)));
  return job;
}

/** Returns it once it is over, for who says more of it than that. */
export function ended({ id }: Job): Promise<Job> {
  return readNewest(path`/v1/jobs/${id}`, (job) => !isOver(job));
}

/** Shows what a job that is over has noted for whoever began it. */
export function tellNotes(job: Job): void {
  notesOf(job).forEach((one) => toast(one));
}

export function notesOf(job: Job): string[] {
  const result = job.result as { notes_said?: Said['values'] } | undefined;
  return result?.notes_said?.map((one) => said(one.text, one.said)) ?? [];
}

/** One job, with how far it is; `ready` is called once what was asked for is there. */
export function Running({ job, ready }: { job: Job; ready?: () => void }) {
  const newest = useNewest<Job>(path`/v1/jobs/${job.id}`, (value) => !isOver(value)) ?? job;
  useEffect(() => {
    if (newest.ready) ready?.();
  }, [newest.ready]);
  const { tenant, login } = usePerson();
  const mayStop = useMay('operator') || (tenant && job.by === login);
  const name = taskName(newest.action, newest.object);
  return (
    <div class="job">
      <p>
        <strong>{name}</strong>{' '}
        <span class="dim">
          <Ago time={newest.begun} />
        </span>
        <span class="line">{evidence(newest.step, newest.step_said)}</span>
        {newest.warning && (
          <span class="line">{evidence(newest.warning, newest.warning_said)}</span>
        )}
      </p>
      <progress
        aria-label={name}
        {...(newest.total ? { max: newest.total, value: newest.done } : {})}
      />
      {mayStop && !isOver(newest) && (
        <Button kind="quiet" onClick={() => call('DELETE', path`/v1/jobs/${job.id}`)}>
          {app().stop}
        </Button>
      )}
    </div>
  );
}
