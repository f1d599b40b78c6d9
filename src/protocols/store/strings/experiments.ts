/** The titles and descriptions of the designs, the measured runs and their variants. */
import { defineStrings } from '#model/language.ts';
import { scenarioTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { DesignId } from '#protocols/store/measured/designs.ts';
import type { ExperimentId, VariantId } from '#protocols/store/measured/experiments.ts';

type Compared = Exclude<ExperimentId, 'standard' | 'leader-crash'>;

export const experimentStrings = defineStrings(
  'store-experiments',
  scenarioTexts<`design/${DesignId}` | ExperimentId | `${Compared}/main` | VariantId>({
    'design/consensus': `Consistent by default
      Three Raft shards with three copies each. Reads go through the log, so every response is linearizable.`,
    'design/low-latency': `Speed over safety
      Asynchronous primaries and reads from any copy respond sooner, but reads can be stale and a failover can lose writes.`,
    'design/read-heavy': `Read-heavy, with a cache
      A cache serves most reads. Bounded queues protect the shards when it restarts, and consistent hashing places the keys.`,
    'design/counters': `Counters with locks
      Each update locks its key, reads it and writes it back. Fencing tokens protect it, and ZAB replicates the shards.`,
    'design/elastic': `Ready to grow
      Three Multi-Paxos shards and three spares. A directory moves keys to the shards that have the least load.`,
    'design/archive': `File archive with backups
      Files are stored as deduplicated chunks on synchronous primaries, sharded by range and backed up continuously.`,
    'leader-crash': `A leader crashes under load
      1,000 users are active when the leader of s1 crashes at 8 s. Latency jumps during the election, but no request fails.`,
    standard: `The standard run
      1,000 users for 60 s. The leader of s1 is down from 20 s to 40 s. Its requests wait for the election, and none fails.`,
    zones: `One rack, three zones or three regions
      With copies in different zones, every request waits for a round trip between them, and two of three routers are far from the leader too.`,
    'zones/main': `One rack
      Every message takes 1 to 2 ms.`,
    'three-zones': `Three zones
      A message between two zones takes 5 ms.`,
    'three-regions': `Three regions
      A message between two regions takes 40 ms.`,
    'zone-outage': `A zone goes down
      The zone z1 is down from 3 s to 7 s. With three zones, the shard keeps a majority. With two zones, z1 holds two of the three copies, and the shard stops.`,
    'zone-outage/main': `Three zones
      Each zone has one copy and one router.`,
    'two-zones': `Two zones
      The zone z1 has two copies and two routers.`,
    'slow-disk': `A slow disk, at the leader or at a follower
      From 2 s, an fsync takes 100 ms on one node. At the leader, it delays every request. At a follower, it hardly matters, because the other two copies are a majority.`,
    'slow-disk/main': `At the leader
      Each entry waits for the fsync that is running, and then for its own.`,
    'slow-follower': `At a follower
      The leader commits with the other follower.`,
    'healthy-disks': `No slow disk
      Every fsync takes 2 ms.`,
    'read-modes': `Reads through the log, with ReadIndex or with a lease
      All three are linearizable. ReadIndex saves the group commit and the fsync, and a lease also saves the round trip between the zones.`,
    'read-modes/main': `Through the log
      A read is replicated and synced like a write.`,
    'read-index': `ReadIndex
      The leader confirms with a round of heartbeats that it still leads.`,
    lease: `Lease
      The leader responds at once, which is safe only while the clocks run at about the same rate.`,
    'add-shards': `From three shards to six, with a hot key
      Three shards are added at 7 s. One key gets a fifth of the requests and stays on one shard, so throughput does not double.`,
    'add-shards/main': `With a hot key
      100 keys follow a Zipf distribution.`,
    'no-hot-key': `Without a hot key
      1,000 keys are equally popular.`,
    'retry-storm': `A retry storm from the users
      The leader is slow from 3 s to 5 s. Users time out and retry, and their retries keep it overloaded after it has recovered.`,
    'retry-storm/main': `Unbounded queue
      The leader accepts every call, and serves it too late.`,
    'bounded-queue': `Bounded queue
      The leader refuses a call at once if 25 are waiting.`,
    'resend-storm': `A retry storm from the routers
      The leader crashes at 4 s. Routers resend every call after 50 ms, and the duplicates keep the new leader overloaded.`,
    'resend-storm/main': `No cure
      Routers resend without a limit, and the leader serves every duplicate.`,
    'drop-duplicates': `Drop duplicates
      The leader ignores a call that is already waiting.`,
    'router-budget': `Retry budget
      Resends may add at most 10% to the load.`,
    'cold-cache': `A cold cache
      The cache hides that the shard is too slow, until it restarts at 22 s. Responses then come too late to fill it again.`,
    'cold-cache/main': `Unbounded queue
      The shard accepts every read, and serves it too late.`,
    'short-queue': `Bounded queue
      The shard refuses a read at once if 5 are waiting, and serves the others in time.`,
    'async-failover': `The same crash, with and without consensus
      The leader crashes at 4 s. An asynchronous primary loses writes that it has acknowledged, while the others lose none.`,
    'async-failover/main': `Asynchronous primary
      It acknowledges a write at once, and replicates it up to 200 ms later.`,
    raft: `Raft
      The leader acknowledges a write once a majority has it.`,
    'primary-sync': `Synchronous primary
      It waits for a replica, and the monitor replaces it when it fails.`,
    'stale-reads': `Stale reads from a lagging copy
      From 3 s to 6 s, replication is delayed by 100 ms. The copies that lag return values that have been overwritten.`,
    'stale-reads/main': `Read from any copy
      Each copy answers from its own state.`,
    'leader-reads': `Read from the leader
      Reads go through the log.`,
    'stale-cache': `Stale reads from the cache
      From 3 s to 5 s, r1 cannot reach the cache, which misses its writes. Stale reads continue after the link is restored.`,
    'stale-cache/main': `TTL of 10 s
      An old value stays for up to 10 s.`,
    'short-ttl': `TTL of 0.5 s
      Old values expire sooner, and more reads reach the shard.`,
    'lost-updates': `Lost updates without locks
      Nothing fails, but requests that update the same key at the same time overwrite each other.`,
    'lost-updates/main': `No locks
      A request reads its key and then writes it.`,
    fenced: `Locks with fencing
      A shard accepts a write only from the lock’s current holder.`,
    'expired-lease': `A lock’s lease expires
      r1 pauses three times for longer than a lease. When it resumes, it writes under locks that others have since taken.`,
    'expired-lease/main': `Locks without fencing
      A shard accepts a write from any former holder.`,
    'hot-lock': `A queue for one lock
      Updates of the hot key arrive faster than its lock can change hands. They time out, although the shard has capacity left.`,
    'hot-lock/main': `With a hot key
      8 keys follow a Zipf distribution.`,
    'too-few-copies': `Two copies are no more available than one
      The leader is down from 3 s to 7 s. The other copy is not a majority, so the shard stops until the leader is back. It does protect the data from the loss of a disk.`,
    'too-few-copies/main': `Two copies
      A majority needs both.`,
    'one-copy': `One copy
      There is no other copy to take over.`,
    'three-copies': `Three copies
      A majority needs two.`,
    'even-copies': `Four copies are no more available than three
      One copy crashes at 2 s and another at 4 s. Only a shard with five copies keeps serving.`,
    'even-copies/main': `Four copies
      A majority needs three.`,
    'five-copies': `Five copies
      A majority needs three.`,
    'single-router': `The only router crashes
      r1 is down from 3 s to 6 s. The shard is healthy, but no request can reach it.`,
    'single-router/main': `One router
      The balancer has no alternative.`,
    'two-routers': `Two routers
      The balancer tries the other router.`,
    'hash-resharding': `A fourth shard, with hash sharding
      A shard is added at 9 s. Three quarters of the keys move instead of one quarter, so far more requests wait for them.`,
    'hash-resharding/main': `Hash
      The shard is the key’s hash modulo the number of shards.`,
    'consistent-hash': `Consistent hashing
      Only the keys for the new shard move.`,
    'sequential-inserts': `Sequential inserts, with range sharding
      New keys are neighbours, and most reads want them. One shard gets too many of them, and its queue grows.`,
    'sequential-inserts/main': `Range
      Each shard owns ranges of neighbouring keys.`,
    hash: `Hash
      Neighbouring keys go to different shards.`,
    restore: `Restoring to a point in time
      The users pause, and at 8 s the store is restored to 6.9 s. An archived log reaches that time, but snapshots go back to 4 s.`,
    'restore/main': `Snapshots
      The monitor copies all keys every 4 s.`,
    continuous: `Continuous backup
      The monitor also archives the changes between snapshots.`,
  }),
);
