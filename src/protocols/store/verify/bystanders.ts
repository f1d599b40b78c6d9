/** The disk of one shard's copy cannot excuse a failure in another shard. */
import { namesNode } from '#model/cause.ts';
import type { ReplacedDisk } from '#model/property.ts';
import type { Env, Params } from '#model/protocol.ts';
import { initialLayout, ownerOf } from '#protocols/store/node/layout.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { roleOf, shardOfNode, topologyOf } from '#protocols/store/node/topology.ts';

/** A key depends on other shards too if it can move, or if they can hold its chunks. */
export function isUnrelatedToKey({ node }: ReplacedDisk, { key }: Params, { config }: Pick<Env, 'config'>): boolean {
  const { spareShards, sharding, deduplication } = storeConfig({ config });
  if (roleOf(node) !== 'storage' || spareShards > 0 || sharding === 'directory' || deduplication) return false;
  return ownerOf(initialLayout(config), String(key)) !== shardOfNode(node);
}

export function isUnrelatedToLog({ node }: ReplacedDisk, params: Params, { config }: Pick<Env, 'config'>): boolean {
  const failed = topologyOf(config).shards.find((copies) => copies.some((copy) => namesNode(params, copy)));
  return roleOf(node) === 'storage' && failed !== undefined && !failed.includes(node);
}
