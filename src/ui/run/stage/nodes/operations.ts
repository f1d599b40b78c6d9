/**
 * Finds a client's pending operation, or else its last completed one. It reads the history, so it works for every
 * protocol.
 */
import { isWorkload, parseIfValid } from '#app/plugins/command-kinds.ts';
import type { Branch } from '#app/run/branch.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { CommandLanguage } from '#model/spec.ts';
import type { World } from '#model/world.ts';

type Items<S> = S extends { readonly chunks: readonly (readonly (infer T)[])[] } ? T : never;
export type Operation = Items<Branch['histories'][number]['operations']>;

/** Returns null if the client has not sent a request yet. */
export function latestOperation(history: Branch['histories'][number], client: NodeId): Operation | null {
  const { chunks } = history.operations;
  for (let chunk = chunks.length - 1; chunk >= 0; chunk--) {
    const operation = chunks[chunk]!.findLast((candidate) => candidate.client === client);
    if (operation !== undefined) return operation;
  }
  return null;
}

/** The commands, from the user or the plan, that a client will get once there is a leader. They are not in the history yet. */
export function postponedCommands({ postponed }: World, client: NodeId, commands: CommandLanguage): readonly Plain[] {
  return (postponed?.requests ?? [])
    .map((one) => (one.type === 'request' && one.node === client ? parseIfValid(commands, one.command) : null))
    .filter((command) => command !== null && !isWorkload(command));
}

/** How many events are searched for a client's last message. */
const LOOK_BACK = 400;

/** The server to which a client last sent a message. It is null if there were several, or if that was long ago. */
export function lastContact({ moments }: Branch, cursor: number, client: NodeId): NodeId | null {
  for (let seq = cursor; seq > Math.max(0, cursor - LOOK_BACK); seq--) {
    const { node, effects } = moments[seq]!;
    const receivers = node === client ? effects.flatMap((effect) => (effect.type === 'send' ? [effect.to] : [])) : [];
    if (receivers.length > 0) return receivers.length === 1 ? receivers[0]! : null;
  }
  return null;
}
