/**
 * The search: the orders differ only in which state is examined next. It is done in slices, so that the caller can
 * pause it, report its progress, or share the thread.
 */
import { seeded } from '#base/prng.ts';
import type { Plain } from '#model/protocol.ts';
import { Breadth, Depth, Walk, type Frontier } from './frontier.ts';
import { Ahead, type ThreadMemory } from './ahead.ts';
import { Precomputed } from './precomputed.ts';
import { ELSEWHERE, Origins, type OriginSet } from './ranks.ts';
import { Successors, type ViolatedProperty, type Foreseeable, type Space } from './space.ts';
import { REMOTE_PARENT, NO_PARENT, StateTable } from './table.ts';

export type Order = 'breadth' | 'depth' | 'random';

/** Where the search ends, whatever is left. */
export interface Bounds {
  /** Distinct states. */
  readonly states: number;
  /** Levels: states on a path, the first included. */
  readonly depth: number;
  /** Of all tables. */
  readonly bytes: number;
}

export const NO_BOUNDS: Bounds = { states: Infinity, depth: Infinity, bytes: Infinity };

/** A property broken: by the step to the state `to` from `from` (ROOT: a first state breaks it). */
export interface Violation extends ViolatedProperty {
  readonly from: number;
  readonly to: number;
  /** How long its trace is, in states. */
  readonly length: number;
  /** The place of `from` in its level where states are shared out; else 0. */
  readonly rank: number;
}

/** Why there is nothing more to do. `all`: nothing is left; else the bound that was met. */
export type SearchEnd = 'all' | 'violation' | 'states' | 'depth' | 'bytes';

/** How far it is. */
export interface Progress {
  readonly distinct: number;
  /** Every successor that was computed, those that equal their state and the first states included. */
  readonly generated: number;
  /** Levels reached. */
  readonly depth: number;
  /** States found and not yet looked at. */
  readonly frontier: number;
  /** States from which nothing follows. */
  readonly terminal: number;
  readonly bytes: number;
  /** The first of each property. */
  readonly violations: readonly Violation[];
  /** null: not at its end. */
  readonly end: SearchEnd | null;
}

export interface SearchOptions {
  readonly order: Order;
  readonly bounds: Bounds;
  /** Whether it goes on when a property has been broken, for the first violation of each other. */
  readonly all: boolean;
  /** For random walks. */
  readonly seed: number;
  /** States (1 or more) that are looked at before `Space.fixOrder`; only then can states be shared out. Absent: all. */
  readonly opening?: number;
}

/** What several workers make of it: states belong to one of them, and are sent there. */
export interface Share {
  /** This worker, from 0, and how many there are. The first begins the search, and is alone until `shareOut()`. */
  readonly me: number;
  readonly workers: number;
  /** A new state of another's: its index here, and its parent and origin (see `Origins`), all of which is to be sent. */
  readonly send: (owner: number, index: number, parent: number, rank: number, successor: number) => void;
}

/** Numbers that are sent with a state: its parent, the rank of that, and which of its successors it is. */
const SOURCE = 3;

/** How many expansions pass between two looks at the memory. */
const LOOK = 1024;

export class Search {
  readonly space: Space;
  readonly table: StateTable;
  /** After the opening: what those who join need for `Space.adoptOrder`. */
  order: Plain = null;
  private readonly options: SearchOptions;
  private readonly share: Share | null;
  private readonly frontier: Frontier;
  private readonly out: Successors;
  private readonly violations: Violation[] = [];
  private readonly violated = new Set<string>();
  private generated = 0;
  private expanded = 0;
  private foreign = 0;
  private terminal = 0;
  private end: SearchEnd | null = null;
  private ahead: Ahead | null = null;
  /** All states are this worker's. */
  private alone: boolean;
  /** States are first being shared out, in the middle of a level. */
  private sharing = false;
  /** Meanwhile the first worker keeps back those from this index on. Else null. */
  private kept: number | null = null;
  private readonly origins = new Origins();
  private readonly precomputed = new Precomputed();
  /** The origins of this worker's states of the next level, once all of them are here. */
  private coming: OriginSet | null = null;

  constructor(space: Space, options: SearchOptions, share: Share | null = null) {
    this.space = space;
    this.options = options;
    this.share = share;
    this.table = new StateTable(space.width);
    this.out = new Successors(space.width);
    this.alone = share === null || share.me === 0;
    if (this.alone) this.begin();
    this.frontier = frontierOf(this.table, options);
  }

  get bytes(): number {
    const { table, space, origins, precomputed, ahead } = this;
    return table.bytes + space.bytes + origins.bytes + precomputed.bytes + (ahead?.bytes ?? 0);
  }

  progress(): Progress {
    const { generated, terminal, violations, end, bytes, table, foreign, frontier } = this;
    return {
      distinct: table.count - foreign,
      generated,
      depth: frontier.depth,
      frontier: frontier.size - foreign,
      terminal,
      bytes,
      violations,
      end,
    };
  }

  /** Looks at up to so many states. False: it is at its end, or (if work is shared) at that of its opening or of a shared level. */
  advance(expansions: number): boolean {
    for (let left = expansions; left > 0 && this.end === null; left--) {
      const index = this.frontier.next();
      if (index < 0) return this.rest();
      this.expand(index);
      if (this.table.count - this.foreign >= this.options.bounds.states) this.end ??= 'states';
      if (++this.expanded % LOOK === 0 && this.bytes > this.options.bounds.bytes) this.end ??= 'bytes';
      if (this.expanded !== this.options.opening || !this.alone) continue;
      this.order = this.space.fixOrder?.() ?? null;
      if (this.share !== null) return false;
    }
    return this.end === null;
  }

  /** Lets other threads look ahead of it from now on; only breadth first, where states are not shared out. */
  lookAhead(memory: ThreadMemory, space: Foreseeable): Ahead {
    return (this.ahead ??= new Ahead(memory, space, this.table, (this.frontier as Breadth).cursor));
  }

  /** The way to a state, by index, the first one first; only where all states are here. */
  path(index: number): number[] {
    const path: number[] = [];
    for (let at = index; at !== NO_PARENT; at = this.table.parent(at)) path.push(at);
    return path.toReversed();
  }

  /** The words of states, one after another. */
  words(indices: readonly number[]): Int32Array {
    const { table } = this;
    const words = new Int32Array(indices.length * table.width);
    const { width } = table;
    let at = 0;
    for (const index of indices) {
      const row = table.rows(index);
      for (let from = table.place(index), end = from + width; from < end; from++) words[at++] = row[from]!;
    }
    return words;
  }

  // ---- for work that is shared ----

  /** While others finish the level: computes the successors of up to so many states of the next. False: none are left. */
  precompute(states: number): boolean {
    const { table, space, out, precomputed, origins } = this;
    const depth = this.frontier.depth + (this.sharing ? 0 : 1);
    if (this.end !== null || depth >= this.options.bounds.depth) return false;
    if (precomputed.first !== origins.first) precomputed.restart(origins.first);
    for (let left = states; left > 0; left--) {
      const index = precomputed.end;
      if (index === this.nextLevelEnd || precomputed.isFull) return false;
      out.clear();
      if (table.parent(index) !== REMOTE_PARENT) space.expand(table.rows(index), table.place(index), out);
      precomputed.push(out);
    }
    return true;
  }

  /** The origins of this worker's states of the next level, for the others. All those states must be here. */
  closeLevel(): OriginSet {
    return (this.coming = this.origins.toSet(this.nextLevelEnd));
  }

  /** Goes on when all workers rest: to the next level, if this one is over. `others`: what each had from `closeLevel`. */
  descend(others: readonly OriginSet[]): void {
    const { table, origins, nextLevelEnd } = this;
    const frontier = this.frontier as Breadth;
    if (this.alone) return;
    frontier.follow(origins.queue(nextLevelEnd, [this.coming!, ...others]));
    if (!this.sharing) frontier.depth++;
    this.sharing = false;
    origins.begin(nextLevelEnd);
    this.coming = this.kept = null;
    for (let index = origins.first; index < table.count; index++)
      this.assign(this.ownerAt(index), index, table.parent(index), index - table.count, 0);
  }

  /** Another worker has ended the search at a violation: only states before this rank can lead to an earlier one. */
  endAt(rank: number): void {
    (this.frontier as Breadth).endAt(rank);
  }

  /**
   * The others get their states from the first worker, which is in that level: the rest of it, and earlier ones so that
   * they are known. What it has found of the next level follows in `descend`.
   */
  shareOut(depth: number): void {
    const { table, origins } = this;
    const { me, send } = this.share!;
    const frontier = this.frontier as Breadth;
    frontier.depth = depth;
    this.alone = false;
    this.sharing = true;
    this.kept = me === 0 ? frontier.end : null; // The others have found nothing yet.
    origins.begin(frontier.cursor);
    for (let index = 0; index < frontier.end; index++) {
      const owner = this.ownerAt(index);
      if (index >= origins.first) this.assign(owner, index, table.parent(index), index - origins.first, 0);
      else if (owner !== me) send(owner, index, REMOTE_PARENT, 0, ELSEWHERE);
    }
  }

  /** States that another worker found, and for each what `Share.send` was given. */
  receive(words: Int32Array, sources: Int32Array): void {
    const { table, origins } = this;
    table.fetchSlots(words);
    for (let at = 0, from = 0; from < sources.length; at += table.width, from += SOURCE) {
      const parent = sources[from]!;
      const rank = sources[from + 1]!;
      const successor = sources[from + 2]!;
      const found = table.add(words, at, parent);
      if (found < 0) this.preferEarlier(-1 - found, parent, rank, successor);
      else origins.set(found, rank, successor);
      if (found >= 0 && parent === REMOTE_PARENT) this.foreign++;
    }
  }

  /** A state of this worker's as one number that all workers understand. */
  ref(index: number): number {
    return this.share === null ? index : index * this.share.workers + this.share.me;
  }

  /** The states of the next level that are here so far stand before this index. */
  private get nextLevelEnd(): number {
    return this.kept ?? this.table.count;
  }

  private begin(): void {
    const { out, space, table } = this;
    out.clear();
    space.begin(out);
    for (let i = 0; i < out.count; i++) {
      const at = i * out.width;
      this.generated++;
      const index = table.add(out.words, at, NO_PARENT);
      if (out.verdicts[i]! > 0) this.violate(out.verdicts[i]!, NO_PARENT, index);
      if (index >= 0) this.check(out.words, at, NO_PARENT, index);
    }
  }

  private expand(index: number): void {
    const { out, table, frontier, space, ahead } = this;
    if (ahead !== null && ahead.has(index)) return this.take(ahead, index);
    const parent = this.ref(index);
    out.clear();
    if (!this.precomputed.copy(index, out)) space.expand(table.rows(index), table.place(index), out);
    const { count, width, words, verdicts } = out;
    if (count === 0) this.terminal++;
    this.generated += count;
    table.prepare(words, count, index);
    for (let i = 0, at = 0; i < count; i++, at += width) {
      const found = table.addPrepared(i, words, at, parent, index);
      const to = found >= 0 ? found : -1 - found;
      if (!this.alone) this.place(words, at, found, parent, i);
      if (found >= 0) this.check(words, at, parent, found);
      if (frontier.listens) frontier.met(to, found >= 0);
      if (verdicts[i]! > 0) this.violate(verdicts[i]!, parent, to);
    }
  }

  /** What was found ahead to follow from a state. */
  private take(ahead: Ahead, parent: number): void {
    const { successors, notes } = ahead;
    if (successors === 0) this.terminal++;
    this.generated += successors;
    for (let left = ahead.fresh; left > 0; left--) {
      const at = ahead.next();
      const index = this.table.addHashed(notes, at, parent);
      if (index >= 0) this.check(notes, at + 1, parent, index);
    }
  }

  /** Where states are shared out: a successor of the state that is being looked at, as the table has `found` it. */
  private place(words: Int32Array, at: number, found: number, parent: number, successor: number): void {
    const { rank } = this.frontier as Breadth;
    if (found >= 0) this.assign(this.ownerOf(words, at), found, parent, rank, successor);
    else this.preferEarlier(-1 - found, parent, rank, successor);
  }

  /** A new state stays here or goes to its owner. */
  private assign(owner: number, index: number, parent: number, rank: number, successor: number): void {
    const stays = owner === this.share!.me;
    this.origins.set(index, rank, stays ? successor : ELSEWHERE);
    if (stays) return;
    this.table.setParent(index, REMOTE_PARENT);
    this.foreign++;
    this.share!.send(owner, index, parent, rank, successor);
  }

  /** A state that is known takes the parent from which one worker would have reached it first. */
  private preferEarlier(index: number, parent: number, rank: number, successor: number): void {
    if (!this.origins.isEarlier(index, rank)) return;
    this.origins.set(index, rank, successor);
    this.table.setParent(index, parent);
  }

  private ownerAt(index: number): number {
    return this.ownerOf(this.table.rows(index), this.table.place(index));
  }

  private ownerOf(words: Int32Array, at: number): number {
    return (this.space.owner(words, at) & 0x3fff_ffff) % this.share!.workers;
  }

  private check(words: Int32Array, at: number, parent: number, index: number): void {
    const verdict = this.space.check?.(words, at) ?? 0;
    if (verdict > 0) this.violate(verdict, parent, index);
  }

  private violate(verdict: number, from: number, to: number): void {
    const breach = this.space.breach(verdict);
    if (this.violated.has(breach.property)) return;
    this.violated.add(breach.property);
    this.violations.push({
      ...breach,
      from,
      to: this.ref(to),
      length: from === NO_PARENT ? 1 : this.lengthTo(from) + 1,
      rank: this.alone ? 0 : (this.frontier as Breadth).rank,
    });
    if (!this.options.all) this.end ??= 'violation';
  }

  private lengthTo(index: number): number {
    return this.frontier instanceof Breadth ? this.frontier.depth : this.path(index).length;
  }

  private rest(): boolean {
    if (this.alone) this.end ??= this.frontier.bounded ? 'depth' : 'all';
    return false;
  }
}

function frontierOf(table: StateTable, { order, bounds, seed }: SearchOptions): Frontier {
  switch (order) {
    case 'breadth':
      return new Breadth(table, bounds.depth);
    case 'depth':
      return new Depth(table, bounds.depth);
    case 'random':
      return new Walk(table, bounds.depth, seeded(seed));
  }
}
