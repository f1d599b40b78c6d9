/** What the lines of the ring's story read from an event. */
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { routesOf, type Routes } from '#protocols/ring/node/routes.ts';
import { numberSetting, quorumOf } from '#protocols/ring/node/settings.ts';
import type { Durable, Message, Request, ServerState } from '#protocols/ring/node/state.ts';
import { answerOf, type Item } from '#protocols/shared/conflicts/node/items.ts';

export type RingScene = Scene<NoteParams, ServerState, Message, Durable>;
export type RingLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

/** The routes according to the node's own ring. */
export function routesAt({ state: { env, disk } }: RingScene): Routes {
  return routesOf(env, disk.ring);
}

export function messageOf({ moment }: RingScene): Message | undefined {
  return moment.packet?.message;
}

/** The coordinator's record of an operation after the event, or before it if the event closed it. */
export function requestOf({ state, was, node }: RingScene, op: OpId): Request | undefined {
  return state.requests[op] ?? was.nodes[node]!.state?.requests[op];
}

/** The servers that a new operation goes to: its `targets`, and any suspected replica for which no server stands in. */
export function askedBy(scene: RingScene, op: OpId, targets: readonly NodeId[]): readonly NodeId[] {
  return [...new Set([...targets, ...Object.keys(requestOf(scene, op)?.asked ?? {})])];
}

export const clientOf = (op: OpId): NodeId => op.slice(0, op.lastIndexOf('.'));

/** An item's values. The list is empty if the key is deleted. */
export function valuesOf(item: Item | null | undefined): readonly string[] {
  return [answerOf(item ?? null) ?? []].flat();
}

/** While a server joins or stands in, more than N servers may respond. */
export function tallyOf(nodes: readonly NodeId[], kind: Request['kind'], { state: { env } }: RingScene): Tally {
  return { nodes, need: quorumOf(env, kind), of: Math.max(numberSetting(env, 'copies'), nodes.length) };
}
