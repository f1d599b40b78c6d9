/** Finds the notes that nodes have left. */
import type { NodeId } from '#model/protocol.ts';
import type { Scene } from '#model/story/story.ts';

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
