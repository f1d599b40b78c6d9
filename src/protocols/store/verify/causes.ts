/**
 * Decides whether the settings permit one particular failure. A risky setting excuses only the failures that it can
 * have caused, so that it does not hide a bug elsewhere.
 */
import { lookUp } from '#base/persistent-map.ts';
import { hasPrimaries, type StoreConfig } from '#protocols/store/node/settings.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import type { Answers, Cause, Reset } from './findings.ts';
import { compareItems, type Contradiction, type Request } from './responses.ts';

export const resetCause = ({ after }: Reset): Cause => (after === null ? 'deleted-keys' : 'restored-backup');

export const hasRestored = ({ resets }: Answers): boolean => resets.some(({ after }) => after !== null);

/** True if the reset came after the write, and left its key with an older value or none. */
export function undoes({ version, items }: Reset, key: string, write: Item): boolean {
  const left = version > write.version ? lookUp(items, key) : undefined;
  return left !== undefined && compareItems(left, write) < 0;
}

/**
 * Asynchronous replication behaves like any other, except for the keys that a failover has exposed. After a failover, a
 * backup may come from a replaced primary and a reset may be repeated, so the keys of a reset are affected too.
 */
export function failoverCause(all: Answers, config: StoreConfig, key: string): Cause | null {
  if (config.replication !== 'primary-async') return null;
  const isReset = all.resets.some(({ items }) => lookUp(items, key) !== undefined);
  const isAffected = lookUp(all.exposed, key) !== undefined || (isReset && all.circumstances.includes('failover'));
  return isAffected ? 'asynchronous-replication' : null;
}

/** A reset does not explain a result that is even older than what it has left. */
export function staleReadCause(all: Answers, config: StoreConfig, read: Request, item: Item | null): Cause | null {
  const { key, status, floor } = read;
  const reset = all.resets.findLast(
    (one) => !one.isRepeat && undoes(one, key, floor!) && compareItems(item, lookUp(one.items, key)!) >= 0,
  );
  if (reset !== undefined) return resetCause(reset);
  if (status === 'cached') return 'cached-reads';
  if (config.readFrom === 'any') return 'reads-from-any-copy';
  // A deposed leader can trust its lease for too long only if a clock is wrong.
  if (config.readFrom === 'lease' && all.circumstances.includes('skew') && item?.tenure !== floor!.tenure)
    return 'skewed-clocks';
  // No failover came between two writes of the current primary.
  const isCurrent = (one: Item | null) =>
    one?.shard === floor!.shard && one.tenure === all.takeovers[one.shard]?.tenure;
  return isCurrent(item) && isCurrent(floor) ? null : failoverCause(all, config, key);
}

export function lostUpdateCause(all: Answers, config: StoreConfig, key: string): Cause | null {
  if (config.locks === 'fenced') return failoverCause(all, config, key);
  return config.locks === 'none' ? 'no-locks' : 'no-fencing';
}

/**
 * A duplicated call can be both refused and executed. A primary or a replica can show a write that a failover then rolls
 * back, so the writes of two primaries can contradict each other.
 */
export function contradictionCause(
  all: Answers,
  config: StoreConfig,
  key: string,
  { problem, other }: Contradiction,
  item: Item | null,
): Cause | null {
  if (problem === 'refused-write-applied')
    return all.circumstances.includes('duplicates') ? 'duplicated-messages' : null;
  if (other === null || other.tenure === item!.tenure || !hasPrimaries(config)) return null;
  return failoverCause(all, config, key) ?? (config.readFrom === 'any' ? 'reads-from-any-copy' : null);
}

/** A backup cuts through all shards at one version, which is one instant only if the servers' clocks agree. */
export function skewCause(all: Answers): Cause | null {
  return all.circumstances.includes('skew') && hasRestored(all) ? 'skewed-clocks' : null;
}

/** A file and its chunks are in different shards, so it is damaged if one of them goes back further than another. */
export function damageCause(all: Answers): Cause | null {
  return all.circumstances.includes('failover') ? 'asynchronous-replication' : skewCause(all);
}
