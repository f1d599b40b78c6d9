/** Checks a history of single operations for any consistency level or invariant, with one form of result. */
import type { HistoryEvent } from '#checks/histories/event.ts';
import { checkedOperation, checking, type CheckOptions } from './check.ts';
import type { Model, Violation } from './model.ts';
import { operationsFor } from './pairing.ts';
import { partitions } from './partitions.ts';
import { INVARIANTS, type Consistency, type HistoryCheckResult, type InvariantName } from './result.ts';
import { earliest, finalReads } from './timeline.ts';
import { checkingConsistency, isMemory } from './weaker.ts';

function isInvariant(name: string): name is InvariantName {
  return INVARIANTS.some((known) => known === name);
}

/** Yields the number of configurations so far. The model must support an invariant that is asked for. */
export function* checkingFor(
  events: readonly HistoryEvent[],
  model: Model,
  consistency: Consistency | InvariantName,
  options: CheckOptions,
): Generator<number, HistoryCheckResult> {
  if (consistency === 'linearizable') return yield* checking(events, model, options);
  const operations = operationsFor(model, events);
  const result = { operations: operations.map(checkedOperation), order: null, firstBad: null, steps: 0 };
  if (!isInvariant(consistency)) {
    const verdict = yield* checkingConsistency(events, model, consistency, options);
    const needsMemory = consistency === 'causal' || consistency === 'pram';
    const isUndefined = verdict === 'unknown' && needsMemory && !isMemory({ operations, model });
    return { ...result, verdict, ...(isUndefined && { needsReadsAndWrites: true }) };
  }
  const violations: Violation[] = [];
  let isDecided = true;
  let lacksFinalRead = consistency === 'convergent' && operations.length === 0;
  for (const places of partitions(model, operations)) {
    yield 0;
    if (options.mustStop?.() === true) {
      isDecided = false;
      break;
    }
    const part = places.map((place) => operations[place]!);
    const found = model.invariants![consistency]!(part, model.initial, options.mustStop);
    if (found !== null && found !== 'unknown') violations.push({ ...found, place: places[found.place]! });
    isDecided &&= found !== 'unknown';
    lacksFinalRead ||= consistency === 'convergent' && finalReads(part).length === 0;
  }
  const first = earliest(operations, violations);
  if (first === null && lacksFinalRead) return { ...result, verdict: 'unknown', lacksFinalRead };
  if (first === null) return { ...result, verdict: isDecided ? true : 'unknown' };
  return { ...result, verdict: false, firstBad: { operation: first.place, states: [], why: first.why } };
}
