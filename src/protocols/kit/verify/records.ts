/**
 * What the observer sees of a server: its memory while it is up, and its disk. For protocols whose states and disks
 * belong to a server or a client, distinguished by `kind`. Properties and views read records through this.
 */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';

/** Distinguishes servers and clients. */
export type ServerOrClient = { readonly kind: 'server' | 'client' };
type Server<T> = Extract<T, { readonly kind: 'server' }>;

/** null: down, or a client. */
export function memoryOf<S extends ServerOrClient, D extends ServerOrClient>(
  record: NodeRecord<S, D> | undefined,
): Server<S> | null {
  return record?.state?.kind === 'server' ? (record.state as Server<S>) : null;
}

/** What a power failure would leave. null: nothing was ever forced, or a client. */
export function diskOf<S extends ServerOrClient, D extends ServerOrClient>(
  record: NodeRecord<S, D> | undefined,
): Server<D> | null {
  return record?.durable?.kind === 'server' ? (record.durable as Server<D>) : null;
}

/** What a restart would find: with the writes that are not forced yet. */
export function writtenOf<S extends ServerOrClient, D extends ServerOrClient>(
  record: NodeRecord<S, D> | undefined,
): Server<D> | null {
  const latest = record?.unsynced.at(-1);
  return latest?.kind === 'server' ? (latest as Server<D>) : diskOf(record);
}

/** Memory if it is up, else what a restart would find. */
export function latestOf<S extends ServerOrClient, D extends ServerOrClient>(
  record: NodeRecord<S, D> | undefined,
): Server<S> | Server<D> | null {
  return memoryOf(record) ?? writtenOf(record);
}

/** One server and what a moment made of it. */
export interface RecordChange<S, D> {
  readonly id: NodeId;
  readonly before: NodeRecord<S, D>;
  readonly after: NodeRecord<S, D>;
}

/** The latest answer of `recordChange`: most properties ask it of the same moment, one after the other. */
let latest: {
  readonly moment: object;
  readonly was: object;
  readonly change: RecordChange<never, never> | null;
} | null = null;

/** The server that this moment changed; null if it changed none. One moment never changes two. */
export function recordChange<S extends ServerOrClient, M, D extends ServerOrClient>(
  moment: Moment<S, M, D>,
  was: World<S, M, D>,
): RecordChange<S, D> | null {
  if (latest === null || latest.moment !== moment || latest.was !== was)
    latest = { moment, was, change: changeOf(moment, was) as RecordChange<never, never> | null };
  return latest.change as RecordChange<S, D> | null;
}

function changeOf<S extends ServerOrClient, M, D extends ServerOrClient>(
  { node, world }: Moment<S, M, D>,
  was: World<S, M, D>,
): RecordChange<S, D> | null {
  if (node === null) return null;
  const before = was.nodes[node];
  const after = world.nodes[node];
  if (before === undefined || after === undefined || before === after) return null;
  if (after.state?.kind === 'client' || after.durable?.kind === 'client') return null;
  return { id: node, before, after };
}
