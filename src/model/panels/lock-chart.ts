/** The data of the lock panel: lanes with their bars, lines and marks, and the entries of a queue. */
import type { Millis, NodeId } from '#model/protocol.ts';

/** Violet is left for the master of the lock service. */
const CLIENT_COLOURS = [0, 1, 4, 3, 5];

/** The palette index of a client, from its position among all clients. */
export function clientColour(position: number): number {
  return CLIENT_COLOURS[position % CLIENT_COLOURS.length]!;
}

export interface LockLane {
  readonly node: NodeId | null;
  /** A row with `lines` is drawn between the service's bars and the client's. */
  readonly rows: readonly {
    label: string;
    bars: readonly LockBar[];
    marks: readonly LockMark[];
    lines?: readonly LockLine[];
  }[];
  /** The periods in which the node is paused or down, drawn behind all its rows. */
  readonly outages: readonly LockBar[];
  /** The properties that have failed for this lane's client. */
  readonly failed?: readonly string[];
}

interface LockItem {
  /** The index of the client that it belongs to, which determines its colour. */
  readonly client: number | null;
  readonly label: string;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}

type ClientBar =
  | 'granted'
  | 'believed'
  | 'doubt'
  | 'stale'
  | 'margin'
  | 'waiting'
  | 'paused'
  | 'down'
  | 'cut'
  | 'clock';

/**
 * `stale`: the client thinks it holds the lock, but the service does not. `margin`: the time between the client's
 * expiry and the service's. `closed`: no client may take the lock. `clock`: the node's clock is wrong.
 */
export interface LockBar extends LockItem {
  readonly kind: ClientBar | 'conflict' | 'closed' | 'request' | LockLine['master'];
  readonly from: Millis;
  /** Null while the bar is still open. `until` is then its currently scheduled end, if any. */
  readonly to: Millis | null;
  readonly until?: Millis | null;
  /** A shorter label for when space is tight. */
  readonly short?: string;
}

/**
 * A KeepAlive goes up from the client to the master, and a reply comes down. Unanswered and undelivered lines stop
 * halfway.
 */
export interface LockLine {
  readonly kind: 'keep-alive' | 'reply' | 'unanswered' | 'undelivered';
  readonly from: Millis;
  /** Null while it is in progress. */
  readonly to: Millis | null;
  /** The master's epoch, which determines the colour. */
  readonly master: 'latest-master' | 'earlier-master';
  readonly text: string;
}

/** A `harmful` write was accepted and overwrote another update. */
export interface LockMark extends LockItem {
  readonly kind: 'renewed' | 'accepted' | 'refused' | 'harmful';
  readonly at: Millis;
  /** A shorter label for when space is tight. */
  readonly short?: string;
  /** What became of a refused or harmful access, such as "overwrote c2". */
  readonly verdict?: string;
}

export interface QueuePlace extends LockItem {
  /** The name of its node or key, or else of its client. */
  readonly title: string;
  readonly holds: boolean;
  readonly state: string;
  /** The indices of the entries that it watches. */
  readonly watches: readonly number[];
}
