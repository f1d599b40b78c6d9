/**
 * Finds lost writes, even if no user ever reads their keys. An acknowledged write is lost if the shard's latest leader
 * started without it, or if a restore has undone it.
 */
import { withField } from '#base/copies.ts';
import { EMPTY_SORTED, lastValue, withoutValue, withValue, type SortedMap } from '#base/sorted-map.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { Item } from '#protocols/store/node/wire.ts';

type Takeover = StoreClaims['takes-over'];
type Restore = StoreClaims['restores'];

export interface Durability {
  restores: readonly Restore[];
  /** The latest takeover of each shard. */
  takeovers: { readonly [shard: string]: Takeover };
  /** The acknowledged writes of each tenure that are not known to be lost, by version. */
  writes: { readonly [tenure: string]: SortedMap<Item> };
}

export const NO_WRITES: Readonly<Durability> = { restores: [], takeovers: {}, writes: {} };

function isMissing({ tenure, history }: Takeover, write: Item): boolean {
  return write.tenure !== tenure && write.version > (history[write.tenure] ?? 0);
}

function isUndone({ shard, after, upTo }: Restore, write: Item): boolean {
  return write.shard === shard && write.version > after && write.version <= upTo;
}

/** Returns true if the write is already lost, as it is when a deposed primary acknowledges it. */
export function recordAcknowledged(all: Durability, write: Item): boolean {
  const takeover = all.takeovers[write.shard];
  if (takeover !== undefined && isMissing(takeover, write)) return true;
  if (all.restores.some((restore) => isUndone(restore, write))) return true;
  const writes = withValue(all.writes[write.tenure] ?? EMPTY_SORTED, write.version, write);
  all.writes = withField(all.writes, write.tenure, writes);
  return false;
}

/** Returns the writes that the new leader lacks. */
export function recordTakeover(all: Durability, takeover: Takeover): readonly Item[] {
  const { shard, epoch } = takeover;
  if (epoch < (all.takeovers[shard]?.epoch ?? 0)) return [];
  all.takeovers = withField(all.takeovers, String(shard), takeover);
  return removeLatest(all, (write) => write.shard === shard && isMissing(takeover, write));
}

/** Returns the writes that the restore has undone. Only its first report counts, which precedes all later writes. */
export function recordRestore(all: Durability, restore: Restore): readonly Item[] {
  const { shard, after, upTo } = restore;
  if (all.restores.some((known) => known.shard === shard && known.after === after && known.upTo === upTo)) return [];
  all.restores = [...all.restores, restore];
  return removeLatest(all, (write) => isUndone(restore, write));
}

/** Removes lost writes from the end of each tenure, and returns them. */
function removeLatest(all: Durability, isLost: (write: Item) => boolean): readonly Item[] {
  const lost: Item[] = [];
  for (const tenure of Object.keys(all.writes)) {
    let writes = all.writes[tenure]!;
    for (let last = lastValue(writes); last !== undefined && isLost(last); last = lastValue(writes)) {
      lost.push(last);
      writes = withoutValue(writes, last.version);
    }
    all.writes = withField(all.writes, tenure, writes);
  }
  return lost.toSorted((a, b) => a.version - b.version);
}

/** After a disk has been replaced, the shard's next leader may have a lower epoch than its last one. */
export function forgetEpoch(all: Durability, shard: number): void {
  const takeover = all.takeovers[shard];
  if (takeover !== undefined) all.takeovers = withField(all.takeovers, String(shard), { ...takeover, epoch: 0 });
}
