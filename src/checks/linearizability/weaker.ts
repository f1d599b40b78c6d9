/**
 * Checks consistency models weaker than linearizability by exact search. Sequential consistency (Lamport 1979) needs
 * one order that respects each process's own, either overall or per object. In PRAM (Lipton and Sandberg 1988), each
 * process may see the others' writes in its own order, and causal memory (Ahamad et al. 1995) also requires those
 * orders to respect causality.
 *
 * The searches are exponential. A few dozen operations are decided immediately, and hundreds if they overlap little. If
 * the budget runs out, the result is 'unknown'.
 */
import { runToEnd } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import { checking, DEFAULT_CONFIGURATIONS, type CheckOptions } from './check.ts';
import { SMALL_HISTORY } from './direct.ts';
import type { Consistency, HistoryVerdict } from './result.ts';
import type { Model } from './model.ts';
import { operationsFor, type Operation } from './pairing.ts';
import type { Work } from './part.ts';
import { partitions } from './partitions.ts';
import { ObjectOperations, type SearchBudget } from './serial.ts';

/** The search for a linearization gets this many configurations per operation. */
const LINEARIZABLE_STEPS = 10;

/** Runs the check to completion. Throws a TextError if the history is malformed (see `operationsOf`). */
export function checkConsistency(
  events: readonly HistoryEvent[],
  model: Model,
  consistency: Consistency,
  options: CheckOptions = {},
): HistoryVerdict {
  return runToEnd(checkingConsistency(events, model, consistency, options));
}

/** Like `checkConsistency`, but yields the number of configurations so far. */
export function* checkingConsistency(
  events: readonly HistoryEvent[],
  model: Model,
  consistency: Consistency,
  options: CheckOptions = {},
): Generator<number, HistoryVerdict> {
  if (consistency === 'linearizable') return (yield* checking(events, model, options)).verdict;
  const operations = operationsFor(model, events);
  const parts = partitions(model, operations);
  const limit = options.configurations ?? DEFAULT_CONFIGURATIONS;
  if (limit > 0 && operations.length > SMALL_HISTORY) {
    // A linearizable history satisfies every weaker model, and real time usually makes that search short.
    const configurations = Math.min(limit, LINEARIZABLE_STEPS * operations.length);
    const { verdict } = yield* checking(events, model, { ...options, configurations, verdictOnly: true });
    if (verdict === true) return true;
  }
  const remaining: SearchBudget = { left: limit };
  const work = checkInSteps(new ObjectOperations(model, operations, parts), parts, consistency, remaining);
  for (let next = work.next(); ; next = work.next()) {
    if (next.done === true) return next.value ?? 'unknown';
    if (options.mustStop?.() === true) return 'unknown';
    yield limit - remaining.left;
  }
}

function* checkInSteps(
  objects: ObjectOperations,
  parts: readonly (readonly number[])[],
  consistency: Exclude<Consistency, 'linearizable'>,
  remaining: SearchBudget,
): Work<HistoryVerdict> {
  const { operations } = objects;
  switch (consistency) {
    case 'sequential':
      return yield* objects.orderly(chainsOf(operations), nothing, remaining);
    case 'per-key-sequential':
      return yield* every(parts, (part) => objects.orderly(chainsOf(operations, part), nothing, remaining));
    case 'pram':
      return !isMemory(objects)
        ? 'unknown'
        : yield* every(processesOf(operations), (process) =>
            objects.orderly(viewOf(process, objects), nothing, remaining),
          );
    case 'causal':
      return yield* causal(objects, parts, remaining);
  }
}

const nothing = (): readonly number[] => [];

/** False if any verdict is false, true if all are true, and otherwise 'unknown'. */
function* every<T>(all: readonly T[], verdict: (one: T) => Work<boolean>): Work<HistoryVerdict> {
  let known: HistoryVerdict = true;
  for (const one of all) {
    const found = yield* verdict(one);
    if (found === false) return false;
    if (found === null) known = 'unknown';
  }
  return known;
}

/** Groups the given operations (by default all) by process, in each process's order. */
function chainsOf(
  operations: readonly Operation[],
  places: Iterable<number> = operations.keys(),
): readonly (readonly number[])[] {
  return [...Map.groupBy(places, (place) => operations[place]!.process).values()];
}

function processesOf(operations: readonly Operation[]): readonly Operation['process'][] {
  return [...new Set(operations.map(({ process }) => process))];
}

/** The operations that a process's view must contain: all of its own, and the other processes' updates. */
function viewOf(
  process: Operation['process'],
  { operations, model }: ObjectOperations,
): readonly (readonly number[])[] {
  return chainsOf(
    operations,
    [...operations.keys()].filter(
      (place) => operations[place]!.process === process || !model.reads(operations[place]!),
    ),
  );
}

/** True if all operations are plain reads and writes. PRAM and causal consistency are defined only for those. */
export function isMemory({ operations, model }: Pick<ObjectOperations, 'operations' | 'model'>): boolean {
  return model.updatesObserve !== true && operations.every((one) => (model.reads(one) ? READS : WRITES).has(one.f));
}

const READS: ReadonlySet<string> = new Set(['read', 'get']);
const WRITES: ReadonlySet<string> = new Set(['write', 'put']);

/** The maximum number of operations, because each one's list of causes is rebuilt for every choice of sources. */
const MOST_CAUSAL = 500;

/** A read and the writes that it may have read from. Null means that it read the initial value. */
interface Source {
  readonly read: number;
  readonly writes: readonly (number | null)[];
}

/**
 * Causal memory holds if, for some choice of each read's source, every process has an order that respects causality.
 */
function* causal(
  objects: ObjectOperations,
  parts: readonly (readonly number[])[],
  remaining: SearchBudget,
): Work<HistoryVerdict> {
  const { operations } = objects;
  if (operations.length > MOST_CAUSAL || !isMemory(objects)) return 'unknown';
  const sources = parts.flatMap((part) => sourcesOf(objects, part));
  let known: HistoryVerdict = false;
  for (const chosen of choices(sources)) {
    remaining.left -= operations.length;
    if (remaining.left <= 0) return 'unknown';
    yield;
    const causes = causesOf(operations, sources, chosen);
    if (causes === null) continue;
    const verdict = yield* every(processesOf(operations), (process) =>
      objects.orderly(viewOf(process, objects), (place) => causes[place]!, remaining),
    );
    if (verdict === true) return true;
    if (verdict === 'unknown') known = 'unknown';
  }
  return known;
}

function sourcesOf({ operations, model }: ObjectOperations, part: readonly number[]): readonly Source[] {
  const writes = part.filter((place) => !model.reads(operations[place]!));
  return part
    .filter((place) => model.reads(operations[place]!) && operations[place]!.outcome === 'ok')
    .map((read): Source => {
      const fits = (write: number | null): boolean => {
        const states = write === null ? [model.initial] : model.step(model.initial, operations[write]!);
        return states.some((state) => model.step(state, operations[read]!).length > 0);
      };
      return { read, writes: [...writes, null].filter(fits) };
    });
}

/** Yields every way to pick one write per read. */
function* choices(sources: readonly Source[]): Generator<readonly (number | null)[]> {
  const [first, ...rest] = sources;
  if (first === undefined) {
    yield [];
    return;
  }
  for (const write of first.writes) for (const others of choices(rest)) yield [write, ...others];
}

/**
 * Each operation's causes, which are the transitive closure of process order and reads-from. Null if there is a cycle.
 */
function causesOf(
  operations: readonly Operation[],
  sources: readonly Source[],
  chosen: readonly (number | null)[],
): readonly (readonly number[])[] | null {
  const causes = operations.map(() => new Set<number>());
  for (const chain of chainsOf(operations))
    for (const [i, place] of chain.entries()) if (i > 0) causes[place]!.add(chain[i - 1]!);
  for (const [i, { read }] of sources.entries()) if (chosen[i] !== null) causes[read]!.add(chosen[i]!);
  for (const [place, direct] of causes.entries()) {
    // Iterating over a Set also visits the items that are added meanwhile.
    for (const cause of direct) for (const further of causes[cause]!) direct.add(further);
    if (direct.has(place)) return null;
  }
  return causes.map((all) => [...all]);
}
