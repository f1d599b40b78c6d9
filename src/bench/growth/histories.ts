/** Histories of concurrent clients, correct or with one wrong result near the end. */
import type { Rng } from '#base/rng.ts';
import { simulateHistory, type RequestedOperation, type Respond } from '#testing/histories/simulated-history.ts';
import type { Plain } from '#model/protocol.ts';

export interface Workload {
  readonly request: (rng: Rng, index: number) => RequestedOperation;
  /** Creates a correct object. */
  readonly object: () => Respond;
  /** Spoils a result, or returns undefined to leave it alone. The default spoils a read. */
  readonly spoil?: (f: string, result: Plain) => Plain | undefined;
  /** One in this many operations has an unknown outcome. */
  readonly lost?: number;
}

const READ = { f: 'read', asked: null };
const readOrWrite: Workload['request'] = (rng, index) => (rng.once(2) ? READ : { f: 'write', asked: index });

function store(): Respond {
  const values = new Map<Plain | undefined, Plain>();
  return ({ f, asked, key }) => {
    if (asked === null) return values.get(key) ?? null;
    values.set(key, f === 'add' ? Number(values.get(key) ?? 0) + Number(asked) : asked);
    return asked;
  };
}

function collection(): Respond {
  const items: Plain[] = [];
  let head = 0;
  return ({ f, asked }) => {
    if (f === 'read') return [...items];
    if (f === 'dequeue') return head < items.length ? items[head++] : undefined;
    items.push(asked);
    return asked;
  };
}

type Step = readonly [f: string, key: number, value: Plain];

/** Each transaction reads one key and updates another. */
function transactions(read: string, update: string, key: (rng: Rng, index: number) => number): Workload {
  return {
    request: (rng, index) => ({
      f: 'txn',
      asked: [
        [read, key(rng, index), null],
        [update, key(rng, index), index],
      ],
    }),
    object() {
      const values = new Map<number, Plain>();
      return ({ asked }) =>
        (asked as readonly Step[]).map(([f, at, value]) => {
          if (f === read) return [f, at, values.get(at) ?? null];
          values.set(at, f === 'append' ? [...((values.get(at) ?? []) as readonly Plain[]), value] : value);
          return [f, at, value];
        });
    },
    spoil(_, result) {
      const [[f, at, value], write] = result as readonly [Step, Step];
      return value === null ? undefined : [[f, at, update === 'append' ? [-5] : -5], write];
    },
  };
}

const fiveKeys = (rng: Rng): number => rng.pick([0, 1, 2, 3, 4]);
const newKeys = (rng: Rng, index: number): number => (index >> 3) + fiveKeys(rng);

export const WORKLOADS = {
  register: { request: readOrWrite, object: store },
  timeouts: { request: readOrWrite, object: store, lost: 50 },
  reads: { request: (rng, index) => (rng.once(100) ? { f: 'write', asked: index } : READ), object: store },
  keys: { request: (rng, index) => ({ ...readOrWrite(rng, index), key: `k${newKeys(rng, index)}` }), object: store },
  'hot-key': {
    request: (rng, index) => ({ ...(rng.once(2) ? { f: 'get', asked: null } : { f: 'put', asked: index }), key: 'x' }),
    object: store,
  },
  counter: { request: (rng) => (rng.once(2) ? READ : { f: 'add', asked: 1 }), object: store },
  set: {
    // Each read is as long as the set, so reads become rarer.
    request: (_, index) => (Number.isInteger(Math.log2(index)) ? READ : { f: 'add', asked: index }),
    object: collection,
    spoil: (f) => (f === 'read' ? [-5] : undefined),
  },
  queue: {
    request: (rng, index) => (rng.once(3) ? { f: 'dequeue', asked: null } : { f: 'enqueue', asked: index }),
    object: collection,
    spoil: (f) => (f === 'dequeue' ? -5 : undefined),
  },
  'multi-register': transactions('read', 'write', newKeys),
  'rw-register': transactions('r', 'w', fiveKeys),
  'list-append': transactions('r', 'append', newKeys),
} satisfies { readonly [name: string]: Workload };

const spoilRead: NonNullable<Workload['spoil']> = (f) => (f === 'read' || f === 'get' ? -5 : undefined);

/** Returns JSON lines. */
export function history(workload: Workload, operations: number, isCorrect: boolean): string {
  const { request, object, spoil = spoilRead, lost = 0 } = workload;
  const events = [...simulateHistory({ seed: 1, processes: 3, operations, lost, request, object: object() })];
  if (!isCorrect) {
    const last = events.findLast(({ type, f, value }) => type === 'ok' && spoil(f, value) !== undefined)!;
    events[last.index] = { ...last, value: spoil(last.f, last.value)! };
  }
  return events.map((event) => JSON.stringify(event)).join('\n');
}
