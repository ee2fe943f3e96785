/** Who did what here, and how it ended. */
import { useState } from 'preact/hooks';
import { common } from '../common.lang';
import { useLive } from '../live';
import { plain } from '../plain';
import { useChoice } from '../router';
import { useMay } from '../session';
import type { AuditEntry as Entry } from '../types';
import { Ago, Await, Button, Card, Empty, Outcome, Page, Search } from '../ui';
import { activity } from './activity.lang';

const PAGE = 50;

export function Activity() {
  const t = activity();
  const admin = useMay('admin');
  const live = useLive<{ entries: Entry[] }>(admin ? '/v1/audit?limit=1000' : undefined, [
    'job',
    'service',
    'module',
  ]);
  return (
    <Page title={t.title} lead={t.lead}>
      {admin ? (
        <Await live={live}>{({ entries }) => <Entries entries={entries} />}</Await>
      ) : (
        <Empty title={t.denied} />
      )}
    </Page>
  );
}

function Entries({ entries }: { entries: Entry[] }) {
  const t = activity();
  const [words, setWords] = useChoice('text');
  const [who, setWho] = useChoice('who');
  const [kind, setKind] = useChoice('kind');
  const [outcome, setOutcome] = useChoice('outcome');
  const [most, setMost] = useState(PAGE);
  const wanted = words.trim().toLowerCase();
  const fits = entries.filter(
    (one) =>
      (!who || one.who === who) &&
      (!kind || one.action.split('.')[0] === kind) &&
      (!outcome || one.outcome === outcome) &&
      `${one.who} ${told(one)} ${one.action} ${one.detail}`.toLowerCase().includes(wanted),
  );
  const people = [...new Set(entries.map((one) => one.who))].sort();
  return (
    <>
      <div class="filters" role="search">
        <Search label={common().search} words={words} change={setWords} />
        <Choice label={t.who} all={t.everyone} value={who} change={setWho} among={people} />
        <Choice
          label={t.what}
          all={t.everything}
          value={kind}
          change={setKind}
          among={Object.keys(t.kinds)}
          names={t.kinds}
        />
        <Choice
          label={t.outcome}
          all={t.anyOutcome}
          value={outcome}
          change={setOutcome}
          among={['done', 'refused', 'failed']}
          names={common().outcomes}
        />
      </div>
      <Card>
        {fits.length === 0 ? (
          <Empty title={entries.length === 0 ? t.none : t.noneFit} />
        ) : (
          <ul class="list">
            {fits.slice(0, most).map((one) => (
              <li key={one.time + one.action + one.object}>
                <span class="grow">
                  <strong>{plain(one.who)}</strong> {told(one)}
                  {one.detail && <span class="dim block">{plain(one.detail)}</span>}
                </span>
                {one.outcome !== 'done' && <Outcome outcome={one.outcome} />}
                <span class="dim" title={one.from}>
                  <Ago time={one.time} />
                </span>
              </li>
            ))}
          </ul>
        )}
        {fits.length > most && (
          <Button onClick={() => setMost(most + PAGE)}>{common().more}</Button>
        )}
      </Card>
    </>
  );
}

/** What was done, as a sentence that begins with who did it. */
function told({ action, object, outcome }: Entry): string {
  const { deeds, tried } = activity();
  if (action === 'login' && outcome !== 'done') return tried;
  const deed = Object.hasOwn(deeds, action) ? deeds[action]! : `${action} #`;
  return deed.replace('#', () => plain(object));
}

function Choice({
  label,
  all,
  value,
  change,
  among,
  names = {},
}: {
  label: string;
  all: string;
  value: string;
  change: (value: string) => void;
  among: string[];
  names?: Record<string, string>;
}) {
  return (
    <select
      aria-label={label}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
    >
      <option value="">{all}</option>
      {among.map((one) => (
        <option value={one}>{plain(names[one] ?? one)}</option>
      ))}
    </select>
  );
}
