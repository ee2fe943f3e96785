import { useLive } from '../live';
import type { Agent } from '../types';

/** Tells whether this box knows no other; also while that is not known yet. */
export function useAlone(): boolean {
  const members = useLive<Agent>('/v1/agent', ['member']).value?.members ?? {};
  return Object.values<number>(members).reduce((sum, count) => sum + count, 0) <= 1;
}
