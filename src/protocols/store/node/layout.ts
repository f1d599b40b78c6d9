/** Which shard owns a key. */
import { cachedPerObject } from '#balancing/cached.ts';
import type { Env } from '#model/protocol.ts';
import { built } from '#placement/build.ts';
import { member } from '#placement/placement.ts';
import { mod } from '#placement/schemes/modulo.ts';
import { shardName, topologyOf } from './topology.ts';

const MOST_CACHED_KEYS = 10_000;

const placementOf = cachedPerObject((config: Env['config']) =>
  built(
    mod,
    topologyOf(config).shards.map((_, shard) => member(shardName(shard))),
  ),
);

const owners = cachedPerObject((_: Env['config']) => new Map<string, number>());

export function ownerOf({ config }: Env, key: string): number {
  const known = owners(config);
  if (known.size >= MOST_CACHED_KEYS) known.clear();
  if (!known.has(key)) known.set(key, placementOf(config).assign([key])[0]!);
  return known.get(key)!;
}
