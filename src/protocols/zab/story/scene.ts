/** What the lines of ZAB's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { isQuorum, quorumSize, votersOf } from '#protocols/zab/node/settings.ts';
import type { Durable, Message, ServerState } from '#protocols/zab/node/state.ts';
import type { ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';

export type ZabScene = Scene<NoteParams, ServerState, Message, Durable>;
export type ZabLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

export const notesIn = <K extends keyof NoteParams>(scene: ZabScene, note: K): readonly NoteParams[K][] =>
  notesOf(scene, note);

/** Observers are left out, because they are not part of a quorum. */
export function tallyOf(nodes: readonly NodeId[], { state: { env } }: ZabScene): Tally {
  const voters = votersOf(env);
  return { nodes: nodes.filter((node) => voters.includes(node)), need: quorumSize(env), of: voters.length };
}

export function reachesQuorum({ world, node, state: { env } }: ZabScene): boolean {
  return isQuorum(env, contactsOf(world, node, env.servers));
}

/** The line for a leader's count. It is told only if it cannot become a quorum, because otherwise the result follows. */
export function shortCount<P>(strings: ZabStoryStrings, name: string, counted: (params: P) => readonly NodeId[]) {
  return {
    name,
    weight: 'detail',
    same: (_: P, { state }: ZabScene) => state.acceptedEpoch,
    skip: (params: P, scene: ZabScene) => reachesQuorum(scene) || isQuorum(scene.state.env, counted(params)),
    say(params: P, scene: ZabScene): string {
      const { nodes, need } = tallyOf(counted(params), scene);
      return strings.fallsShort(scene.node, nodes.length, need);
    },
    quorum: (params: P, scene: ZabScene) => tallyOf(counted(params), scene),
  } as const;
}
