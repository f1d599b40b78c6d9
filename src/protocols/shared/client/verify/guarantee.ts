/** The consistency guarantee of a replicated key-value store. */
import type { Plain } from '#model/protocol.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';
import type { Packet, World } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { isKeyValue, mutates } from '#protocols/shared/client/node/key-value.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';

/**
 * Returns `promise`, or null if the scenario has initial disks, whose committed entries are not in the history. Local
 * reads, and leases with too much clock drift, still claim the guarantee, so that the checker shows them violating it.
 */
export function storeGuarantee({ disks }: Pick<Scenario, 'disks'>, promise: Guarantee): Guarantee | null {
  return Object.keys(disks).length > 0 ? null : promise;
}

/** Without a session, a second copy of a write is executed again, and a second redirect makes the client resend it. */
export function keysAtRiskOfRepeat({ message, to }: Packet, { nodes }: World): readonly string[] {
  const sent = message as ClientMessage;
  if (sent.type === 'ClientRequest') return sent.session === null ? keysWrittenBy(sent.command) : [];
  if (sent.type !== 'ClientReply' || sent.status === 'ok') return [];
  const client = nodes[sent.client ?? to]!.state as ClientState | null;
  return client?.session === null && client.current?.seq === sent.seq ? keysWrittenBy(client.current.command) : [];
}

function keysWrittenBy(command: Plain): readonly string[] {
  return isKeyValue(command) && mutates(command) ? [command.key] : [];
}
