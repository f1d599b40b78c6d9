/** What the lines of Raft's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import { entryText, termAt } from '#protocols/raft/node/log.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { Durable, Entry, Message, ServerState } from '#protocols/raft/node/state.ts';
import { committedAt, type RaftObserved } from '#protocols/raft/verify/observer.ts';
import { isPlaceholder } from '#protocols/raft/view/placeholder.ts';
import { tallyIn } from '#protocols/raft/view/tally.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';
import { isClientAnswer } from '#protocols/shared/client/node/wire.ts';

export type RaftScene = Scene<NoteParams, ServerState, Message, Durable>;
export type RaftLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

export function tallyOf(nodes: readonly NodeId[], { state: { config, env } }: RaftScene): Tally {
  return tallyIn(env, config, nodes);
}

/** Counts in the configuration that decided a commit. The leader may append the next one in the same event. */
export function commitTally(holders: readonly NodeId[], { moment, was, node, state }: RaftScene): Tally {
  let { config } = was.nodes[node]!.state!;
  for (const effect of moment.effects) {
    if (effect.type !== 'note') continue;
    if (effect.note === 'committed' || effect.note === 'committed-old-term') break;
    if (effect.note === 'config-in-force') config = effect.with as NoteParams['config-in-force'];
  }
  return tallyIn(state.env, config, holders);
}

/** Whether the server needs a majority of the old voters as well as one of the new. */
export const isJoint = (scene: RaftScene): boolean => tallyOf([], scene).old !== undefined;

/** The writes that the event has removed from the server's log, other than committed ones that a snapshot now covers. */
export function discardedWrites({ was, node, state: { log }, observed }: RaftScene): readonly string[] {
  const isDiscarded = ({ index, term }: Entry): boolean =>
    index >= log.base
      ? termAt(log, index) !== term
      : term > log.baseTerm || term !== (committedAt(observed as RaftObserved, index)?.term ?? term);
  return was.nodes[node]!.state!.log.entries.filter(
    (entry) => entry.kind === 'command' && isDiscarded(entry) && mutates(entry.command) && !isPlaceholder(entry),
  ).map((entry) => entryText(entry));
}

/** The receivers of the event's messages of one type. That of a relayed reply is its client. */
export function receiversOf({ moment }: RaftScene, type: Message['type']): readonly NodeId[] {
  return moment.effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === type
      ? [(isClientAnswer(effect.message) ? effect.message.client : null) ?? effect.to]
      : [],
  );
}
