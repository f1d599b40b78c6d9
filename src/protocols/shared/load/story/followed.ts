/**
 * Chooses the requests that a story follows from beginning to end: those that the user typed, and each client's first
 * few. Telling every request of a generated load would take thousands of rounds.
 */
import { valueAt } from '#base/sorted-map.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Line, Scene } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';

/** Enough to show a rotation over three servers. */
const FIRST_REQUESTS = 3;
const GENERATED_URI = /^\/k\d+$/;

export interface Followed {
  readonly client: NodeId;
  readonly method: 'GET' | 'POST';
  readonly uri: string;
}

type Worlds = Pick<Scene, 'was' | 'world'>;

function followedIn({ nodes }: World, client: NodeId, number: number): Followed | null {
  const state = nodes[client]?.state as GeneratorState | null | undefined;
  const request = state?.kind === 'client' ? valueAt(state.open, number)?.request : undefined;
  if (request === undefined) return null;
  const isIdle = state!.schedule.loop === 'open' && state!.nextArrival === null && state!.open.size <= FIRST_REQUESTS;
  const { method, uri } = request;
  return number <= FIRST_REQUESTS || isIdle || !GENERATED_URI.test(uri) ? { client, method, uri } : null;
}

/** Returns null if the request is not followed, or its client has stopped waiting for it. */
export function followed(id: OpId, { was, world }: Worlds): Followed | null {
  const dot = id.lastIndexOf('.');
  const [client, number] = [id.slice(0, dot), Number(id.slice(dot + 1))];
  const before = world.nodes[client] === was.nodes[client] ? null : followedIn(was, client, number);
  return before ?? followedIn(world, client, number);
}

/** Builds a table entry that tells a note only for followed requests. `otherwise` is the line for all others. */
export function ifFollowed<P extends { readonly id: OpId }, E extends Worlds>(
  line: (request: Followed, params: P, scene: E) => Line<P, E> | null,
  otherwise: Line<P, E> | null = null,
): (params: P, scene: E) => Line<P, E> | null {
  return (params, scene) => {
    const request = followed(params.id, scene);
    return request === null ? otherwise : line(request, params, scene);
  };
}
