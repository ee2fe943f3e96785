/** What the page has to say by itself: what was done, and what went wrong. */

import { useEffect, useState } from 'preact/hooks';
import type { Job } from '../types';

export interface Notice {
  id: string;
  text: string;
  /** Where it is shown on the page, too, until one leaves that. */
  place?: string | undefined;
  /** The job that failed. */
  job?: Job;
}

const DONE_MILLIS = 5_000;
const MOST = 20;

let notices: { done: string; troubles: Notice[] } = { done: '', troubles: [] };
let timer: number | undefined;
const watchers = new Set<(now: typeof notices) => void>();

function change(some: Partial<typeof notices>) {
  notices = { ...notices, ...some };
  watchers.forEach((watcher) => watcher(notices));
}

/** Says what was done, for some seconds; or what went wrong, on this page and under the bell. */
export function toast(text: string, tone: 'ok' | 'bad' = 'ok') {
  if (tone === 'bad') return trouble({ id: text, text, place: location.hash });
  change({ done: text });
  clearTimeout(timer);
  timer = window.setTimeout(() => change({ done: '' }), DONE_MILLIS);
}

/** Keeps what went wrong under the bell. */
export function trouble(notice: Notice) {
  const others = notices.troubles.filter((one) => one.id !== notice.id);
  change({ troubles: [notice, ...others].slice(0, MOST) });
}

/** Forgets one, or all. */
export function dismiss(id?: string) {
  change({ troubles: notices.troubles.filter((one) => id !== undefined && one.id !== id) });
}

addEventListener('hashchange', () =>
  change({ troubles: notices.troubles.map((one) => ({ ...one, place: undefined })) }),
);

export function useNotices() {
  const [now, set] = useState(notices);
  useEffect(() => {
    set(notices);
    watchers.add(set);
    return () => void watchers.delete(set);
  }, []);
  return now;
}
