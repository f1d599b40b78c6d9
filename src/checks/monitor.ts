/**
 * Checks linearizability online (Herlihy and Wing 1990; just-in-time linearization from Lowe, Testing for
 * linearizability, 2017). It keeps every way in which the operations so far could have taken effect. Each return
 * discards the ways that do not explain it, and the first return that none explains is the first wrong operation.
 */
import { canonical } from '#base/fingerprint.ts';
import { EMPTY_TABLE, tableOf, valueAt, withoutValue, withValue, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import type { Table } from '#base/table.ts';
import { isStartKnown, type Spec } from '#model/spec.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

type Reply = Extract<Moment['effects'][number], { type: 'reply' }>;

/** An operation that has been called and has no known result. */
interface Pending {
  readonly op: OpId;
  readonly command: Plain;
  /** Its outcome is unknown, so it may take effect at any later time, or never. */
  readonly optional: boolean;
}

/**
 * Operations in the order in which they took effect, as a linked list with the latest first, so that ways can share it.
 */
export interface Linearization {
  readonly op: OpId;
  readonly before: Linearization | null;
}

/**
 * One possible explanation of the history so far. `early` has the operations that took effect but have not returned,
 * with the results that they must have.
 */
interface Way {
  /** It leaves out the keys in `Monitored.settled`. */
  readonly state: Plain;
  readonly early: ReadonlyMap<OpId, Plain>;
  readonly order: Linearization | null;
}

/**
 * The first operation that no order explains. Either its result is impossible, or it failed although its effect was
 * seen.
 */
export interface WrongOperation {
  readonly op: OpId;
  /** The moment of its return. */
  readonly seq: number;
  readonly command: Plain;
  readonly result: Plain;
  /** It was reported as failed, but earlier results cannot be explained without it. */
  readonly refused: boolean;
  /** The states that the object could have been in before this operation, without settled keys. */
  readonly states: readonly Plain[];
  /** Set if `states` is cut, which only the check of the whole run does. */
  readonly hasMoreStates?: true;
}

export interface Monitored {
  readonly ways: readonly Way[];
  /**
   * The keys on which all ways agree and that no pending operation uses. They are kept apart, so that the cost of an
   * operation does not grow with their number.
   */
  readonly settled: KeyTable<Plain>;
  readonly pending: readonly Pending[];
  /** Once set, this never changes, because a history with a non-linearizable prefix is not linearizable. */
  readonly wrong: WrongOperation | null;
  /** The moment at which there were too many ways to keep, or null. */
  readonly lost: number | null;
  /**
   * The verdict of the whole-run checker (see `whole-run.ts`) after this monitor has given up, or null until it
   * responds.
   */
  readonly whole: WholeOrder | null;
  /** The moment at which a separate search found that the history is not sequentially consistent, if it has. */
  readonly notSequential: number | 'unknown' | null;
}

/** A valid order, with the moment of each operation's call, or 'unknown' if that search also reached its limit. */
export type WholeOrder = 'unknown' | readonly (readonly [op: OpId, called: number])[];

/**
 * The monitor gives up beyond this many ways and steps. Five clients need only a few, but operations with unknown
 * outcomes need more.
 */
export const MOST_WAYS = 2_000;

/** Returns null if there is no spec, or if the starting disks do not determine the initial state. */
export function initialMonitor(spec: Spec | null, { disks }: Pick<Scenario, 'disks'>): Monitored | null {
  if (spec === null || !isStartKnown(spec, disks)) return null;
  const initial = spec.given?.(disks) ?? spec.initial;
  const hasKeys = spec.touches !== undefined;
  return {
    ways: [{ state: hasKeys ? {} : initial, early: new Map(), order: null }],
    settled: hasKeys ? tableOf(initial as Table<Plain>) : EMPTY_TABLE,
    pending: [],
    wrong: null,
    lost: null,
    whole: null,
    notSequential: null,
  };
}

/** Updates the monitor with one moment. */
export function monitorMoment(
  spec: Spec | null,
  before: Monitored | null,
  { effects, world: { seq } }: Moment,
): Monitored | null {
  if (spec === null || before === null) return before;
  let now: Monitored = before;
  for (const effect of effects) {
    if (now.wrong !== null) break;
    if (now.lost !== null) {
      // An earlier verdict does not cover this response. 'unknown' is kept, because a longer history would also be too
      // hard.
      if (effect.type === 'reply' && now.whole !== null && now.whole !== 'unknown') now = { ...now, whole: null };
    } else if (effect.type === 'invoke' && concerns(spec, effect.command))
      now = invoked(spec, now, effect.op, effect.command);
    else if (effect.type === 'reply') now = settle(spec, replied(spec, now, effect, seq));
  }
  return now;
}

/** False for administrative commands, which do not touch the data. Without `spec.touches`, every command counts. */
export function concerns(spec: Spec, command: Plain): boolean {
  return spec.touches === undefined || spec.touches(command).length > 0;
}

/** Adds a pending operation, and moves its keys from `settled` into every way. */
function invoked(spec: Spec, now: Monitored, op: OpId, command: Plain): Monitored {
  let { ways, settled } = now;
  for (const key of spec.touches?.(command) ?? []) {
    const value = valueAt(settled, key);
    if (value === undefined) continue;
    settled = withoutValue(settled, key);
    ways = ways.map((way) => ({ ...way, state: { ...(way.state as Table<Plain>), [key]: value } }));
  }
  return { ...now, ways, settled, pending: [...now.pending, { op, command, optional: false }] };
}

/** Moves the keys that are now settled out of the ways. */
function settle(spec: Spec, now: Monitored): Monitored {
  if (spec.touches === undefined) return now;
  let { ways, settled } = now;
  const used = new Set(now.pending.flatMap(({ command }) => spec.touches!(command)));
  for (const [key, value] of Object.entries(ways[0]!.state as Table<Plain>)) {
    if (used.has(key) || ways.some(({ state }) => getOwn(state as Table<Plain>, key) !== value)) continue;
    settled = withValue(settled, key, value);
    ways = ways.map((way) => {
      const { [key]: _, ...state } = way.state as Table<Plain>;
      return { ...way, state };
    });
  }
  return ways === now.ways ? now : { ...now, ways, settled };
}

function replied(spec: Spec, now: Monitored, { op, outcome, result }: Reply, seq: number): Monitored {
  const returns = now.pending.find((one) => one.op === op);
  if (returns === undefined) return now; // Not an operation on the data, or never invoked. The client's own property reports the latter.
  switch (outcome) {
    case 'ok':
      return explained(spec, now, returns, result, seq);
    case 'fail':
      return withdrawn(now, returns, result, seq);
    case 'unknown':
      return {
        ...now,
        pending: now.pending.map((one) => (one === returns ? { ...one, optional: true } : one)),
      };
  }
}

/** Handles a failed operation by discarding the ways in which it took effect. */
function withdrawn(now: Monitored, { op, command }: Pending, result: Plain, seq: number): Monitored {
  const ways = now.ways.filter(({ early }) => !early.has(op));
  if (ways.length === 0)
    return { ...now, wrong: { op, seq, command, result, refused: true, states: statesOf(now.ways) } };
  return { ...now, ways, pending: now.pending.filter((one) => one.op !== op) };
}

/** Handles a return. The operation must take effect by now, after any pending operations that it depends on. */
function explained(spec: Spec, now: Monitored, returns: Pending, result: Plain, seq: number): Monitored {
  const others = concerning(spec, returns, now.pending);
  const wanted = canonical(result);
  const [found, tried] = [new Ways(now.pending), new Ways(now.pending)];
  const queue: Way[] = [];
  const look = (way: Way): void => {
    if (tried.add(way)) queue.push(way);
  };
  for (const way of now.ways) {
    const early = way.early.get(returns.op);
    if (early === undefined) look(way);
    else if (canonical(early) === wanted) found.add({ ...way, early: without(way.early, returns.op) });
  }
  // Breadth first, so that ways with fewer early operations are found first.
  for (let i = 0; i < queue.length; i++) {
    if (queue.length + found.size > MOST_WAYS) return { ...now, lost: seq };
    const way = queue[i]!;
    const [state, answer] = spec.apply(way.state, returns.command);
    if (canonical(answer) === wanted)
      found.add({ state, early: way.early, order: { op: returns.op, before: way.order } });
    for (const other of others) {
      if (way.early.has(other.op)) continue;
      const next = taken(spec, way, other);
      // An optional operation that changes nothing is the same as one that never happened.
      if (!other.optional || next.state !== way.state) look(next);
    }
  }
  const ways = needed(spec, found.all(), others);
  if (ways.length === 0)
    return {
      ...now,
      wrong: { op: returns.op, seq, command: returns.command, result, refused: false, states: statesOf(queue) },
    };
  return { ...now, ways, pending: now.pending.filter((one) => one !== returns) };
}

/** Extends a way with this operation taking effect next. */
function taken(spec: Spec, { state, early, order }: Way, { op, command }: Pending): Way {
  const [next, answer] = spec.apply(state, command);
  return { state: next, early: new Map(early).set(op, answer), order: { op, before: order } };
}

/** Drops each way that another one reaches by applying pending operations later. */
function needed(spec: Spec, ways: readonly Way[], others: readonly Pending[]): readonly Way[] {
  if (ways.length === 1) return ways;
  const known = new Map(ways.map((way) => [identity(way), way]));
  for (const way of ways) {
    for (const other of others) {
      if (way.early.has(other.op)) continue;
      const later = identity(taken(spec, way, other));
      if (known.get(later) !== way) known.delete(later);
    }
  }
  return [...known.values()];
}

/** The pending operations that can affect this one, because they share keys with it directly or transitively. */
function concerning(spec: Spec, { op, command }: Pending, pending: readonly Pending[]): readonly Pending[] {
  const rest = pending.filter((one) => one.op !== op);
  if (spec.touches === undefined) return rest;
  const touched = new Set(spec.touches(command));
  const chosen = new Set<Pending>();
  for (let grows = true; grows;) {
    grows = false;
    for (const one of rest) {
      const keys = spec.touches(one.command);
      if (chosen.has(one) || !keys.some((key) => touched.has(key))) continue;
      chosen.add(one);
      for (const key of keys) touched.add(key);
      grows = true;
    }
  }
  return rest.filter((one) => chosen.has(one));
}

/** A set of ways in which none is dominated by another with fewer early operations. */
class Ways {
  size = 0;
  private readonly byState = new Map<string, Way[]>();
  private readonly optional: ReadonlySet<OpId>;

  constructor(pending: readonly Pending[]) {
    this.optional = new Set(pending.filter(({ optional }) => optional).map(({ op }) => op));
  }

  /** Returns false if the set already has a way that is at least as good. */
  add(way: Way): boolean {
    const text = canonical(way.state);
    const alike = this.byState.get(text) ?? [];
    if (alike.some((other) => this.coversWith(other.early, way.early))) return false;
    this.byState.set(text, [...alike, way]);
    this.size += 1;
    return true;
  }

  all(): readonly Way[] {
    return [...this.byState.values()].flat();
  }

  /** True if `less` agrees with `more` on all required operations, and uses no optional one that `more` does not. */
  private coversWith(less: Way['early'], more: Way['early']): boolean {
    for (const [op, result] of less)
      if (!more.has(op) || (!this.optional.has(op) && canonical(more.get(op)) !== canonical(result))) return false;
    for (const op of more.keys()) if (!less.has(op) && !this.optional.has(op)) return false;
    return true;
  }
}

function identity({ state, early }: Way): string {
  return [canonical(state), ...[...early].map(([op, result]) => `${op}:${canonical(result)}`).sort()].join();
}

function without(early: Way['early'], op: OpId): Way['early'] {
  const rest = new Map(early);
  rest.delete(op);
  return rest;
}

function statesOf(ways: readonly Way[]): readonly Plain[] {
  return [...new Map(ways.map(({ state }) => [canonical(state), state])).values()];
}
