/** The module's part of the API, and its jobs. */
import { begin, ended } from 'cloudy/jobs';
import { ofModule } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { said } from 'cloudy/said';
import type { Said } from 'cloudy/types';
import { toast } from 'cloudy/ui';

export const BASE = '/v1/modules/copies';
export const CHANGES = ofModule('copies');

interface Outcome {
  said: string;
  said_said?: Said;
  visits: Record<string, string>;
  visits_said?: Record<string, Said>;
}

/** Begins work that takes longer than a call, and says what came of it; why it failed, all pages say. */
export async function work(where: string, body: unknown = {}) {
  const { state, result } = await ended(await begin('POST', BASE + where, body));
  if (state !== 'done') return;
  const now = result as unknown as Outcome;
  const visits = Object.entries(now.visits).map(
    ([node, outcome]) => `${node}: ${said(outcome, now.visits_said?.[node])}`,
  );
  toast(plain(visits.join('; ') || said(now.said, now.said_said)), 'ok');
}
