/** A counter with `add` and `read`, as in Jepsen's counter test and Maelstrom's g-counter and pn-counter. */
import { firstIndex } from '#base/binary-search.ts';
import { IMPOSSIBLE, type Call, type LostCalls, type Model, type Violation } from '#checks/linearizability/model.ts';
import type { Operation } from '#checks/linearizability/pairing.ts';
import { because } from '#checks/linearizability/strings/strings.ts';
import { earliest, finalReads, isSuccessfulRead, timeline } from '#checks/linearizability/timeline.ts';
import type { Plain } from '#model/protocol.ts';

/** Deltas are integers and may be negative. */
export const counter: Model = {
  name: 'counter',
  initial: 0,
  failed: 'dropped',
  reads: ({ f }) => f === 'read',
  step(state, call) {
    if (call.f === 'add') return Number.isSafeInteger(call.asked) ? [(state as number) + deltaOf(call)] : IMPOSSIBLE;
    return call.f === 'read' && (call.outcome !== 'ok' || countOf(call) === state) ? [state] : IMPOSSIBLE;
  },
  decide: (operations, initial) => outOfBounds(operations, initial, true),
  approaches(state, add, read) {
    const gap = (countOf(read) as number) - (state as number);
    return Math.abs(gap - deltaOf(add)) < Math.abs(gap);
  },
  lost: lostCounts,
  startingWith: (initial) => (Number.isSafeInteger(initial) ? { ...counter, initial } : null),
  invariants: { 'read-bounds': (operations, initial) => outOfBounds(operations, initial, true), convergent },
};

function deltaOf({ asked }: Call): number {
  return asked as number;
}

/** A counter that does not exist yet reads as nil, which counts as 0. */
function countOf({ answered }: Call): Plain {
  return answered ?? 0;
}

/**
 * The first read that is below or above every value that the counter can have had during it. Unless `isCurrent`, a read may
 * also miss any of the adds that were acknowledged before it began.
 */
function outOfBounds(operations: readonly Operation[], initial: Plain, isCurrent: boolean): Violation | null {
  const called = { up: 0, down: 0 };
  const returned = { up: 0, down: 0 };
  const returnedAtCall = new Map<number, typeof returned>();
  for (const { place, isCall } of timeline(operations)) {
    const operation = operations[place]!;
    if (operation.f === 'add') {
      const delta = deltaOf(operation);
      if (isCall || isCurrent) (isCall ? called : returned)[delta > 0 ? 'up' : 'down'] += delta;
    } else if (isCall) returnedAtCall.set(place, { ...returned });
    else {
      const { up, down } = returnedAtCall.get(place)!;
      returnedAtCall.delete(place);
      const [low, high] = [(initial as number) + up + called.down, (initial as number) + down + called.up];
      const count = countOf(operation) as number;
      if (!Number.isSafeInteger(count)) return { place, why: because((strings) => strings.notAnInteger) };
      if (count < low || count > high) return { place, why: because((strings) => strings.outOfBounds(low, high)) };
    }
  }
  return null;
}

/** Above this many separate ranges of possible sums, the verdict is unknown. */
const MOST_RANGES = 20_000;

type Range = [low: number, high: number];

/** As in Maelstrom, each final read is the sum of all acknowledged adds and of any subset of the others. */
function convergent(
  operations: readonly Operation[],
  initial: Plain,
  mustStop?: () => boolean,
): Violation | null | 'unknown' {
  const invented = outOfBounds(operations, initial, false);
  const finals = finalReads(operations);
  if (finals.length === 0) return invented;
  const begin = operations[finals[0]!]!.call;
  const adds = operations.filter(({ f }) => f === 'add');
  const isCertain = ({ return: end }: Operation): boolean => end !== null && end < begin;
  const certain = adds.filter(isCertain).reduce((sum, add) => sum + deltaOf(add), initial as number);
  let sums: readonly Range[] = [[certain, certain]];
  for (const add of adds.filter((one) => !isCertain(one))) {
    sums = withDelta(sums, deltaOf(add));
    if (sums.length > MOST_RANGES || mustStop?.() === true) return invented ?? 'unknown';
  }
  const place = finals.find((read) => {
    const count = countOf(operations[read]!) as number;
    return !(count >= (sums[firstIndex(sums.length, (at) => sums[at]![1] >= count)]?.[0] ?? Infinity));
  });
  const [low, high] = sums[0]!;
  const why = because((strings) => (sums.length === 1 ? strings.outOfBounds(low, high) : strings.notASum));
  return earliest(operations, [invented, place === undefined ? null : { place, why }]);
}

/** The union of the ranges and of the same ranges moved by `delta`. */
function withDelta(ranges: readonly Range[], delta: number): readonly Range[] {
  const all = [...ranges, ...ranges.map(([low, high]): Range => [low + delta, high + delta])].sort(
    (a, b) => a[0] - b[0],
  );
  const merged: Range[] = [];
  for (const [low, high] of all) {
    const last = merged.at(-1);
    if (last !== undefined && low <= last[1] + 1) last[1] = Math.max(last[1], high);
    else merged.push([low, high]);
  }
  return merged;
}

/** A counter that only grows never returns to a value that it has passed. */
function lostCounts(operations: readonly Operation[]): (from: Plain, to: Plain) => readonly LostCalls[] {
  if (operations.some((one) => one.f === 'add' && deltaOf(one) < 0)) return () => [];
  const count = (place: number): number => countOf(operations[place]!) as number;
  const reads = [...operations.keys()]
    .filter((place) => isSuccessfulRead(operations[place]!) && typeof count(place) === 'number')
    .sort((a, b) => count(a) - count(b));
  const reaching = (value: Plain): number => firstIndex(reads.length, (at) => count(reads[at]!) >= (value as number));
  return (from, to) => [{ calls: reads.slice(reaching(from), reaching(to)), makers: [] }];
}
