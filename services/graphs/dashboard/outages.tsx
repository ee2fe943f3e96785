/** When devices and links were down. */
import { path } from 'cloudy/api';
import { span } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { Card, State } from 'cloudy/ui';
import { graphs } from './graphs.lang';
import { Few, Line, when } from './lines';
import { BASE, type Device, nameIn, open } from './types';

interface Outage {
  device?: string;
  title: string;
  port?: number;
  name: string;
  from: string;
  to?: string;
  cause?: string;
  behind: number;
}

/** Of one device, or the causes of all. */
export function OutagesCard({ device = '', all }: { device?: string; all: Device[] }) {
  const t = graphs();
  const { outages = [] } =
    useLive<{ outages: Outage[] }>(`${BASE}/outages` + path`?device=${device}`, ofModule('graphs'))
      .value ?? {};
  if (outages.length === 0) return null;
  const isWatched = (id: string | undefined) => !device && all.some((one) => one.id === id);
  return (
    <Card title={t.outages} wide>
      <Few all={outages} few={4}>
        {(one) => (
          <Line
            name={[one.device ? one.title || one.device : t.cutOff, one.name]}
            choose={isWatched(one.device) ? () => open(one.device!) : undefined}
            figures={[
              when(one.from),
              one.to && span((Date.parse(one.to) - Date.parse(one.from)) / 1000),
              one.behind > 0 && t.withBehind(one.behind),
              one.cause && t.behind(nameIn(all, one.cause)),
            ]}
          >
            {!one.to && <State state="failed" word={t.lasts} />}
          </Line>
        )}
      </Few>
    </Card>
  );
}
