import { groupedQuantity, joinList, plural } from '#base/english.ts';

/** What each model takes for granted, apart from its initial value. */
const models: { readonly [model: string]: string } = {
  'cas-register-strict': 'a failed cas saw another value, unless its error names another cause',
  'key-value': 'a missing key and the empty string are the same to a read',
  mutex: 'there is one lock per key, and any process may release it',
  'unordered-queue': 'elements may leave the queue in any order',
  'fifo-queue': 'a drain lists its elements in the order in which it dequeued them',
  bank: 'no read may show a negative balance',
  'versioned-key-value': 'a put succeeds only at the current version and raises it by one, as in MIT 6.5840',
  'versioned-register': 'every update raises the version by one, as in Jepsen’s etcd test',
};

/** Ends a condition with what the check found under it. `passes` is null if it reached no verdict. */
const then = (passes: boolean | null): string =>
  passes === null ? '' : `, the history ${passes ? 'passes' : 'fails'}`;
const which = (passes: boolean | null): string =>
  passes === null ? '' : ` (the history then ${passes ? 'still passes' : 'fails'})`;

/** The notes that accompany a verdict. Each is one line without a full stop. */
export const historyNotesEnglish = {
  chosen: {
    named: (isRequested: boolean, hasVersions: boolean): string =>
      isRequested
        ? 'it was requested'
        : hasVersions
          ? 'the operations have versions'
          : 'the history was recorded for it',
    byVersionPairs: 'the values are pairs [version value]',
    byDefault: 'it is the default, and the history has no operations',
    byOperations: (names: readonly string[]) =>
      `the ${plural(names.length, 'only operation is', 'operations are')} ${joinList(names)}`,
    byNumbers: 'the operations are add and read, and reads return numbers',
    byCollections: 'the operations are add and read, and no read returns a number',
    byPorcupine: (names: readonly string[]) =>
      `the operations are ${joinList(names)}, and Porcupine checks a failed cas too`,
    byAppends: 'the transactions append to lists and read them',
    byUniqueWrites: 'the transactions read and write registers, and no value is written twice',
    bySpecification: 'it is the specification of the run’s protocol',
  },
  read: {
    sortedByIndex: 'the events are out of order in the file; they were sorted by their index',
    sortedByTime: 'the events are out of order in the file; they were sorted by their time and numbered in that order',
    indexBeforeTime: 'the field index gives the order of the events, although the field time contradicts it',
    slightlyUnordered: 'the order of the lines is right, although a few times differ slightly from it',
    timeField: (name: string, isSorted: boolean) =>
      `the field ${name} is the time${isSorted ? '; the events were sorted by it and numbered in that order' : ''}`,
    keyField: (name: string) => `the field ${name} says which object an operation uses`,
    keysInValues: 'each value begins with the key, and the keys are independent',
    lockNames: 'the value of acquire and release is the name of the lock',
    partitionKeys: 'each partition of the page is an independent object',
    defaultDescriptions:
      'an input without field names is {operation key value}, where 0, 1 and 2 are get, put and append, or {isGet value}',
    broadcast: 'a broadcast adds its message to a set, as in Maelstrom',
    annotations: (count: number) =>
      `the page’s ${groupedQuantity(count, 'annotation')} ${plural(count, 'does', 'do')} not affect the result`,
    otherPutErrors: (errors: readonly string[]) =>
      `a put may return ${joinList(errors, 'or')}, although the tests of MIT 6.5840 accept only OK, ErrVersion and ErrMaybe`,
    independentKeys: 'each value is a pair of a key and a value, and the keys are independent',
    microOperations: 'every value is a transaction, whatever its f',
    ignoredFields: (fields: readonly string[]) =>
      `the ${plural(fields.length, 'field')} ${joinList(fields)} ${plural(fields.length, 'does', 'do')} not affect the result`,
    ignoredValues: (name: string) => `what the model does not use of the field ${name} does not affect the result`,
    numberedOperations: 'the operations 0, 1 and 2 are get, put and append',
    unusedFlag: 'Ok is false for every write, so it applies only to other operations',
    flagMeansFound: 'a read with Ok false found no value',
  },
  /** The result that is stored in a Porcupine page. */
  porcupine: {
    passed: 'according to the page, Porcupine found the history linearizable',
    incomplete: (count: number, partitions: number) =>
      `according to the page, Porcupine found no valid order${partitions === 1 ? '' : ` for ${count} of ${partitions} partitions`}, so its check failed or timed out`,
    labPasses: 'the lab found a valid order, but the descriptions may omit something that the test’s model checks',
    labFails:
      'the lab found a violation among operations that Porcupine accepted, so it may have misread the descriptions or guessed the wrong model',
    initial: 'the initial value is the one that Porcupine accepted before any update',
    afterError: (error: string, result: string) => `${error} (${result})`,
  },
  /** Why a field keeps a history from passing. */
  unused: {
    /** `other` is null if the field has only one value, but some operations lack it. */
    varies: (name: string, one: string, other: string | null) =>
      `the field ${name} varies (${one}, ${other ?? 'absent'}), but the model does not use it`,
    looksLike: (name: string, meaning: 'condition' | 'result' | 'failure') =>
      `the field ${name} looks like a ${meaning}, but the model does not use it`,
    time: (name: string) => `the field ${name} looks like the time, and contradicts the order of the lines`,
    unusableTimes:
      'the field time does not follow the order of the lines, but cannot be sorted: it is missing, unreadable or runs backwards within a process',
    result: (name: string, f: string, event: number, value: string) =>
      `${f} returned ${value} in the field ${name} (event ${event}), but the model does not check what it returns`,
    step: (event: number, step: string) =>
      `the step ${step} in the field value (event ${event}) has more than a name, a key and a value`,
    argument: (f: string, event: number, value: string) =>
      `${f} was invoked with ${value} in the field value (event ${event}), but the model does not use all of that`,
  },
  assumed: {
    models,
    initial: (value: string, hasKeys: boolean) =>
      `${hasKeys ? 'every key starts with' : 'the initial value is'} ${value}`,
    emptyStore: 'every key starts with nil',
    unwrittenRegisters: 'every register starts with nil, but x and y may start with 0, as in Knossos’s test',
    emptyLists: 'every list starts empty',
    initialBalances: 'the initial balances are those that fit the first read',
    firstTotal: (total: number) => `the total is ${total}, as in the first read`,
    nilIs: (value: string) => `a read of nil means ${value}`,
    emptyDequeue: 'a completed drain, or a dequeue that returned nil, saw an empty queue',
    updateResults: (returned: string) => `an update with a result returns the ${returned} value`,
    readArguments: 'the value with which a read is invoked has no meaning',
    pairsAreValues: 'pairs are values and not [key value], because no read is invoked with [key nil]',
    markedFinal: 'only the reads marked final must be up to date, as in Maelstrom',
    lastReadsFinal: 'the final read of a process is its last one, if that began after all updates',
    untimed: 'there are no invocations, so the order of processes and real time are not checked',
    repeatedMembers: 'a read may return an element more than once, as in Maelstrom',
  },
  unchecked: {
    failed: (count: number) =>
      `${groupedQuantity(count, 'operation')} failed, and ${plural(count, 'is', 'are')} taken to have had no effect`,
    indeterminate: (count: number) =>
      `${groupedQuantity(count, 'operation has', 'operations have')} no result, and may or may not have taken effect`,
    'nil-read': (count: number) =>
      `${groupedQuantity(count, 'read')} returned nil, which this model accepts in any state, as Knossos does`,
    'non-final-read': (count: number) =>
      `${groupedQuantity(count, 'read is', 'reads are')} not final, and may be stale as long as ${plural(count, 'it invents', 'they invent')} nothing`,
    transfer: (count: number) =>
      `${groupedQuantity(count, 'transfer was', 'transfers were')} not compared with the balances`,
  },
  suggestions: {
    checkNilReads: (passes: boolean | null) => `to check the reads of nil too${which(passes)}`,
    checkOrder: (passes: boolean | null) => `to check the order of the elements too${which(passes)}`,
    checkAllReads: (passes: boolean | null) => `to require every read to be up to date${which(passes)}`,
    key: (name: string, passes: boolean | null) => `if the field ${name} holds the key${then(passes)}`,
    time: (name: string, passes: boolean | null) => `if the field ${name} is the time${then(passes)}`,
    returns: (returned: string, passes: boolean | null) => `if updates return the ${returned} value${then(passes)}`,
    versions: (passes: boolean | null) => `if a put succeeds only at the version that it names${then(passes)}`,
    ignore: (names: readonly string[], passes: boolean | null) =>
      `if the unused ${plural(names.length, 'field')} ${joinList(names)} ${plural(names.length, 'does', 'do')} not matter${then(passes)}`,
    ownVerdict: (passes: boolean | null) =>
      `if the lab’s model and its reading of the descriptions are right${then(passes)}`,
    pairs: 'if the values are pairs [key value]',
    initial: (value: string) => `no operation wrote ${value}; if it is the initial value`,
    overdrafts: 'if the test allows negative balances',
    invariants: {
      'read-bounds': 'every read is within the bounds that Jepsen’s counter checker tests; to check only that',
      'constant-total': 'every read has the same total, which is what Jepsen’s bank checker tests; to check only that',
      convergent: 'the final reads are right; if stale reads are allowed, as in Maelstrom',
    },
  },
};

export type HistoryNoteStrings = typeof historyNotesEnglish;
