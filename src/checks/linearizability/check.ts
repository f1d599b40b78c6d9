/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990): whether its operations can be ordered, each between
 * its call and its return, so that the model produces the results that clients saw. It returns such an order, or the
 * first operation that no order explains. The history is linearizable up to any event before that operation returns.
 *
 * The parts of a history are searched in turns, because a violation in one is often found quickly while another takes
 * very long. After a set number of configurations the result is 'unknown', never a guess.
 */
import { runToEnd, until } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import { directChecker, SMALL_HISTORY, type DirectVerdict } from './direct.ts';
import { firstBad } from './first-bad.ts';
import type { BadOperation, HistoryCheckResult, CheckedOperation, HistoryVerdict, KeyVerdicts } from './result.ts';
import type { Model } from './model.ts';
import { operationsFor, UPDATES, type Operation } from './pairing.ts';
import { Part, type Budget } from './part.ts';
import { partitions } from './partitions.ts';
import { earliest } from './timeline.ts';

export interface CheckOptions {
  /** The number of configurations after which the result is 'unknown'. */
  readonly configurations?: number;
  /** Asked between slices. Once it returns true, the check ends with what it has found so far. */
  readonly mustStop?: () => boolean;
  /** After one key has failed, also decide the others, as far as that is cheap. */
  readonly allKeys?: boolean;
  /** Does not look for the first wrong operation, which takes several more searches. */
  readonly verdictOnly?: boolean;
}

/** This takes about ten seconds and a gigabyte. */
export const DEFAULT_CONFIGURATIONS = 5_000_000;

/** Runs the check to completion. Throws a TextError if the history is malformed (see `operationsOf`). */
export function check(events: readonly HistoryEvent[], model: Model, options: CheckOptions = {}): HistoryCheckResult {
  return runToEnd(checking(events, model, options));
}

/** Like `check`, but yields the number of configurations so far, so that the caller stays responsive. */
export function* checking(
  events: readonly HistoryEvent[],
  model: Model,
  options: CheckOptions = {},
): Generator<number, HistoryCheckResult> {
  const operations = operationsFor(model, events);
  yield 0;
  const budget: Budget = { steps: 0, limit: options.configurations ?? DEFAULT_CONFIGURATIONS };
  const found: Found = { verdict: 'unknown', order: null, firstBad: null };
  for (const _ of until(options.mustStop, checkInSteps(model, operations, budget, options, found))) yield budget.steps;
  return { operations: operations.map(checkedOperation), ...found, steps: budget.steps };
}

/** What the check knows so far. It is valid whenever the check pauses. */
interface Found {
  verdict: HistoryVerdict;
  order: readonly number[] | null;
  firstBad: BadOperation | null;
  keys?: KeyVerdicts;
}

type Refuted = Exclude<DirectVerdict, { order: unknown }>;

/** A history that is known to be wrong gets this many configurations to find an earlier violation, or other keys that fail. */
const FOLLOW_UP_STEPS = 50_000;

function* checkInSteps(
  model: Model,
  operations: readonly Operation[],
  budget: Budget,
  { allKeys = false, verdictOnly = false }: CheckOptions,
  found: Found,
): Generator<void, void> {
  const all = partitions(model, operations);
  const decide = directChecker(model, operations);
  const orders: (readonly number[])[] = [];
  const refuted = new Map<readonly number[], Refuted>();
  const parts: Part[] = [];
  for (const places of all) {
    yield;
    if (budget.limit === 0 && refuted.size === 0) return;
    const direct = decide(places);
    if (direct === null) parts.push(yield* Part.opening(model, operations, places));
    else if ('order' in direct) orders.push(direct.order);
    else {
      refuted.set(places, direct);
      found.verdict = false;
      found.firstBad ??= { ...badOperation(operations, direct), mayNotBeFirst: true };
      if (verdictOnly) return;
    }
  }
  const proof = earliest(operations, [...refuted.values()]);
  const isWrong = proof !== null || (yield* searchInTurns(parts, budget, true));
  if (!isWrong) {
    if (parts.some(({ verdict }) => verdict === null)) return;
    found.verdict = true;
    found.order = merged(operations, [...orders, ...parts.map((part) => part.order())]);
    return;
  }
  found.verdict = false;
  if (verdictOnly) return;
  found.firstBad =
    proof === null
      ? yield* searchFirstBad(parts, operations, budget)
      : yield* refine(proof, [...refuted.keys()], { model, operations, parts, budget });
  if (!allKeys || model.touches !== undefined || all.length === 1) return;
  yield* followUp(budget, () => searchInTurns(parts, budget, false));
  found.keys = keyVerdicts(operations, all.length, [...refuted.keys()], parts);
}

function badOperation(operations: readonly Operation[], { place, ...proof }: Refuted): BadOperation {
  const end = operations[place]!.return!;
  return { ...proof, operation: operations.findLastIndex((one) => one.return === end) };
}

/** Advances the undecided parts in turn until the budget ends. Returns whether one of them is wrong. */
function* searchInTurns(parts: readonly Part[], budget: Budget, stopsAtFailure: boolean): Generator<void, boolean> {
  const isOpen = ({ verdict }: Part): boolean => verdict === null;
  for (let open = parts.filter(isOpen); open.length > 0 && budget.steps < budget.limit; open = open.filter(isOpen)) {
    for (const part of open) {
      if (budget.steps >= budget.limit) break;
      part.advance(budget);
      yield;
      if (stopsAtFailure && part.verdict === false) return true;
    }
  }
  return parts.some(({ verdict }) => verdict === false);
}

function* searchFirstBad(
  parts: readonly Part[],
  operations: readonly Operation[],
  budget: Budget,
): Generator<void, BadOperation | null> {
  const bad = yield* firstBad(parts, budget);
  if (bad === null) return null;
  const { return: end, ...before } = bad;
  // The dequeues of a drain share its return, and the drain itself comes last.
  return { operation: operations.findLastIndex((one) => one.return === end), ...before };
}

interface Searches {
  readonly model: Model;
  readonly operations: readonly Operation[];
  readonly parts: readonly Part[];
  readonly budget: Budget;
}

/** A direct check finds a violation. In a small history, the search can add whether it is the first, and the states before it. */
function* refine(
  proof: Refuted,
  refuted: readonly (readonly number[])[],
  { model, operations, parts, budget }: Searches,
): Generator<void, BadOperation> {
  const known = badOperation(operations, proof);
  if (operations.length > SMALL_HISTORY) return known;
  const all = [...parts];
  for (const places of refuted) all.push(yield* Part.opening(model, operations, places));
  const found = yield* followUp(budget, function* () {
    return (yield* searchInTurns(all, budget, true)) ? yield* searchFirstBad(all, operations, budget) : null;
  });
  if (found === null) return known;
  return found.operation === known.operation && proof.why !== undefined ? { ...found, why: proof.why } : found;
}

/** Does work that cannot change the verdict, within a small part of the budget. */
function* followUp<T>(budget: Budget, work: () => Generator<void, T>): Generator<void, T> {
  const { limit } = budget;
  budget.limit = Math.min(limit, budget.steps + FOLLOW_UP_STEPS);
  const result = yield* work();
  budget.limit = limit;
  return result;
}

function keyVerdicts(
  operations: readonly Operation[],
  total: number,
  refuted: readonly (readonly number[])[],
  parts: readonly Part[],
): KeyVerdicts {
  const failed = [...refuted, ...parts.flatMap(({ verdict, places }) => (verdict === false ? [places] : []))];
  return {
    failed: failed.sort((a, b) => a[0]! - b[0]!).map(([first]) => operations[first!]!.key ?? null),
    undecided: parts.filter(({ verdict }) => verdict === null).length,
    total,
  };
}

/**
 * Merges the orders of the parts. Each operation takes effect as soon as it and all its predecessors in its part have
 * been called. That is before it returns, because otherwise a predecessor would have been called after its return.
 */
function merged(operations: readonly Operation[], orders: readonly (readonly number[])[]): readonly number[] {
  const effects: { readonly operation: number; readonly at: number }[] = [];
  for (const order of orders) {
    let at = -1;
    for (const operation of order) {
      at = Math.max(at, operations[operation]!.call);
      effects.push({ operation, at });
    }
  }
  // Sorting is stable, and two parts have no call in common.
  return effects.sort((a, b) => a.at - b.at).map(({ operation }) => operation);
}

export function checkedOperation({ process, f, asked, answered, key, call, return: end }: Operation): CheckedOperation {
  const hasResult = typeof answered !== 'object' && answered !== true && answered !== asked && UPDATES.has(f);
  const values = hasResult ? { value: asked, result: answered } : { value: answered ?? asked };
  return { process, f, ...values, ...(key === undefined ? {} : { key }), call, return: end };
}
