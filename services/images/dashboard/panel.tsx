/** Images from neighbours: how much went where, and what is kept for it. */
import { bytes } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { Await, Card, Empty, Facts, Table } from 'cloudy/ui';
import { images } from './images.lang';

interface Passed {
  given: number;
  taken: number;
}

interface Month extends Passed {
  month: string;
  fetched: number;
  nodes: (Passed & { node: string })[];
}

interface Shared {
  share: boolean;
  kept: number;
  room: number;
  neighbours: string[];
  left: { node: string }[];
  months: Month[];
}

export function ImagesPanel() {
  const t = images();
  const live = useLive<Shared>('/v1/modules/images/shared', ofModule('images'));
  return (
    <Await live={live}>
      {(shared) => (
        <Card title={t.shared}>
          {!shared.share && <p>{t.off}</p>}
          {shared.left.map(({ node }) => (
            <p key={node} role="alert">
              {t.left(node)}
            </p>
          ))}
          <Facts
            facts={[
              [t.kept, t.of(bytes(shared.kept), bytes(shared.room))],
              [t.neighbours, shared.neighbours.join(', ') || t.none],
            ]}
          />
          <Months months={shared.months} />
        </Card>
      )}
    </Await>
  );
}

function Months({ months }: { months: Month[] }) {
  const t = images();
  const newest = months[0];
  if (!newest) return <Empty title={t.nothing} />;
  return (
    <>
      <Table
        caption={t.shared}
        rows={months}
        id={(row) => row.month}
        columns={[
          { title: t.month, cell: (row) => row.month },
          { title: t.given, end: true, cell: (row) => bytes(row.given) },
          { title: t.taken, end: true, cell: (row) => bytes(row.taken) },
          { title: t.fetched, end: true, cell: (row) => bytes(row.fetched) },
        ]}
      />
      <Table
        caption={newest.month}
        rows={newest.nodes}
        id={(row) => row.node}
        columns={[
          { title: t.node, cell: (row) => row.node },
          { title: t.given, end: true, cell: (row) => bytes(row.given) },
          { title: t.taken, end: true, cell: (row) => bytes(row.taken) },
        ]}
      />
    </>
  );
}
