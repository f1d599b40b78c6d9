/** By what a history is checked: what is asked for, or what it is most likely about. */
import type { Plain } from '#model/protocol.ts';
import type { Model } from '#checks/linearizability/model.ts';
import { modelNamed, MODELS } from '#checks/linearizability/models/models.ts';
import { WORKLOADS } from '#checks/transactions/workload.ts';
import { NEMESIS, type HistoryEvent } from './event.ts';
import { historyError } from './strings/strings.ts';

/** All by which a history may be checked; those of transactions come last. */
export const MODEL_NAMES: readonly string[] = [...MODELS.map(({ name }) => name), ...WORKLOADS];

/** What each model can be asked; the first that knows all words of a history is meant, where nobody says which. */
const WORDS: readonly (readonly [model: string, strings: readonly string[]])[] = [
  ['cas-register', ['read', 'write', 'cas']],
  ['key-value', ['get', 'put', 'append', 'cas', 'delete', 'read', 'write']],
  ['mutex', ['acquire', 'release']],
  // Where `r` finds nothing there is nothing, and not the 0 with which a multi-register begins.
  ['transactional-store', ['txn', 'txn r', 'txn w', 'txn add', 'txn check', 'get', 'put', 'append', 'cas', 'delete']],
  ['multi-register', ['txn', 'txn r', 'txn w', 'txn read', 'txn write']],
  ['set', ['add', 'read']],
  // As in Jepsen's own queue tests: who promises an order says so.
  ['unordered-queue', ['enqueue', 'dequeue', 'drain']],
  ['fifo-queue', ['enqueue', 'dequeue', 'drain']],
  ['register', ['read', 'write']],
  ['cas-register-strict', ['read', 'write', 'cas']],
  ['consensus', ['propose', 'read']],
  ['get-and-append', ['get-and-append']],
];

/**
 * The model of that name; undefined: the one whose words the history uses. Throws a TextError that says which models there
 * are, or that the model does not know what was asked: to call that a violation would be slander.
 */
export function modelFor(events: readonly HistoryEvent[], name: string | undefined): Model {
  if (name !== undefined && modelNamed(name) === undefined)
    throw historyError(null, (strings) => strings.unknownModel(name, MODEL_NAMES));
  const asked = wordsOf(events);
  const [found] =
    WORDS.find(([model, words]) => (name ?? model) === model && asked.every((word) => words.includes(word))) ?? [];
  if (found !== undefined) return modelNamed(found)!;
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

/** Other models that know all words of a history: one of them may have been meant. */
export function otherModels(events: readonly HistoryEvent[], model: string): readonly string[] {
  const asked = wordsOf(events);
  return WORDS.filter(([name, words]) => name !== model && asked.every((word) => words.includes(word))).map(
    ([name]) => name,
  );
}

/** What was asked, each once; of a transaction its parts too: `txn`, `txn r`. */
function wordsOf(events: readonly HistoryEvent[]): readonly string[] {
  const asked = new Set<string>();
  for (const { process, type, f, value } of events) {
    if (process === NEMESIS || type !== 'invoke') continue;
    asked.add(f);
    if (f !== 'txn' || !Array.isArray(value)) continue;
    for (const part of value as readonly Plain[]) asked.add(`txn ${String(Array.isArray(part) ? part[0] : part)}`);
  }
  return [...asked];
}
