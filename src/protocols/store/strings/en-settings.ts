/** English strings for the store's own settings. */
import { titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { StoreConfig } from '#protocols/store/node/settings.ts';

export const settingsEnglish = titledTexts<keyof StoreConfig>({
  replication: `Replication
    How the copies of a shard agree on its log.`,
  shards: `Shards
    The number of shards that own keys at the start. They are named s1, s2 and so on.`,
  spareShards: `Spare shards
    Further shards that run without keys until the monitor gets the command add-shards. The number is raised automatically if the plan adds more.`,
  sharding: `Sharding
    How keys are assigned to shards, which also decides how many move when shards are added.`,
  copies: `Copies
    The number of nodes per shard, including its leader. Those of s1 are named s1a, s1b and so on.`,
  routers: `Routers
    The number of routers, which pass each request to the shard that owns its key.`,
  zones: `Zones
    The routers and the copies of each shard are spread over this many zones, named z1, z2 and so on. The users, the balancer, the cache and the monitor are in no zone.`,
  zoneLatency: `Latency between zones
    The one-way delay of a message from one zone to another. It is never less than the ordinary latency.`,
  workload: `Workload
    The mix of reads and writes. With a custom workload you choose the share of writes.`,
  readFrom: `Read from
    By default the leader passes reads through its log. With Raft, it can instead confirm its leadership with one round of heartbeats (ReadIndex), or rely on a lease and answer at once. If any copy may answer, it uses its own state, which may be stale.`,
  cache: `Cache
    Routers ask a cache before they read from a shard. It loses its contents when it restarts.`,
  cacheTtl: `Cache TTL
    How long the cache keeps a value.`,
  locks: `Locks
    Whether a read-modify-write request locks its key. With fencing, a shard rejects the write of an earlier holder.`,
  lease: `Lock lease
    How long a lock is held if its holder does not write.`,
  deduplication: `Deduplication
    Every value is a file of chunks. A chunk is stored once under its hash, and deleted when no file refers to it.`,
  chunksPerFile: `Chunks per file
    With deduplication, the number of chunks in each value. A call for a chunk takes a tenth of the service time.`,
  distinctChunks: `Distinct chunks
    Files are made from this many different chunks, so a smaller number gives more duplicates.`,
  backup: `Backup
    Snapshots let you restore the moments at which they were made. With an archived log, you can restore any moment.`,
  backupInterval: `Backup interval
    How often the monitor makes a snapshot or a base backup. It keeps the latest 10.`,
  archiveInterval: `Archive interval
    With continuous backup, how often the monitor fetches the shards’ latest changes.`,
  linger: `Group commit delay
    How long a leader collects calls before it proposes them as one log entry. With 0, each call is its own entry.`,
  diskLatency: `Disk latency
    How long an fsync of a storage node’s log takes. Only an asynchronous primary acknowledges writes without waiting for one.`,
  strictFsync: `Strict fsync
      On: an fsync covers only what was written before it began, so later writes wait for the next one. Off: it covers them too, as in older saved runs.`,
  window: `Entries in flight
    How many entries a Raft or Multi-Paxos leader may have proposed but not committed. Further calls wait, and share the next entry. With 0, Raft allows 64 and Multi-Paxos 4, and waiting calls are not merged.`,
  electionTimeout: `Election timeout
    How long a follower waits for its leader before it starts an election. With 0 it is 150 ms for Raft and Multi-Paxos and 1 s for ZAB, or longer if the zones or disks need that. A primary is replaced after the failure timeout instead.`,
  replicationLag: `Asynchronous replication lag
    How long an asynchronous primary waits before it syncs new entries and sends them to its replicas.`,
  snapshotEvery: `Log compaction interval
    Raft, Multi-Paxos and ZAB compact their logs after this many entries. A primary drops what its replicas have.`,
  routerTimeout: `Router timeout
    How long a router waits for a shard before it sends the call again. With several zones, it allows for two round trips between them as well.`,
  routerRetryBudget: `Router retry budget
    Resends after a timeout, as a share of a router’s requests. With 0 there is no limit.`,
  dropDuplicates: `Drop duplicate calls
    A storage node ignores a resent call while the first one is still waiting.`,
  pingInterval: `Ping interval
    How often the monitor pings every node.`,
  failureTimeout: `Failure timeout
    How long a node may be silent before the monitor considers it down, and replaces it if it is a primary.`,
});

export const valuesEnglish: { readonly [value in Extract<StoreConfig[keyof StoreConfig], string>]: string } = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  zab: 'ZAB',
  'primary-sync': 'synchronous primary-backup',
  'primary-async': 'asynchronous primary-backup',
  hash: 'hash',
  'consistent-hash': 'consistent hashing',
  range: 'range',
  directory: 'load-aware directory',
  'ycsb-a': 'YCSB A: 50% updates',
  'ycsb-b': 'YCSB B: 5% updates',
  'ycsb-c': 'YCSB C: reads only',
  'ycsb-d': 'YCSB D: 5% inserts, reads of the latest keys',
  'ycsb-f': 'YCSB F: 50% read-modify-write',
  none: 'none',
  snapshots: 'periodic snapshots',
  continuous: 'base backups and an archived log',
  unfenced: 'without fencing',
  fenced: 'with fencing',
  custom: 'custom',
  leader: 'the leader',
  any: 'any copy',
  'read-index': 'the leader, with ReadIndex',
  lease: 'the leader, with a lease',
};
