/** Helpers for the lines of a story. */
import type { Params } from '#model/protocol.ts';
import type { Line, Scene } from '#model/story/story.ts';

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
