/** What the lines of Raft's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story.ts';
import { majority } from '#protocols/raft/node/configuration.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/raft/node/state.ts';

export type RaftScene = Scene<NoteParams, ServerState, Message, Durable>;
export type RaftLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

/** A joint configuration needs two majorities, which one count cannot show. */
export function tallyOf(nodes: readonly NodeId[], { state: { config, env } }: RaftScene): Tally | undefined {
  const { voters, old } = config;
  if (old !== null) return undefined;
  return {
    nodes: nodes.filter((node) => voters.includes(node)),
    need: majority(env, voters.length),
    of: voters.length,
  };
}

/** The receivers of the event's messages of one type. */
export function receiversOf({ moment }: RaftScene, type: Message['type']): readonly NodeId[] {
  return moment.effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === type ? [effect.to] : [],
  );
}
