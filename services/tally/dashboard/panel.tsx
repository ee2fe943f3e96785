/** What each node gave in a month, and one node's lines with the counts of both sides. */
import { useState } from 'preact/hooks';
import { path } from 'cloudy/api';
import { bytes, language, number } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { Await, Card, Empty, Search, State, Table } from 'cloudy/ui';
import { tally } from './tally.lang';

const TOTALS = '/v1/modules/tally/totals';
/** Rows at once; the others are found by the search. */
const SHOWN = 25;

type Kind = 'room' | 'bytes' | 'apps';

interface TallyTotal {
  node: string;
  agreed: Record<Kind, number>;
  claimed: Record<Kind, number>;
  uptime?: number;
}

interface TallyTotals {
  reader: string;
  month: string;
  months: string[];
  nodes: TallyTotal[];
}

interface TallyLine {
  giver: string;
  taker: string;
  kind: Kind;
  gave: number;
  got: number;
  agreed: number;
}

const amount = (kind: Kind, value: number) =>
  value === 0 ? '–' : kind === 'apps' ? number(value) : bytes(value);

const written = (month: string) =>
  new Intl.DateTimeFormat(language(), {
    month: '2-digit',
    year: 'numeric',
    timeZone: 'UTC',
  }).format(new Date(month));

const percent = (share: number) =>
  new Intl.NumberFormat(language(), { style: 'percent', maximumFractionDigits: 1 }).format(share);

export function TallyPanel() {
  const t = tally();
  const [month, setMonth] = useState('');
  const live = useLive<TallyTotals>(TOTALS + (month && `?month=${month}`), ofModule('tally'));
  return (
    <Await live={live}>
      {(totals) => (
        <>
          <Card
            title={t.totals}
            wide
            more={
              <select
                class="short"
                aria-label={t.month}
                value={totals.month}
                onChange={(event) => setMonth(event.currentTarget.value)}
              >
                {[...new Set([...totals.months, totals.month])].map((one) => (
                  <option value={one}>{written(one)}</option>
                ))}
              </select>
            }
          >
            <Totals nodes={totals.nodes} />
            <p class="dim">{t.rule}</p>
          </Card>
          <Lines totals={totals} />
        </>
      )}
    </Await>
  );
}

function Totals({ nodes }: { nodes: TallyTotal[] }) {
  const t = tally();
  const [wanted, setWanted] = useState('');
  const found = nodes.filter((one) => one.node.toLowerCase().includes(wanted.toLowerCase()));
  const given = (kind: Kind) => ({
    title: t[kind],
    end: true,
    cell: ({ agreed, claimed }: TallyTotal) => (
      <div>
        {amount(kind, agreed[kind])}
        {claimed[kind] > 0 && (
          <div class="dim">
            <small>{t.claimed(amount(kind, claimed[kind]))}</small>
          </div>
        )}
      </div>
    ),
  });
  if (nodes.length === 0) return <Empty title={t.nothing} />;
  return (
    <>
      {(nodes.length > SHOWN || wanted) && (
        <Search label={t.find} words={wanted} change={setWanted} />
      )}
      <Table
        caption={t.totals}
        rows={found.slice(0, SHOWN)}
        id={(row) => row.node}
        columns={[
          { title: t.node, cell: (row) => <strong>{plain(row.node)}</strong> },
          given('room'),
          given('bytes'),
          given('apps'),
          {
            title: t.uptime,
            end: true,
            cell: (row) => (row.uptime === undefined ? '–' : percent(row.uptime)),
          },
        ]}
      />
      {found.length > SHOWN && <p>{t.more(number(found.length - SHOWN))}</p>}
    </>
  );
}

function Signed({ line }: { line: TallyLine }) {
  const t = tally();
  if (line.agreed > 0) return <State state="ok" word={t.both} />;
  return <State state="waiting" word={line.gave > 0 ? t.onlyGiver : t.onlyTaker} />;
}

function Lines({ totals }: { totals: TallyTotals }) {
  const t = tally();
  const [node, setNode] = useState(totals.reader);
  const live = useLive<{ lines: TallyLine[] }>(
    `${TOTALS}${path`/${node}`}?month=${totals.month}`,
    ofModule('tally'),
  );
  const figure = (title: string, field: 'gave' | 'got' | 'agreed') => ({
    title,
    end: true,
    cell: (row: TallyLine) => amount(row.kind, row[field]),
  });
  return (
    <Card
      title={t.lines}
      wide
      more={
        <select
          class="short"
          aria-label={t.node}
          value={node}
          onChange={(event) => setNode(event.currentTarget.value)}
        >
          {[...new Set([node, ...totals.nodes.map((one) => one.node)])].sort().map((one) => (
            <option value={one}>{plain(one)}</option>
          ))}
        </select>
      }
    >
      <Await live={live}>
        {({ lines }) =>
          lines.length === 0 ? (
            <Empty title={t.nothing} />
          ) : (
            <Table
              caption={t.lines}
              rows={lines}
              id={(row) => [row.giver, row.taker, row.kind].join('\t')}
              columns={[
                { title: t.who, cell: (row) => `${plain(row.giver)} → ${plain(row.taker)}` },
                { title: t.what, cell: (row) => t[row.kind] },
                figure(t.gave, 'gave'),
                figure(t.got, 'got'),
                figure(t.agreed, 'agreed'),
                { title: t.signed, cell: (row) => <Signed line={row} /> },
              ]}
            />
          )
        }
      </Await>
    </Card>
  );
}
