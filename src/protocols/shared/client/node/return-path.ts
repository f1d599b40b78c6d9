/** A reply returns through the server that forwarded the request, because the client may be able to reach only that one. */
import type { NodeId } from '#model/protocol.ts';
import type { ClientAnswer } from './wire.ts';

/** `via` is the sender of the request's latest copy, which is the client itself if no server forwarded it. */
export type ReturnPath = { readonly client: NodeId; readonly seq: number; readonly via: NodeId };

/** A request replaces the paths of its client's earlier ones, but a late copy does not replace that of a later one. */
export function withReturnPath(paths: readonly ReturnPath[], path: ReturnPath): readonly ReturnPath[] {
  return [...paths.filter(({ client, seq }) => client !== path.client || seq > path.seq), path];
}

/** Returns the next hop of a reply, and the message to send there. */
export function routeAnswer(
  paths: readonly ReturnPath[],
  client: NodeId,
  answer: ClientAnswer,
): [NodeId, ClientAnswer] {
  const seq = answer.type === 'ClientReply' ? answer.seq : 0;
  const via = paths.findLast((path) => path.client === client && path.seq >= seq)?.via ?? client;
  return [via, via === client ? answer : { ...answer, client }];
}
