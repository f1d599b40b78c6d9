/**
 * The messages between clients and servers (Raft dissertation, figures 6.1 and 6.2). All replicated logs use them, so
 * one client implementation works for all.
 */
import type { NodeId, Plain } from '#model/protocol.ts';
import type { AbortCode, RefusalCode } from './refusal-codes.ts';

/**
 * A message from a client to a server. `client` identifies who gets the reply, because a server may forward the
 * request.
 */
export type ClientCall =
  /** Opens a session, so that a command that is sent twice is executed once. */
  | { readonly type: 'RegisterClient'; readonly client: NodeId }
  /**
   * `seq` is the operation's sequence number (3 for `c1.3`) and is the same in every attempt. `session` is null when
   * sessions are off. `seen` is the highest stamp that the client has received.
   */
  | {
      readonly type: 'ClientRequest';
      readonly client: NodeId;
      readonly session: number | null;
      readonly seq: number;
      readonly command: Plain;
      readonly seen?: number;
    };

/** The outcome of a request. */
export type Reply =
  /**
   * `stamp` says how much the server had executed. It is used when clients can switch between servers that have made
   * different progress.
   */
  | { readonly status: 'ok'; readonly result: Plain; readonly stamp?: number }
  /** Not executed. The client should try `leader`, or any other server if that is null. */
  | { readonly status: 'redirect'; readonly leader: NodeId | null }
  /**
   * Not executed, because the servers no longer know the session (`expired`) or the client should retry later (`busy`).
   */
  | { readonly status: 'expired' | 'busy' }
  /** The command will never be executed. `why` is an id, not display text. */
  | { readonly status: 'refused'; readonly why: RefusalCode | AbortCode };

/**
 * A message from a server to a client. A reply to RegisterClient has `seq` 0. `client` is present only on the way to a
 * server that will relay the message.
 */
export type ClientAnswer = { readonly client?: NodeId } & (
  | { readonly type: 'ClientRegistered'; readonly session: number }
  | ({ readonly type: 'ClientReply'; readonly seq: number } & Reply)
);

export type ClientMessage = ClientCall | ClientAnswer;

type Typed = { readonly type: string };

export function isClientCall(message: Typed): message is ClientCall {
  return message.type === 'ClientRequest' || message.type === 'RegisterClient';
}

export function isClientAnswer(message: Typed): message is ClientAnswer {
  return message.type === 'ClientReply' || message.type === 'ClientRegistered';
}
