/** Follows a client's request through redirects and forwarding, to say why no server accepted it. */
import type { DeadEnd } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { getOwn } from '#base/own.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import { resultText } from '#model/result.ts';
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

/** Whether the client tried to open a connection between event `seq` and the end of its operation. */
function hasReconnected({ client, returned }: Operation, moments: readonly Moment[], seq: number): boolean {
  return moments
    .slice(seq, returned?.seq)
    .flatMap(({ node, effects }) => (node === client ? effects : []))
    .some((one) => one.type === 'send' && (one.message as Request | null)?.type === 'ConnectRequest');
}

/** What stopped the last copy of the request, or null if the run does not show that. */
export function findDeadEnd(operation: Operation, moments: readonly Moment[]): DeadEnd | null {
  const { op, client, invoked } = operation;
  for (const { packet, losses, effects, world } of moments.slice(invoked.seq).toReversed()) {
    const lost = losses.find((loss) => requestIn(loss.packet) === op);
    if (lost !== undefined) {
      const { from, to: server } = lost.packet;
      const { status } = world.nodes[server]!;
      if (status !== 'up') return { server, kind: status };
      if (!isLinkOpen(world, from, server)) return { server, kind: 'cut' };
      return { server, kind: lost.why === 'reset' ? 'reset' : 'dropped' };
    }
    if (packet === null || requestIn(packet) !== op) continue;
    const [response] = effects.flatMap((one) => (one.type === 'send' && one.to === client ? [one.message] : []));
    const { status } = (response ?? {}) as { readonly status?: string };
    if (status !== 'redirect' && status !== 'busy') return null;
    // A handshake carries no request, but it means that this server was not the last one to be asked.
    return { server: packet.to, kind: hasReconnected(operation, moments, world.seq) ? 'refused' : status };
  }
  return null;
}

/** Why a server refused the request, as a clause. */
export function findRefusal({ roundTable, plugin }: Voice, { command, returned }: Operation): string | undefined {
  if (returned?.outcome !== 'fail') return undefined;
  const refusal = getOwn(roundTable?.refusals ?? {}, resultText(returned.result));
  return typeof refusal === 'function' ? refusal(plugin.commands.print(command)) : refusal;
}

/** A client gives up at its first timeout, instead of at its deadline, only if the servers could not detect a repeat. */
export function hasAvoidedRetry({ returned }: Operation, moments: readonly Moment[]): boolean {
  const effects = returned === null ? [] : moments[returned.seq]!.effects;
  return effects.some((effect) => effect.type === 'note' && effect.note === 'client-no-answer');
}
