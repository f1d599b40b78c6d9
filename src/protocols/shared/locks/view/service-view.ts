/** The interface through which a lock service extends the shared lock view. */
import type { Counter } from '#model/stage-view.ts';
import type { LockLine } from '#model/panels/lock-chart.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { LegendEntry, MessageView, NodeView } from '#model/view.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import type { LockMoment, LockRecord, LockWorld } from '#protocols/shared/locks/verify/records.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import type { LogMessage } from '#protocols/shared/locks/node/replicated.ts';
import type { ServiceTypes } from '#protocols/shared/locks/node/service.ts';
import type { Notation } from '#model/value-text.ts';

export interface MessageLook<M> {
  readonly label: (message: M) => string;
  /** Defaults to a message between a client and a server. Keep-alives count as heartbeats. */
  readonly kind?: MessageView['kind'] | ((message: M) => MessageView['kind']);
  readonly answer?: (message: M) => MessageView['answer'];
}

export type MessageLooks<M extends { readonly type: string }> = {
  readonly [T in Exclude<M, LogMessage>['type']]: MessageLook<Extract<M, { readonly type: T }>>;
};

/**
 * A client's watch for the end of the place or grant of client `on`. `at` is the server that stores the watch and loses
 * it in a crash. A watch may still be on its way there.
 */
export interface Watch {
  readonly lock: string;
  readonly client: NodeId;
  readonly on: NodeId;
  readonly at: NodeId;
}

/**
 * A row below the clients' bars, for example a key on one server, a lock-delay or a master's lease. All times are true
 * times.
 */
export interface ServiceRow {
  readonly node: NodeId | null;
  readonly label: string;
  readonly bars: readonly {
    readonly from: Millis;
    /** A time in the future is the currently scheduled end. Null means that the bar continues with no scheduled end. */
    readonly to: Millis | null;
    /**
     * lease: something is held. closed: the lock is unavailable. unknown: the state is uncertain. request: a request is
     * in flight.
     */
    readonly kind: 'lease' | 'closed' | 'unknown' | 'request' | LockLine['master'];
    /** The client whose colour the bar uses. */
    readonly client: NodeId | null;
    readonly label: string;
    /** A shorter label to use if the full one does not fit. */
    readonly short?: string;
    readonly text: string;
  }[];
  /** Ticks on the bars, in the colour of `node`. */
  readonly renewals?: readonly { readonly at: Millis; readonly text: string }[];
}

/** A client that holds a lock, or is queued for it, according to one server. */
export interface KnownHolder {
  readonly lock: string;
  /** Null if the lock belongs to a session that has ended in this server's copy. */
  readonly client: NodeId | null;
  readonly waits?: boolean;
}

export interface ServiceView<T extends ServiceTypes = ServiceTypes, O = unknown> {
  /**
   * Describes a server, whether it is up or down. Fields are appended to the log's, and everything else
   * replaces the log's values.
   */
  server(record: LockRecord<T>): Partial<NodeView>;
  /** What this server's own data says about the locks, for the stage. null if it has no data now. */
  holders(record: LockRecord<T>): readonly KnownHolder[] | null;
  /** Whether the server still stores a lock whose time is up by its own clock. */
  hasExpired?(record: LockRecord<T>, lock: string, observed: LockObserved<O>): boolean;
  /**
   * Describes the client library. `doing` replaces the phase, and everything else is appended to the shared client
   * view.
   */
  client(
    state: ClientState<T['library']>,
  ): Pick<NodeView, 'fields'> & Partial<Pick<NodeView, 'badges' | 'chip' | 'acts'>> & { readonly doing?: string };
  /** The quorum that a client is collecting, or with which it got its lock. */
  counter?(state: ClientState<T['library']>, observed: LockObserved<O>): Counter | null;
  readonly messages: MessageLooks<T['message']>;
  readonly notation?: Notation;
  /** A client needs a majority of the servers, although they have no shared log. */
  readonly needsMajority?: true;
  /** Names a place in the queue, for example `node 7`. `detail` is what orders the places, unless the name shows it. */
  place?(id: string): { readonly name: string; readonly detail?: string };
  watches?(world: LockWorld<T>, observed: LockObserved<O>): readonly Watch[];
  rows?(moment: LockMoment<T>, observed: LockObserved<O>): readonly ServiceRow[];
  /** Returns the lines to draw between the client's two bars. */
  keepAlives?(observed: LockObserved<O>, client: NodeId): readonly LockLine[];
  /** Returns the panels to show after the shared panels and before the logs. */
  panels?(moment: LockMoment<T>, observed: LockObserved<O>): readonly Panel[];
  /** Legend entries for the service's own marks, and for shared marks that it describes differently. */
  readonly legend?: readonly LegendEntry[];
}
