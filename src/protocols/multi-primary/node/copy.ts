/**
 * A server's copy of one key, as a state-based CRDT (Shapiro et al. 2011). Merging is commutative, associative and
 * idempotent, so servers that have received the same updates agree, in whatever order and however often they arrived.
 */
import { EMPTY_TABLE, toObject, valueAt, withValue, type KeyTable } from '#base/key-table.ts';
import { differingKeysInOrder } from '#base/key-table-diff.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { Env } from '#model/protocol.ts';
import { join, lww, newList, sync, update } from '#protocols/shared/conflicts/node/dvv.ts';
import { answerOf, cellsOf, isAtMost, sameCell, sameItem } from '#protocols/shared/conflicts/node/items.ts';
import type { Cell, Item } from '#protocols/shared/conflicts/node/items.ts';
import { DATA_TYPES, type Write } from './commands.ts';
import { follows, keepsSiblings } from './settings.ts';
import { maximum, plus, sum, type Vector } from './vector.ts';

type Register = { readonly type: 'register'; readonly item: Item };
/** A PN-counter. Both totals only grow, so the larger one is always the newer one. */
type Counter = { readonly type: 'counter'; readonly increments: Vector; readonly decrements: Vector };
/** An observed-remove set. Each element is a register with siblings, in which a remove leaves a tombstone. */
type ElementSet = { readonly type: 'set'; readonly elements: KeyTable<Item> };
type Data = Register | Counter | ElementSet;

/** `vector` counts the updates that the copy reflects. */
export type Copy = Data & { readonly vector: Vector };

/** The ID and the timestamp of a write. */
export type Stamp = Omit<Cell, 'value'>;

const NO_ITEM: Item = { entries: [], anonymous: [] };

/** Applies a write that this server has accepted, under the name `env.self`. The copy, if there is one, has the write's type. */
export function applyWrite(env: Env, copy: Copy | undefined, write: Write, stamp: Stamp): Copy {
  return { ...changeData(env, copy, write, stamp), vector: plus(copy?.vector ?? {}, env.self, 1) };
}

function changeData(env: Env, data: Data | undefined, write: Write, stamp: Stamp): Data {
  switch (write.op) {
    case 'put':
    case 'delete': {
      const cell = { ...stamp, value: write.op === 'put' ? write.value : null };
      return { type: 'register', item: writeRegister(env, data?.type === 'register' ? data.item : NO_ITEM, cell) };
    }
    case 'increment':
    case 'decrement': {
      const { increments = {}, decrements = {} } = data?.type === 'counter' ? data : {};
      const entry = follows(env, 'per-server-counts') ? env.self : 'all';
      if (write.op === 'decrement' && follows(env, 'separate-decrements'))
        return { type: 'counter', increments, decrements: plus(decrements, entry, write.value) };
      const amount = write.op === 'increment' ? write.value : -write.value;
      return { type: 'counter', increments: plus(increments, entry, amount), decrements };
    }
    case 'add':
    case 'remove': {
      const elements = data?.type === 'set' ? data.elements : EMPTY_TABLE;
      const cell = { ...stamp, value: write.op === 'add' ? write.value : null };
      const item = replaceVersions(env, valueAt(elements, write.value) ?? NO_ITEM, cell);
      return { type: 'set', elements: withValue(elements, write.value, item) };
    }
  }
}

function writeRegister(env: Env, item: Item, cell: Cell): Item {
  if (cell.value === null && !follows(env, 'tombstones')) return NO_ITEM;
  return keepsSiblings(env) ? replaceVersions(env, item, cell) : mergeRegisters(env, item, newList([], [cell]));
}

/** The new version replaces those that this server has. Versions that it has not received yet will become siblings. */
function replaceVersions({ self }: Env, item: Item, cell: Cell): Item {
  return update(newList(join(item), [cell]), null, self);
}

export function mergeCopies(env: Env, mine: Copy | undefined, theirs: Copy): Copy {
  if (mine === undefined) return theirs;
  const data = follows(env, 'merge-copies') ? mergeData(env, mine, theirs) : theirs;
  return { ...data, vector: maximum(mine.vector, theirs.vector) };
}

function mergeData(env: Env, mine: Data, theirs: Data): Data {
  if (mine.type === 'register' && theirs.type === 'register')
    return { type: 'register', item: mergeRegisters(env, mine.item, theirs.item) };
  if (mine.type === 'counter' && theirs.type === 'counter') {
    const increments = maximum(mine.increments, theirs.increments);
    return { type: 'counter', increments, decrements: maximum(mine.decrements, theirs.decrements) };
  }
  if (mine.type === 'set' && theirs.type === 'set')
    return { type: 'set', elements: mergeElements(env, mine.elements, theirs.elements) };
  return DATA_TYPES.indexOf(mine.type) > DATA_TYPES.indexOf(theirs.type) ? mine : theirs;
}

function mergeRegisters(env: Env, mine: Item, theirs: Item): Item {
  const both = sync(mine, theirs, sameCell);
  if (keepsSiblings(env)) return both;
  return lww(follows(env, 'tie-break') ? isAtMost : (a, b) => a.at < b.at, both);
}

function mergeElements(env: Env, mine: KeyTable<Item>, theirs: KeyTable<Item>): KeyTable<Item> {
  const isObserved = follows(env, 'observed-remove');
  const changed = isObserved ? differingKeysInOrder(theirs, mine) : Object.keys(toObject(theirs));
  return changed.reduce((elements, element) => {
    const [own, item] = [valueAt(mine, element), valueAt(theirs, element)];
    if (item === undefined) return elements;
    const both = sync(own ?? NO_ITEM, item, sameCell);
    const merged = isObserved ? both : lww((_, { value }) => value === null, both);
    // Servers that share an item need not compare it again.
    const kept = [item, own ?? item].find((one) => sameItem(one, merged)) ?? merged;
    return kept === own ? elements : withValue(elements, element, kept);
  }, mine);
}

/** What a read returns: a register's value or siblings, a counter's number, or a set's elements in order. */
export function valueOf(copy: Copy | undefined): null | string | number | readonly string[] {
  if (copy === undefined) return null;
  if (copy.type === 'register') return answerOf(copy.item);
  if (copy.type === 'counter') return sum(copy.increments) - sum(copy.decrements);
  return Object.entries(toObject(copy.elements))
    .filter(([, item]) => hasValue(item))
    .map(([element]) => element)
    .sort();
}

const hasValue = (item: Item | null): boolean => cellsOf(item).some(({ value }) => value !== null);

export function hasElement({ elements }: ElementSet, element: string): boolean {
  return hasValue(valueAt(elements, element) ?? null);
}

/** The notes and the checkers ask for the same set's text many times. */
const setText = cachedPerObject((set: Copy): string => `{${(valueOf(set) as readonly string[]).join(', ')}}`);

/** Formats siblings as `a | b` and a set as `{a, b}`. Returns null if the key has no value. */
export function valueText(copy: Copy | undefined): string | null {
  if (copy?.type === 'set') return setText(copy);
  const value = valueOf(copy);
  if (value === null || typeof value !== 'object') return value === null ? null : String(value);
  return value.join(' | ');
}

/** The version that a last-writer-wins register holds. */
export function winnerOf(copy: Copy | undefined): Cell | undefined {
  return copy?.type === 'register' ? copy.item.anonymous[0] : undefined;
}
