/** A chart of what was measured, with its figures. */
import { useMemo } from 'preact/hooks';
import { path } from 'cloudy/api';
import { language } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { Card, Empty } from 'cloudy/ui';
import { Chart, type Curve, prefixed } from 'cloudy/ui/chart';
import { graphs } from './graphs.lang';
import { Line } from './lines';
import { BASE } from './types';

type Values = (number | null)[];

interface Series {
  from: number;
  step: number;
  series: { name: string; values: Values }[];
}

export type Drawing = 'ping' | 'traffic' | 'faults' | 'signal' | 'rate' | 'clients';

/** What the node has to be asked for to draw something; what comes first must be there. */
const SOURCES: Record<Drawing, string[]> = {
  ping: ['ping'],
  traffic: ['traffic'],
  faults: ['faults'],
  signal: ['wireless', 'link'],
  rate: ['link'],
  clients: ['wireless'],
};
const PICTURES: Partial<Record<Drawing, string>> = {
  ping: 'pings',
  traffic: 'traffic',
  signal: 'wireless',
};

export function Drawn({
  device,
  measure,
  port,
  seconds,
  title,
  wide,
  optional,
  speed,
}: {
  device: string;
  measure: Drawing;
  port: number;
  seconds: string;
  title: string;
  wide: boolean;
  /** Not shown where there is nothing. */
  optional?: boolean;
  /** What the line can carry, in bits a second. */
  speed?: number | undefined;
}) {
  const t = graphs();
  const query = (of: string) => path`?measure=${of}&port=${port}&from=${`-${seconds}`}`;
  const url = (of: string | undefined) =>
    of && `${BASE + path`/devices/${device}/series`}${query(of)}&points=600`;
  const [first, second] = SOURCES[measure];
  const changes = ofModule('graphs');
  const live = useLive<Series>(url(first), changes);
  const more = useLive<Series>(url(second), changes);
  const kind = PICTURES[measure];
  const picture = `${BASE + path`/pictures/${device}`}?kind=${kind}&port=${port}&from=-${seconds}&width=1000&height=300&lang=${language()}`;
  const drawn = useMemo(
    () => live.value && withSpeed(curves(measure, live.value, more.value), speed),
    [live.value, more.value, speed, language()],
  );
  if (optional && !drawn?.curves.length) return null;
  return (
    <Card
      title={title}
      wide={wide}
      more={
        <div class="row">
          <a
            class="button quiet"
            href={`${BASE + path`/devices/${device}/csv`}${query(first!)}`}
            download={`${device}.csv`}
          >
            {t.download}
          </a>
          {kind && (
            <a class="button quiet" href={picture} target="_blank" rel="noopener">
              {t.picture}
            </a>
          )}
        </div>
      }
    >
      {live.error !== undefined ? (
        <Empty title={t.noData} />
      ) : (
        drawn && (
          <>
            <Chart title={title} time={t.time} times={drawn.times} curves={drawn.curves} />
            <Figures {...drawn} />
          </>
        )
      )}
    </Card>
  );
}

interface Drawable {
  times: number[];
  curves: Curve[];
}

function curves(measure: Drawing, found: Series, more: Series | undefined): Drawable {
  const t = graphs();
  const size = found.series[0]?.values.length ?? 0;
  const times = Array.from({ length: size }, (_, i) => found.from + (i + 1) * found.step);
  const of = (name: string, factor = 1, from: Series | undefined = found): Values | undefined =>
    from?.series
      .find((one) => one.name === name)
      ?.values.map((one) => (one === null ? null : one * factor));
  const curve = (
    name: string,
    values: Values | undefined,
    look: Omit<Curve, 'name' | 'values'>,
  ): Curve[] => (values?.some((one) => one !== null) ? [{ name, values, ...look }] : []);
  const peak = (name: string) => `${name}, ${t.peak}`;
  const rates = { unit: 'bit/s' } as const;
  const all: Record<Drawing, () => Curve[]> = {
    ping: () => [
      ...curve(peak(t.answer), of('latency_peak'), {
        unit: 'ms',
        thin: true,
        tone: 4,
      }),
      { name: t.answer, values: of('latency') ?? [], unit: 'ms', tone: 4 },
      {
        name: t.loss,
        values: of('loss') ?? [],
        unit: '%',
        area: true,
        tone: 3,
      },
    ],
    traffic: () => [
      ...curve(peak(t.received), of('in_peak', 8), {
        ...rates,
        thin: true,
        tone: 1,
      }),
      ...curve(peak(t.sent), of('out_peak', 8), {
        ...rates,
        thin: true,
        tone: 2,
      }),
      {
        name: t.received,
        values: of('in', 8) ?? [],
        ...rates,
        area: true,
        tone: 1,
      },
      { name: t.sent, values: of('out', 8) ?? [], ...rates, tone: 2 },
    ],
    faults: () => [
      ...curve(t.errors, of('errors', 60), { unit: '/min', tone: 3 }),
      ...curve(t.discards, of('discards', 60), { unit: '/min', tone: 2 }),
    ],
    signal: () => [
      { name: t.here, values: of('signal') ?? [], unit: 'dBm', tone: 4 },
      // Both are from the same times, or the second is left out until it is.
      ...(more?.from === found.from && more.step === found.step
        ? curve(t.there, of('far', 1, more), { unit: 'dBm', tone: 2 })
        : []),
    ],
    rate: () => [
      ...curve(t.sent, of('sent'), { ...rates, tone: 2 }),
      ...curve(t.received, of('received'), { ...rates, tone: 1 }),
    ],
    clients: () => curve(t.clients, of('clients'), { unit: '', tone: 1 }),
  };
  return { times, curves: all[measure]() };
}

/** Far above the traffic, the line's speed would press all curves flat. */
function withSpeed({ times, curves }: Drawable, speed: number | undefined): Drawable {
  if (!speed || !curves.some(({ values }) => values.some((one) => (one ?? 0) >= speed / 4))) {
    return { times, curves };
  }
  const values = times.map(() => speed);
  const line: Curve = {
    name: graphs().speed,
    values,
    unit: 'bit/s',
    limit: true,
    tone: 3,
  };
  return { times, curves: [...curves, line] };
}

/** What one wants to read without pointing at a curve. */
function Figures({ times, curves }: Drawable) {
  const t = graphs();
  const step = (times[1] ?? 0) - (times[0] ?? 0);
  const rows = curves.filter((curve) => !curve.thin && !curve.limit);
  const titles = [t.now, t.average, t.percentile, t.peak, t.total];
  return (
    <ul class="lines" aria-label={t.figures}>
      {rows.map((curve) => (
        <Line
          key={curve.name}
          name={[curve.name]}
          figures={figures(curve, curves, step).map((figure, i) => `${titles[i]}: ${figure}`)}
        />
      ))}
    </ul>
  );
}

function figures(curve: Curve, all: Curve[], step: number): string[] {
  const known = curve.values.filter((one): one is number => one !== null);
  if (known.length === 0) return [];
  const peaks = all.find((one) => one.thin && one.name.startsWith(`${curve.name}, `))?.values;
  const highest = [...known, ...(peaks ?? []).filter((one): one is number => one !== null)];
  const sorted = [...known].sort((a, b) => a - b);
  const sum = known.reduce((a, b) => a + b, 0);
  const show = (value: number) => prefixed(value, curve.unit);
  return [
    show(known[known.length - 1]!),
    show(sum / known.length),
    show(sorted[Math.max(0, Math.ceil(0.95 * sorted.length) - 1)]!),
    show(highest.reduce((a, b) => Math.max(a, b))),
    ...(curve.unit === 'bit/s' ? [prefixed((sum * step) / 8, 'B')] : []),
  ];
}
