/** The answers to Why? that do not come from a protocol's notes. */
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

const en = {
  nothingYet: 'There is nothing to explain yet. The reason for each step appears here as you go on.',
  began: (client: NodeId, at: Millis) => `${client} began this operation at ${at} ms.`,
  responded: (server: NodeId, at: Millis) => `The response from ${server} arrived at ${at} ms.`,
  stoppedWaiting: (client: NodeId, at: Millis) => `At ${at} ms, ${client} stopped waiting for a response.`,
  requires: (statement: string) => `The property says: ${statement}`,
  retries: 'A client cannot tell a slow server from one that is down, so it sends the request again after a timeout.',
  known: 'A client cannot see the servers’ state, so it learns the outcome only when a response arrives.',
  unknown: 'To a client, a lost request looks the same as a lost response or an operation that is still in progress.',
};

export const answerStrings = defineStrings('why-answers', en);
