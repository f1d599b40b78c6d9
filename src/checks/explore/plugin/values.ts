/**
 * Hash-conses plain data down to its smallest parts. Equal parts become one object, so equality is a comparison of ids,
 * a change costs only what it touches, and `log === disk.log` holds whenever their contents are equal.
 */
import { canonical } from '#base/fingerprint.ts';
import { isLargeTable, toObject } from '#base/key-table.ts';
import { Lists } from '#checks/explore/lists.ts';
import { withCapacity, hashText, mix, type Pool } from '#checks/explore/pool.ts';
import type { NodeId, Plain } from '#model/protocol.ts';

/** The approximate bytes per value, including its map entries. */
const OVERHEAD = 250;

/** Marks a list's contents, where an object's contents start with its shape number. */
const LIST = -1;

/** A renaming of nodes. Nodes that are not listed keep their names. */
export type Renaming = ReadonlyMap<NodeId, NodeId>;

type Table = { readonly [key: string]: unknown };

/** A value's field names in alphabetical order. */
interface Shape {
  readonly number: number;
  readonly fields: readonly string[];
}

/** A node in a trie of field names, in the order in which a value has them. */
interface Branch {
  readonly next: Map<string, Branch>;
  shape: Shape | null;
  /** The JSON of an empty object with these fields in this order. It is set together with `shape`. */
  blank: string;
}

export class Values {
  private readonly sets: ReadonlySet<string>;
  /** Each value's shape and parts, by id. */
  private readonly contents = new Lists(() => null);
  /** A stack of the contents being built, with each part above its parent. */
  private open: Int32Array = new Int32Array(256);
  private written = 0;
  /** Strings, numbers and other primitives. */
  private readonly atoms: unknown[] = [];
  private readonly atomParts = new Map<unknown, number>();
  /**
   * The ids of the stored objects, which are immutable. Temporary objects are rarely seen twice, so caching them would
   * cost more than it saves.
   */
  private readonly known = new WeakMap<object, number>();
  private readonly knownSets = new WeakMap<object, number>();
  private readonly values: object[] = [];
  private readonly hashes: number[] = [];
  private readonly trunk: Branch = { next: new Map(), shape: null, blank: '' };
  private readonly shapes = new Map<string, Shape>();

  /** `sets` names the fields whose lists are sets. They are stored in an order that depends only on their content. */
  constructor(sets: readonly string[]) {
    this.sets = new Set(sets);
  }

  get bytes(): number {
    return this.contents.bytes + (this.values.length + this.atoms.length) * OVERHEAD;
  }

  /** Returns the id of an object or list. Undefined fields count as absent. */
  id(value: object): number {
    const known = this.known.get(value);
    if (known !== undefined) return known;
    if (isLargeTable(value)) return this.table(toObject(value));
    return Array.isArray(value) ? this.list(value) : this.table(value as Table);
  }

  /** The single stored object with this id. */
  value(id: number): object {
    return this.values[id]!;
  }

  /** A 32-bit hash of the content. */
  hash(id: number): number {
    return this.hashes[id]!;
  }

  /** Renames the nodes in all strings and keys of a value. `memo` must belong to this renaming only. */
  renamed(id: number, names: Renaming, memo: Map<number, number>): number {
    const known = memo.get(id);
    if (known !== undefined) return known;
    const value = this.values[id]!;
    const part = (child: unknown): unknown => {
      if (typeof child === 'string') return names.get(child) ?? child;
      return child === null || typeof child !== 'object'
        ? child
        : this.values[this.renamed(this.id(child), names, memo)]!;
    };
    const other = Array.isArray(value)
      ? value.map(part)
      : Object.fromEntries(Object.entries(value).map(([key, child]) => [names.get(key) ?? key, part(child)]));
    const renamed = this.id(other);
    memo.set(id, renamed);
    return renamed;
  }

  private list(value: readonly unknown[]): number {
    const start = this.written;
    this.write(LIST);
    for (let place = 0; place < value.length; place++) this.write(this.part(value[place]));
    const id = this.close(start);
    if (id === this.values.length) this.keepList(id);
    return id;
  }

  private table(value: Table): number {
    const branch = this.branchOf(value);
    const { number, fields } = branch.shape!;
    const start = this.written;
    this.write(number);
    for (const field of fields) {
      const child = value[field];
      this.write(Array.isArray(child) && this.sets.has(field) ? this.set(child) : this.part(child));
    }
    const id = this.close(start);
    if (id === this.values.length) this.keepTable(id, branch);
    return id;
  }

  /** The id of an object or list, or a negative number for a primitive. */
  private part(child: unknown): number {
    if (child !== null && typeof child === 'object') return this.id(child);
    return this.atomParts.get(child) ?? this.keepAtom(child);
  }

  private partValue(part: number): unknown {
    return part >= 0 ? this.values[part] : this.atoms[~part];
  }

  private partHash(part: number): number {
    return part >= 0 ? this.hashes[part]! : hashText(plainText(this.atoms[~part]));
  }

  private write(part: number): void {
    this.open = withCapacity(this.open, this.written + 1);
    this.open[this.written++] = part;
  }

  /** Returns the id of the content written since `start`. */
  private close(start: number): number {
    const id = this.contents.id(this.open, start, this.written - start);
    this.written = start;
    return id;
  }

  /** Finds a value's shape by walking the trie of field names, so that each set of names is sorted only once. */
  private branchOf(value: Table): Branch {
    let branch = this.trunk;
    for (const field in value) {
      if (value[field] === undefined) continue;
      let next = branch.next.get(field);
      if (next === undefined) branch.next.set(field, (next = { next: new Map(), shape: null, blank: '' }));
      branch = next;
    }
    if (branch.shape === null) this.complete(branch, value);
    return branch;
  }

  private complete(branch: Branch, value: Table): void {
    const fields = Object.keys(value).filter((field) => value[field] !== undefined);
    branch.shape = this.shaped(fields.toSorted());
    branch.blank = JSON.stringify(Object.fromEntries(fields.map((field) => [field, null])));
  }

  private shaped(fields: readonly string[]): Shape {
    const text = JSON.stringify(fields);
    const known = this.shapes.get(text) ?? { number: this.shapes.size, fields };
    this.shapes.set(text, known);
    return known;
  }

  private set(list: readonly unknown[]): number {
    const known = this.knownSets.get(list);
    if (known !== undefined) return known;
    const id = list.length < 2 ? this.id(list) : this.id(this.sorted(list));
    this.knownSets.set(list, id);
    return id;
  }

  private sorted(list: readonly unknown[]): readonly unknown[] {
    const parts = list.map((item) => (item !== null && typeof item === 'object' ? this.values[this.id(item)]! : item));
    const order = parts.map((part) => canonical(part));
    return parts
      .map((_, place) => place)
      .sort((a, b) => (order[a]! < order[b]! ? -1 : order[a] === order[b] ? 0 : 1))
      .map((place) => parts[place]);
  }

  private keepAtom(atom: unknown): number {
    // Using a string as a key makes the engine intern it. A string from another worker would otherwise not be.
    const part = ~(this.atoms.push(typeof atom === 'string' ? Object.keys({ [atom]: null })[0] : atom) - 1);
    this.atomParts.set(atom, part);
    return part;
  }

  private keepList(id: number): void {
    const list: unknown[] = [];
    let hash = this.contents.length(id) - 1;
    for (const part of this.contents.toArray(id).slice(1)) {
      list.push(this.partValue(part));
      hash = mix(hash, this.partHash(part));
    }
    this.keep(list, hash);
  }

  /**
   * Always builds the stored object in the same way, because V8 recompiles the code that reads it for each new way of
   * constructing it.
   */
  private keepTable(id: number, { shape, blank }: Branch): void {
    const table = JSON.parse(blank) as { [key: string]: unknown };
    let hash = 1;
    shape!.fields.forEach((field, place) => {
      const part = this.contents.at(id, place + 1);
      table[field] = this.partValue(part);
      hash = mix(mix(hash, hashText(field)), this.partHash(part));
    });
    this.keep(table, hash);
  }

  private keep(value: object, hash: number): void {
    this.known.set(value, this.values.push(value) - 1);
    this.hashes.push(hash);
  }
}

/** Formats a primitive. */
function plainText(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/** Values of one kind, with consecutive ids. */
export class ValueKind<T extends object> implements Pool {
  private readonly store: Values;
  /** Maps an id in the store to the id here plus 1, or 0 if there is none. */
  private places: Int32Array = new Int32Array(256);
  private readonly roots: number[] = [];

  constructor(store: Values) {
    this.store = store;
  }

  get size(): number {
    return this.roots.length;
  }
  /** The store's own bytes are counted once, by its owner. */
  get bytes(): number {
    return this.places.byteLength + this.roots.length * 8;
  }

  id(value: T): number {
    return this.place(this.store.id(value));
  }

  value(id: number): T {
    return this.store.value(this.roots[id]!) as T;
  }
  hash(id: number): number {
    return this.store.hash(this.roots[id]!);
  }
  pack(id: number): Plain {
    return this.value(id) as unknown as Plain;
  }
  unpack(packed: Plain): number {
    return this.id(packed as unknown as T);
  }

  renamed(id: number, names: Renaming, memo: Map<number, number>): number {
    return this.place(this.store.renamed(this.roots[id]!, names, memo));
  }

  private place(root: number): number {
    if (root >= this.places.length) this.places = withCapacity(this.places, root + 1);
    const known = this.places[root]!;
    if (known !== 0) return known - 1;
    this.places[root] = this.roots.push(root);
    return this.roots.length - 1;
  }
}
