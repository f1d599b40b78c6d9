/**
 * What the tracer remembers about each open request. The records have no methods, so that a checkpoint can hold them. They
 * are classes because V8 moves an object literal to the old generation for good once its first objects have lived long, as
 * those of the requests that wait for the first elections do.
 */
import { LATENCY_PARTS, type LatencyPart } from '#model/load/latency-parts.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';

/** The index of each part in `Account.parts`. */
export const PART = Object.fromEntries(LATENCY_PARTS.map((part, index) => [part, index])) as {
  readonly [part in LatencyPart]: number;
};

/** The time of something that has not happened. */
export const NOT_YET = -1;

const NONE: readonly never[] = [];
const NO_TIMES: readonly Millis[] = LATENCY_PARTS.map(() => 0);

/** Divides the time from the start of a request until `at` among the parts. */
export class Account {
  at: Millis;
  readonly parts: Millis[];

  constructor(at: Millis, parts = NO_TIMES) {
    this.at = at;
    this.parts = parts.slice();
  }
}

/** A stay at a router. There are several if the balancer tries again. */
export class Visit extends Account {
  readonly router: NodeId;
  readonly tag: number;
  /** The router has been told that the key is locked, so the time until its next call is spent waiting for the lock. */
  isLocked = false;
  /** When the balancer passed the router's response on. */
  forwarded: Millis = NOT_YET;

  constructor({ at, parts }: Account, router: NodeId, tag: number) {
    super(at, parts);
    this.router = router;
    this.tag = tag;
  }
}

/** One delivery of a call to a storage node or the cache, with the time at which each of its stages ended. */
export class Leg {
  readonly node: NodeId;
  /** A node forgets its calls when it restarts. */
  readonly boots: number;
  readonly tag: number;
  readonly sent: Millis;
  readonly arrived: Millis;
  started: Millis = NOT_YET;
  served: Millis = NOT_YET;
  proposed: Millis = NOT_YET;
  applied: Millis = NOT_YET;
  answered: Millis = NOT_YET;
  /** How much of the time from `proposed` to `applied` was spent waiting for a disk, and mostly for whose. */
  fsync: Millis = 0;
  disk: NodeId;

  constructor(node: NodeId, boots: number, tag: number, sent: Millis, arrived: Millis) {
    this.node = this.disk = node;
    this.boots = boots;
    this.tag = tag;
    this.sent = sent;
    this.arrived = arrived;
  }
}

export class Path {
  readonly id: OpId;
  generation: number;
  readonly begun: Millis;
  /** The client's latest attempt that has reached the balancer, and where the request's time went until then. */
  attempt = 0;
  front: Account | null = null;
  visits: readonly Visit[] = NONE;
  legs: readonly Leg[] = NONE;
  /** `HoldUps` uses these three to name the node that delayed the request. */
  router: NodeId | null = null;
  timedOutAt: NodeId | null = null;
  disk: NodeId | null = null;

  constructor(id: OpId, generation: number, begun: Millis) {
    this.id = id;
    this.generation = generation;
    this.begun = begun;
  }
}

/** Gives the time until `until` to a part. Time that has been given away already stays where it is. */
export function charge(account: Account, part: number, until: Millis): void {
  if (until <= account.at) return;
  account.parts[part]! += until - account.at;
  account.at = until;
}

const SLOTS = 2_048;

/** Consecutive requests of one client get consecutive slots. */
function slotOf(id: OpId): number {
  let slot = 0;
  for (let at = 1; at < id.length; at++) slot = (slot * 10 + id.charCodeAt(at)) & (SLOTS - 1);
  return slot;
}

/**
 * The open requests. A checkpoint shares their paths, and a path is copied before its first change after that.
 *
 * Only those whose slot is taken go into a Map. A Map with this much turnover keeps replacing its table, and the old tables
 * keep ended requests alive through minor collections.
 */
export class Paths {
  private readonly slots = Array.from({ length: SLOTS }, (): Path | undefined => undefined);
  private readonly others = new Map<OpId, Path>();
  private generation = 0;

  constructor(saved: readonly Path[] = []) {
    for (const path of saved) {
      this.add(path);
      this.generation = Math.max(this.generation, path.generation + 1);
    }
  }

  private add(path: Path): void {
    const slot = slotOf(path.id);
    if (this.slots[slot] === undefined) this.slots[slot] = path;
    else this.others.set(path.id, path);
  }

  begin(id: OpId, begun: Millis): void {
    this.add(new Path(id, this.generation, begun));
  }

  /** Returns a path that may be changed, or undefined if the request is not open. */
  edit(id: OpId): Path | undefined {
    const inSlot = this.slots[slotOf(id)];
    const path = inSlot?.id === id ? inSlot : this.others.get(id);
    return path === undefined || path.generation === this.generation ? path : this.copy(path);
  }

  private copy(path: Path): Path {
    const copy = Object.assign(new Path(path.id, path.generation, path.begun), path);
    copy.generation = this.generation;
    copy.visits = path.visits.map((visit) =>
      Object.assign(new Visit(visit, visit.router, visit.tag), visit, { parts: visit.parts.slice() }),
    );
    copy.legs = path.legs.map((leg) =>
      Object.assign(new Leg(leg.node, leg.boots, leg.tag, leg.sent, leg.arrived), leg),
    );
    this.end(path.id);
    this.add(copy);
    return copy;
  }

  end(id: OpId): void {
    const slot = slotOf(id);
    if (this.slots[slot]?.id === id) this.slots[slot] = undefined;
    else this.others.delete(id);
  }

  all(): readonly Path[] {
    return [...this.slots.filter((path) => path !== undefined), ...this.others.values()];
  }

  save(): readonly Path[] {
    this.generation += 1;
    return this.all();
  }
}
