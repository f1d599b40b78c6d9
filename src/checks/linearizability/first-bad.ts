/**
 * Finds the first wrong operation of a non-linearizable history. It is the earliest return after which the truncated
 * history is not linearizable. Operations that return later count as pending.
 */
import { canonical } from '#base/fingerprint.ts';
import type { Plain } from '#model/protocol.ts';
import type { Operation } from './pairing.ts';
import { withoutReturn, searchWithin, type Budget, type Part, type Precision, type Work } from './part.ts';
import type { BadOperation } from './result.ts';
import { SHOWN_STATES } from './search.ts';

export interface FirstBad extends Pick<BadOperation, 'states' | 'hasMoreStates'> {
  /** The position of the operation's return. */
  readonly return: number;
}

/** At least one of `parts` must be known to be wrong. */
export function* firstBad(parts: readonly Part[], budget: Budget): Work<FirstBad> {
  let first = Infinity;
  let worst: Part | null = null;
  // Start with the parts that are known to be wrong, because they limit how far the others must be searched.
  for (const part of parts.toSorted((a, b) => Number(b.verdict === false) - Number(a.verdict === false))) {
    while (part.verdict === null && part.stuckAt() <= first) {
      if (budget.steps >= budget.limit) return null;
      part.advance(budget);
      yield;
    }
    if (part.verdict !== false || part.stuckAt() >= first) continue;
    const bad = yield* firstBadOf(part, first, budget);
    if (bad === null) return null;
    if (bad >= first) continue;
    first = bad;
    worst = part;
  }
  if (worst === null) return null;
  const states = (yield* statesBefore(worst, first, budget)).toSorted(compareValues);
  return {
    return: first,
    states: states.slice(0, SHOWN_STATES),
    ...(states.length > SHOWN_STATES && { hasMoreStates: true }),
  };
}

/** Numbers come first, by size. Other values follow in the order of their text. */
function compareValues(a: Plain, b: Plain): number {
  if (typeof a === 'number') return typeof b === 'number' ? a - b : -1;
  if (typeof b === 'number') return 1;
  return canonical(a) < canonical(b) ? -1 : 1;
}

/**
 * A part's earliest wrong return, or `below` if it has none before that. The search used later responses, so the point
 * where it got stuck is a lower bound. It is nearly always the answer.
 */
function* firstBadOf(part: Part, below: number, budget: Budget): Work<number> {
  const stuckAt = part.stuckAt();
  const all = part.returns();
  const returns = all.filter((end) => end >= stuckAt && end < below);
  // Up to its last return, the part is already known to be wrong.
  let [low, high] = [0, returns.length - Number(all.at(-1)! < below)];
  for (let middle = 0; low < high; middle = (low + high) >> 1) {
    const verdict = yield* searchWithin(part.searchOf(part.upTo(returns[middle]!)), budget);
    if (verdict === null) return null;
    if (verdict) low = middle + 1;
    else high = middle;
  }
  return returns[low] ?? below;
}

/** The number of configurations to spend on the exact search. */
const EXACT = 5_000;
/** The pruned search may use twice as many configurations as the check has so far, plus these. */
const PRUNED = 100_000;

/**
 * The states that the object could be in when an operation returns without having taken effect yet. If other results
 * cannot be explained without it, it must have taken effect, and all possible states are returned. The states of a
 * large store have only the operation's keys, because the values of the others would multiply the search. The list is
 * empty if the states are not known.
 */
function* statesBefore(part: Part, end: number, budget: Budget): Generator<void, readonly Plain[]> {
  const known = part.upTo(end);
  const wrong = known.find((one) => one.return === end)!;
  const ways = [
    known.filter((one) => one.return !== end),
    known.map((one) => (one.return === end ? withoutReturn(one) : one)),
  ];
  for (const operations of ways) {
    const states = yield* statesAfter(part, operations, wrong, budget);
    if (states === null) return [];
    if (states.length > 0) return states;
  }
  return [];
}

/**
 * The states after the operations, from the most precise search that finishes. The list is empty if they have no order.
 * A merged search is of no use here, because its states need not be real.
 */
function* statesAfter(
  part: Part,
  operations: readonly Operation[],
  wrong: Operation,
  budget: Budget,
): Work<readonly Plain[]> {
  const limits = new Map<Precision, number>([
    ['exact', EXACT],
    ['pruned', PRUNED + 2 * budget.steps],
  ]);
  for (const [precision, limit] of limits) {
    const search = part.searchOf(operations, precision, wrong);
    const share: Budget = { steps: 0, limit: Math.min(limit, budget.limit - budget.steps) };
    const verdict = yield* searchWithin(search, share, 'exhaust');
    budget.steps += share.steps;
    if (verdict !== null) return search.states();
  }
  return null;
}
