/** Chooses the servers for a chunk's parts. It runs inside the state machine, so all metadata servers choose alike. */
import type { Env, NodeId } from '#model/protocol.ts';
import { follows } from './notes.ts';
import { layoutOf, type Layout } from './settings.ts';
import type { ChunkEntry, Location, Metadata } from './state.ts';

export function countParts(copies: readonly { readonly part: number }[]): number {
  return new Set(copies.map(({ part }) => part)).size;
}

/** The number of these copies that are in the same rack as `server`. */
export function countInRack(copies: readonly Location[], server: NodeId, { rackOf }: Layout): number {
  return copies.filter((copy) => rackOf[copy.server] === rackOf[server]).length;
}

/** Adds copies to chunks. It numbers them and keeps count of each server's load. */
export class Placer {
  nextCopy: number;
  private readonly env: Env;
  private readonly layout: Layout;
  private readonly dead: readonly NodeId[];
  private readonly loads = new Map<NodeId, number>();

  constructor({ chunks, dead, nextCopy }: Metadata, env: Env) {
    this.nextCopy = nextCopy;
    this.env = env;
    this.layout = layoutOf(env.config);
    this.dead = dead;
    for (const { copies } of chunks) for (const { server } of copies) this.loads.set(server, this.load(server) + 1);
  }

  liveCopies({ copies }: ChunkEntry): readonly Location[] {
    return copies.filter(({ server }) => !this.dead.includes(server));
  }

  /** Gives every part a copy on a live server, as far as there are servers. */
  complete(chunk: ChunkEntry): ChunkEntry {
    for (let part = 0; part < this.layout.parts; part += 1) {
      const live = this.liveCopies(chunk);
      const server = live.some((copy) => copy.part === part) ? undefined : this.bestServer(chunk, live);
      if (server !== undefined) chunk = this.withCopy(chunk, part, server);
    }
    return chunk;
  }

  /** Evens out the racks after an outage. Each part that moves gets a second copy, and the first then becomes surplus. */
  spread(chunk: ChunkEntry): ChunkEntry {
    let live = this.liveCopies(chunk);
    if (!follows(this.env, 'rack-awareness') || countParts(live) < live.length) return chunk;
    const crowding = (server: NodeId): number => countInRack(live, server, this.layout);
    for (;;) {
      const [from] = live.toSorted((a, b) => crowding(b.server) - crowding(a.server));
      const to = this.bestServer(chunk, live);
      if (from === undefined || to === undefined || crowding(from.server) - crowding(to) < 2) return chunk;
      chunk = this.withCopy(chunk, from.part, to);
      live = live.with(live.indexOf(from), chunk.copies.at(-1)!);
    }
  }

  /** Prefers the rack with the fewest parts of this chunk, and then the server with the fewest copies of any chunk. */
  private bestServer({ copies }: ChunkEntry, live: readonly Location[]): NodeId | undefined {
    const { env, layout } = this;
    const taken = follows(env, 'one-part-per-server') ? copies.map(({ server }) => server) : [];
    const crowding = (server: NodeId): number =>
      follows(env, 'rack-awareness') ? countInRack(live, server, layout) : 0;
    return layout.chunkServers
      .filter((server) => !this.dead.includes(server) && !taken.includes(server))
      .map((server) => ({ server, inRack: crowding(server), load: this.load(server) }))
      .sort((a, b) => a.inRack - b.inRack || a.load - b.load)[0]?.server;
  }

  private withCopy(chunk: ChunkEntry, part: number, server: NodeId): ChunkEntry {
    this.loads.set(server, this.load(server) + 1);
    return { ...chunk, copies: [...chunk.copies, { id: this.nextCopy++, part, server }] };
  }

  private load(server: NodeId): number {
    return this.loads.get(server) ?? 0;
  }
}
