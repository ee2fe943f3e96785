/** A chart over time that can be zoomed into. */
import { useEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import { Button } from '.';
import { common } from '../common.lang';
import { moment, number } from '../i18n';
import { roundTimes, timeLabels } from './ticks';

export interface Curve {
  name: string;
  values: (number | null)[];
  /** Percents have an axis of their own, on the right. */
  unit: string;
  area?: boolean;
  /** A pale ground for the curve it belongs to, which comes after it. */
  thin?: boolean;
  /** A dashed line that the others should stay below. */
  limit?: boolean;
  tone: 1 | 2 | 3 | 4;
}

const PERCENT = '%';

/** A number with the prefix that fits, such as 1.2 Mbit/s; of what has none, without. */
export function prefixed(value: number, unit: string): string {
  const sizes = /^(bit\/s|B)$/.test(unit) ? ['', 'k', 'M', 'G', 'T'] : [''];
  let size = 0;
  while (Math.abs(value) >= 1000 && size < sizes.length - 1) {
    value /= 1000;
    size++;
  }
  const digits = Math.abs(value) >= 10 ? 0 : Math.abs(value) >= 1 || value === 0 ? 1 : 3;
  return `${number(value, digits)} ${sizes[size]}${unit}`;
}

/** What one turn of the buttons beneath a chart does to the part of time that is shown. */
const CLOSER = 0.5;
const ASIDE = 0.5;
const LEAST_SECONDS = 60;

type Part = [from: number, to: number];

/** What is above 0 is shown from there; of signals, what is between them matters. */
function range(low: number | null, high: number | null): [number, number] {
  if (low === null || high === null) return [0, 1];
  if (high >= 0) return [Math.min(0, low * 1.05), high > 0 ? high * 1.05 : 1];
  const room = Math.max(1, (high - low) * 0.1);
  return [low - room, Math.min(0, high + room)];
}

/** `times` are seconds since 1970, the same for all curves; null is unknown and drawn as a gap. */
export function Chart({
  title,
  time,
  times,
  curves,
}: {
  title: string;
  /** What the time that one points at is called. */
  time: string;
  times: number[];
  curves: Curve[];
}) {
  const box = useRef<HTMLDivElement>(null);
  const drawn = useRef<uPlot>();
  const [part, setPart] = useState<Part>();
  const data = [times, ...curves.map((curve) => curve.values)] as uPlot.AlignedData;
  const names = curves.map((curve) => curve.name + curve.unit).join('\n');
  const unit = curves.find((curve) => curve.unit !== PERCENT)?.unit ?? PERCENT;
  const shares = unit !== PERCENT && curves.some((curve) => curve.unit === PERCENT);
  useEffect(() => {
    const element = box.current!;
    const style = getComputedStyle(document.documentElement);
    const colour = (name: string) => style.getPropertyValue(name).trim();
    const axis = { stroke: colour('--dim'), grid: { stroke: colour('--line'), width: 1 } };
    const plot = new uPlot(
      {
        width: element.clientWidth,
        height: 220,
        // The last date must not be cut.
        padding: [null, shares ? 4 : 30, null, null],
        cursor: { drag: { x: true, y: false } },
        scales: {
          [unit]: { range: (_, low, high) => range(low, high) },
          ...(shares && { [PERCENT]: { range: [0, 100] } }),
        },
        axes: [
          {
            ...axis,
            splits: (plot, _, from, to) => roundTimes(from, to, plot.width / 90),
            values: (_, ticks) => timeLabels(ticks),
          },
          {
            ...axis,
            scale: unit,
            size: 82,
            values: (_, ticks) => ticks.map((tick) => prefixed(tick, unit)),
          },
          ...(shares
            ? [
                {
                  ...axis,
                  scale: PERCENT,
                  side: 1 as const,
                  size: 50,
                  grid: { show: false },
                  splits: [0, 50, 100],
                  values: (_: uPlot, ticks: number[]) => ticks.map((tick) => `${tick} %`),
                },
              ]
            : []),
        ],
        series: [
          {
            label: time,
            value: (_: uPlot, at: number | null) => (at ? moment(at * 1000) : '–'),
          },
          ...curves.map((curve) => ({
            label: curve.name,
            scale: curve.unit,
            stroke: colour(`--curve-${curve.tone}`) + (curve.thin ? '55' : ''),
            width: curve.thin ? 1 : 1.5,
            ...(curve.limit && { dash: [6, 6] }),
            ...(curve.area || curve.thin
              ? { fill: `${colour(`--curve-${curve.tone}`)}${curve.thin ? '22' : '44'}` }
              : {}),
            value: (_: uPlot, value: number | null) =>
              value === null || value === undefined ? '–' : prefixed(value, curve.unit),
          })),
        ],
        hooks: { setScale: [(plot, key) => key === 'x' && setPart(partOf(plot))] },
      },
      data,
      element,
    );
    drawn.current = plot;
    const resize = new ResizeObserver(() =>
      plot.setSize({ width: element.clientWidth, height: 220 }),
    );
    resize.observe(element);
    return () => {
      resize.disconnect();
      plot.destroy();
    };
  }, [names, time]);
  useEffect(() => show(drawn.current!, data), [times, curves]);
  return (
    <>
      <div class="chart" ref={box} role="img" aria-label={title} />
      <div class="row" role="group" aria-label={title}>
        <Zoom plot={() => drawn.current!} />
        {part && (
          <span class="dim">
            {moment(part[0] * 1000)} – {moment(part[1] * 1000)}
          </span>
        )}
      </div>
    </>
  );
}

/** What one does to a chart with neither a mouse nor a finger that could mark a part of it. */
function Zoom({ plot }: { plot: () => uPlot }) {
  const t = common();
  const look = (closer: number, aside: number) => {
    const { min, max } = plot().scales.x!;
    const middle = (min! + max!) / 2 + (max! - min!) * aside;
    zoom(plot(), middle, (max! - min!) * closer);
  };
  return (
    <>
      <Button kind="quiet" aria-label={t.earlier} onClick={() => look(1, -ASIDE)}>
        ‹
      </Button>
      <Button kind="quiet" aria-label={t.closer} onClick={() => look(CLOSER, 0)}>
        +
      </Button>
      <Button kind="quiet" aria-label={t.farther} onClick={() => look(1 / CLOSER, 0)}>
        −
      </Button>
      <Button kind="quiet" aria-label={t.later} onClick={() => look(1, ASIDE)}>
        ›
      </Button>
    </>
  );
}

/** Shows so many seconds around a time, as far as there is something. */
function zoom(plot: uPlot, middle: number, seconds: number) {
  const [first, last] = ends(plot);
  const length = Math.min(Math.max(seconds, LEAST_SECONDS), last - first);
  const min = Math.min(Math.max(middle - length / 2, first), last - length);
  plot.setScale('x', { min, max: min + length });
}

function ends(plot: uPlot): Part {
  const [times] = plot.data;
  return [times[0]!, times[times.length - 1]!];
}

/** The part of time that is shown, unless that is all, or nothing yet. */
function partOf(plot: uPlot): Part | undefined {
  const [first, last] = ends(plot);
  const { min, max } = plot.scales.x!;
  if (typeof min !== 'number' || typeof max !== 'number') return undefined;
  return min > first || max < last ? [min, max] : undefined;
}

/** Shows newer values; whoever has zoomed in stays where they are. */
function show(plot: uPlot, data: uPlot.AlignedData) {
  const part = partOf(plot);
  plot.setData(data, !part);
  if (part) plot.setScale('x', { min: part[0], max: part[1] });
}
