/** The messages between servers, and between a client and a server. */
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import type { ClientAnswer } from '#protocols/shared/client/node/wire.ts';
import type { RefusalCode } from '#protocols/shared/client/node/refusal-codes.ts';
import type { Blocked, Branch, Candidate, Entry, Log, Positions, Repair } from './state.ts';

export type ServerMessage =
  /** A replica asks to stream the log. It describes its own log, so that the primary can find where they diverge. */
  | {
      readonly type: 'Follow';
      readonly epoch: number;
      readonly attempt: number;
      readonly history: readonly Branch[];
      readonly base: number;
      readonly received: number;
      readonly applied: number;
      readonly repair: Repair | null;
    }
  /** The logs are equal up to `after`. The replica replaces the rest of its log with `entries`. */
  | {
      readonly type: 'CatchUp';
      readonly epoch: number;
      readonly attempt: number;
      readonly after: number;
      readonly entries: readonly Entry[];
      readonly bytes: number;
      /** The data at `after`, for a replica that keeps its extra writes and whose own log no longer goes back that far. */
      readonly base?: Log['base'];
    }
  /** A full copy, which replaces all the replica's data. */
  | {
      readonly type: 'Snapshot';
      readonly epoch: number;
      readonly attempt: number;
      readonly log: Log;
      readonly bytes: number;
    }
  | {
      readonly type: 'Reject';
      readonly epoch: number;
      readonly attempt: number;
      readonly why: Blocked | 'not-primary' | 'old-epoch';
      readonly primary: NodeId | null;
    }
  /** New entries, or a heartbeat if there are none. `base` is the start of the primary's log. */
  | {
      readonly type: 'Append';
      readonly epoch: number;
      readonly entries: readonly Entry[];
      readonly base: number;
      readonly majority: number;
    }
  | ({ readonly type: 'Ack'; readonly epoch: number } & Positions)
  /** The sender's view of the current epoch and its primary. */
  | { readonly type: 'Announce'; readonly epoch: number; readonly primary: NodeId | null }
  /** The primary's heartbeat to the monitor, and the response, which renews its lease. `sent` is the primary's clock. */
  | { readonly type: 'Ping'; readonly epoch: number; readonly sent: Millis }
  | { readonly type: 'Pong'; readonly epoch: number; readonly sent: Millis }
  | { readonly type: 'RequestVote'; readonly epoch: number; readonly dryRun: boolean }
  /** `epoch` is the voter's own. A vote that is not a dry run means that the voter now rejects all older primaries. */
  | { readonly type: 'Vote'; readonly epoch: number; readonly dryRun: boolean; readonly last: Candidate }
  | { readonly type: 'Promote'; readonly epoch: number }
  /** In a switchover, the primary has stepped down and asks a replica that has its whole log to replace it. */
  | { readonly type: 'Takeover'; readonly epoch: number }
  /** That replica asks the monitor for the next epoch. The monitor grants it with `Promote`. */
  | { readonly type: 'RequestEpoch'; readonly epoch: number };

/**
 * `direct` means that the client wants this very server, even if it is a replica. `seen` is the position that a read must
 * include (see `stampOf`), or the index that a WAIT is for.
 */
export interface Request {
  readonly type: 'ClientRequest';
  readonly client: NodeId;
  readonly session: null;
  readonly seq: number;
  readonly command: Plain;
  readonly seen: number;
  readonly direct: boolean;
}

type ClientMessage =
  | Request
  | Extract<ClientAnswer, { readonly type: 'ClientReply' }>
  /** A client asks who the primary is. A new primary also sends the reply to all clients without being asked. */
  | { readonly type: 'Hello' }
  | { readonly type: 'HelloReply'; readonly epoch: number; readonly primary: NodeId | null }
  /** A client asks a server for an `Announce`, and to be notified if that server is promoted. */
  | { readonly type: 'Watch' }
  /** The client cancels the wait for its current operation. */
  | { readonly type: 'Cancel' }
  /** An error that does not undo the write, so its outcome is unknown. */
  | { readonly type: 'WriteError'; readonly seq: number; readonly why: RefusalCode };

export type Message = ServerMessage | ClientMessage;
export type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;
