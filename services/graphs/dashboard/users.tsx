/** Who uses a link: the stations and ports behind it, the busiest first. */
import { useEffect, useRef } from 'preact/hooks';
import { path } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { Card } from 'cloudy/ui';
import { prefixed } from 'cloudy/ui/chart';
import { graphs } from './graphs.lang';
import { bringUp, Few, Line, signal, traffic } from './lines';
import { BASE, open } from './types';

interface Station {
  device: string;
  port: number;
  hardware: string;
  name: string;
  address?: string;
  watched?: string;
  signal?: number;
  far?: number;
  sent?: number;
  in?: number;
  out?: number;
}

interface Use {
  device: string;
  title: string;
  port: number;
  name: string;
  to: string;
  in: number;
  out: number;
}

export function UsersCard({
  device,
  port,
  name,
  sought,
}: {
  device: string;
  port: number;
  name: string;
  /** Somebody has pressed this port, and wants to see it. */
  sought: boolean;
}) {
  const t = graphs();
  const { stations = [], ports = [] } =
    useLive<{ stations: Station[]; ports: Use[] }>(
      BASE + path`/devices/${device}/ports/${port}/users`,
      ofModule('graphs'),
    ).value ?? {};
  const any = stations.length + ports.length > 0;
  const head = useRef<HTMLElement>(null);
  useEffect(() => {
    if (sought && any) bringUp(head.current!);
  }, [device, port, sought, any]);
  if (!any) return null;
  return (
    <Card title={<span ref={head}>{t.usersOf(name)}</span>} wide>
      {stations.length > 0 && <h3>{t.clients}</h3>}
      <Few all={stations} few={5}>
        {(one) => (
          <Line
            name={[one.name || one.hardware, one.address]}
            choose={one.watched ? () => open(one.watched!) : undefined}
            figures={[
              ...traffic(one),
              signal(one),
              one.sent !== undefined && t.linkedAt(prefixed(one.sent, 'bit/s')),
            ]}
          />
        )}
      </Few>
      {ports.length > 0 && <h3>{t.otherPorts}</h3>}
      <Few all={ports} few={5}>
        {(one) => (
          <Line
            name={[one.device === device ? '' : one.title || one.device, one.name, one.to]}
            choose={() => open(one.device, { port: `${one.port}` })}
            figures={traffic(one)}
          />
        )}
      </Few>
    </Card>
  );
}
