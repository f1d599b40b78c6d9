/**
 * A store of many keys with atomic transactions such as `[[r x nil] [w y 1]]`. It also supports the single-key
 * operations of `key-value`.
 */
import { stringOrJson } from '#base/value-text.ts';
import { IMPOSSIBLE, sameValue, type Call, type Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { keyValue } from './key-value.ts';
import { replayStore } from './store-replay.ts';
import { withSharedStates } from './store-search.ts';

type Store = { readonly [key: string]: Plain };
type Part = readonly [f: Plain, key: Plain, value?: Plain];

/** A missing key reads as nil. */
export const transactionalStore: Model = {
  name: 'transactional-store',
  initial: {},
  failed: 'dropped',
  reads: ({ f, asked }) => f === 'get' || f === 'read' || (f === 'txn' && partsOf(asked).every(([one]) => one === 'r')),
  touches: keysOf,
  replay: (initial) => replayStore(initial, (state, call) => transactionalStore.step(state, call), keysOf),
  specialize(operations) {
    return withSharedStates(this, keysOf, operations);
  },
  step(state, call) {
    const store = state as Store;
    if (call.f === 'txn') return executed(store, call);
    const key = stringOrJson(call.key ?? null);
    return keyValue.step(valueIn(store, key), call).map((next) => withValue(store, key, next));
  },
};

function keysOf({ f, asked, key }: Call): readonly string[] {
  return f === 'txn' ? [...new Set(partsOf(asked).map((part) => keyIn(key, part[1])))] : [stringOrJson(key ?? null)];
}

/** A transaction that has a key of its own, as with jepsen.independent, works on a separate store. */
function keyIn(store: Plain | undefined, key: Plain): string {
  return stringOrJson(store === undefined ? key : [store, key]);
}

function executed(before: Store, { asked, answered, outcome, key: object }: Call): readonly Plain[] {
  const answers = outcome === 'ok' ? partsOf(answered) : null;
  const parts = partsOf(asked);
  if (!Array.isArray(asked) || (answers !== null && answers.length !== parts.length)) return IMPOSSIBLE;
  let store = before;
  for (const [place, [f, name, value = null]] of parts.entries()) {
    const key = keyIn(object, name);
    const found = valueIn(store, key);
    const seen = f === 'r' ? (answers === null ? found : (answers[place]![2] ?? null)) : f === 'check' ? value : found;
    if (!sameValue(seen, found)) return IMPOSSIBLE;
    if (f === 'w') store = withValue(store, key, value);
    else if (f === 'add') {
      const sum = numberIn(found ?? 0) + numberIn(value);
      if (!(Number.isSafeInteger(sum) && sum >= 0)) return IMPOSSIBLE;
      store = withValue(store, key, typeof found === 'number' ? sum : String(sum));
    } else if (f !== 'r' && f !== 'check') return IMPOSSIBLE;
  }
  return [store];
}

function numberIn(value: Plain): number {
  return typeof value === 'number' || typeof value === 'string' ? Number(value) : Number.NaN;
}

function partsOf(value: Plain): readonly Part[] {
  return Array.isArray(value) ? (value as readonly Part[]) : [];
}

function valueIn(store: Store, key: string): Plain {
  return Object.hasOwn(store, key) ? store[key]! : null;
}

/** Null values are not stored, so deleting a key restores the earlier state exactly. */
function withValue(store: Store, key: string, value: Plain): Store {
  const { [key]: _, ...others } = store;
  return value === null ? others : { ...others, [key]: value };
}
