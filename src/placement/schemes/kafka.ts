/** Kafka: the partition of a key (the default partitioner) and the brokers of a partition (AdminUtils.assignReplicasToBrokers). */
import { murmur2 } from '#placement/hashes/murmur2.ts';
import type { Member, Scheme } from '#placement/placement.ts';
import { eachOnce, indexBytes, slotPlacement } from './slots.ts';

/** `Utils.toPositive(Utils.murmur2(key)) % partitions`. */
export function kafkaPartition(key: string, partitions: number): number {
  return (murmur2(key) & 0x7fff_ffff) % partitions;
}

/** Broker ids are numbers. Any other names follow them in alphabetical order. */
function compareIds(a: string, b: string): number {
  const rank = (id: string): number => (/^\d+$/.test(id) ? Number(id) : Number.MAX_VALUE);
  return rank(a) - rank(b) || (a < b ? -1 : 1);
}

/**
 * Orders brokers so that neighbours are in different racks: the first broker of each rack, then the second of each, and
 * so on.
 */
function alternated(members: readonly Member[]): readonly number[] {
  const sorted = [...members.keys()].sort((a, b) => compareIds(members[a]!.id, members[b]!.id));
  const racks = [...new Set(members.map(({ rack }) => rack))].sort();
  const lists = racks.map((rack) => sorted.filter((index) => members[index]!.rack === rack));
  const longest = lists.reduce((most, list) => Math.max(most, list.length), 0);
  return Array.from({ length: longest }, (_, i) => lists.flatMap((list) => list.slice(i, i + 1))).flat();
}

/**
 * All brokers in the order in which a partition takes them as replicas, starting with its leader. Kafka picks the first
 * partition's broker and the shift of its second replica at random. Here both are `start`.
 */
function* replicas(
  partition: number,
  brokers: readonly number[],
  members: readonly Member[],
  start: number,
): Generator<number> {
  const count = brokers.length;
  const first = (partition + start) % count;
  yield brokers[first]!;
  const racks = new Set(members.map(({ rack }) => rack)).size;
  const shift = (start + Math.floor(partition / count)) * (racks > 1 ? racks : 1);
  const used = new Set([first]);
  const usedRacks = new Set([members[brokers[first]!]!.rack]);
  // A rack is reused only after every rack has been used. Racks of different sizes may need several rounds.
  for (let k = 0; used.size < count; k += 1) {
    const at = (first + 1 + ((shift + k) % (count - 1))) % count;
    const { rack } = members[brokers[at]!]!;
    if (used.has(at) || (usedRacks.has(rack) && usedRacks.size < racks)) continue;
    used.add(at);
    usedRacks.add(rack);
    yield brokers[at]!;
  }
}

export const kafka: Scheme = {
  id: 'kafka',
  source: 'Apache Kafka: DefaultPartitioner, AdminUtils',
  shape: 'slots',
  weights: false,
  leaves: 'any',
  onFailure: 'keep',
  settings: [
    { key: 'partitions', kind: 'number', value: 60, min: 1, max: 100_000, unit: '' },
    { key: 'start', kind: 'number', value: 0, min: 0, max: 100_000, unit: '' },
  ],
  build(members, settings) {
    const partitions = settings['partitions'] as number;
    const start = settings['start'] as number;
    // Without racks, Kafka keeps the brokers' order. With racks, it alternates between them.
    const racked = members.every(({ rack }) => rack !== '');
    const brokers = racked ? alternated(members) : [...members.keys()];
    const placed = racked ? members : members.map((member) => ({ ...member, rack: '' }));
    const owners = Int32Array.from(
      { length: partitions },
      (_, partition) => brokers[(partition + start) % brokers.length]!,
    );
    return slotPlacement({
      scheme: kafka,
      members,
      settings,
      owners,
      slot: (key) => kafkaPartition(key, partitions),
      walk: (_, partition) => eachOnce(replicas(partition, brokers, placed, start), members.length),
      steps: (key, slot) => [
        { step: 'hash', with: { key, hash: 'murmur2', value: String(murmur2(key)) }, at: null },
        { step: 'positive', with: { value: murmur2(key) & 0x7fff_ffff }, at: null },
        { step: 'modulo', with: { count: partitions, slot }, at: slot },
        { step: 'table', with: { slot, member: members[owners[slot]!]!.id }, at: slot },
      ],
      bytes: partitions * indexBytes(members.length),
    });
  },
};
