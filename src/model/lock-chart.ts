/** What the panel of locks draws: lanes with their bars, lines and marks, and the places of a queue. */
import type { Millis, NodeId } from './protocol.ts';

export interface LockLane {
  readonly node: NodeId | null;
  /** One with `lines` stands between the service's bars and the client's. */
  readonly rows: readonly {
    label: string;
    bars: readonly LockBar[];
    marks: readonly LockMark[];
    lines?: readonly LockLine[];
  }[];
  /** Behind all its rows: the node is paused or down. */
  readonly outages: readonly LockBar[];
}

interface LockItem {
  /** Whose it is, by the client's place among all from 0: it gives the colour. */
  readonly client: number | null;
  readonly label: string;
  /** In full, for the tooltip and the screen reader. */
  readonly text: string;
}

type ClientBar = 'granted' | 'believed' | 'doubt' | 'stale' | 'margin' | 'waiting' | 'paused' | 'down';

/** stale: believed and not granted; margin: from the client's end to the service's; closed: nobody may have the lock. */
export interface LockBar extends LockItem {
  readonly kind: ClientBar | 'conflict' | 'closed' | 'request' | LockLine['master'];
  readonly from: Millis;
  /** null: it goes on, and `until` is the end that is set now, if there is one. */
  readonly to: Millis | null;
  readonly until?: Millis | null;
  /** Where the label finds no room. */
  readonly short?: string;
}

/** A KeepAlive rises from the client to the master, and a reply comes down. The last two kinds end halfway. */
export interface LockLine {
  readonly kind: 'keep-alive' | 'reply' | 'unanswered' | 'undelivered';
  readonly from: Millis;
  /** null: it goes on. */
  readonly to: Millis | null;
  /** Of which epoch it is: that gives the colour. */
  readonly master: 'latest-master' | 'earlier-master';
  readonly text: string;
}

/** harmful: accepted, and it has erased an update. */
export interface LockMark extends LockItem {
  readonly kind: 'renewed' | 'accepted' | 'refused' | 'harmful';
  readonly at: Millis;
}

export interface QueuePlace extends LockItem {
  readonly node: NodeId;
  readonly holds: boolean;
  readonly state: string;
  /** The places that it watches, by their index. */
  readonly watches: readonly number[];
}
