/**
 * Lets the search handle a store with many keys without copying it at every step. A state is the number of a trie. Equal
 * tries have the same number, so states share their unchanged parts, and are compared without reading them.
 */
import { valueKey, type Call, type Encoding, type Model } from '#checks/linearizability/model.ts';
import { getOwn } from '#base/own.ts';
import type { Plain } from '#model/protocol.ts';

type Store = { readonly [key: string]: Plain };

/**
 * Up to this many keys, the states stay ordinary objects, and a violation shows them whole. Such states forget nothing, so
 * each key whose last value is uncertain can double the search.
 */
const MOST_COPIED_KEYS = 16;
const BITS = 4;
const NO_CHILDREN: readonly number[] = Array.from({ length: 1 << BITS }, () => 0);
const BYTES_PER_NODE = 300;

/** `keysOf` gives the keys that `model.step` reads and writes. */
export function withSharedStates(
  model: Model,
  keysOf: (call: Call) => readonly string[],
  calls: readonly Call[],
): Model {
  const keys = [...new Set([...Object.keys(model.initial as Store), ...calls.flatMap(keysOf)])];
  if (keys.length <= MOST_COPIED_KEYS) return model;
  const places = new Map(keys.map((key, place) => [key, place]));
  const topShift = BITS * Math.floor(Math.log2(keys.length) / BITS);
  const nodes = new Numbering(NO_CHILDREN, (children) => children.join());
  const values = new Numbering<Plain | undefined>(undefined, (value) => value && valueKey(value));
  const childAt = (key: string, shift: number): number => (places.get(key)! >> shift) % (1 << BITS);

  function read(trie: number, wanted: readonly string[]): Store {
    const entries = wanted.map((key) => {
      let id = trie;
      for (let shift = topShift; shift >= 0; shift -= BITS) id = nodes.items[id]![childAt(key, shift)]!;
      return [key, values.items[id]] as const;
    });
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Store;
  }

  function put(id: number, key: string, value: number, shift = topShift): number {
    if (shift < 0) return value;
    const children = nodes.items[id]!;
    const at = childAt(key, shift);
    const child = put(children[at]!, key, value, shift - BITS);
    return child === children[at] ? id : nodes.numberOf(children.with(at, child));
  }

  const write = (trie: number, written: readonly string[], store: Plain): number =>
    written.reduce((next, key) => put(next, key, values.numberOf(getOwn(store as Store, key))), trie);

  const createEncoding = (focus?: readonly string[]): Encoding => ({
    decode: (state) => read(state as number, focus ?? keys),
    bytes: () => nodes.items.length * BYTES_PER_NODE,
    forgetting(operations) {
      const lastReturns = new Map<string, number>(focus?.map((key) => [key, Infinity]));
      for (const one of operations)
        for (const key of keysOf(one))
          lastReturns.set(key, Math.max(lastReturns.get(key) ?? 0, one.return ?? Infinity));
      return (state, returned) => {
        const operation = operations[returned]!;
        const unused = keysOf(operation).filter((key) => lastReturns.get(key) === operation.return);
        return write(state as number, unused, {});
      };
    },
    focusedOn: (call) => createEncoding(keysOf(call)),
  });

  return {
    ...model,
    initial: write(0, Object.keys(model.initial as Store), model.initial),
    step(state, call) {
      const used = keysOf(call);
      return model.step(read(state as number, used), call).map((next) => write(state as number, used, next));
    },
    encoding: createEncoding(),
  };
}

/** Gives items with the same name the same number. The first item has the number 0. */
class Numbering<T> {
  readonly items: T[] = [];
  private readonly numbers = new Map<unknown, number>();
  private readonly nameOf: (item: T) => unknown;

  constructor(first: T, nameOf: (item: T) => unknown) {
    this.nameOf = nameOf;
    this.numberOf(first);
  }

  numberOf(item: T): number {
    const name = this.nameOf(item);
    if (!this.numbers.has(name)) this.numbers.set(name, this.items.push(item) - 1);
    return this.numbers.get(name)!;
  }
}
