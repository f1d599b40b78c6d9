export interface SchemeStrings {
  /** For example, 'Jump hash'. */
  readonly name: string;
  /** One sentence on how it works. */
  readonly text: string;
  /** What the scheme guarantees. `lacks` says what it does not. */
  readonly promises: string;
  readonly lacks: string;
}

export const schemesEnglish: { readonly [scheme: string]: SchemeStrings } = {
  mod: {
    name: 'Hash mod N',
    text: 'A key goes to server number hash(key) mod N.',
    promises: 'Keys are spread as evenly as the hash allows, and no table is needed.',
    lacks: 'Adding or removing one server moves nearly every key: N out of N + 1.',
  },
  'seed-md5': {
    name: 'MD5 mod N',
    text: 'A key goes to the shard given by its 128-bit MD5 hash modulo the number of shards.',
    promises: 'Keys are spread as evenly as MD5 allows, and no table is needed.',
    lacks: 'Going from 100 to 101 shards moves 99% of the keys. There are no replicas or weights.',
  },
  'seed-ring': {
    name: 'Nearest point on a line',
    text: 'SHA-1 places servers and keys on a line, and each key goes to the nearest server on either side.',
    promises: 'Adding or removing a server affects only its neighbours.',
    lacks: 'One point per server is very uneven, and the line does not wrap around into a ring.',
  },
  'seed-ring-clockwise': {
    name: 'SHA-1 ring, one point per server',
    text: 'SHA-1 places servers and keys on a ring, and each key goes to the next server clockwise, as Karger intended.',
    promises: 'A new server takes keys from only one neighbour.',
    lacks: 'With one point per server, the largest share is several times the mean.',
  },
  ring: {
    name: 'Consistent hashing',
    text: 'A key goes to the next virtual node clockwise.',
    promises: 'When a server joins, only the keys that it takes over move. A higher weight means more virtual nodes.',
    lacks: 'It needs many virtual nodes to be even: the imbalance falls as 1/√(virtual nodes).',
  },
  ketama: {
    name: 'Ketama (libmemcached)',
    text: 'Each server is hashed 40 times with MD5, giving four virtual nodes per hash. Weights scale that number.',
    promises: 'Clients in this mode send a key to the same server, in whatever order they list the servers.',
    lacks:
      'Other client libraries name the virtual nodes differently, so they build a different ring from the same servers.',
  },
  'ketama-spymemcached': {
    name: 'Ketama (libmemcached’s SPY mode)',
    text: 'Ketama with virtual nodes named “/host:port-i”. For spymemcached itself, use ketama-original.',
    promises: 'Clients in this mode send a key to the same server, in whatever order they list the servers.',
    lacks: 'It was meant to match spymemcached, but that library leaves out the slash and builds a different ring.',
  },
  'ketama-original': {
    name: 'Ketama (original, spymemcached)',
    text: 'Last.fm’s ketama from 2007, with virtual nodes named “host:port-i”, as in spymemcached.',
    promises: 'With equal weights, adding or removing a server moves roughly that server’s share of the keys.',
    lacks: 'Hashing keys with MD5 is slower than with a modern hash, and has no benefit here.',
  },
  cassandra: {
    name: 'Cassandra’s tokens',
    text: 'Murmur3 places keys on a ring of signed 64-bit tokens, and each server owns the ranges that end at its tokens.',
    promises: 'Virtual nodes spread the work of a join or a repair across many servers.',
    lacks: 'A few random tokens give an uneven load, and many make every server a neighbour of every other.',
  },
  nginx: {
    name: 'nginx: hash … consistent',
    text: 'Each server gets 160 virtual nodes per unit of weight. Each is the CRC-32 of its name and the previous one.',
    promises: 'Removing a server moves only its own keys.',
    lacks: 'Positions have only 32 bits, and a server that is down stays on the ring and has to be skipped each time.',
  },
  'envoy-ring': {
    name: 'Envoy ring hash',
    text: 'xxHash places hosts on a ring of at least 1,024 virtual nodes, in proportion to their weights.',
    promises: 'Each host’s share of the virtual nodes follows its weight.',
    lacks: 'The ring is rescaled when a host joins, leaves or fails, so keys also move between the other hosts.',
  },
  'multi-probe': {
    name: 'Multi-probe',
    text: 'Each server has one point. A key is hashed several times, and the hash that lands closest to a point wins.',
    promises:
      'In a large cluster, 1 + 1/ε probes keep the highest load near 1 + ε times the mean, with only one point per server.',
    lacks: 'Every lookup has to compute all the probes, and there are no weights.',
  },
  bounded: {
    name: 'Bounded loads',
    text: 'A ring that skips any server that already has 1 + ε times the mean load.',
    promises: 'No server ever exceeds that limit, rounded up, whatever the keys are.',
    lacks: 'Owners depend on the load, so removing a server also moves other servers’ keys. A smaller ε moves more.',
  },
  'dynamo-1': {
    name: 'Dynamo, strategy 1',
    text: 'Servers pick random tokens, and the ranges between the tokens are the partitions.',
    promises: 'A new server takes ranges from many other servers.',
    lacks: 'Every join changes the ranges, so archives and Merkle trees have to be rebuilt.',
  },
  'dynamo-2': {
    name: 'Dynamo, strategy 2',
    text: 'Partitions have equal sizes, and each belongs to the first random token after its end.',
    promises: 'Partition boundaries never change. Only their owners do.',
    lacks: 'It is the least even of the three strategies.',
  },
  'dynamo-3': {
    name: 'Dynamo, strategy 3',
    text: 'Each of the S servers owns Q/S of Q equal partitions, which are handed over when servers join or leave.',
    promises: 'It is the most even of the three strategies.',
    lacks: 'Joins and leaves must be coordinated to keep the partitions evenly assigned.',
  },
  jump: {
    name: 'Jump hash',
    text: 'The key seeds a random sequence of jumps to higher buckets. The last jump within range is its bucket.',
    promises: 'It is as even as the hash allows and needs no memory. Adding a bucket moves 1 key in N + 1.',
    lacks: 'Buckets are numbered, so only the last one can be removed. There are no weights.',
  },
  rendezvous: {
    name: 'Rendezvous',
    text: 'Each server scores a key by hashing the two together, and the highest score wins.',
    promises:
      'It is even and supports weights, and keys never move between surviving servers. The runner-up makes a natural replica.',
    lacks: 'Every lookup computes a score for every server.',
  },
  maglev: {
    name: 'Maglev',
    text: 'Servers take turns claiming slots in a table, each in its own order. A key’s hash selects one slot.',
    promises: 'Servers differ by at most one slot, and a lookup is a single table read.',
    lacks: 'Adding or removing a server also moves a few keys between the other servers.',
  },
  'maglev-envoy': {
    name: 'Maglev (Envoy)',
    text: 'Maglev with xxHash, in which servers with a lower weight skip some turns.',
    promises: 'The load follows the weights closely, and a lookup is a single table read.',
    lacks: 'Adding or removing a server also moves a few keys between the other servers.',
  },
  redis: {
    name: 'Redis Cluster',
    text: 'The CRC-16 of the key, or of its {hash tag}, selects one of 16,384 slots. Each slot belongs to a master.',
    promises: 'A key never changes its slot, and keys with the same hash tag stay together.',
    lacks: 'An operator has to move the slots, and clients need a copy of the slot table.',
  },
  kafka: {
    name: 'Kafka',
    text: 'The partition is murmur2(key) modulo the number of partitions. Partitions are assigned to brokers in turn.',
    promises: 'A key stays in its partition when brokers change, so its messages stay in order.',
    lacks:
      'Adding partitions moves keys, and having few of them is uneven. A reassignment moves partitions between brokers.',
  },
  range: {
    name: 'Ranges',
    text: 'Sorted keys are divided into ranges, which split when they grow large and merge when they become small.',
    promises: 'Adjacent keys stay together, so range scans are efficient.',
    lacks: 'Increasing keys, such as timestamps, all land in the last range, so one server takes all the writes.',
  },
  directory: {
    name: 'Directory',
    text: 'A table records the owner of each shard, and shards move from the most to the least loaded server.',
    promises: 'It evens out a skewed load by moving whole shards.',
    lacks: 'The table has to be stored and looked up, and a single hot key cannot be split.',
  },
};
