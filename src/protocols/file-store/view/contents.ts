/** What the pictures show of the files and the disks. It comes from the same inspection as the properties. */
import type { ShownChunk } from '#model/panels/chunks-panel.ts';
import type { NodeId } from '#model/protocol.ts';
import { shortHash } from '#protocols/file-store/node/content.ts';
import type { Upload } from '#protocols/file-store/node/state.ts';
import { copiesOn, inspectFiles, isUsable, type FileWorld } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';

export interface CopyOnServer {
  readonly hash: string;
  readonly part: number;
  readonly state: Exclude<ShownChunk['state'], 'shared'>;
}

/** Two characters of the hash are enough to tell a few chunks apart. The rest of the lab shows four. */
export function chunkLabel(hash: string, all: readonly string[] = []): string {
  const start = hash.slice(0, 2);
  return all.some((other) => other !== hash && other.startsWith(start)) ? shortHash(hash) : start;
}

export function uploadsIn({ metadata }: Observed): readonly Upload[] {
  return Object.values(metadata.sessions).flatMap(({ upload }) => upload ?? []);
}

/** The copies on a server's disk and those that should be there, in the order in which their chunks were first uploaded. */
export function copiesOnServer(
  server: NodeId,
  world: Pick<FileWorld, 'nodes'>,
  observed: Observed,
  files = inspectFiles(world, observed.metadata, observed.layout),
): readonly CopyOnServer[] {
  const { metadata, damaged } = observed;
  const onDisk = copiesOn(world.nodes[server]);
  const reserved = uploadsIn(observed).flatMap(({ file }) => file.chunks);
  const inspected = files.flatMap(({ chunks }) => chunks).flatMap(({ copies }) => copies);
  const listed = metadata.chunks.flatMap(({ id: chunk, hash, copies }) =>
    copies.flatMap(({ id, part, server: holder }): CopyOnServer[] => {
      if (holder !== server) return [];
      // After a hash collision, the same copy is right for one file and wrong for another.
      const states = inspected.filter((copy) => copy.id === id).map(({ state }) => state);
      const isNeeded = states.length > 0 || reserved.includes(chunk);
      if (onDisk.some((copy) => copy.id === id)) {
        const isCorrupt = states.length > 0 ? !states.includes('good') : damaged.includes(id);
        return [{ hash, part, state: isNeeded ? (isCorrupt ? 'corrupt' : 'stored') : 'garbage' }];
      }
      const siblings = copies.filter((copy) => copy.part === part).map((copy) => copy.id);
      if (!isNeeded || inspected.some((copy) => siblings.includes(copy.id) && isUsable(copy))) return [];
      const isLost = damaged.includes(id) || world.nodes[server]!.status === 'down';
      return [{ hash, part, state: isLost ? 'missing' : 'pending' }];
    }),
  );
  const unlisted = onDisk.filter(
    ({ id }) => !metadata.chunks.some(({ copies }) => copies.some((copy) => copy.id === id)),
  );
  return [...listed, ...unlisted.map(({ hash, part }) => ({ hash, part, state: 'garbage' as const }))];
}
