/** The state of one copy of a shard, and its turn. */
import type { Draft, Effect, Env, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { lacks } from './corrections.ts';
import type { LogDisk } from './logs.ts';
import type { NoEffect, StoreClaims, StoreNotes } from './notes.ts';
import { storeConfig } from './settings.ts';
import type { Call, Message, Outcome, Reply } from './wire.ts';

export type Waiting = { readonly from: NodeId; readonly call: Call };

export interface Replica {
  readonly env: Env;
  readonly shard: number;
  /** The state of the log's member, which is opaque. */
  readonly log: unknown;
  /** Null unless this node is the leader and ready to serve. */
  readonly tenure: { readonly name: string; readonly epoch: number; readonly since: Millis } | null;
  readonly batches: number;
  /** The calls for the next batch. */
  readonly waiting: readonly Waiting[];
  /** True if that batch is due, but must wait for room in the window or for the end of a transfer. */
  readonly isOverdue: boolean;
  readonly proposed: readonly { readonly name: string; readonly calls: readonly Waiting[] }[];
  /** The reads that wait for a majority to acknowledge a round of heartbeats, oldest first. */
  readonly reads: readonly (Waiting & { readonly round: number })[];
  /** The operator's command, while the leadership is being transferred. */
  readonly transfer: string | null;
}

/** Listing the fields is faster than a spread. */
function draftOf({
  env,
  shard,
  log,
  tenure,
  batches,
  waiting,
  isOverdue,
  proposed,
  reads,
  transfer,
}: Replica): Draft<Replica> {
  return { env, shard, log, tenure, batches, waiting, isOverdue, proposed, reads, transfer };
}

export class ReplicaTurn extends NamedTurn<Replica, Message, LogDisk, StoreNotes, string, StoreClaims> {
  constructor(state: Replica, clock: Millis) {
    super(state, clock, draftOf(state));
  }

  perform(effect: Effect<unknown, LogDisk>): void {
    if (effect.type === 'send') this.send(effect.to, { type: 'Log', message: effect.message });
    else this.add(effect);
  }

  /** A measured run keeps no notes, so this is also a claim. */
  reportNoEffect(text: string, reason: NoEffect): void {
    const params = { text, reason };
    this.note('command-without-effect', params);
    this.claim('command-ignored', { note: 'command-without-effect', params });
  }
}

/** A router handles a whole message in one step, which must stay within `LIMITS.effects`. */
const ROUTER_EFFECTS = 900;

/** A reply causes up to three effects at its router, and two more for each chunk of a file. */
function repliesPerMessage(env: Env): number {
  if (lacks(env, 'bounded-replies')) return Infinity;
  const { deduplication, chunksPerFile } = storeConfig(env);
  return Math.floor(ROUTER_EFFECTS / (3 + (deduplication ? 2 * chunksPerFile : 0)));
}

/** Sends one message per router, unless there are too many replies for one. */
export function reply(turn: ReplicaTurn, calls: readonly Waiting[], outcomeAt: (index: number) => Outcome): void {
  const messages: { readonly to: NodeId; readonly replies: Reply[] }[] = [];
  const most = repliesPerMessage(turn.state.env);
  calls.forEach(({ from, call: { id, tag } }, index) => {
    const one = { id, tag, outcome: outcomeAt(index) };
    const message = messages.find(({ to, replies }) => to === from && replies.length < most);
    if (message === undefined) messages.push({ to: from, replies: [one] });
    else message.replies.push(one);
  });
  for (const { to, replies } of messages) turn.send(to, { type: 'Replies', replies });
}
