/** What the lines of a lock's story read from an event. */
import type { NodeId, Plain } from '#model/protocol.ts';
import type { Scene, RoundTable } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import { conflict, type Mode } from '#protocols/shared/locks/node/commands.ts';
import type { CycleNotes, ResourceNotes } from '#protocols/shared/locks/node/notes.ts';

export type SharedNotes = CycleNotes & ResourceNotes;

/** `N` maps the service's own notes to their parameters. */
export type LockScene<N = unknown> = Scene<N & SharedNotes>;
export type LockLines<N = unknown> = RoundTable<N & SharedNotes>['lines'];

type At = Pick<Scene, 'world' | 'node' | 'scenario'>;

/** Null while the client is down. */
export function clientIn({ nodes }: World, client: NodeId): ClientState | null {
  return (nodes[client]?.state ?? null) as ClientState | null;
}

/** The other clients that think they hold the lock in a conflicting mode. */
export function rivalsOf({ world, scenario }: At, client: NodeId, lock: string, mode: Mode): readonly NodeId[] {
  return scenario.clients.filter((other) => {
    const belief = clientIn(world, other)?.beliefs[lock];
    return other !== client && belief !== undefined && !belief.doubt && conflict(mode, belief.attempt.mode);
  });
}

/**
 * Identifies a note within one operation of its client. A client that polls gets the same note again and again, which
 * is narrated only once per operation.
 */
export function oncePerOperation(params: { readonly [name: string]: Plain }, { world, node }: At): Plain {
  const client = (params['client'] ?? node) as NodeId;
  return [client, clientIn(world, client)?.operations ?? null, params];
}

/** Has each occurrence of a note narrated, although its parameters repeat. */
export function everyTime(_: unknown, { world }: At): Plain {
  return world.seq;
}

/** A line that is narrated once per operation. */
export function stepOfOperation(name: string) {
  return { name, weight: 'step', same: oncePerOperation } as const;
}

/** A line that is narrated whenever its note occurs. */
export function step(name: string) {
  return { name, weight: 'step', same: everyTime } as const;
}
