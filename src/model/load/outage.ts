/** The periods in which a system under load could not serve some or all of its requests. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

/** A run keeps this many of the outages that have ended, the longest ones. */
export const MOST_OUTAGES = 100;

/** The first five apply to all nodes of a part, and `mixed` means that they differ. The others are for shards. */
export type OutageCause =
  | 'crashed'
  | 'paused'
  | 'unreachable'
  | 'out-of-pool'
  | 'failing'
  | 'mixed'
  | 'no-majority'
  | 'split'
  | 'no-replica'
  | 'no-monitor'
  | 'leader-crashed'
  | 'leader-paused'
  | 'leader-cut-off'
  | 'no-leader';

/** A part that cannot serve in some state of the system. */
export interface Stoppage {
  readonly part: 'shard' | 'balancers' | 'routers' | 'servers' | 'clients';
  /** The shard, or the only node of another part. */
  readonly name: string | null;
  readonly nodes: readonly NodeId[];
  /** How many of the nodes are running. */
  readonly running: number;
  readonly cause: OutageCause;
  /** True if the shard's copies can still answer reads. */
  readonly isWritesOnly: boolean;
}

/** An outage that has ended has the cause that lasted longest. An ongoing one has its present cause, and `to` is now. */
export interface Outage extends Stoppage {
  readonly from: Millis;
  readonly to: Millis;
  readonly isOngoing: boolean;
}

export interface OpenOutage {
  readonly from: Millis;
  readonly present: Stoppage;
  readonly since: Millis;
  /** The longest of the phases before `since`, and whether any of them served reads. */
  readonly longest: { readonly stoppage: Stoppage; readonly length: Millis };
  readonly hasServedReads: boolean;
}

/** The outages up to some event. It is immutable, so a checkpoint can refer to it. */
export interface OutageLog {
  readonly ended: readonly Outage[];
  readonly open: readonly OpenOutage[];
}

export const NO_OUTAGES: OutageLog = { ended: [], open: [] };

export interface OutageWatch {
  /** Returns the same log if nothing has changed. */
  step(log: OutageLog, moment: Moment, was: World): OutageLog;
  /** The longest comes first. */
  list(log: OutageLog, now: Millis): readonly Outage[];
}

/** Nodes that crashed or were paused together, whether or not that caused an outage. */
export interface Stop {
  readonly nodes: readonly NodeId[];
  readonly how: 'crash' | 'pause';
  readonly length: Millis;
  readonly isOngoing: boolean;
}
