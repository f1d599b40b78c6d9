/** Matches each rebuilt copy with the one that it replaces, so that a fault is credited only with its own copies. */
import { CATEGORY } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import type { FileStoreNotes } from '#protocols/file-store/node/notes.ts';
import type { Layout } from '#protocols/file-store/node/settings.ts';
import type { StoredCopy } from '#protocols/file-store/node/state.ts';
import { fileClaims } from '#protocols/file-store/verify/activity.ts';
import { copiesOn, type FileMoment, type FileWorld } from '#protocols/file-store/verify/health.ts';
import { hasNote, notesIn } from '#protocols/shared/kit/story/find-notes.ts';

/** A copy that the store could no longer use after event `seq`. */
export interface LostCopy extends Pick<StoredCopy, 'hash' | 'part'> {
  readonly server: NodeId;
  readonly seq: number;
  readonly isCorrupt: boolean;
}

function reachableCopies(world: FileWorld, server: NodeId, { metadataNodes }: Layout): readonly StoredCopy[] {
  const record = world.nodes[server]!;
  const isLinked = metadataNodes.some((node) => isLinkOpen(world, node, server) && isLinkOpen(world, server, node));
  return record.status === 'up' && isLinked ? copiesOn(record) : [];
}

const isSamePart = (a: Pick<StoredCopy, 'hash' | 'part'>, b: Pick<StoredCopy, 'hash' | 'part'>): boolean =>
  a.hash === b.hash && a.part === b.part;

/** The copies that were replaced from event `from` on. A copy that was only moved to another rack replaces none. */
export function replacedCopies(moments: readonly FileMoment[], from: number, layout: Layout): readonly LostCopy[] {
  let lost: LostCopy[] = [];
  const replaced: LostCopy[] = [];
  for (let seq = 1; seq < moments.length; seq++) {
    const moment = moments[seq]!;
    const { choice, node, world } = moment;
    if (CATEGORY[choice!.type] !== 'step' || hasNote(moment, 'disk-destroyed', 'loses-power'))
      for (const server of layout.chunkServers) {
        const before = reachableCopies(moments[seq - 1]!.world, server, layout);
        const after = reachableCopies(world, server, layout);
        const isBack = (one: LostCopy): boolean => !one.isCorrupt && after.some((copy) => isSamePart(copy, one));
        lost = lost.filter((one) => one.server !== server || !isBack(one));
        for (const { id, hash, part } of before)
          if (after.every((copy) => copy.id !== id)) lost.push({ hash, part, server, seq, isCorrupt: false });
      }
    for (const { hash, part, by } of notesIn<FileStoreNotes['checksum-mismatch']>([moment], 'checksum-mismatch'))
      lost.push({ hash, part, server: by, seq, isCorrupt: true });
    for (const { id } of fileClaims(moment, 'rebuilds-copy')) {
      const copy = copiesOn(world.nodes[node!]).find((one) => one.id === id)!;
      const alike = lost.filter((one) => isSamePart(one, copy));
      // A server repairs its own copy in place. Otherwise, the leader replaces the copy that it has missed for longest.
      const original = alike.find(({ server }) => server === node) ?? alike.find(({ isCorrupt }) => !isCorrupt);
      lost = lost.filter((one) => one !== original);
      if (original !== undefined && seq >= from) replaced.push(original);
    }
  }
  return replaced;
}
