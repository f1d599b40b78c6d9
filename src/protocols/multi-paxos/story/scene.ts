/** What the lines of Multi-Paxos's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story.ts';
import { membersAt } from '#protocols/multi-paxos/node/configuration.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import { ruleOn } from '#protocols/multi-paxos/node/rules.ts';
import type { Durable, Message, ServerState } from '#protocols/multi-paxos/node/state.ts';

export type LogScene = Scene<NoteParams, ServerState, Message, Durable>;
export type LogLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

/** Counts those of the nodes that are members in the slot. */
export function tallyOf(
  nodes: readonly NodeId[],
  slot: number,
  { state: { configs, env } }: LogScene,
): Tally | undefined {
  if (!ruleOn(env, 'majority-quorum')) return undefined;
  const members = membersAt(configs, slot);
  return {
    nodes: nodes.filter((node) => members.includes(node)),
    need: Math.floor(members.length / 2) + 1,
    of: members.length,
  };
}

/** The parameters of every note of this name, because one event can handle several slots. */
export function notesOf<K extends keyof NoteParams>({ moment }: LogScene, note: K): readonly NoteParams[K][] {
  return moment.effects.flatMap((one) => (one.type === 'note' && one.note === note ? [one.with as NoteParams[K]] : []));
}
