/**
 * What the stage shows of a protocol: the words in and beside each node, and those on each message. It is written for
 * readers who are new to the protocol, and is loaded on demand (`ProtocolPlugin.stageView`).
 */
import type { Env, Fact, NodeId, Plain } from './protocol.ts';
import type { Tally } from './story/story.ts';
import type { Topics } from './view.ts';
import type { Moment, NodeRecord } from './world.ts';

/** A few words in a box, such as "x = 1". About 16 characters fit. */
export interface Label {
  readonly text: string;
  /** An index into the palette. Give equal values the same colour, so that readers can follow a value from node to node. */
  readonly colour?: number;
  /** A chunk's hash in hexadecimal. It gives the label that chunk's colour instead. */
  readonly digest?: string;
  /** Marks a message that a correct server would not have sent. */
  readonly isLie?: true;
  /** Leaves out the protocol's name for the message. */
  readonly hidesName?: true;
}

export interface ShownValue extends Label {
  /**
   * settled: the node treats it as final (tinted). pending: it may still change (dashed). plain: a status, not a value
   * (outlined). none: a placeholder such as "empty". wrong: the node is mistaken about it.
   */
  readonly state: 'settled' | 'pending' | 'plain' | 'none' | 'wrong';
  readonly icon?: 'lock' | 'yes' | 'no';
  /** Gives it the colour of this epoch instead of its node's. Null makes it grey. */
  readonly epoch?: number | null;
}

/** A quorum that a node is collecting. It is drawn with a pip per voter. */
export interface Counter extends Tally {
  /** What the node has received. The others may already have done more than it knows. */
  readonly unit: 'vote' | 'promise' | 'ack' | 'reply' | 'lock' | 'server';
  /** Nodes that do not count yet but are about to, such as a leader whose own copy is not synced. */
  readonly pending?: readonly NodeId[];
}

export interface NodeSummary {
  /** Replaces `NodeView.role`. Use '' if the role does not matter. */
  readonly role?: string;
  /** The tag at the bottom of a server, such as "voted yes". The default is its epoch, such as "term 2". */
  readonly detail?: string;
  /** The detail names the server's rack, which a stage with sites shows as a box instead. */
  readonly isDetailRack?: true;
  /** If there is not enough room, the first ones are left out. */
  readonly values: readonly ShownValue[];
  /** A line under the values, such as "waiting to retry". */
  readonly note?: string;
  /** Draws `NodeView.timer` as an arc. Set it only if that timer matters to the reader. */
  readonly showsTimer?: boolean;
  /** An index into the palette, or null for none. It replaces the epoch's colour for the node and its messages. */
  readonly colour?: number | null;
  /** Replaces `NodeView.epoch` as the colour of the node, but not of its messages. */
  readonly epoch?: number | null;
  /** Whether the server is filled, if it is not a leader with a crown. */
  readonly isInCharge?: boolean;
  readonly counter?: Counter;
  /** Its successor in a chain or ring. The link to it is always drawn. */
  readonly next?: NodeId | null;
  /** The servers of which this one needs a majority. The sides of a partition then say whether they have one. */
  readonly voters?: readonly NodeId[];
  /** How the transaction on the stage ended, if the server knows. The message diagram writes it on a participant's lane. */
  readonly outcome?: 'commit' | 'abort' | null;
}

export type DecisionFact = Extract<Fact, { readonly type: 'decides' }>;

/** A decision in the message diagram. `value` is the number of an entry or a slot, a zxid, or a value of Paxos. */
export type ShownDecision =
  | { readonly kind: 'commit' | 'abort' }
  | { readonly kind: 'entry' | 'slot' | 'zxid' | 'chosen' | 'learned'; readonly value: string };

export interface StageView<S = unknown, M = unknown, D = unknown, G = unknown> {
  /** A star has the first server above the others. Rows are for a service, its clients and a resource. The default is a circle. */
  readonly shape?: 'star' | 'rows' | 'chain';
  /** A chain has its servers in a row, and this one above them. */
  readonly hub?: NodeId | undefined;
  /** The main picture shows the servers' values, so the stage leaves them out. */
  readonly hasValuesInPicture?: true;
  /** Called for servers that are down, too. */
  server(record: NodeRecord<S, D>, id: NodeId, observed: G, topics?: Topics): NodeSummary;
  /**
   * A server's first note. Unlike `NodeSummary.note`, it can depend on the time, on other nodes and on what led here.
   * `recent` comes from `recentMoments`.
   */
  note?(id: NodeId, recent: readonly Moment<S, M, D>[], observed: G, topics?: Topics): string | undefined;
  /** For clients that keep more than their latest operation. */
  client?(record: NodeRecord<S, D>, id: NodeId, observed: G): NodeSummary;
  /**
   * The content of a message, which is shown under its name. null draws it as a dot. Heartbeats are always dots. The run
   * screen passes the scenario's settings, for messages whose meaning depends on them.
   */
  message(message: M, topics?: Topics, config?: Env['config']): Label | null;
  /** One label for messages of one type that travel together, such as "shards 2, 3". With null, each keeps its own. */
  batch?(messages: readonly M[]): Label | null;
  /**
   * What an event decided, for the message diagram. `fact` is null unless the event was the first to decide its slot.
   * `observed` and `before` are the observer's states after and before the event.
   */
  decision?(fact: DecisionFact | null, observed: G, before: G): ShownDecision | null;
  /** Draws lost connections as dots. Use it where every crash breaks many connections, whose labels would hide the cluster. */
  readonly hasQuietResets?: true;
  /** A client's pending operation, such as "write x = 1". null leaves it out. */
  request(command: Plain): Label | null;
  /** The same operation after it has succeeded, such as "wrote x = 1". */
  result(command: Plain, result: Plain): Label | null;
}

const RECENT_EVENTS = 300;

/** The moment at `seq`, followed by the ones just before it. The latest comes first. */
export function recentMoments(run: readonly Moment[], seq: number): readonly Moment[] {
  return run.slice(Math.max(0, seq - RECENT_EVENTS), seq + 1).toReversed();
}

/** The palette without steel, which is too close to teal on a small label. */
const VALUE_COLOURS = [2, 0, 1, 4, 5];

/** Consecutive numbers, and words that differ only in their last letter, get different colours. */
export function colourOfValue(value: string): number {
  const sum = /^\d+$/.test(value)
    ? Number(value.at(-1))
    : Array.from(value).reduce((total, letter) => total + letter.codePointAt(0)!, 0) + 2 * value.length;
  return VALUE_COLOURS[sum % VALUE_COLOURS.length]!;
}
