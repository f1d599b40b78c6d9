/** What the lines of Multi-Paxos's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import { membersAt } from '#protocols/multi-paxos/node/configuration.ts';
import type { NoteParams } from '#protocols/multi-paxos/node/notes.ts';
import { ruleOn } from '#protocols/multi-paxos/node/rules.ts';
import { inSlot, lastSlot } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, ServerState } from '#protocols/multi-paxos/node/state.ts';
import { valueKey, valueText } from '#protocols/multi-paxos/node/value-text.ts';
import { recordAt, type PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';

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

export const adoptsHighest = ({ state }: LogScene): boolean => ruleOn(state.env, 'adopt-highest');

/** The writes that the server had accepted in slots for which it now accepts, learns or installs another value. */
export function discardedWrites({ was, node, state, observed }: LogScene): readonly string[] {
  const { accepted, decided, commitUpTo } = was.nodes[node]!.state!;
  const writes: string[] = [];
  for (let slot = commitUpTo + 1; slot <= lastSlot(accepted); slot++) {
    const own = inSlot(accepted, slot)?.value;
    if (own?.kind !== 'command' || !mutates(own.command) || inSlot(decided, slot) !== null) continue;
    const now = inSlot(state.decided, slot) ?? inSlot(state.accepted, slot)?.value;
    const key = now === undefined ? recordAt(observed as PaxosObserved, slot).learned?.key : valueKey(now);
    if (key !== undefined && key !== valueKey(own)) writes.push(valueText(own));
  }
  return writes;
}
