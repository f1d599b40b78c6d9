/**
 * What is in flight: bags (multisets: any may arrive next), each kept once. What one step takes out and puts in is a
 * number too. What comes of a change is computed each time: a table of (bag, change) is larger than the caches, and slower.
 */
import { canonical } from '#base/fingerprint.ts';
import type { Plain } from '#model/protocol.ts';
import { Lists } from './lists.ts';
import { mix, type Pool } from './pool.ts';

const NOTHING = -1;

/**
 * A bag's items stand sorted (by id, until `fixOrder`), an item as often as it is in the bag; to visit each once:
 * `for (let i = bags.start(bag), end = bags.start(bag + 1), last = -1; i < end; i++) { const item = bags.items[i]!; if (item === last) continue; last = item; ... }`
 * (read `bags.items` anew after a change: it is replaced when it grows).
 */
export class Bags extends Lists {
  /** The id of the one without items. */
  readonly EMPTY: number;
  private readonly changes = new Lists(() => null);
  protected scratch = new Int32Array(64);
  private readonly pool: Pool | null;
  /** Items from this id on are ordered by their content. */
  private late = 0x3fff_ffff;

  constructor(items: Pool | null) {
    super(() => items);
    this.pool = items;
    this.EMPTY = this.id([]);
  }

  override get bytes(): number {
    return super.bytes + this.changes.bytes;
  }

  /** Items that get their ids from now on stand behind the others, ordered by content. Returns the others. */
  fixOrder(): Plain {
    if (this.pool === null) return [];
    this.late = this.pool.size;
    return Array.from({ length: this.late }, (_, item) => this.packed(item));
  }

  /** Gives items the ids that they had where `fixOrder` returned them. The pool must be empty. */
  adoptOrder(met: Plain): void {
    if (this.pool === null) return;
    for (const item of met as readonly Plain[]) this.pool.unpack!(item, (_, id) => id);
    this.late = this.pool.size;
  }

  /** The number of a change: takes out one `taken` (null: nothing), then puts in each of `added`. */
  changeOf(taken: number | null, added: readonly number[]): number {
    return this.changes.id([taken ?? NOTHING, ...added]);
  }

  plus(bag: number, item: number): number {
    return this.change(bag, this.changes.id([NOTHING, item]));
  }
  minus(bag: number, item: number): number {
    return this.change(bag, this.changes.id([item]));
  }

  /** What a change puts in. */
  protected added(change: number): number[] {
    return this.changes.toArray(change).slice(1);
  }

  /** What comes of a change. What it takes out must be there. */
  change(bag: number, change: number): number {
    const { changes } = this;
    const start = this.start(bag);
    const end = this.start(bag + 1);
    const added = changes.length(change) - 1;
    if (end - start + added > this.scratch.length) this.scratch = new Int32Array((end - start + added) * 2);
    const { scratch, items } = this;
    const taken = changes.at(change, 0);
    // By hand: for a few items that is faster than any call.
    let length = 0;
    let isTaken = taken === NOTHING;
    for (let at = start; at < end; at++) {
      const item = items[at]!;
      if (isTaken || item !== taken) scratch[length++] = item;
      else isTaken = true;
    }
    if (!isTaken) throw new Error(`item ${taken} is not there to be taken out`);
    for (let i = 0; i < added; i++) this.put(length++, changes.at(change, i + 1));
    return this.id(scratch, 0, length);
  }

  /** Each item once. Makes an array: not for inner loops. */
  distinct(bag: number): number[] {
    return this.toArray(bag).filter((item, i, all) => item !== all[i - 1]);
  }

  /** How often an item is in a bag. */
  count(bag: number, item: number): number {
    let count = 0;
    for (let i = this.start(bag), end = this.start(bag + 1); i < end; i++) if (this.items[i] === item) count++;
    return count;
  }

  /** The bag of these items, in any order. */
  of(items: readonly number[]): number {
    return this.adopt(Int32Array.from(items), 0, items.length);
  }

  /** The bag with what a change puts in and what is not there yet: a set's union. */
  unite(bag: number, change: number): number {
    return this.added(change).reduce(
      (sofar, item) => (this.count(sofar, item) > 0 ? sofar : this.plus(sofar, item)),
      bag,
    );
  }

  /** Ids differ from worker to worker, and so does their order. */
  override adopt(items: Int32Array, at: number, length: number): number {
    if (length > this.scratch.length) this.scratch = new Int32Array(length * 2);
    for (let i = 0; i < length; i++) this.put(i, items[at + i]!);
    return this.id(this.scratch, 0, length);
  }

  /** Puts an item into the first `length` of `scratch`, which are sorted. */
  protected put(length: number, item: number): void {
    const { scratch } = this;
    let place = length;
    for (; place > 0 && this.isBehind(scratch[place - 1]!, item); place--) scratch[place] = scratch[place - 1]!;
    scratch[place] = item;
  }

  protected isBehind(other: number, item: number): boolean {
    if (other < this.late || item < this.late || other === item) return other > item;
    const pool = this.pool!;
    const a = pool.hash(other);
    const b = pool.hash(item);
    return a === b ? canonical(this.packed(other)) > canonical(this.packed(item)) : a > b;
  }

  private packed(item: number): Plain {
    return this.pool!.pack!(item, (_, id) => id);
  }

  /** A sum has no order. */
  protected override contentHash(bag: number): number {
    let sum = 0;
    for (let place = 0; place < this.length(bag); place++)
      sum = (sum + mix(1, this.itemHash(this.at(bag, place), place))) | 0;
    return mix(sum, this.length(bag));
  }
}
