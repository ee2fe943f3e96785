/** What happened lately; of the same thing several times, one line. */
import { useEffect, useState } from 'preact/hooks';
import { get } from '../api';
import { app } from '../app.lang';
import { isOver } from '../jobs';
import { taskName } from '../jobs.lang';
import { type NodeEvent, useEvents } from '../live';
import { plain } from '../plain';
import { link } from '../router';
import { useMay } from '../session';
import type { Installed, Member, Module } from '../types';
import { Ago, Card, Empty, Outcome, State } from '../ui';
import { namesOf } from './names';
import { overview } from './overview.lang';

const SHOWN = 5;
const KEPT = 100;
/** Types of services that nodes use, and people do not. */
export const INFRASTRUCTURE = ['copies', 'dnsservice', 'door', 'ntp'];

interface Known {
  node: string;
  apps: Installed[];
  modules: Module[];
}

export function Recent(known: Known) {
  const t = overview();
  const admin = useMay('admin');
  const [events, set] = useState<NodeEvent[]>([]);
  const read = async () => {
    const types = told().map((type) => `&type=${type}`);
    const kept = await get<{ events: NodeEvent[] }>(`/v1/events?last=${KEPT}${types.join('')}`);
    set(kept.events.filter(isNews).reverse());
  };
  useEffect(() => void read().catch(() => {}), []);
  useEvents([''], (event) => {
    if (event === null) void read().catch(() => {});
    else if (isNews(event)) set((before) => [event, ...before].slice(0, KEPT));
  });
  const lines = folded(events, known).slice(0, SHOWN);
  return (
    <Card
      title={t.recent}
      more={
        <div class="row">
          <a class="button quiet" href={link('modules')}>
            {app().pages.modules}
          </a>
          {admin && (
            <a class="button quiet" href={link('activity')}>
              {app().pages.activity}
            </a>
          )}
        </div>
      }
    >
      {lines.length === 0 ? (
        <Empty title={t.recentNone} />
      ) : (
        <ul class="list">
          {lines.map(({ event, text, count }) => (
            <li key={event.id}>
              <span class="grow">
                {text}
                {count > 1 && <span class="dim"> · {t.times(count)}</span>}
              </span>
              <StateIn event={event} />
              <span class="dim">
                <Ago time={event.time} />
              </span>
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

interface Line {
  event: NodeEvent;
  text: string;
  count: number;
}

/** Puts like events into one line, which stands where the newest of them was. */
function folded(events: NodeEvent[], known: Known): Line[] {
  const lines = new Map<string, Line>();
  for (const event of events) {
    const { type, data } = event;
    if (type === 'member-join' && data.name === known.node) continue;
    const text = overview().events[type]!(plain(nameIn(event, known)));
    // Of a module or a service, how it is by now is enough.
    const newestOnly = type === 'module' || type === 'service-change';
    const like = newestOnly ? text : `${text} ${data.health ?? data.state ?? ''}`;
    const line = lines.get(like);
    if (line) line.count += newestOnly ? 0 : 1;
    else lines.set(like, { event, text, count: 1 });
  }
  return [...lines.values()].filter(
    ({ event }) => event.type !== 'module' || event.data.health !== 'unknown',
  );
}

/** A member's tags change with each service, and those have events of their own. */
const told = () => Object.keys(overview().events).filter((type) => type !== 'member-update');

function isNews({ type, data }: NodeEvent): boolean {
  return (
    told().includes(type) &&
    !INFRASTRUCTURE.includes(String(data.type)) &&
    (!type.startsWith('service') || data.name !== undefined) &&
    (type !== 'job' || isOver(data))
  );
}

function StateIn({ event }: { event: NodeEvent }) {
  const { health, state } = event.data;
  if (typeof health === 'string') return <State state={health} />;
  return event.type === 'job' ? <Outcome outcome={String(state)} /> : null;
}

/** What an event is about, as the owner calls it. */
function nameIn({ type, data }: NodeEvent, { node, apps, modules }: Known): string {
  const names = namesOf(apps, modules);
  const name = String(data.object ?? data.name ?? data.node);
  if (type === 'module') return names.module(name);
  if (type === 'job') {
    const isApp = apps.some((one) => one.name === name);
    return taskName(String(data.action), isApp ? names.stack(name) : names.module(name));
  }
  // Without a label, a container's service is announced as in its Compose file, such as `web`.
  const id = String(data.service);
  if (data.node === node && id.startsWith('container-') && id.endsWith(`-${name}`))
    return names.service(id);
  return (data.tags as Member['tags'] | undefined)?.['cloudy-title'] || name;
}
