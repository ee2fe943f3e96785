import { useLive } from '../live';
import type { Agent } from '../types';

export const isAlone = ({ members }: Agent) =>
  Object.values<number>(members).reduce((sum, count) => sum + count, 0) <= 1;

/** Tells whether this box knows no other; also while that is not known yet. */
export function useAlone(): boolean {
  const node = useLive<Agent>('/v1/agent', ['member']).value;
  return !node || isAlone(node);
}
