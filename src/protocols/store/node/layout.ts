/** Which shard owns a key. */
import { cachedPerObject } from '#balancing/cached.ts';
import type { Env } from '#model/protocol.ts';
import { built } from '#placement/build.ts';
import { member } from '#placement/placement.ts';
import { mod } from '#placement/schemes/modulo.ts';
import { shardName, topologyOf } from './topology.ts';

const placementOf = cachedPerObject((config: Env['config']) =>
  built(
    mod,
    topologyOf(config).shards.map((_, shard) => member(shardName(shard))),
  ),
);

export function ownerOf({ config }: Env, key: string): number {
  return placementOf(config).assign([key])[0]!;
}
