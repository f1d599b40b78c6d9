/** How many states a breadth-first search will probably still find. */
import type { Bounds, Progress } from './search.ts';

/**
 * The sizes of levels rise and fall like a bell curve, so the share of states that wait to be expanded tells how far a search
 * has come. The factor is fitted to searches of the lab's protocols and models; the forecast is more often low than high.
 */
const STEEPNESS = 9;

export function statesAhead(
  { distinct, frontier, depth, bytes }: Pick<Progress, 'distinct' | 'frontier' | 'depth' | 'bytes'>,
  bounds: Bounds,
): number {
  if (frontier === 0) return 0;
  const waiting = frontier / distinct;
  const unbounded = distinct * Math.exp(STEEPNESS * waiting ** 2);
  // No level multiplies the states by more than the levels so far have.
  const withinDepth = distinct / (1 - waiting) ** (bounds.depth - depth);
  const withinBytes = (distinct * bounds.bytes) / bytes;
  return Math.max(0, Math.min(unbounded, withinDepth, withinBytes, bounds.states) - distinct);
}
