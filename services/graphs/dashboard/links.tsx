/** All links, those first that need somebody: a page to leave open. */
import { useState } from 'preact/hooks';
import { path } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { Await, Button, Card, Empty, State } from 'cloudy/ui';
import { graphs } from './graphs.lang';
import { Few, figuresOf, Line, Troubles } from './lines';
import { BASE, type Device, type Link, open } from './types';

const FEW = 8;
const MANY = 500;

type Order = 'trouble' | 'load' | 'traffic';

function traffic(link: Link): number {
  return Math.max(link.in ?? 0, link.out ?? 0);
}

/** The answer to "which is slow": the node puts the one first that needs somebody most. */
function Worst({ link }: { link: Link }) {
  const t = graphs();
  const trouble = link.troubles[0];
  return trouble === undefined ? null : (
    <div class="row trouble">
      <p class="grow">
        <strong>
          {plain(link.title || link.device)}: {t.troubles[trouble] ?? trouble}
        </strong>
      </p>
      <Button onClick={() => open(link.device, { port: `${link.port ?? ''}` })}>{t.whoUses}</Button>
    </div>
  );
}

export function LinksCard({ devices }: { devices: Device[] }) {
  const t = graphs();
  const [node, setNode] = useState('');
  const [order, setOrder] = useState<Order>('trouble');
  const live = useLive<{ count: number; troubled: number; links: Link[] }>(
    `${BASE}/links` + path`?node=${node}&most=${MANY}`,
    ofModule('graphs'),
  );
  const nodes = [...new Set(devices.map((device) => device.node).filter(Boolean))].sort();
  return (
    <Card
      title={t.links}
      wide
      more={
        <div class="row">
          {live.value && (
            <State
              state={live.value.troubled > 0 ? 'warning' : 'ok'}
              word={live.value.troubled > 0 ? t.troubled(live.value.troubled) : t.allWell}
            />
          )}
          {nodes.length > 1 && (
            <select
              class="short"
              aria-label={t.node}
              value={node}
              onChange={(event) => setNode(event.currentTarget.value)}
            >
              <option value="">{t.allNodes}</option>
              {nodes.map((one) => (
                <option value={one}>{one}</option>
              ))}
            </select>
          )}
          <select
            class="short"
            aria-label={t.order}
            value={order}
            onChange={(event) => setOrder(event.currentTarget.value as Order)}
          >
            {Object.entries(t.orders).map(([value, name]) => (
              <option value={value}>{name}</option>
            ))}
          </select>
        </div>
      }
    >
      <Await live={live}>
        {({ links }) => {
          const sorted = [...links];
          if (order === 'load') sorted.sort((a, b) => (b.load ?? 0) - (a.load ?? 0));
          if (order === 'traffic') sorted.sort((a, b) => traffic(b) - traffic(a));
          return links.length === 0 ? (
            <Empty title={t.noLinks} />
          ) : (
            <>
              <Worst link={links[0]!} />
              <Few all={sorted} few={FEW}>
                {(one) => (
                  <Line
                    key={`${one.device} ${one.port ?? ''}`}
                    name={[one.title || one.device, one.name, one.alias]}
                    choose={() => open(one.device, { port: `${one.port ?? ''}` })}
                    figures={figuresOf(one)}
                  >
                    <Troubles link={one} all={devices} />
                  </Line>
                )}
              </Few>
            </>
          );
        }}
      </Await>
    </Card>
  );
}
