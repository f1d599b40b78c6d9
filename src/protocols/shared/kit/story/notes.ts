/** Helpers for the lines of a story. */
import type { NodeId, Params } from '#model/protocol.ts';
import type { Line, Scene } from '#model/story/story.ts';

/** The parameters of all of the event's notes with this name. */
export function notesOf<N, S, M, D, K extends keyof N>({ moment }: Scene<N, S, M, D>, note: K): readonly N[K][] {
  return moment.effects.flatMap((one) => (one.type === 'note' && one.note === note ? [one.with as N[K]] : []));
}

/** The parameters of all notes with this name in these events, each with the node that made it. */
export function notesIn<P>(
  moments: readonly Scene['moment'][],
  note: string,
): readonly (P & { readonly by: NodeId })[] {
  return moments.flatMap(({ node, effects }) =>
    effects.flatMap((one) => (one.type === 'note' && one.note === note ? [{ ...(one.with as P), by: node! }] : [])),
  );
}

export function hasNote({ effects }: Scene['moment'], ...notes: readonly string[]): boolean {
  return effects.some((one) => one.type === 'note' && notes.includes(one.note));
}

/** A value for `Line.same`, for a note that is narrated again each time although its parameters repeat. */
export const everyTime = (_: unknown, { world }: Pick<Scene, 'world'>): number => world.seq;

/** A step that is narrated by the title of its note, each time that it happens. */
export function titled(name: string): Line<unknown, Pick<Scene, 'world'>> {
  return { name, weight: 'step', same: everyTime };
}

/** A refusal, which is narrated with the reason from its note. */
export function explained(name: string): Line<unknown, Pick<Scene, 'world'>> {
  return { ...titled(name), givesReason: true };
}

/** The same for a request that the client repeats, so that it is narrated only once. */
export function explainedOnce(name: string): Line<Params, Pick<Scene, 'node'>> {
  return { name, weight: 'step', givesReason: true, same: (params, { node }) => [node, params] };
}
