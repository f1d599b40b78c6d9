/** What the lines of two-phase commit's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import { isInFlight } from '#protocols/shared/kit/story/in-flight.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { ruleOn } from '#protocols/two-phase/node/rules.ts';
import { NEW_DISK } from '#protocols/two-phase/node/state.ts';
import type { Durable, Message, Nodes, ServerDurable, ServerState } from '#protocols/two-phase/node/state.ts';

export type CommitScene = Scene<NoteParams, ServerState, Message, Durable>;
export type CommitLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

/** What a server would find on its disk if it restarted now. */
export function diskOf({ nodes }: World, node: NodeId): ServerDurable {
  const { unsynced, durable } = nodes[node]!;
  return (unsynced.at(-1) ?? durable ?? NEW_DISK) as ServerDurable;
}

/** Every participant must agree, unless that rule is off. */
export function unanimity(nodes: Nodes, participants: Nodes, { state }: CommitScene): Tally | undefined {
  return ruleOn(state.env, 'unanimous') ? { nodes, need: participants.length, of: participants.length } : undefined;
}

export function isStillTalking(tid: TransactionId, { world }: CommitScene): boolean {
  return isInFlight<Message>(world, (message) => 'tid' in message && message.tid === tid);
}
