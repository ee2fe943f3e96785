/** A device: how it is, and its charts, alone or beside those of another. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { call, path } from 'cloudy/api';
import { number } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import { Await, Button, Card, Copy, Facts, State } from 'cloudy/ui';
import { prefixed } from 'cloudy/ui/chart';
import { StopWatching } from './add';
import { Drawn } from './chart';
import { graphs } from './graphs.lang';
import { bringUp, Few, figuresOf, Line, Troubles } from './lines';
import { OutagesCard } from './outages';
import { BASE, type Chosen, type Device, type Link, nameOf, open, type Port } from './types';
import { UsersCard } from './users';

interface Summary {
  availability?: number;
  latency?: { mean: number; max: number };
}

interface Step {
  what: string;
  ok: boolean;
  found: string;
}

interface Shown {
  device: Device;
  port: Port | undefined;
}

const MOST_PORTS = 1025;

export function DevicePage({
  device,
  all,
  chosen,
}: {
  device: Device;
  all: Device[];
  chosen: Chosen;
}) {
  const t = graphs();
  const { range, beside } = chosen;
  const admin = useMay('admin');
  const choose = (other: Partial<Chosen>) =>
    open(device.id, { range, beside, port: chosen.port, ...other });
  const operator = useMay('operator');
  const [steps, setSteps] = useState<Step[]>();
  const hint = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    setSteps(undefined);
    bringUp(hint.current!);
  }, [device.id]);
  useNextKey(device, all);
  const figures = useLive<Summary>(
    BASE + path`/devices/${device.id}/figures?from=${`-${range}`}`,
    ofModule('graphs'),
  );
  const test = async () => {
    const url = BASE + path`/devices/${device.id}/test`;
    setSteps((await call<{ steps: Step[] }>('POST', url, {})).steps);
  };
  const other = all.find((one) => one.id === beside);
  const missing = device.ports.filter((port) => port.missing);
  const links = useLive<{ links: Link[] }>(
    `${BASE}/links` + path`?device=${device.id}&most=${MOST_PORTS}`,
    ofModule('graphs'),
  ).value?.links;
  const own = links?.find((link) => link.port === undefined);
  const ports = ordered(device, links ?? []);
  // What matters most is chosen once: it must not change under somebody who reads it.
  const first = useMemo(() => ports[0]?.port.port, [device.id, !links, ports.length === 0]);
  const port =
    links &&
    (device.ports.find((one) => `${one.port}` === chosen.port) ??
      device.ports.find((one) => one.port === first));
  const twin = other?.ports.find((one) => one.name === port?.name) ?? other?.ports[0];
  return (
    <>
      <Card
        wide
        title={nameOf(device)}
        more={
          <div class="row">
            <Button onClick={() => open('')}>{t.back}</Button>
            <Choice
              label={t.range}
              value={range}
              options={Object.entries(t.ranges)}
              change={(value) => choose({ range: value })}
            />
            <Choice
              label={t.compare}
              value={beside}
              options={[
                ['', `${t.compare}…`],
                ...all
                  .filter((one) => one.id !== device.id)
                  .map((one): [string, string] => [one.id, nameOf(one)]),
              ]}
              change={(value) => choose({ beside: value })}
            />
            <Copy text={location.href} label={t.share} />
            {operator && <Button onClick={test}>{t.test}</Button>}
            {admin && <StopWatching device={device} />}
          </div>
        }
      >
        {own && (
          <p class="trouble">
            <Troubles link={own} all={all} />
          </p>
        )}
        <Await live={figures}>
          {({ availability, latency }) => (
            <Facts
              facts={[
                [t.address, device.address ?? '–'],
                [t.availability, availability === undefined ? '–' : `${number(availability, 2)} %`],
                [t.mean, latency === undefined ? '–' : `${number(latency.mean, 1)} ms`],
                ...missing.map((port): [string, string] => [
                  titleOf(port, t.traffic),
                  port.missing!,
                ]),
              ]}
            />
          )}
        </Await>
        {steps && (
          <ul class="needs">
            {steps.map((step) => (
              <li key={step.what}>
                <State state={step.ok ? 'ok' : 'failing'} word={step.what} />
                <p>{step.found}</p>
              </li>
            ))}
          </ul>
        )}
        <p ref={hint} class="dim">
          {t.zoom} {all.length > 1 && t.keys}
        </p>
      </Card>
      {ports.length > 0 && (
        <Card title={t.ports} wide>
          <Few all={ports} few={4}>
            {({ port: one, link }) => (
              <Line
                key={one.port}
                name={[titleOf(one, t.traffic), one.title]}
                choose={() => choose({ port: `${one.port}` })}
                chosen={one === port}
                figures={link ? figuresOf(link) : []}
              >
                {link && <Troubles link={link} all={all} />}
              </Line>
            )}
          </Few>
        </Card>
      )}
      {port && (
        <UsersCard
          device={device.id}
          port={port.port}
          name={titleOf(port, t.traffic)}
          sought={chosen.port !== ''}
        />
      )}
      <Charts
        shown={[{ device, port }, ...(other ? [{ device: other, port: twin }] : [])]}
        seconds={range}
      />
      <OutagesCard device={device.id} all={all} />
    </>
  );
}

/** As the links are, those in trouble first; then the ports that only have a history. */
function ordered(device: Device, links: Link[]): { port: Port; link: Link | undefined }[] {
  const places = new Map(links.map((link, place) => [link.port, place]));
  const placeOf = (port: Port) => places.get(port.port) ?? links.length;
  return [...device.ports]
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map((port) => ({ port, link: links[placeOf(port)] }));
}

function Choice({
  label,
  value,
  options,
  change,
}: {
  label: string;
  value: string;
  options: [value: string, name: string][];
  change: (value: string) => void;
}) {
  return (
    <select
      class="short"
      aria-label={label}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
    >
      {options.map(([one, name]) => (
        <option value={one}>{name}</option>
      ))}
    </select>
  );
}

/** One key leads to the next device, and one back, unless somebody types. */
function useNextKey(device: Device, all: Device[]) {
  useEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      const typing = (event.target as HTMLElement).closest('input, select, textarea');
      const step = { n: 1, p: -1 }[event.key];
      if (typing || step === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      const here = all.findIndex((one) => one.id === device.id);
      const range = new URLSearchParams(location.hash.split('?')[1]).get('range') ?? '';
      open(all[(here + step + all.length) % all.length]!.id, { range });
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, [device.id, all]);
}

function titleOf(port: Port, otherwise: string): string {
  return plain(port.name ?? (port.title || `${otherwise} ${port.port}`));
}

/** The charts of one device, or of two side by side: those of a port, then its answers. */
function Charts({ shown, seconds }: { shown: Shown[]; seconds: string }) {
  const t = graphs();
  const wide = shown.length === 1;
  const named = (device: Device, title: string) => (wide ? title : `${nameOf(device)}: ${title}`);
  const common = { seconds, wide };
  return (
    <>
      {shown.map(
        ({ device, port }) =>
          port && (
            <PortCharts
              key={`${device.id} ${port.port}`}
              {...common}
              {...{ device, port, named }}
            />
          ),
      )}
      {shown.map(
        ({ device }) =>
          device.ping && (
            <Drawn
              key={device.id}
              {...common}
              device={device.id}
              measure="ping"
              port={0}
              title={named(device, t.latency)}
            />
          ),
      )}
    </>
  );
}

function PortCharts({
  device,
  port,
  named,
  ...common
}: {
  device: Device;
  port: Port;
  named: (device: Device, title: string) => string;
  seconds: string;
  wide: boolean;
}) {
  const t = graphs();
  const title = named(device, titleOf(port, t.traffic));
  const chart = { ...common, device: device.id, port: port.port };
  const aside = { wide: false, optional: true };
  return (
    <>
      <Drawn
        {...chart}
        measure="traffic"
        speed={port.speed}
        title={port.speed ? `${title} · ${prefixed(port.speed, 'bit/s')}` : title}
      />
      {port.faults && (
        <Drawn {...chart} optional measure="faults" title={`${title}: ${t.faults}`} />
      )}
      {port.radio && (
        <>
          <Drawn {...chart} {...aside} measure="signal" title={`${title}: ${t.signal}`} />
          <Drawn {...chart} {...aside} measure="rate" title={`${title}: ${t.rate}`} />
          <Drawn {...chart} {...aside} measure="clients" title={`${title}: ${t.clients}`} />
        </>
      )}
    </>
  );
}
