/** Picks the model for a history: the requested one, or the one that fits its operations. */
import type { Plain } from '#model/protocol.ts';
import type { Model } from '#checks/linearizability/model.ts';
import { modelNamed, MODELS } from '#checks/linearizability/models/models.ts';
import { isPair } from '#checks/linearizability/models/registers.ts';
import { versionedRegister } from '#checks/linearizability/models/versioned.ts';
import { quote } from '#checks/linearizability/strings/strings.ts';
import { WORKLOADS } from '#checks/transactions/workload.ts';
import { NEMESIS, type HistoryEvent } from './event.ts';
import { historyError } from './strings/strings.ts';

/** The names of all models, with the transactional ones last. */
export const MODEL_NAMES: readonly string[] = [...MODELS.map(({ name }) => name), ...WORKLOADS];

/**
 * The operations of each model. If none is requested, the first model that has all of a history's operations is used.
 */
const WORDS: readonly (readonly [model: string, strings: readonly string[]])[] = [
  ['cas-register', ['read', 'write', 'cas']],
  ['key-value', ['get', 'put', 'append', 'cas', 'delete', 'read', 'write']],
  ['mutex', ['acquire', 'release']],
  // Here a missing key reads as nil, whereas a multi-register may start with 0.
  ['transactional-store', ['txn', 'txn r', 'txn w', 'txn add', 'txn check', 'get', 'put', 'append', 'cas', 'delete']],
  ['multi-register', ['txn', 'txn r', 'txn w', 'txn read', 'txn write']],
  ['set', ['add', 'read']],
  // As in Jepsen's own queue tests, order is checked only on request.
  ['unordered-queue', ['enqueue', 'dequeue', 'drain']],
  ['fifo-queue', ['enqueue', 'dequeue', 'drain']],
  ['register', ['read', 'write']],
  ['cas-register-strict', ['read', 'write', 'cas']],
  ['consensus', ['propose', 'read']],
  ['get-and-append', ['get-and-append']],
  ['counter', ['add', 'read']],
  ['bank', ['transfer', 'read']],
  ['bank-with-overdrafts', ['transfer', 'read']],
  ['typed-store', ['get', 'put', 'delete', 'increment', 'decrement', 'add', 'remove']],
  ['versioned-key-value', ['get', 'put']],
  ['versioned-register', ['read', 'write', 'cas']],
  ['knossos-register', ['read', 'write', 'cas']],
  ['knossos-multi-register', ['txn', 'txn r', 'txn w', 'txn read', 'txn write']],
];

/** Workloads of Jepsen and Maelstrom that have no model, and the operations that identify them. */
const UNSUPPORTED: readonly (readonly [workload: string, words: readonly string[]])[] = [
  [
    'kafka',
    ['send', 'poll', 'assign', 'subscribe', 'txn send', 'txn poll', 'commit_offsets', 'list_committed_offsets'],
  ],
  ['unique-ids', ['generate']],
  ['echo', ['echo']],
];

/** Throws a TextError if the name is that of a workload without a model. */
export function refuseUnsupported(name: string | undefined): void {
  if (name === 'long-fork') throw historyError(null, (strings) => strings.longFork);
  if (UNSUPPORTED.some(([workload]) => workload === name))
    throw historyError(null, (strings) => strings.unsupportedWorkload(name!));
}

/**
 * Returns the named model, or without a name the one that has the history's operations. Throws a TextError if the name
 * is unknown or the model lacks an operation, because reporting that as a violation would be wrong.
 */
export function modelFor(events: readonly HistoryEvent[], name: string | undefined): Model {
  if (name !== undefined && modelNamed(name) === undefined)
    throw historyError(null, (strings) => strings.unknownModel(name, MODEL_NAMES));
  const asked = wordsOf(events);
  const [found] =
    WORDS.find(([model, words]) => (name ?? model) === model && asked.every((word) => words.includes(word))) ?? [];
  if (name === undefined && found === 'cas-register' && hasVersionPairs(events)) return versionedRegister;
  if (found !== undefined) return modelNamed(name === undefined && found === 'set' ? counterOrSet(events) : found)!;
  if (name === undefined)
    refuseUnsupported(UNSUPPORTED.find(([, words]) => words.some((word) => asked.includes(word)))?.[0]);
  if (name === undefined) throw historyError(null, (strings) => strings.noUsualModel(asked, MODEL_NAMES));
  const words = WORDS.find(([model]) => model === name)![1];
  throw historyError(null, (says) =>
    says.strangeWords(
      name,
      words,
      asked.filter((word) => !words.includes(word)),
    ),
  );
}

/** Jepsen's etcd test invokes updates with `[nil value]` and reads with `[nil nil]`, and completions fill in the version. */
function hasVersionPairs(events: readonly HistoryEvent[]): boolean {
  const calls = events.filter(({ process, type }) => process !== NEMESIS && type === 'invoke');
  const lacksVersion = ({ value }: HistoryEvent): boolean => isPair(value) && value[0] === null;
  if (!calls.every((call) => lacksVersion(call) || (call.f === 'read' && call.value === null))) return false;
  return events.some((event) =>
    event.type === 'invoke'
      ? event.f === 'read' && lacksVersion(event)
      : event.type === 'ok' && event.f === 'write' && isPair(event.value) && Number.isInteger(event.value[0]),
  );
}

/** Both have `add` and `read`, so the results of the reads decide. */
function counterOrSet(events: readonly HistoryEvent[]): string {
  const reads = events.filter(
    ({ process, type, f, value }) => process !== NEMESIS && type === 'ok' && f === 'read' && value !== null,
  );
  const hasNumbers = reads.some(({ value }) => typeof value === 'number');
  const list = reads.find(({ value }) => Array.isArray(value));
  const unclear = hasNumbers ? list : list === undefined ? reads[0] : undefined;
  if (unclear !== undefined)
    throw historyError(null, (strings) => strings.counterOrSet(unclear.index, quote(unclear.value)));
  return hasNumbers ? 'counter' : 'set';
}

/** The distinct operation names, including the steps of transactions, such as `txn` and `txn r`. */
export function wordsOf(events: readonly HistoryEvent[]): readonly string[] {
  const asked = new Set<string>();
  for (const { process, type, f, value } of events) {
    if (process === NEMESIS || type !== 'invoke') continue;
    asked.add(f);
    if (f !== 'txn' || !Array.isArray(value)) continue;
    for (const part of value as readonly Plain[])
      if (Array.isArray(part) && typeof part[0] === 'string') asked.add(`txn ${part[0]}`);
  }
  return [...asked];
}
