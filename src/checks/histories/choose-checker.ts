/** Chooses the model and the consistency by which a history is checked: those requested, or those that its operations suggest. */
import { CONSISTENCIES, INVARIANTS, type Consistency, type InvariantName } from '#checks/linearizability/result.ts';
import { sameValue, type Model } from '#checks/linearizability/model.ts';
import { strictCasRegister } from '#checks/linearizability/models/registers.ts';
import {
  MODELS_WITH_RESULTS,
  withUpdateResults,
  type ReturnedValue,
} from '#checks/linearizability/models/update-results.ts';
import { operationsOf, type Operation } from '#checks/linearizability/pairing.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '#checks/transactions/consistency-models.ts';
import { workloadOf, WORKLOADS, type Workload } from '#checks/transactions/workload.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { HistoryEvent } from './event.ts';
import { withInitialValue } from './initial.ts';
import { requireInterpretable } from './interpretable.ts';
import { modelFor, refuseUnsupported, wordsOf } from './model-for.ts';
import { PROMISES, type Promised, type Question } from './question.ts';
import type { ReadHistory } from './read.ts';
import { historyError, historyNote } from './strings/strings.ts';
import { isAcknowledged, updatesByName } from './unused-values.ts';

interface Choice {
  /** Why the model was chosen. */
  readonly reason: Sentence;
  /** The initial value, if one was given. */
  readonly initial: Plain | undefined;
}

/** For operations on one object each. */
export interface ModelChoice extends Choice {
  readonly model: Model;
  readonly workload: null;
  readonly consistency: Consistency | InvariantName;
  /** All operations, including those that failed. */
  readonly operations: readonly Operation[];
  readonly returns?: ReturnedValue | undefined;
}

/** For transactions. */
export interface WorkloadChoice extends Choice {
  readonly model: null;
  readonly workload: Workload;
  readonly consistency: ConsistencyModel;
}

export type CheckerChoice = ModelChoice | WorkloadChoice;

/** What the reader knows about a history. */
export type Source = Partial<Pick<ReadHistory, 'format' | 'isLongFork' | 'defaults'>>;

/** Throws a TextError if a name does not exist, or if the model cannot interpret the history. */
export function chooseChecker(
  events: readonly HistoryEvent[],
  { model: asked, consistency, initial, returns }: Question = {},
  { format, isLongFork, defaults = {} }: Source = {},
): CheckerChoice {
  const name = asked ?? defaults.model;
  refuseUnsupported(name ?? (isLongFork ? 'long-fork' : undefined));
  const reasonOr = (inferred: () => Sentence): Sentence =>
    name === undefined
      ? inferred()
      : historyNote(({ chosen }) => chosen.named(asked !== undefined, format === 'porcupine'));
  const workload = name === undefined ? workloadOf(events) : (WORKLOADS.find((known) => known === name) ?? null);
  if (workload === 'list-append' && initial !== undefined)
    throw historyError(null, (strings) => strings.noStart(workload));
  if (workload !== null) {
    if (returns !== undefined) throw historyError(null, (strings) => strings.noResults(workload, MODELS_WITH_RESULTS));
    const usual = CONSISTENCY_MODELS.find((one) => one === defaults.consistency) ?? 'strict-serializable';
    return {
      model: null,
      workload,
      consistency: promiseAmong(CONSISTENCY_MODELS, consistency, workload, usual),
      reason: reasonOr(() =>
        historyNote(({ chosen }) => chosen[workload === 'list-append' ? 'byAppends' : 'byUniqueWrites']),
      ),
      initial,
    };
  }
  const found = modelFor(events, name);
  const isStrict = name === undefined && found.name === 'cas-register' && format === 'porcupine';
  const started = withInitialValue(isStrict ? strictCasRegister : found, initial);
  const model = returns === undefined ? started : withResults(started, events, returns);
  const meant = consistenciesOf(model).find((one) => one === defaults.consistency);
  const choice = checkerFor(events, model, consistency ?? meant);
  requireInterpretable(model, choice.operations);
  return { ...choice, reason: reasonOr(() => reasonFor(events, model)), initial, returns };
}

/** Updates that only ever repeat their argument are not checked, unless there are no others and that is the new value. */
function withResults(model: Model, events: readonly HistoryEvent[], returns: ReturnedValue): Model {
  if (!MODELS_WITH_RESULTS.includes(model.name))
    throw historyError(null, (strings) => strings.noResults(model.name, MODELS_WITH_RESULTS));
  const updates = [...updatesByName(operationsOf(events))];
  const namesWhere = (holds: (update: Operation) => boolean): readonly string[] =>
    updates.filter(([, all]) => all.some(holds)).map(([f]) => f);
  const unlike = namesWhere((update) => !isAcknowledged(update));
  const repeats = ({ f, asked, answered }: Operation): boolean => f !== 'cas' && sameValue(asked, answered);
  const names = unlike.length > 0 || returns === 'old' ? unlike : namesWhere(repeats);
  if (names.length === 0) throw historyError(null, (strings) => strings.nothingReturned);
  return withUpdateResults(model, new Set(names), returns);
}

function reasonFor(events: readonly HistoryEvent[], { name }: Model): Sentence {
  const words = wordsOf(events);
  return historyNote(({ chosen }) => {
    if (words.length === 0) return chosen.byDefault;
    if (name === 'versioned-register') return chosen.byVersionPairs;
    if (name === 'counter' || name === 'set') return name === 'counter' ? chosen.byNumbers : chosen.byCollections;
    return name === strictCasRegister.name ? chosen.byPorcupine(words) : chosen.byOperations(words);
  });
}

/** For a model that is already known, such as a protocol's specification. Throws a TextError if it does not have the consistency. */
export function checkerFor(
  events: readonly HistoryEvent[],
  model: Model,
  consistency: Promised | undefined,
): ModelChoice {
  const operations = operationsOf(events);
  // Maelstrom's counters are only eventually consistent, and it marks the reads that it checks.
  const isCounter = model.name === 'counter' && model.invariants !== undefined;
  const usual = isCounter && operations.some(({ final }) => final) ? 'convergent' : 'linearizable';
  return {
    model,
    workload: null,
    consistency: promiseAmong(consistenciesOf(model), consistency, model.name, usual),
    operations,
    reason: historyNote(({ chosen }) => chosen.bySpecification),
    initial: undefined,
  };
}

export function consistenciesOf({ invariants = {} }: Model): readonly (Consistency | InvariantName)[] {
  return [...CONSISTENCIES, ...INVARIANTS.filter((name) => name in invariants)];
}

function promiseAmong<P extends Promised>(
  known: readonly P[],
  asked: Promised | undefined,
  model: string,
  usual: P,
): P {
  const found = known.find((one) => one === (asked ?? usual));
  if (found === undefined) throw historyError(null, (strings) => strings.otherConsistency(model, asked!, known));
  return found;
}

/** Looks up a consistency by name. Throws a TextError that lists the valid names. */
export function consistencyNamed(name: string): Promised {
  const found = PROMISES.find((known) => known === name);
  if (found === undefined) throw historyError(null, (strings) => strings.unknownConsistency(name, PROMISES));
  return found;
}
