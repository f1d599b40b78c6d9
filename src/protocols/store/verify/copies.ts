/** The data of each shard's running copies, which the audit compares. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Replica } from '#protocols/store/node/replica.ts';
import { allEntries } from '#protocols/store/node/tables.ts';
import { machineOf, replicaAt } from './leaders.ts';

export const shardCopies: NonNullable<ProtocolPlugin['copies']> = (world) => {
  const replicas = Object.keys(world.nodes).flatMap((id) => replicaAt(world, id) ?? []);
  // A ZAB server that has accepted a later epoch does not follow the leader, as in ZAB's own audit.
  const refuses = ({ env }: Replica, { tenure }: Replica): boolean => {
    const disk = world.nodes[env.self]!.durable as { readonly acceptedEpoch?: number } | null;
    return tenure !== null && (disk?.acceptedEpoch ?? 0) > tenure.epoch;
  };
  return [...new Set(replicas.map(({ shard }) => shard))].map((shard) => {
    const copies = replicas.filter((replica) => replica.shard === shard);
    return copies
      .filter((copy) => !copies.some((leader) => refuses(copy, leader)))
      .map((copy) => [copy.env.self, Object.fromEntries(allEntries(machineOf(copy)))]);
  });
};
