/**
 * Plain data, each value once, down to its smallest part: equal parts are one object, so that equality is that of
 * numbers, a change costs what it changed, and `log === disk.log` is true wherever their contents are equal.
 */
import { canonical } from '#base/fingerprint.ts';
import { Lists } from '#checks/explore/lists.ts';
import { withCapacity, hashText, mix, type Pool } from '#checks/explore/pool.ts';
import type { NodeId, Plain } from '#model/protocol.ts';

/** What a value and its places in maps take, about. */
const OVERHEAD = 250;

/** Stands before the parts of a list, as the number of its shape does before those of an object. */
const LIST = -1;

/** A renaming of nodes; who is not named keeps its name. */
export type Renaming = ReadonlyMap<NodeId, NodeId>;

type Table = { readonly [key: string]: unknown };

/** The names of a value's fields, in the order of the alphabet. */
interface Shape {
  readonly number: number;
  readonly fields: readonly string[];
}

/** The fields so far, in the order in which a value has them. */
interface Branch {
  readonly next: Map<string, Branch>;
  shape: Shape | null;
  /** JSON of an object with these fields in this order; set with `shape`. */
  blank: string;
}

export class Values {
  private readonly sets: ReadonlySet<string>;
  /** By the number of a value: its shape and its parts. */
  private readonly contents = new Lists(() => null);
  /** The contents that are being written: that of a part behind that of what it is part of. */
  private open: Int32Array = new Int32Array(256);
  private written = 0;
  /** Texts, numbers and the like. */
  private readonly atoms: unknown[] = [];
  private readonly atomParts = new Map<unknown, number>();
  /** The kept objects; not what passes by, which is rarely seen again: a weak table of it costs more than it saves. Data is never written twice. */
  private readonly known = new WeakMap<object, number>();
  private readonly knownSets = new WeakMap<object, number>();
  private readonly values: object[] = [];
  private readonly hashes: number[] = [];
  private readonly trunk: Branch = { next: new Map(), shape: null, blank: '' };
  private readonly shapes = new Map<string, Shape>();

  /** `sets`: the names of fields whose lists are sets. They are kept in an order that their content alone decides. */
  constructor(sets: readonly string[]) {
    this.sets = new Set(sets);
  }

  get bytes(): number {
    return this.contents.bytes + (this.values.length + this.atoms.length) * OVERHEAD;
  }

  /** The number of an object or list. Fields that are undefined count as absent. */
  id(value: object): number {
    const known = this.known.get(value);
    if (known !== undefined) return known;
    return Array.isArray(value) ? this.list(value) : this.table(value as Table);
  }

  /** The one object that stands for all its equals. */
  value(id: number): object {
    return this.values[id]!;
  }

  /** 32 bits of the content alone. */
  hash(id: number): number {
    return this.hashes[id]!;
  }

  /** The value in which nodes bear other names, wherever a text or a key is one of their names. `memo` is for this renaming alone. */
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

  /** Of an object or list its number; of anything else one below 0. */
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

  /** The number of the content that was written from `start` on. */
  private close(start: number): number {
    const id = this.contents.id(this.open, start, this.written - start);
    this.written = start;
    return id;
  }

  /** Which fields a value has: found by walking from name to name, so that nothing is sorted that was sorted before. */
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
    // As the name of a field, a text is interned like those in the code; one that came from another worker is not.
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

  /** Made anew, and always in this way: code is compiled once more for each way in which the objects it reads were made. */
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

/** What is no object, as a text. */
function plainText(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/** Values of one kind, numbered without gaps. */
export class ValueKind<T extends object> implements Pool {
  private readonly store: Values;
  /** By number in the store: the number here + 1; 0: none. */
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
