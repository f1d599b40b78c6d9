import type { AnomalyName, CyclicAnomaly } from '#checks/transactions/consistency-models.ts';
import type { EdgeKind } from '#checks/transactions/dependency-graph.ts';
import type { Workload } from '#checks/transactions/workload.ts';

/** `who` holds the labels T1, T2 and so on, in the order of the anomaly's transactions. */
type Said = (who: readonly string[], key: string, values: readonly string[]) => string;

const EXAMPLES = { 'list-append': '[[:r x nil] [:append x 1]]', 'rw-register': '[[:r x nil] [:w x 1]]' } as const;

/** Each error is one line without a full stop. Events are identified by their index. */
export const transactionErrorsEnglish = {
  noTransaction: (event: number, workload: Workload) =>
    `event ${event}: the value is not a transaction; for ${workload} it is a list such as ${EXAMPLES[workload]}`,
  noPart: (event: number, part: string, workload: Workload) =>
    `event ${event}: ${part} is not an operation of ${workload}; a transaction is a list such as ${EXAMPLES[workload]}`,
  noList: (event: number, key: string, value: string) =>
    `event ${event}: the read of ${key} returned ${value}, but list-append reads lists`,
  /** A step is null if its transaction ends before it. */
  otherStep: (event: number, answered: string | null, call: number, asked: string | null) =>
    `event ${event}: the result has ${answered ?? 'no step'}, but its invocation (event ${call}) has ${asked ?? 'no step'} in that place; a result must repeat the steps, keys and written values of its invocation`,
  /** `before` is the event that wrote the value first. */
  twice: (event: number, value: string, key: string, before: number) =>
    `event ${event} writes ${value} to ${key}, as event ${before} did; every value of a key must be written only once, because reads are matched to writes by value`,
  writesInitial: (event: number, value: string, key: string) =>
    `event ${event} writes the initial value ${value} to ${key}, so reads cannot be matched to writes; use the model transactional-store`,
};

type Steps = Record<EdgeKind, Said>;

const ORDER: Pick<Steps, 'process' | 'realtime'> = {
  process: ([a, b]) => `${a} ended before ${b} began, in the same process`,
  realtime: ([a, b]) => `${a} ended before ${b} began`,
};
const unread: Steps['rw'] = ([a, b], key, [, next]) => `${a} read ${key} without ${b}'s append of ${next}`;
const replaced: Steps['rw'] = ([a, b], key, [old, next]) =>
  `${a} read ${key} = ${old}, which ${b} replaced with ${next}`;

const names = {
  G0: 'write cycle',
  G1c: 'circular information flow',
  'G-single-item': 'read skew',
  'G-nonadjacent-item': 'cycle with non-adjacent anti-dependencies',
  'G2-item': 'anti-dependency cycle',
} as const;
type Cycle = keyof typeof names;

function withOrders(): Record<AnomalyName, string> {
  const cycles = (Object.keys(names) as Cycle[]).flatMap((name) => [
    [name, names[name]],
    [`${name}-process`, `${names[name]}, using process order`],
    [`${name}-realtime`, `${names[name]}, using real-time order`],
  ]);
  return {
    ...(Object.fromEntries(cycles) as Record<AnomalyName, string>),
    'duplicate-elements': 'duplicate element in a list',
    'cyclic-versions': 'cyclic version order',
    'garbage-read': 'read of a value that was never written',
    'incompatible-order': 'reads that show different orders',
    'dirty-update': 'update of an aborted write',
    G1a: 'aborted read',
    G1b: 'intermediate read',
    'future-read': 'read of a later write of the same transaction',
    internal: 'a transaction contradicts itself',
    'lost-update': 'lost update',
    'no-serial-order': 'no order explains all reads',
    'no-serial-order-realtime': 'no real-time order explains all reads',
  };
}

const evidence: { readonly [name in Exclude<AnomalyName, CyclicAnomaly>]: Said } = {
  'duplicate-elements': ([a], key, [list, twice]) => `${a} read ${key} = ${list}, with ${twice} more than once`,
  'cyclic-versions': (who, key, values) =>
    values.length === 1
      ? `${who[0]!} read ${key} = ${values[0]!} before it wrote that value itself`
      : who.length === 1
        ? `${who[0]!} appended ${values[0]!} to ${key} before ${values[1]!}, but they appear in the opposite order`
        : `${who.map((one, at) => `${one} read ${key} = ${values.at(at - 1)!} and wrote ${values[at]!}`).join(', ')}: no order of the versions allows this`,
  'garbage-read': ([a], key, values) =>
    `${a} read ${key} = ${values[0]!}, but no transaction wrote ${values.at(-1)!} to ${key}`,
  'incompatible-order': ([a, b], key, [one, other]) =>
    `${a} read ${key} = ${one} and ${b} read ${other}: neither is a prefix of the other`,
  'dirty-update': ([a, b], key, [aborted, next]) =>
    `${a} was aborted, but its append of ${aborted} to ${key} stayed, and ${b} appended ${next} after it`,
  G1a: ([a, b], key, values) =>
    `${a} read ${key} = ${values[0]!}, but ${b}, which wrote ${values.at(-1)!}, was aborted`,
  G1b: ([a, b], key, values) =>
    `${a} read ${key} = ${values[0]!}, but ${b}, which wrote ${values.at(-1)!}, wrote ${key} again afterwards`,
  'future-read': ([a], key, [list, value]) => `${a} read ${key} = ${list} and appended ${value} only afterwards`,
  internal: ([a], key, [found, expected]) =>
    `${a} read ${key} = ${found}, but its own earlier reads and writes imply ${expected}`,
  'no-serial-order': () => 'no order of the transactions explains everything that they read',
  'no-serial-order-realtime': ([a]) =>
    `no order that respects real time explains everything that was read by the time ${a} ended`,
  'lost-update': ([a, b], key, [value]) =>
    `${a} and ${b} both read ${key} up to ${value} and then wrote it: one did not see the other's update`,
};

const steps: { readonly [workload in Workload]: { readonly [kind in EdgeKind]: Said } } = {
  'list-append': {
    ww: ([a, b], key, [old, next]) => `${b} appended ${next} to ${key} after ${a} appended ${old}`,
    wr: ([a, b], key, [value]) => `${b} read ${a}'s append of ${value} to ${key}`,
    rw: unread,
    rwProcess: unread,
    rwRealtime: unread,
    ...ORDER,
  },
  'rw-register': {
    ww: ([a, b], key, [old, next]) => `${b} replaced ${a}'s ${key} = ${old} with ${next}`,
    wr: ([a, b], key, [value]) => `${b} read ${key} = ${value}, which ${a} wrote`,
    rw: replaced,
    rwProcess: ([a, b], key, [old, next]) =>
      `${a} read ${key} = ${old}, and ${b} wrote ${next}, after its process had seen ${old}`,
    rwRealtime: ([a, b], key, [old, next]) =>
      `${a} read ${key} = ${old}, and ${b} wrote ${next}, beginning after ${old} had been seen`,
    ...ORDER,
  },
};

export const anomaliesEnglish = {
  nil: 'nil',
  /** Why there is no verdict. */
  undecided: {
    unrelated: 'no transaction observes another',
    limit: 'the search for dependency cycles reached its limit',
  },
  /** A short description of each anomaly. */
  titles: withOrders(),
  /** The evidence for anomalies that are not cycles. */
  evidence,
  /** Why one transaction must precede another. */
  steps,
};

export type TransactionErrorStrings = typeof transactionErrorsEnglish;
