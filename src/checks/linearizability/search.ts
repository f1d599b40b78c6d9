/**
 * Searches for a linearization depth first and in slices (Wing and Gong, Testing and verifying concurrent objects,
 * 1993), without visiting a configuration twice (Lowe, Testing for linearizability, 2017). Five things make it fast:
 * - An operation is placed only when a return needs it, so indeterminate operations may never be placed.
 * - A configuration is skipped if an otherwise equal one has used fewer indeterminate operations.
 * - A read takes effect as soon as it fits, because that cannot hurt another operation.
 * - A state is not left if an operation that still needs it could never see it again (see `Model.lost`).
 * - Of interchangeable operations, the one that returns first is placed first.
 */
import type { Plain } from '#model/protocol.ts';
import { Frontier } from './frontier.ts';
import type { Machine } from './machine.ts';
import { valueKey, type LostCalls, type Model } from './model.ts';
import type { Operation } from './pairing.ts';
import { NumberSets } from './sets.ts';

/** The indices of operations in the order in which they take effect, as a linked list with the latest first. */
interface Order {
  readonly operation: number;
  readonly before: Order | null;
}

/**
 * All operations that return before return number `rank` have been placed. `early` has the slots of those that were
 * placed before their return, and `spare` has the indeterminate ones that were placed.
 */
interface Configuration {
  readonly rank: number;
  readonly early: number;
  readonly spare: number;
  readonly state: number;
  readonly order: Order | null;
  /**
   * The state before the last operation if that was indeterminate and nothing has been read since, and otherwise -1.
   */
  readonly undone: number;
}

/** The determinate operations that may be placed at a rank, which are those called before that return. */
interface Candidates {
  readonly operations: readonly number[];
  /** For each, the index in this list of an interchangeable operation that must go first, or -1. */
  readonly after: readonly number[];
  /** The indices of the reads in this list. */
  readonly readers: readonly number[];
}

/** The indeterminate operations that can follow a set of placed ones, among the first `scanned`. */
interface Unplaced {
  readonly operations: number[];
  scanned: number;
}

/** The maximum number of states to show. */
export const SHOWN_STATES = 16;
/** This is more states than could fit in memory. */
const STATES = 2 ** 27;
/** The guided search goes back this many returns to look for another order before it uses an operation of unknown outcome. */
const SPARE_COST = 12;

export class Search {
  /** The number of configurations tried. */
  steps = 0;
  /** The rank of the first return that the search has not got past, or `returns.length` if it has passed all. */
  reached = -1;
  /** The indices of the operations in the order of their returns. */
  readonly returns: readonly number[];
  private readonly operations: readonly Operation[];
  private readonly machine: Machine;
  /** An operation has a slot while it is pending. An indeterminate one keeps its slot forever. */
  private readonly slots: readonly number[];
  private readonly ranks: readonly number[];
  /** For each rank, the earliest call of the operations that return at or after it. */
  private readonly firstCalls: readonly number[];
  private readonly optional: readonly number[];
  /** For each indeterminate operation, the slot of the interchangeable one that must go first, or -1. */
  private readonly optionalAfter: readonly number[];
  private readonly unplaced: Unplaced[] = [];
  private readonly reads: readonly boolean[];
  private readonly lostBetween: ReturnType<NonNullable<Model['lost']>> | undefined;
  private readonly losses = new Map<number, readonly LostCalls[]>();
  private readonly early: NumberSets;
  private readonly spare: NumberSets;
  private readonly candidates: Candidates[] = [];
  private readonly seen: Map<number, number[]>[] = [];
  private readonly frontier = new Frontier<Configuration>();
  /** The model, if this is the guided search. */
  private readonly guide: Model | null;
  /** The total length of the candidate lists. */
  private listed = 0;
  /** Merges the states that differ only in keys that are never used again. */
  private readonly forget: ReturnType<Machine['forgetting']>;
  private longest: Order | null = null;
  /** The decoded states after the last return, by `valueKey`. */
  private readonly possible = new Map<Plain, Plain>();

  /**
   * `operations` are in the order of their calls, and include failed ones only if the model observes those. `machine`
   * must be prepared for them. If `isPruned` is false, the search ignores `Model.lost` and `Model.needless`. With
   * `isGuided`, it follows `Model.approaches`. It then finds most orders quickly, but its failure proves nothing.
   */
  constructor(model: Model, operations: readonly Operation[], isPruned: boolean, machine: Machine, isGuided = false) {
    this.guide = isGuided ? model : null;
    this.operations = operations;
    this.machine = machine;
    this.forget = machine.forgetting(operations);
    this.lostBetween = isPruned ? model.lost?.(operations) : undefined;
    this.reads = operations.map((operation) => model.reads(operation));
    const places = operations.map((_, place) => place);
    this.returns = places
      .filter((place) => operations[place]!.return !== null)
      .sort((a, b) => operations[a]!.return! - operations[b]!.return!);
    const needless = isPruned ? model.needless?.(operations) : undefined;
    // An indeterminate read can always be left out.
    this.optional = places.filter(
      (place) => operations[place]!.return === null && !this.reads[place]! && needless?.has(place) !== true,
    );
    this.optionalAfter = this.predecessors(this.optional);
    const ranks = operations.map(() => -1);
    for (const [rank, place] of this.returns.entries()) ranks[place] = rank;
    this.ranks = ranks;
    const firstCalls = this.returns.map((place) => operations[place]!.call);
    for (let rank = firstCalls.length - 2; rank >= 0; rank--)
      firstCalls[rank] = Math.min(firstCalls[rank]!, firstCalls[rank + 1]!);
    this.firstCalls = firstCalls;
    const { slots, width } = slotsOf(operations, this.returns, this.optional);
    this.slots = slots;
    this.early = new NumberSets(width);
    this.spare = new NumberSets(this.optional.length);
    this.enter(0, 0, 0, this.machine.initial(), null, -1);
  }

  /** Tries this many more configurations. Returns null while undecided. Do not call it again after a verdict. */
  advance(configurations: number): boolean | null {
    const until = this.steps + configurations;
    while (this.reached < this.returns.length) {
      if (this.frontier.size === 0) return false;
      if (this.steps >= until) return null;
      this.expand(this.frontier.pop());
    }
    return true;
  }

  /** Like `advance`, but continues until it has found all orders or more states than are shown. */
  exhaust(configurations: number): boolean | null {
    const until = this.steps + configurations;
    while (this.frontier.size > 0 && this.possible.size <= SHOWN_STATES) {
      if (this.steps >= until) return null;
      this.expand(this.frontier.pop());
    }
    return this.reached === this.returns.length;
  }

  /** An estimate of the memory that the search holds, in bytes. */
  get bytes(): number {
    return this.machine.bytes + 16 * this.listed + 100 * this.unplaced.length + this.early.bytes + this.spare.bytes;
  }

  /** The order that was found, as indices of operations. */
  found(): readonly number[] {
    const order: number[] = [];
    for (let last = this.longest; last !== null; last = last.before) order.push(last.operation);
    return order.reverse();
  }

  /**
   * The possible states after all returned operations and any of the pending ones. After `exhaust`, the list is
   * complete unless it has more states than are shown.
   */
  states(): readonly Plain[] {
    return [...this.possible.values()];
  }

  /**
   * Records all successors before visiting any, so that those which use more indeterminate operations are pruned. The
   * last one pushed is visited first: the returning operation, followed by those that enable it.
   */
  private expand(from: Configuration): void {
    const operations = this.placeable(from);
    const returning = this.returns[from.rank];
    for (const helpful of [false, true]) {
      for (let i = operations.length - 1; i >= 0; i--) {
        const place = operations[i]!;
        if (this.guide !== null && this.ranks[place] === -1 && !this.approachesRead(from, place)) continue;
        const kind = this.machine.kinds[place]!;
        for (const state of this.machine.step(from.state, kind)) {
          // The same state is reachable without the previous indeterminate operation, which is better.
          if (from.undone >= 0 && this.machine.step(from.undone, kind).includes(state)) continue;
          if (this.loses(from, place, state)) continue;
          const helps =
            place === returning ||
            (returning !== undefined && this.machine.step(state, this.machine.kinds[returning]!).length > 0);
          if (helps === helpful) this.place(from, place, state);
        }
      }
    }
  }

  /** The returning operation, then the pending ones by return time, then the indeterminate ones. */
  private placeable(from: Configuration): readonly number[] {
    const { operations, after } = this.candidatesAt(from.rank);
    const next = operations.filter(
      (place, i) => !this.placed(from, place) && (after[i]! < 0 || this.placed(from, operations[after[i]!]!)),
    );
    const until = this.callsUntil(from.rank);
    for (const place of this.unplacedBefore(until, from.spare)) {
      if (this.operations[place]!.call >= until) break;
      next.push(place);
    }
    return next;
  }

  /** Most indeterminate operations of a long history were placed long ago, so each set of them is scanned only once. */
  private unplacedBefore(until: number, spare: number): readonly number[] {
    const unplaced = (this.unplaced[spare] ??= { operations: [], scanned: 0 });
    for (; unplaced.scanned < this.optional.length; unplaced.scanned++) {
      const slot = unplaced.scanned;
      const [place, after] = [this.optional[slot]!, this.optionalAfter[slot]!];
      if (this.operations[place]!.call >= until) break;
      if (this.spare.has(spare, slot) || (after >= 0 && !this.spare.has(spare, after))) continue;
      unplaced.operations.push(place);
      this.listed += 1;
    }
    return unplaced.operations;
  }

  /** True if the update brings the state closer to the result of a pending read. */
  private approachesRead(from: Configuration, update: number): boolean {
    const { operations, readers } = this.candidatesAt(from.rank);
    const state = this.machine.state(from.state);
    return readers.some((reader) => {
      const read = operations[reader]!;
      return (
        !this.placed(from, read) && this.guide!.approaches!(state, this.operations[update]!, this.operations[read]!)
      );
    });
  }

  /** True if this step destroys a state that another operation needs and that cannot recur. */
  private loses(from: Configuration, step: number, to: number): boolean {
    if (this.lostBetween === undefined || to === from.state) return false;
    const until = this.callsUntil(from.rank);
    const placed = (place: number): boolean => {
      const rank = this.ranks[place]!;
      if (place === step || (rank !== -1 && rank < from.rank)) return true;
      // A slot is meaningful only for operations that have been called.
      return this.operations[place]!.call < until && this.placed(from, place);
    };
    return this.lossesBetween(from.state, to).some(({ calls, makers }) => !calls.every(placed) && makers.every(placed));
  }

  /** The latest returns come first, because they are the least likely to have been placed. */
  private lossesBetween(from: number, to: number): readonly LostCalls[] {
    const key = from * STATES + to;
    const known = this.losses.get(key);
    if (known !== undefined) return known;
    const latest = (places: readonly number[]): readonly number[] =>
      places.toSorted(
        (a, b) => Number(this.ranks[b] === -1) - Number(this.ranks[a] === -1) || this.ranks[b]! - this.ranks[a]!,
      );
    const found = this.lostBetween!(this.machine.state(from), this.machine.state(to)).map(
      ({ calls, makers }): LostCalls => ({ calls: latest(calls), makers: latest(makers) }),
    );
    this.losses.set(key, found);
    return found;
  }

  private place(
    { rank, early, spare, state: was, order: before }: Configuration,
    operation: number,
    state: number,
  ): void {
    const slot = this.slots[operation]!;
    const order: Order = { operation, before };
    if (this.ranks[operation] !== -1) this.enter(rank, this.early.toggled(early, slot), spare, state, order, -1);
    // Skip an indeterminate operation that changes nothing.
    else if (state !== was) this.enter(rank, early, this.spare.toggled(spare, slot), state, order, was);
  }

  /** Enters a configuration: applies the reads that fit, advances past placed returns, and records the result. */
  private enter(
    fromRank: number,
    fromEarly: number,
    spare: number,
    fromState: number,
    before: Order | null,
    was: number,
  ): void {
    let [rank, early, state, order] = [fromRank, fromEarly, fromState, before];
    this.steps += 1;
    for (;;) {
      const { operations, readers } = this.candidatesAt(rank);
      for (const reader of readers) {
        const operation = operations[reader]!;
        const slot = this.slots[operation]!;
        if (this.early.has(early, slot) || this.machine.step(state, this.machine.kinds[operation]!).length === 0)
          continue;
        early = this.early.toggled(early, slot);
        order = { operation, before: order };
      }
      const returning = this.returns[rank];
      if (returning === undefined || !this.early.has(early, this.slots[returning]!)) break;
      early = this.early.toggled(early, this.slots[returning]!);
      state = this.forget?.(state, returning) ?? state;
      rank += 1;
    }
    if (rank > this.reached) {
      this.reached = rank;
      this.longest = order;
    }
    if (this.remembered(rank, early, spare, state)) return;
    if (rank === this.returns.length) {
      const decoded = this.machine.state(state);
      this.possible.set(valueKey(decoded), decoded);
    }
    this.frontier.push(
      { rank, early, spare, state, order, undone: order === before ? was : -1 },
      this.guide === null ? 0 : rank - SPARE_COST * this.spare.size(spare),
    );
  }

  /** True if this configuration or a better one has been visited. Otherwise it is recorded. */
  private remembered(rank: number, early: number, spare: number, state: number): boolean {
    const seen = (this.seen[rank] ??= new Map<number, number[]>());
    const key = early * STATES + state;
    const before = seen.get(key);
    if (before === undefined) {
      seen.set(key, [spare]);
      return false;
    }
    for (const other of before) if (this.spare.covers(spare, other)) return true;
    before.push(spare);
    return false;
  }

  private placed({ early, spare }: Configuration, place: number): boolean {
    return this.ranks[place] === -1
      ? this.spare.has(spare, this.slots[place]!)
      : this.early.has(early, this.slots[place]!);
  }

  private candidatesAt(rank: number): Candidates {
    return (this.candidates[rank] ??= this.candidatesOf(rank));
  }

  private candidatesOf(rank: number): Candidates {
    const operations = this.openAt(rank, this.callsUntil(rank));
    this.listed += operations.length;
    const readers = operations.flatMap((place, i) => (this.reads[place]! ? [i] : []));
    return { operations, after: this.predecessors(operations), readers };
  }

  /** For each operation, the index of the previous interchangeable one in the list, or -1. */
  private predecessors(operations: readonly number[]): readonly number[] {
    const last = new Map<number, number>();
    return operations.map((place, i) => {
      const kind = this.machine.kinds[place]!;
      const previous = last.get(kind) ?? -1;
      last.set(kind, i);
      return previous;
    });
  }

  /** The position of the next return to pass. Operations called before it may be placed. */
  private callsUntil(rank: number): number {
    const returning = this.returns[rank];
    return returning === undefined ? Infinity : this.operations[returning]!.return!;
  }

  private openAt(rank: number, until: number): readonly number[] {
    const open: number[] = [];
    for (let i = rank; i < this.returns.length && this.firstCalls[i]! < until; i++) {
      const place = this.returns[i]!;
      if (this.operations[place]!.call < until) open.push(place);
    }
    return open;
  }
}

/** Assigns slots so that no two concurrent operations share one. */
function slotsOf(
  operations: readonly Operation[],
  returns: readonly number[],
  optional: readonly number[],
): { readonly slots: readonly number[]; readonly width: number } {
  const slots = operations.map(() => -1);
  for (const [slot, place] of optional.entries()) slots[place] = slot;
  const free: number[] = [];
  let width = 0;
  let returned = 0;
  for (const [place, { call, return: end }] of operations.entries()) {
    if (end === null) continue;
    while (operations[returns[returned]!]!.return! < call) free.push(slots[returns[returned++]!]!);
    slots[place] = free.pop() ?? width++;
  }
  return { slots, width };
}
