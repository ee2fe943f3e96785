/** What is measured of devices and links: which need somebody, and all there are. */
import { useState } from 'preact/hooks';
import { call } from 'cloudy/api';
import { number } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { usePlace } from 'cloudy/router';
import { said } from 'cloudy/said';
import { useMay } from 'cloudy/session';
import { Await, Button, Card, Empty, Facts, State, Search } from 'cloudy/ui';
import { AddCard } from './add';
import { DevicePage } from './device';
import { graphs } from './graphs.lang';
import { Few, Line } from './lines';
import { LinksCard } from './links';
import { OutagesCard } from './outages';
import { BASE, chosenAt, type Device, nameOf, open, type Source } from './types';

const CHANGES = ofModule('graphs');
/** Sources that are no lists: the settings, and the nodes of the community. */
const OWN = ['devices', 'community'];
const FEW = 6;
const SHOWN = 100;

export function GraphsPanel() {
  const t = graphs();
  const live = useLive<{ devices: Device[]; sources: Source[] }>(`${BASE}/devices`, CHANGES);
  const chosen = chosenAt(usePlace());
  const [wanted, setWanted] = useState('');
  const operator = useMay('operator');
  const admin = useMay('admin');
  const all = live.value?.devices ?? [];
  const device = all.find((one) => one.id === chosen.id);
  if (device) {
    return <DevicePage device={device} all={all} chosen={chosen} />;
  }
  const lists = (live.value?.sources ?? []).filter(
    (source) => source.problem || !OWN.includes(source.name),
  );
  const fits = all.filter((one) =>
    `${one.id} ${one.title} ${one.address ?? ''}`.toLowerCase().includes(wanted.toLowerCase()),
  );
  return (
    <>
      {all.length > 0 && <LinksCard devices={all} />}
      <OutagesCard all={all} />
      <Card
        title={t.devices}
        wide
        more={
          <div class="row">
            <Search label={t.find} words={wanted} change={setWanted} short />
            <Button
              onClick={async () => {
                if (operator) await call('POST', `${BASE}/refresh`, {});
                await live.reload();
              }}
            >
              {t.refresh}
            </Button>
          </div>
        }
      >
        <Await live={live}>
          {({ devices }) =>
            devices.length === 0 ? (
              <Empty title={t.none}>{t.noneHow}</Empty>
            ) : (
              <Few all={fits.slice(0, SHOWN)} few={FEW}>
                {(one) => (
                  <Line
                    key={one.id}
                    name={[nameOf(one)]}
                    choose={() => open(one.id)}
                    figures={[one.address]}
                  >
                    <span class="row">
                      <Ping device={one} />
                      <Snmp device={one} />
                    </span>
                  </Line>
                )}
              </Few>
            )
          }
        </Await>
      </Card>
      {admin && <AddCard all={all} added={live.reload} />}
      {lists.length > 0 && (
        <Card title={t.sources}>
          <Facts
            facts={lists.map((source) => [
              source.name,
              (source.problem && said(source.problem, source.problem_said)) ??
                [
                  t.source(source.devices),
                  ...(source.skipped > 0 ? [t.skipped(source.skipped)] : []),
                ]
                  .concat(source.reasons ?? [])
                  .join('. '),
            ])}
          />
        </Card>
      )}
    </>
  );
}

function Ping({ device }: { device: Device }) {
  const t = graphs();
  if (!device.ping) return null;
  const { up, latency, loss } = device.ping;
  return up ? (
    <State state={loss > 0 ? 'warning' : 'ok'} word={`${number(latency ?? 0, 1)} ms`} />
  ) : (
    <State state="failed" word={t.noAnswer} />
  );
}

function Snmp({ device }: { device: Device }) {
  const t = graphs();
  if (!device.snmp) return null;
  const { condition, why, unmeasured = 0 } = device.snmp;
  if (condition !== 'answers') return <State state="failed" word={why} />;
  return unmeasured > 0 ? (
    <State state="warning" word={`${t.answers}, ${t.unmeasured(unmeasured)}`} />
  ) : (
    <State state="ok" word={`${t.snmp}: ${t.answers}`} />
  );
}
