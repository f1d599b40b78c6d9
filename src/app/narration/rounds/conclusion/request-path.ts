/** Follows a client's request through redirects and forwarding, to say why no server accepted it. */
import type { DeadEnd } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import type { Moment, Packet } from '#model/world.ts';

interface Request {
  readonly type?: string;
  readonly client?: NodeId;
  readonly seq?: number;
  readonly command?: unknown;
  readonly request?: Request;
}

/** The operation whose request a packet carries, either from its client or forwarded by a server. */
export function requestIn({ message }: Pick<Packet, 'message'>): OpId | null {
  const { client, seq, command } = (message as Request | null)?.request ?? (message as Request | null) ?? {};
  return command === undefined ? null : `${client}.${seq}`;
}

/** Whether a packet carries the operation's request, or the handshake that has to precede it. */
function isSentFor({ op, client, invoked, returned }: Operation, packet: Packet): boolean {
  if ((packet.message as Request | null)?.type !== 'ConnectRequest') return requestIn(packet) === op;
  return packet.from === client && packet.seq >= invoked.seq && packet.seq < (returned?.seq ?? Infinity);
}

/** What stopped the last copy of the request, or null if the run does not show that. */
export function findDeadEnd(operation: Operation, moments: readonly Moment[]): DeadEnd | null {
  const { client, invoked } = operation;
  for (const { packet, losses, effects, world } of moments.slice(invoked.seq).toReversed()) {
    const lost = losses.find((loss) => isSentFor(operation, loss.packet));
    if (lost !== undefined) {
      const { from, to: server } = lost.packet;
      const { status } = world.nodes[server]!;
      if (status !== 'up') return { server, kind: status };
      if (!isLinkOpen(world, from, server)) return { server, kind: 'cut' };
      return { server, kind: lost.why === 'reset' ? 'reset' : 'dropped' };
    }
    if (packet === null || !isSentFor(operation, packet)) continue;
    const [response] = effects.flatMap((one) => (one.type === 'send' && one.to === client ? [one.message] : []));
    const { status, accepted } = (response ?? {}) as { readonly status?: string; readonly accepted?: boolean };
    if (accepted === false) return { server: packet.to, kind: 'busy' };
    return status === 'redirect' || status === 'busy' ? { server: packet.to, kind: status } : null;
  }
  return null;
}

/** A client gives up at its first timeout, instead of at its deadline, only if the servers could not detect a repeat. */
export function hasAvoidedRetry({ returned }: Operation, moments: readonly Moment[]): boolean {
  const effects = returned === null ? [] : moments[returned.seq]!.effects;
  return effects.some((effect) => effect.type === 'note' && effect.note === 'client-no-answer');
}
