/**
 * Decides whether the settings permit one particular failure. A risky setting excuses only the failures that it can
 * have caused, so that it does not hide a bug elsewhere.
 */
import { hasPrimaries, type StoreConfig } from '#protocols/store/node/settings.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import type { Answers, Cause, Restore } from './findings.ts';
import type { Contradiction, Request } from './responses.ts';

/** A deposed primary can apply a restore too, but that does not touch the writes of its successor. */
export function isUndone({ restores }: Answers, { shard, version, tenure }: Item): boolean {
  const undoes = ({ after, upTo, history }: Restore) =>
    version > after && version <= Math.min(upTo, history === null ? upTo : (history[tenure] ?? 0));
  return restores.length > 0 && restores.some((restore) => restore.shard === shard && undoes(restore));
}

/** Asynchronous replication behaves like any other until a primary restarts or is replaced. */
export function failoverCause({ takeovers }: Answers, config: StoreConfig, shard: number): Cause | null {
  return config.replication === 'primary-async' && takeovers[shard]?.isFailover ? 'asynchronous-replication' : null;
}

export function staleReadCause(all: Answers, config: StoreConfig, { status, floor }: Request): Cause | null {
  if (isUndone(all, floor!)) return 'restored-backup';
  if (status === 'cached') return 'cached-reads';
  return config.readFrom === 'any' ? 'reads-from-any-copy' : failoverCause(all, config, floor!.shard);
}

export function lostUpdateCause(all: Answers, config: StoreConfig, { shard }: Item): Cause | null {
  if (config.locks === 'fenced') return failoverCause(all, config, shard);
  return config.locks === 'none' ? 'no-locks' : 'no-fencing';
}

/**
 * A duplicated call can be both refused and executed. A primary or a replica can show a write that a failover then rolls
 * back, so the writes of two primaries can contradict each other.
 */
export function contradictionCause(
  all: Answers,
  config: StoreConfig,
  { problem, other }: Contradiction,
  item: Item | null,
): Cause | null {
  if (problem === 'refused-write-applied') return all.hasDuplicates ? 'duplicated-messages' : null;
  if (other === null || other.tenure === item!.tenure || !hasPrimaries(config)) return null;
  return failoverCause(all, config, other.shard) ?? (config.readFrom === 'any' ? 'reads-from-any-copy' : null);
}
