/** For each history model: a request generator, a correct object and a faulty one. */
import type { Rng } from '#base/rng.ts';
import type { RequestedOperation, Respond } from './simulated-history.ts';
import type { Plain } from '#model/protocol.ts';

/** The objects are implemented independently of the model. */
interface Sample {
  readonly request: (rng: Rng, operation: number) => RequestedOperation;
  readonly object: () => Respond;
  readonly broken: () => Respond;
}

const registerRequest = (rng: Rng): RequestedOperation =>
  rng.pick([
    { f: 'read', asked: null },
    { f: 'write', asked: rng.below(4) },
  ]);
const casRequest = (rng: Rng): RequestedOperation =>
  rng.once(2)
    ? { f: 'cas', asked: [rng.below(3), rng.below(3)] }
    : rng.once(2)
      ? { f: 'read', asked: null }
      : { f: 'write', asked: rng.below(3) };

/** If `careless`, compare-and-set skips the comparison. */
function registerObject(careless: boolean): Respond {
  let value: Plain = null;
  let older: Plain = null;
  let reads = 0;
  return ({ f, asked }) => {
    if (f === 'read') return careless && (reads += 1) % 2 === 0 ? older : value;
    if (f === 'cas' && (asked as Plain[])[0] !== value) return undefined;
    older = value;
    value = f === 'cas' ? (asked as Plain[])[1]! : asked;
    return asked;
  };
}

/** If `oversells`, a decrement skips the check that enough is left. */
function stockObject(oversells: boolean): Respond {
  let stock: number | null = null;
  return ({ f, asked }) => {
    if (f === 'get') return stock;
    const next = (stock ?? 0) + (f === 'increment' ? Number(asked) : -Number(asked));
    if (next < 0 && !oversells) return undefined;
    stock = next;
    return asked;
  };
}

/** If `careless`, a put succeeds at any version. */
function versionedKeyObject(careless: boolean): Respond {
  let state = { value: '', version: 0 };
  return ({ f, asked }) => {
    if (f === 'get') return state;
    const put = asked as typeof state;
    if (put.version !== state.version && !careless) return { ...put, error: 'ErrVersion' };
    state = { value: put.value, version: state.version + 1 };
    return put;
  };
}

/** If `stuck`, the version stops rising at 2. */
function versionedRegisterObject(stuck: boolean): Respond {
  let [version, value]: [number, Plain] = [0, null];
  return ({ f, asked }) => {
    if (f === 'read') return [version, value];
    const [, argument] = asked as [null, Plain];
    const [expected, next] = f === 'cas' ? (argument as [Plain, Plain]) : [value, argument];
    if (expected !== value) return undefined;
    [version, value] = [stuck ? Math.min(version + 1, 2) : version + 1, next];
    return [version, argument];
  };
}

function storeObject(forgetful: boolean): Respond {
  const store = new Map<Plain, string>();
  return ({ f, asked, key = 'x' }) => {
    const was = store.get(key);
    switch (f) {
      case 'get':
        return was ?? null;
      case 'put':
        store.set(key, asked as string);
        return null;
      case 'append':
        store.set(key, (forgetful ? '' : (was ?? '')) + (asked as string));
        return null;
      case 'delete':
        return store.delete(key);
      default: {
        const [expected, next] = asked as [string, string];
        if (was !== expected) return false;
        store.set(key, next);
        return true;
      }
    }
  };
}

function lockObject(generous: boolean): Respond {
  let held = false;
  return ({ f }) => {
    if (f === 'acquire' ? held && !generous : !held) return undefined;
    held = f === 'acquire';
    return null;
  };
}

function registersObject(torn: boolean): Respond {
  const registers = new Map<Plain, Plain>([
    ['x', 0],
    ['y', 0],
  ]);
  return ({ asked }) => {
    const parts = asked as [string, string, Plain][];
    return parts.map(([f, name, value]): Plain => {
      if (f === 'read') return [f, name, registers.get(name)!];
      if (!torn || name === 'x') registers.set(name, value);
      return [f, name, value];
    });
  };
}

function setObject(leaky: boolean): Respond {
  const members = new Set<Plain>();
  return ({ f, asked }) => {
    if (f === 'read') return [...members].filter((one) => !leaky || one !== 0).reverse();
    members.add(asked);
    return asked;
  };
}

/** `from` chooses the index of the next item to dequeue. */
function queueObject(from: (length: number) => number, keeps = false): Respond {
  const items: Plain[] = [];
  return ({ f, asked }) => {
    if (f === 'enqueue') {
      items.push(asked);
      return asked;
    }
    if (items.length === 0) return undefined;
    return keeps ? items[0]! : items.splice(from(items.length), 1)[0]!;
  };
}

/** If `torn`, a write of two keys changes only the first. */
function transactionsObject(torn: boolean): Respond {
  const store = new Map<Plain, Plain>();
  return ({ asked }) =>
    (asked as [string, string, Plain][]).map(([part, name, value], at): Plain => {
      const was = store.get(name) ?? '0';
      if (part === 'r') return [part, name, store.get(name) ?? null];
      const sum = Number(was) + Number(value);
      if (!torn || at === 0) store.set(name, part === 'w' ? value : typeof was === 'number' ? sum : String(sum));
      return [part, name, value];
    });
}

/** If `fickle`, a later proposal replaces the decided value. */
function decisionObject(fickle: boolean): Respond {
  let decided: Plain = null;
  return ({ f, asked }) => {
    if (f === 'propose' && (decided === null || fickle)) decided = asked;
    return decided;
  };
}

/** If `forgetful`, a write overwrites anything added since its read. */
function listObject(forgetful: boolean): Respond {
  let list: string | null = null;
  return ({ asked }) => {
    const before = list;
    list = before === null || forgetful ? String(asked) : `${before} ${String(asked)}`;
    return before;
  };
}

/** A `lossy` counter forgets every second add. */
function counterObject(lossy: boolean): Respond {
  let [count, adds] = [0, 0];
  return ({ f, asked }) => {
    if (f === 'read') return count;
    if (!lossy || (adds += 1) % 2 === 0) count += asked as number;
    return asked;
  };
}

/** A `lossy` bank acknowledges every second transfer without making it, so that its total stays right. */
function bankSample(allowsNegative: boolean): Sample {
  const object = (lossy: boolean): Respond => {
    const balances = [6, 6, 6];
    let transfers = 0;
    return ({ f, asked }) => {
      if (f === 'read') return Object.fromEntries(balances.entries());
      const { from, to, amount } = asked as { from: number; to: number; amount: number };
      if (!allowsNegative && balances[from]! < amount) return undefined;
      if (lossy && (transfers += 1) % 2 === 1) return asked;
      balances[from]! -= amount;
      balances[to]! += amount;
      return asked;
    };
  };
  return {
    request(rng) {
      const from = rng.below(3);
      const asked = { from, to: (from + 1 + rng.below(2)) % 3, amount: 1 + rng.below(5) };
      return rng.once(2) ? { f: 'read', asked: null } : { f: 'transfer', asked };
    },
    object: () => object(false),
    broken: () => object(true),
  };
}

const queueRequest = (rng: Rng, operation: number): RequestedOperation =>
  rng.once(2) ? { f: 'enqueue', asked: operation } : { f: 'dequeue', asked: null };

const registersSample: Sample = {
  request: (rng) => ({
    f: 'txn',
    asked: rng.once(2)
      ? [
          ['read', 'x', null],
          ['read', 'y', null],
        ]
      : [
          ['write', 'x', rng.below(3)],
          ['write', 'y', rng.below(3)],
          ['read', 'x', null],
        ],
  }),
  object: () => registersObject(false),
  broken: () => registersObject(true),
};

export const SAMPLES: { readonly [model: string]: Sample } = {
  register: { request: registerRequest, object: () => registerObject(false), broken: () => registerObject(true) },
  'cas-register': { request: casRequest, object: () => registerObject(false), broken: () => registerObject(true) },
  'cas-register-strict': {
    request: casRequest,
    object: () => registerObject(false),
    broken: () => registerObject(true),
  },
  'key-value': {
    request: (rng, operation) => ({
      ...rng.pick<RequestedOperation>([
        { f: 'get', asked: null },
        { f: 'get', asked: null },
        { f: 'put', asked: 'p' },
        { f: 'append', asked: `${operation}` },
        { f: 'delete', asked: null },
        { f: 'cas', asked: ['p', 'q'] },
      ]),
      key: rng.pick(['x', 'y']),
    }),
    object: () => storeObject(false),
    broken: () => storeObject(true),
  },
  mutex: {
    request: (rng) => ({ f: rng.pick(['acquire', 'release']), asked: null }),
    object: () => lockObject(false),
    broken: () => lockObject(true),
  },
  'multi-register': registersSample,
  set: {
    request: (rng) => (rng.once(2) ? { f: 'read', asked: null } : { f: 'add', asked: rng.below(5) }),
    object: () => setObject(false),
    broken: () => setObject(true),
  },
  'fifo-queue': {
    request: queueRequest,
    object: () => queueObject(() => 0),
    broken: () => queueObject((length) => length - 1),
  },
  'unordered-queue': {
    request: queueRequest,
    object: () => queueObject((length) => length - 1),
    broken: () => queueObject(() => 0, true),
  },
  'transactional-store': {
    request: (rng) =>
      rng.pick<RequestedOperation>([
        {
          f: 'txn',
          asked: [
            ['r', 'x', null],
            ['r', 'y', null],
          ],
        },
        {
          f: 'txn',
          asked: [
            ['w', 'x', rng.below(3)],
            ['w', 'y', rng.below(3)],
          ],
        },
        {
          f: 'txn',
          asked: [
            ['add', 'x', 1],
            ['add', 'y', 1],
          ],
        },
      ]),
    object: () => transactionsObject(false),
    broken: () => transactionsObject(true),
  },
  consensus: {
    request: (rng, operation) => (rng.once(3) ? { f: 'read', asked: null } : { f: 'propose', asked: operation }),
    object: () => decisionObject(false),
    broken: () => decisionObject(true),
  },
  'get-and-append': {
    request: (_rng, operation) => ({ f: 'get-and-append', asked: operation }),
    object: () => listObject(false),
    broken: () => listObject(true),
  },
  counter: {
    request: (rng) => (rng.once(2) ? { f: 'read', asked: null } : { f: 'add', asked: rng.below(10) - 5 }),
    object: () => counterObject(false),
    broken: () => counterObject(true),
  },
  bank: bankSample(false),
  'bank-with-overdrafts': bankSample(true),
  'typed-store': {
    request: (rng) => ({ f: rng.pick(['get', 'get', 'increment', 'decrement']), asked: 1 + rng.below(3) }),
    object: () => stockObject(false),
    broken: () => stockObject(true),
  },
  'versioned-key-value': {
    request: (rng) =>
      rng.once(3)
        ? { f: 'get', asked: null }
        : { f: 'put', asked: { value: rng.pick(['a', 'b']), version: rng.below(3) } },
    object: () => versionedKeyObject(false),
    broken: () => versionedKeyObject(true),
  },
  'versioned-register': {
    request(rng) {
      const { f, asked } = casRequest(rng);
      return { f, asked: [null, asked] };
    },
    object: () => versionedRegisterObject(false),
    broken: () => versionedRegisterObject(true),
  },
  'knossos-register': { request: casRequest, object: () => registerObject(false), broken: () => registerObject(true) },
  'knossos-multi-register': registersSample,
};
