/** The state of the lock observer, and the description of a service that it needs. */
import type { FoundFailure } from '#model/cause.ts';
import type { Millis, NodeId, Params } from '#model/protocol.ts';
import type { LockChange } from '#protocols/shared/locks/node/claims.ts';
import type { ServiceTypes } from '#protocols/shared/locks/node/service.ts';
import type { BeliefSpan } from './beliefs.ts';
import type { Damage, DamageLog } from './damage.ts';
import type { Disturbance, DisturbanceKind } from './disturbances.ts';
import type { GrantRecord, Ledger } from './ledger.ts';
import type { Period } from './periods.ts';
import type { Cluster, LockMoment, LockWorld } from './records.ts';

export type LockProperty =
  | 'NoLostUpdate'
  | 'NoStaleWrite'
  | 'ResourceExclusive'
  | 'OneHolder'
  | 'BeliefInside'
  | 'LeaseInside'
  | 'StopsWhenLost'
  | 'TokensRise'
  | 'EndsRightly'
  | 'OneEntry'
  | 'Watched'
  | 'OneWake'
  | 'InLine'
  | 'HandedOn';

/** A property that failed after a disturbance under which it is not guaranteed. */
export interface Unpromised {
  readonly property: LockProperty;
  readonly params: Params;
  readonly at: Millis;
  readonly because: Disturbance;
}

export interface Counts {
  readonly grants: number;
  /** The number of times that a client began to think it held a lock while another client also did. */
  readonly overlaps: number;
  /** Writes that were made without a valid grant. */
  readonly staleAccepted: number;
  readonly staleRefused: number;
  /** The number of releases that notified at least one client, and the total number of notifications. */
  readonly releases: number;
  readonly wakeups: number;
  /** Messages between clients and lock servers, including keep-alives. */
  readonly messages: number;
  /** Cycles whose write was accepted. */
  readonly cycles: number;
  /** The latest time from one client's last use of a lock until a waiting client got it. */
  readonly handOver: Millis | null;
}

/** A start time for each client. */
export type Since = { readonly [client: NodeId]: Millis };

/** `O` is the state needed by the service's own properties. */
export interface LockObserved<O = unknown> {
  readonly cluster: Cluster;
  /** The true time, with which the stage tells whether a server's key has expired. Model checking leaves it at 0. */
  readonly now: Millis;
  readonly ledger: Ledger;
  /** The ledger before this moment, if the moment changed it. */
  readonly before: Ledger | null;
  readonly beliefs: readonly BeliefSpan[];
  /** The latest grant that expired early. Model checking never sets it, because time does not pass there. */
  readonly expiredEarly: string | null;
  /** For the chart: when clients were waiting, and when nodes were paused or down. */
  readonly periods: readonly Period[];
  /** For the chart: when clients were cut off from the lock service. */
  readonly cuts: readonly Period[];
  readonly disturbances: readonly Disturbance[];
  /** Null in model checking, where no time passes, so that no disturbance ever expires. */
  readonly damage: DamageLog | null;
  /** The first failure of each property that was not guaranteed. */
  readonly unpromised: readonly Unpromised[];
  /** Clients that are waiting for an unused lock although the servers and network are healthy. */
  readonly stalled: Since;
  /** Waiting clients that nothing will wake. */
  readonly unwatched: Since;
  /** When each client started its current lock request. */
  readonly asking: Since;
  readonly counts: Counts;
  readonly own: O;
  /** The observer's state for the service's log, if it has one. */
  readonly log: unknown;
}

/** A failure whose cause is being looked for. */
export type LockFailure<T extends ServiceTypes = ServiceTypes, O = unknown> = FoundFailure<
  LockObserved<O>,
  LockWorld<T>
>;

/** The disturbances whose absence a guarantee assumes. They may depend on the settings. */
export type Assumed = readonly DisturbanceKind[] | ((cluster: Cluster) => readonly DisturbanceKind[]);

export interface ServiceChecker<T extends ServiceTypes = ServiceTypes, O = unknown> {
  /** The properties that the service never guarantees, for example the order of waiters if it has no queue. */
  readonly without: readonly LockProperty[];
  /**
   * The disturbances after which this service does not guarantee a property, in addition to those that apply to every
   * service.
   */
  readonly assumes: { readonly [property in LockProperty]?: Assumed };
  /** Returns false if a disturbance of an assumed kind cannot have caused the failure. Defaults to `isWithinReach`. */
  canExplain?(disturbance: Disturbance, failure: LockFailure): boolean;
  /**
   * Returns false if the service's state shows that this damage left the grant intact, although it hit a lock server
   * while the grant was in force. Defaults to true.
   */
  harms?(damage: Damage, grant: GrantRecord, failure: LockFailure<T, O>): boolean;
  /**
   * Returns false if the node will not compare any reading of its wall clock from before this jump with a later one, or
   * if the jump can only make it more careful.
   */
  noticesJump?(node: NodeId, world: LockWorld<T>, cluster: Cluster, isForward: boolean): boolean;
  /** Whether a client decides by its own clock that another one's lease has expired. By default a server decides. */
  expiresAtClient?(cluster: Cluster): boolean;
  /** Returns whether the damage is still being done, as a promotion's is while there are two masters. */
  lasts?(damage: Damage, grant: GrantRecord, failure: LockFailure<T, O>): boolean;
  /**
   * The kinds of timers whose duration its properties depend on. Firing one early counts as a fast clock. Defaults to
   * all of its timers.
   */
  readonly timedBy?: readonly string[];
  /**
   * Returns the longest time from a holder's last message until a waiting client gets the lock, or Infinity if it never
   * does.
   */
  handOver(cluster: Cluster, observed: LockObserved<O>): Millis;
  /** Returns when the grant will expire without a renewal, in true time, or null if it currently has no deadline. */
  deadline(world: LockWorld<T>, grant: GrantRecord, observed: LockObserved<O>): Millis | null;
  /** Returns whether a watch, a message in flight or a timer will wake the waiting client. */
  willWake(world: LockWorld<T>, client: NodeId, observed: LockObserved<O>): boolean;
  /**
   * Returns false while the log is electing a leader, because the lock service gives no guarantee on how long that
   * takes. Defaults to true.
   */
  serves?(world: LockWorld<T>): boolean;
  /** Returns whether a grant has just expired earlier than the service guaranteed. */
  expiredEarly?(grant: GrantRecord, moment: LockMoment<T>, observed: LockObserved<O>): boolean;
  /** Returns changes that no single node can claim, for example those caused by a majority or by a lost disk. */
  changes?(moment: LockMoment<T>, was: LockWorld<T>, observed: LockObserved<O>): readonly LockChange[];
  /** Tracks the state for the service's own properties and panels. `observed` already contains this moment's ledger. */
  readonly observer?: {
    initial(cluster: Cluster): O;
    observe(observed: LockObserved<O>, moment: LockMoment<T>, was: LockWorld<T>): O;
    /** Removes the state that only the chart needs, so that model checking does not treat equal states as different. */
    forget?(own: O): O;
  };
}
