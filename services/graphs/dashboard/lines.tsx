/** Links, ports and stations, a line each: what it is, what it carries, and what is wrong with it. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { clock, day, number } from 'cloudy/i18n';
import { plain } from 'cloudy/plain';
import { Button, State } from 'cloudy/ui';
import { prefixed } from 'cloudy/ui/chart';
import { graphs } from './graphs.lang';
import { type Device, type Link, nameIn, type Spell } from './types';

const BAD = ['down', 'cut', 'silent'];
const HALF_A_DAY = 43_200_000;

/** From which hour on it is morning, afternoon, evening and night. */
const PARTS = [5, 12, 18, 23];

/** Scrolls to the card that an element is in. */
export function bringUp(element: HTMLElement) {
  const card = element.closest('section')!;
  card.style.scrollMarginTop = '5rem'; // Beneath the bar that stays at the top.
  card.scrollIntoView();
}

/** The first lines of a list, and all after a press. */
export function Few<T>({
  all,
  few,
  children,
}: {
  all: T[];
  few: number;
  children: (one: T) => ComponentChildren;
}) {
  const t = graphs();
  const [whole, showAll] = useState(false);
  if (all.length === 0) return null;
  return (
    <>
      <ul class="lines">{(whole ? all : all.slice(0, few)).map(children)}</ul>
      {all.length > few && (
        <Button kind="quiet" onClick={() => showAll(!whole)}>
          {whole ? t.fewer : t.more(all.length - few)}
        </Button>
      )}
    </>
  );
}

export function Line({
  name,
  choose,
  chosen,
  figures,
  children,
}: {
  /** Its parts; those that are empty or the same are left out. */
  name: (string | undefined)[];
  choose?: (() => void) | undefined;
  chosen?: boolean;
  figures: ComponentChildren[];
  children?: ComponentChildren;
}) {
  const whole = [...new Set(name)].flatMap((part) => (part ? [plain(part)] : [])).join(' · ');
  return (
    <li aria-current={chosen || undefined}>
      {choose ? (
        <Button kind="quiet" onClick={choose}>
          {whole}
        </Button>
      ) : (
        <strong>{whole}</strong>
      )}
      <span class="figures dim">{figures.map((one) => one && <span>{one}</span>)}</span>
      {children}
    </li>
  );
}

/** Bytes a second in both directions. */
export function traffic(of: { in?: number; out?: number }): string[] {
  const t = graphs();
  return [
    of.in === undefined ? '' : t.comes(prefixed(of.in * 8, 'bit/s')),
    of.out === undefined ? '' : t.goes(prefixed(of.out * 8, 'bit/s')),
  ];
}

/** Here, and at the other end if that is told. */
export function signal(of: { signal?: number; far?: number } | undefined): string {
  const ends = [of?.signal, of?.far].filter((one) => one !== undefined);
  return ends.length === 0 ? '' : `${ends.map((one) => number(one)).join(' / ')} dBm`;
}

export function figuresOf(link: Link): ComponentChildren[] {
  const t = graphs();
  return [
    ...traffic(link),
    link.load !== undefined && (
      <>
        <meter min={0} max={1} high={0.8} value={link.load} aria-hidden="true" />{' '}
        {number(link.load * 100)} %
      </>
    ),
    signal(link.radio),
    !!link.errors && t.errorsAMinute(link.errors * 60),
    !!link.discards && t.discardsAMinute(link.discards * 60),
  ];
}

/** The time of day; with the day, if that is not plain. */
export function when(time: string): string {
  const date = new Date(time);
  return Date.now() - date.getTime() < HALF_A_DAY ? clock(time) : `${day(date)}, ${clock(time)}`;
}

function lasted({ since, times }: Spell): string {
  const t = graphs();
  const hour = new Date(since).getHours();
  const part = (PARTS.filter((begin) => begin <= hour).length + PARTS.length - 1) % PARTS.length;
  return t.since(when(since)) + (times > 1 ? `, ${t.again(times, part)}` : '');
}

function wordsOf(link: Link, trouble: string): string {
  const t = graphs();
  if (trouble === 'fading' && link.fade !== undefined) {
    return t.fades(link.fade, (link.fade_days ?? 0) / 7, link.days_left);
  }
  const spell = link.spells?.[trouble];
  return (t.troubles[trouble] ?? trouble) + (spell ? ` ${lasted(spell)}` : '');
}

export function Troubles({ link, all }: { link: Link; all: Device[] }) {
  if (link.troubles.length === 0) return null;
  return (
    <span class="row">
      {link.troubles.map((trouble) => (
        <State
          key={trouble}
          state={BAD.includes(trouble) ? 'failed' : 'warning'}
          word={wordsOf(link, trouble)}
        />
      ))}
      {link.behind && <span class="dim">{graphs().behind(nameIn(all, link.behind))}</span>}
    </span>
  );
}
