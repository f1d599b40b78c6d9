/** Glossary entries for the store. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish, glossary } from '#protocols/shared/kit/strings/glossary.ts';

const en = glossary({
  ...commonEnglish.quorum,
  ...commonEnglish.elections,
  'balancer, load balancer': 'The node that users connect to. It spreads their requests over the routers.',
  'router, routers': 'A node without data. It finds the shard that owns a request’s key and calls that shard’s leader.',
  'shard, shards': 'A group of nodes that stores one part of the keys and replicates it with its own log.',
  'spare shard, spare shards, [spare]': 'A shard that is running but owns no keys until it is added.',
  '[copy], copies': 'One of the nodes that store a shard’s data.',
  'leader, leaders, primary': 'The copy that puts a shard’s writes in order and sends them to the other copies.',
  'follower, followers, replica, replicas': 'A copy that receives the writes from its shard’s leader or primary.',
  'term, terms, ballot, ballots, epoch, epochs':
    'A number that grows with each change of leader. Every shard counts its own.',
  'election, elections': 'How a shard’s copies choose a new leader. The winner needs the votes of a majority.',
  'commit, commits, committed':
    'An entry is committed when enough copies have stored it that no new leader can lack it.',
  'no-op': 'An entry without commands. A new leader uses it to settle the entries of earlier leaders.',
  'retry budget': 'A limit on retries as a share of all requests, so that failures cannot multiply the load.',
  failover: 'Making a replica the primary after the old primary has stopped responding.',
  monitor: 'The node that pings all others, promotes replicas, moves keys and keeps backups. Its view can be wrong.',
  '[call], [calls]': 'A router’s message to a shard or the cache. One request can need several calls.',
  'group commit': 'The leader collects calls for a short time and replicates them as one log entry.',
  'hot key, hot keys': 'A key that gets a large share of the requests. All of them go to one shard.',
  Zipf: 'A distribution in which the nth most popular key gets about 1/n as many requests as the most popular one.',
  YCSB: 'The Yahoo! Cloud Serving Benchmark, whose workloads are standard mixes of reads and writes.',
  'cache hit, [hits], hit rate': 'A read that the cache answers, so that the shard does no work for it.',
  'cold cache': 'A cache without entries, for example after a restart. Every read goes to the shards.',
  'stale read, stale reads':
    'A read that returns an older value than one that was acknowledged or read before it began.',
  'asynchronous replication': 'The primary acknowledges a write before any replica has it.',
  'lease, leases': 'A lock that expires after a fixed time, so that a holder that fails cannot block others forever.',
  'fencing, fencing token': 'Each grant of a lock has a higher number, and the shard rejects writes with an old one.',
  'deduplication, chunk, chunks':
    'A file is stored as a list of pieces that are named by their hashes, so equal pieces are stored only once.',
  'archived log': 'All changes since a backup, kept so that the store can be restored to any later time.',
  'retry storm':
    'Retries overload a shard, which causes more timeouts and retries, even after the original cause is gone.',
  'service time, service times':
    'How long a node works on one call. Here it is a setting, not a measurement of a real product.',
  'p99, tail latency': 'The latency of the slowest requests. 99% of the requests are at least as fast as p99.',
});

export const storeGlossary = defineStrings('storeGlossary', en);
