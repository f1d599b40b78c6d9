import { capitalise, formatNumber, groupedQuantity, joinList } from '#base/english.ts';
import type {
  Consistency,
  ConsistencyModel,
  HistoryProgress,
  InvariantName,
  OpenedHistory,
} from '#app/tool-pages/histories/open-history.ts';
import { defineStrings } from '#model/language.ts';

/** The verdicts for one consistency guarantee. */
export interface VerdictStrings {
  readonly name: string;
  readonly holds: string;
  readonly broken: string;
  readonly unknown: string;
  readonly means: string;
}

/** Texts for transaction histories. */
const transactions = {
  verdict: (promise: ConsistencyModel): VerdictStrings => {
    const said = promise.endsWith('serializable') ? promise : `consistent with ${promise}`;
    return {
      name: promise,
      holds: capitalise(said),
      broken: `Not ${said}`,
      unknown: `Unknown whether ${said}`,
      means:
        'The verdict is based on the anomalies found in the transactions, which are named as in Elle (Kingsbury and Alvaro 2020; Adya 1999).',
    };
  },
  clean: (count: number, ms: number) =>
    `No anomalies were found in ${groupedQuantity(count, 'transaction')}. The check took ${ms < 1 ? 'less than 1' : formatNumber(Math.round(ms))} ms.`,
  /** `not` lists the weakest guarantees that do not hold. */
  ruledOut: (not: readonly string[]) => `The anomalies rule out ${not.join(', ')} and every stronger guarantee.`,
  unknown: {
    unrelated: 'No transaction read or overwrote another’s writes, so there is no verdict.',
    limit: 'There are too many cycles to check them all, so there is no verdict.',
  },
  anomalies: 'Anomalies',
  /** Why one transaction comes before the other. */
  before: (one: string, other: string) => `${one} before ${other}:`,
  /** `line` is null if it is unknown. */
  place: (event: number, line: number | null) => `event ${event}${line === null ? '' : `, line ${line}`}`,
};

const models: { readonly [model: string]: string } = {
  register: 'Register',
  'cas-register': 'Compare-and-set register',
  'cas-register-strict': 'Compare-and-set register (strict)',
  'knossos-register': 'Register (Knossos)',
  'knossos-multi-register': 'Several registers (Knossos)',
  'key-value': 'Key-value store',
  'versioned-key-value': 'Versioned store (MIT 6.5840)',
  'versioned-register': 'Versioned register (etcd)',
  mutex: 'Lock',
  'multi-register': 'Transactions on several registers',
  'list-append': 'Transactions on lists (Elle)',
  'rw-register': 'Transactions on registers (Elle)',
  set: 'Set',
  counter: 'Counter',
  bank: 'Bank',
  'bank-with-overdrafts': 'Bank with overdrafts',
  'fifo-queue': 'FIFO queue',
  'unordered-queue': 'Unordered queue',
  'transactional-store': 'Transactional store',
  'typed-store': 'Store with registers, counters and sets',
  consensus: 'Consensus on one value',
  'get-and-append': 'List with atomic get-and-append',
};

export const en = {
  transactions,
  /** Shown under the title until a history is opened. */
  text: 'Find out whether the responses that clients received are linearizable or serializable.',
  about: (format: string, operations: number, processes: number) =>
    `${format} · ${groupedQuantity(operations, 'operation')} by ${groupedQuantity(processes, 'process', 'processes')}`,
  formats: {
    'jepsen-text': 'Jepsen log',
    edn: 'Jepsen or Knossos EDN',
    json: 'JSON',
    kv: 'key-value log',
    jsonl: 'JSON lines',
    porcupine: 'Porcupine',
  } satisfies Record<OpenedHistory['format'], string>,
  open: 'Open a file…',
  paste: 'Paste text',
  entry: {
    label: 'Paste a history',
    submit: 'Check',
    choose: 'Open a file…',
    drop: 'or drop one anywhere on this page',
    pasted: 'The pasted history',
    formats:
      'The checker reads EDN and JSON from Jepsen, Knossos, Elle and Maelstrom, Jepsen logs, and Porcupine’s pages and data. Nothing leaves your browser.',
    samplesTitle: 'Or try a sample',
    samples: {
      linearizable: {
        title: 'A linearizable register',
        text: 'Two reads overlap a write, and one order explains both.',
      },
      staleRead: { title: 'A stale read', text: 'A read returns 1 after the write of 2 was acknowledged.' },
      counter: {
        title: 'A counter that loses an update',
        text: 'Two clients add 1 and 2, but a later read returns 2.',
      },
      writeSkew: { title: 'Write skew', text: 'Each of two transactions misses the other’s write.' },
    },
  },
  progress: (progress: HistoryProgress) =>
    progress.part === 'reading'
      ? `Reading: ${Math.round(progress.share * 100)}%`
      : progress.steps === 0
        ? 'Checking'
        : `Checking: ${formatNumber(progress.steps)} configurations`,
  stop: 'Stop',
  failed: (name: string) => `${name} could not be checked.`,
  verdicts: {
    linearizable: {
      name: 'Linearizable',
      holds: 'Linearizable',
      broken: 'Not linearizable',
      unknown: 'Unknown whether linearizable',
      means:
        'Linearizable: a single order of operations explains every result, and each operation takes effect between its call and its return (Herlihy and Wing 1990).',
    },
    sequential: {
      name: 'Sequential',
      holds: 'Sequentially consistent',
      broken: 'Not sequentially consistent',
      unknown: 'Unknown whether sequentially consistent',
      means:
        'Sequentially consistent: a single order of operations explains every result and preserves each process’s own order. Real time is ignored (Lamport 1979).',
    },
    causal: {
      name: 'Causal',
      holds: 'Causally consistent',
      broken: 'Not causally consistent',
      unknown: 'Unknown whether causally consistent',
      means:
        'Causally consistent: each process may see the writes in a different order, but always sees a cause before its effects (Ahamad and others 1995).',
    },
    pram: {
      name: 'PRAM',
      holds: 'PRAM consistent',
      broken: 'Not PRAM consistent',
      unknown: 'Unknown whether PRAM consistent',
      means:
        'PRAM consistent: each process sees every other process’s writes in the order in which they were issued (Lipton and Sandberg 1988).',
    },
    'per-key-sequential': {
      name: 'Sequential per key',
      holds: 'Sequentially consistent per key',
      broken: 'Not sequentially consistent per key',
      unknown: 'Unknown whether sequentially consistent per key',
      means:
        'Sequentially consistent per key: for each key, a single order of operations explains every result and preserves each process’s own order.',
    },
    'read-bounds': {
      name: 'Read bounds',
      holds: 'Every read is within its bounds',
      broken: 'A read is outside its bounds',
      unknown: 'Unknown whether reads are within their bounds',
      means:
        'Read bounds: each read is between the lowest and the highest value that the counter could have had during the read.',
    },
    'constant-total': {
      name: 'Constant total',
      holds: 'The total is constant',
      broken: 'A read has wrong balances',
      unknown: 'Unknown whether the total is constant',
      means: 'Constant total: the balances of every read add up to the same amount. A read may be stale.',
    },
    convergent: {
      name: 'Convergent',
      holds: 'Convergent',
      broken: 'Not convergent',
      unknown: 'Unknown whether convergent',
      means: 'Convergent: the final reads include every acknowledged update. Earlier reads may be stale.',
    },
  } satisfies Record<Consistency | InvariantName, VerdictStrings>,
  onlyWithoutNullReads: 'The history passes only because this model does not check reads of nil.',
  nothingToCheck: 'Nothing to check',
  nothingToCheckText: (hasUpdates: boolean) =>
    `${hasUpdates ? 'No read observed the updates' : 'No operation has a result that can be checked'}, so there is no verdict.`,
  porcupineDisagrees: 'The lab and Porcupine disagree.',
  unusedFields: 'The verdict may depend on something that was not checked.',
  needsReadsAndWrites:
    'This guarantee is defined only for plain reads and writes, and this history has other operations. Try sequential consistency instead.',
  noFinalRead: 'No final read succeeded.',
  explanation: (why: string) => `${capitalise(why)}.`,
  /** `named` lists the first few of the keys that fail. */
  failedKeys: (named: readonly string[], failed: number, total: number) =>
    `Keys that fail (${formatNumber(failed)} of ${formatNumber(total)}): ${named.join(', ')}${failed > named.length ? ', …' : '.'}`,
  /** The notes under the verdict. Their arguments are phrases without a full stop. */
  basis: {
    summary: (model: string, unchecked: number, operations: number) =>
      unchecked === 0
        ? `Checked ${groupedQuantity(operations, 'operation')} as ${model}`
        : `Checked as ${model}; ${formatNumber(unchecked)} of ${groupedQuantity(operations, 'operation')} not checked`,
    reason: (model: string, reason: string) => `The model is ${model} because ${reason}.`,
    assumed: (assumption: string) => `Assumed: ${assumption}.`,
    unchecked: (cause: string) => `Not checked: ${cause}.`,
    suggestion: (reason: string) => `${capitalise(reason)}:`,
    startWith: (value: string) => `Start with ${value}`,
    /** `fields` is separated by commas. */
    fields: {
      key: (fields: string) => `Use ${joinList(fields.split(','))} as the key`,
      time: (field: string) => `Order by ${field}`,
      returns: (returned: string) => `Expect the ${returned} value`,
      ignore: (fields: string) => `Ignore ${joinList(fields.split(','))}`,
    },
    fieldsChosen: 'This verdict depends on what you said about the fields.',
    resetFields: 'Reset the fields',
  },
  weaker: 'Weaker guarantees',
  holds: 'holds',
  violated: 'violated',
  holdsText: (operations: number, steps: number, ms: number) =>
    `${operations === 1 ? 'The one checked operation' : `All ${formatNumber(operations)} checked operations`} can be explained. The check took ${ms < 1 ? 'less than 1' : formatNumber(Math.round(ms))} ms${steps === 0 ? '' : ` and ${groupedQuantity(steps, 'configuration')}`}.`,
  /** `states` lists possible states of the object just before. It may be incomplete, and is empty if none is known. */
  violatedText: (process: string, operation: string, event: number, states: readonly string[], isFirst: boolean) =>
    `${operation} by process ${process} (event ${event}) is ${isFirst ? 'the first' : 'an'} operation that no order explains.${states.length === 0 ? '' : ` Just before it, the state could have been ${joinList(states, 'or')}.`}`,
  unknownText: (steps: number) =>
    `The checker tried ${groupedQuantity(steps, 'configuration')} without finding a valid order or ruling one out, so there is no verdict.`,
  weakViolated: 'No order that this guarantee allows explains every result.',
  weakUnknown:
    'There are too many orders to try, so there is no verdict. Weaker guarantees can be checked only for small histories.',
  continue: (times: number) => `Search ${times} times longer`,
  verdict: 'Verdict',
  settings: 'Settings',
  model: 'Model',
  models,
  /** The object's value before the first operation. */
  initial: 'Initial value',
  initialHint: 'none',
  badInitial: (why: string) => `The initial value cannot be used (${why}). The result below is for the previous value.`,
  badChoice: (why: string, model: string) =>
    `That choice cannot be used (${why}). The result below is still for the model “${model}”.`,
  columns: { call: 'Event', process: 'Process', operation: 'Operation' },
  promise: 'Guarantee',
  key: 'Key',
  allKeys: 'all keys',
  axis: 'Axis',
  axes: { order: 'Event order', time: 'Time' },
  order: 'Show the order (O)',
  toWrong: 'Go to the first wrong operation (V)',
  fit: 'Show all (F)',
  zoomIn: 'Zoom in (W)',
  zoomOut: 'Zoom out (S)',
  find: 'Find operations (/)',
  findHint: 'Find: read 4, p7 …',
  found: (count: number) => `${formatNumber(count)} found`,
  tick: (axis: 'order' | 'time', at: number, step: number) =>
    axis === 'order'
      ? Number.isInteger(at)
        ? formatNumber(at)
        : '' // Ticks between two events have no label.
      : step >= 1_000
        ? `${formatNumber(at / 1_000)} s`
        : `${formatNumber(Math.round(at * 1_000) / 1_000)} ms`,
  picture: (processes: number, operations: number) =>
    `${groupedQuantity(operations, 'operation')} by ${groupedQuantity(processes, 'process', 'processes')}, drawn as bars from call to return. The list of operations has the same information as text.`,
  operations: 'Operations in call order',
  row: (process: string, operation: string, event: number, wrong: boolean) =>
    `process ${process}: ${operation}, called in event ${event}${wrong ? ', first wrong operation' : ''}`,
  process: (process: string) => `process ${process}`,
  called: (event: number) => `called in event ${event}`,
  returned: (event: number) => `returned in event ${event}`,
  neverReturned: 'never returned: it may take effect at any later time, or never',
  failedOperation: (operation: string) => `${operation}, failed`,
  firstWrong: 'first wrong operation',
  otherStates: 'others',
  statesBefore: 'Possible states just before it',
  place: (place: number) => `takes effect at position ${formatNumber(place)} in the order`,
  keys: 'Scroll to zoom, drag to pan, and Shift+scroll to move through time.',
  legend: {
    reads: 'reads',
    changes: 'writes',
    unknown: 'outcome unknown',
    failed: 'failed',
    wrong: 'first wrong operation',
    band: 'faults',
  },
};

export type HistoryStrings = typeof en;

export const historyStrings = defineStrings('history', en);
