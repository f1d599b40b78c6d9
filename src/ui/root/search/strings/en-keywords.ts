import { manualIndex } from './en-manual-index.ts';

/**
 * The topics and questions for which an entry is the best answer, by the entry's id. A star stands for every subject.
 * Entries are found by their title, text and id without this table, so list only what those do not say.
 */
export const keywords: { readonly [id: string]: string | undefined } = {
  ...manualIndex,
  'scenario:raft/election-and-write':
    'leader election, how is a leader chosen, randomized election timeout, RequestVote, log replication, AppendEntries, when is an entry committed, commit index',
  'scenario:raft/new-leader': 'failover, new leader is elected',
  'scenario:raft/minority-leader':
    'why are there two leaders, two leaders, write when the leader is partitioned, network partition, split brain, leader in the minority, old leader, lose quorum, uncommitted entries are overwritten',
  'scenario:raft/split-vote':
    'two candidates, two nodes are candidates at the same time, why are election timeouts random',
  'scenario:raft/disruptive-server': 'pre-vote, flapping node, partitioned follower rejoins with a higher term',
  'scenario:raft/figure-7': 'logs diverge, log conflict, log matching, election restriction',
  'scenario:raft/figure-8': 'commit entries from a previous term, leader commits old entries, no-op entry',
  'scenario:raft/stale-read': 'read your writes, dirty read, read from an old leader, follower reads',
  'scenario:raft/read-index': 'linearizable read, avoid stale reads',
  'scenario:raft/lease': 'leader lease',
  'scenario:raft/lease-pause': 'leader pause',
  'scenario:raft/snapshot': 'log compaction, follower catches up, log grows forever',
  'scenario:raft/duplicate-request-broken': 'exactly once, client retry, idempotent requests',
  'scenario:raft/single-server-change': 'membership change, add a node to the cluster, remove a node',
  'scenario:raft/lost-writes': 'fsync, data loss, acknowledged write is lost, power failure',
  'scenario:raft/empty-disk': 'restore a Raft server from a backup',
  'scenario:raft/replace-member': 'replace a member, replace a failed server',
  'scenario:raft/forced-recovery': 'force-new-cluster, recover from quorum loss',
  'scenario:raft/leadership-transfer': 'rolling restart, upgrade, graceful shutdown',
  'scenario:three-phase/false-suspicion': 'failure detector, slow or dead',
  'scenario:raft/double-vote': 'vote twice, server restarts and forgets its vote, persist votedFor',
  'scenario:paxos/choosing-a-value': 'why two phases, prepare and accept, promise, phase 1 and phase 2',
  'scenario:paxos/duelling-proposers': 'livelock, FLP impossibility, two proposers, liveness',
  'scenario:zab/stale-read': 'are ZooKeeper reads linearizable, sequential consistency',
  'scenario:zab/epoch-and-write': 'replicate a write',
  'scenario:two-phase/coordinator-crash':
    'transaction coordinator crashes, blocking problem, in doubt, single point of failure, stuck transaction, prepared transaction holds locks forever',
  'scenario:two-phase/impatient': 'participant times out after voting yes',
  'scenario:two-phase/no-vote': 'rollback',
  'scenario:two-phase/participant-recovery': 'participant crashes after prepare',
  'scenario:three-phase/split-brain': 'network partition',
  'scenario:primary-backup/replication-lag': 'PostgreSQL loses data, replication lag, asynchronous replica',
  'scenario:multi-primary/last-ticket': 'overselling, double booking, negative stock, invariant',
  'scenario:multi-primary/counter': 'CRDT, PN-counter, G-counter, distributed counter',
  'scenario:multi-primary/shopping-cart': 'CRDT, OR-set, add wins',
  'scenario:ring/partition-siblings': 'available during a partition, AP system',
  'scenario:ring/hinted-handoff': 'node is down, temporary failure',
  'scenario:ring/slow-replica': 'one server is slower than the others, tail latency',
  'scenario:ring/two-writers': 'concurrent updates to the same key, write conflict, vector clocks, conflict resolution',
  'scenario:ring/shopping-cart': 'merge siblings',
  'scenario:ring/stale-read': 'consistency level ONE, tunable consistency, replication lag',
  'scenario:ring/new-then-old': 'are quorum reads linearizable, R + W > N, monotonic reads, overlapping quorums',
  'scenario:ring/clock-skew': 'last writer wins, timestamps, lost update, order writes by wall clock',
  'scenario:ring/no-tombstones': 'deleted data comes back, zombie data, resurrection',
  'scenario:sharded/transfer': 'transaction across shards, Spanner, CockroachDB',
  'scenario:sharded/second-join': 'rebalance shards',
  'scenario:sharded/hot-shard': 'hot key, hot partition',
  'scenario:store/hot-key': 'does adding shards help, more shards, scale out, skewed keys',
  'scenario:store/cold-cache': 'cache stampede, thundering herd on a cache, cache restart',
  'scenario:store/lost-write': 'Raft versus asynchronous replication under load',
  'scenario:balancer/retry-storm': 'metastable failure, backpressure, cascading failure',
  'scenario:balancer/drain-or-kill': 'take a server out of service, planned maintenance without errors',
  'scenario:key-placement/first':
    'how many keys move when I add a node, consistent hashing versus modulo, remove a node',
  'scenario:key-placement/virtual-nodes': 'uneven load, balance',
  'scenario:key-placement/racks': 'rack awareness, replica placement',
  'scenario:*/paused-holder':
    'GC pause, client is paused while holding the lock, fencing token, lease expires while holding the lock',
  'scenario:*/paused-holder-unprotected': 'no fencing, two clients think they hold the lock, two lock holders',
  'scenario:*/holder-crashes': 'client crashes while holding the lock, lock is never released',
  'scenario:zookeeper-lock/holder-cut-off': 'session expires',
  'scenario:*/readers-together': 'shared lock, shared and exclusive locks',
  'subject:redis-lock': 'cache-based distributed lock',
  'scenario:redis-lock/failover-hole': 'is my Redis lock safe, Sentinel, master crashes, asynchronous replication',
  'scenario:redis-lock/plain-del': 'release the lock of another client, Lua script',
  'scenario:redlock/token-or-owner': 'Kleppmann versus antirez',
  'scenario:row-lock/lock-of-a-connection': 'advisory lock, SELECT FOR UPDATE',
  'scenario:row-lock/renew-deadline': 'Kubernetes leader election',
  'scenario:file-store/erasure-coding': 'can a file survive three dead disks',
  'subject:raft': 'consensus algorithm',
  'subject:ring': 'DynamoDB, quorum replication, gossip',
  'subject:recovery': 'how to restore a backup, disaster recovery',
  'subject:two-phase': 'atomicity across services, saga, 2PC versus 3PC',
  'subject:three-phase': '2PC versus 3PC',
  'subject:key-placement': 'consistent hashing, partitioning, distribute keys, cache cluster',
  'lesson:cluster-size':
    'odd number of servers, even number of servers, how many nodes, how many failures are tolerated, fault tolerance, 3 or 5 nodes, why not four servers',
  'lesson:figure-7':
    'can a follower with an old log become leader, which server can become leader, election restriction, up-to-date log',
  'lesson:slow-network': '2PC versus 3PC, why is 3PC not used',
  'lesson:majority': 'slow follower',
  'lesson:why-majority': 'why a majority, why does Raft need a majority, more than half, without a majority',
  'term:lab/linearizable': 'consistency models',
  'term:lab/sequential consistency': 'consistency models',
  'term:lab/eventual consistency': 'consistency models',
  'claim:two-of-three': 'CAP, CAP theorem, consistency versus availability, PACELC',
  'claim:raft-is-slower': 'performance',
  'claim:zab-is-raft': 'Raft versus ZAB',
  'tool:history':
    'Jepsen, Knossos, Porcupine, Elle, linearizability checker, is my history linearizable, EDN, serializability, transaction anomalies, write skew, check my database, snapshot isolation',
  'tool:trace': 'log viewer, ShiViz, visualize server logs, TLA+ trace, etcd logs',
  'tool:violations': 'model checker, fuzz, find bugs, TLA+, check invariants, formal verification',
  'tool:safeguards': 'safeguards, safety rules, rule lab, switch off a rule, invariants, safety properties',
  'tool:replication':
    'which database loses writes, synchronous versus asynchronous replication, PostgreSQL versus MySQL versus MongoDB failover',
  'tool:locks':
    'which distributed lock, best lock, is a Redis lock safe enough, are locks safe, lock table, Redis versus ZooKeeper lock, etcd versus Consul lock',
  'tool:load':
    'load testing, benchmark, stress test, latency chart, p99, tail latency, throughput, test my nginx config, test my HAProxy config',
  'tool:pipeline':
    'dedup, content-defined chunking, FastCDC, Reed-Solomon, parity, Bloom filter, convergent encryption, MD5 collision',
  'tool:compare': 'compare protocols',
  'tool:exercise': 'create homework',
  'tool:command-line': 'install, npm, CI',
  'page:learn':
    'course, lessons, tutorial, where to start, I am new, I am new and want to start, beginner, learn distributed systems, quiz, quiz questions, practice, practice questions, practice problems, exercises, test my knowledge, check my understanding, prepare for an exam, study, interview questions, review questions, questions and answers, Raft quiz, Paxos quiz, ZAB quiz, 2PC quiz',
  'page:learn/raft':
    'implement Raft, write my own Raft, Raft homework, Raft assignment, Raft lab, MIT 6.824, 6.824, 6.5840, starter code',
  'page:own':
    'write my own, write my own protocol, custom protocol, new protocol, code editor, playground, prototype a protocol',
  'example:primary-backup': 'primary-backup source code, primary-backup in TypeScript',
  'example:raft': 'Raft source code, Raft in TypeScript',
  'example:paxos': 'Paxos source code, Paxos in TypeScript',
  'example:viewstamped': 'VR, VSR, view change',
  'example:chandy-lamport': 'distributed snapshot, consistent cut',
  'example:counter': 'G-Counter, grow-only counter',
  'example:pbft':
    'Byzantine, Byzantine fault tolerance, BFT, Byzantine generals, lying server, malicious node, equivocation, 3f+1',
  'example:kafka':
    'Kafka, ISR, in-sync replicas, high watermark, acks=all, min.insync.replicas, unclean leader election, can Kafka lose messages',
  'tool:store':
    'capacity planning, size a sharded database, how many shards, system design, find the bottleneck, test a design with 1000 users',
  'page:learn/misconceptions': 'misconceptions, common claims, false beliefs',
  'page:home': 'subjects, list of protocols, all algorithms',
  'command:theme-dark': 'dark mode',
  'command:theme-light': 'light mode',
  'command:restart': 'restart this scenario, start over',
  'command:steps': 'change an earlier action, repeat a fault, flapping link, copy as a plan',
  'command:cluster':
    'sites, regions, data centres, datacenter, availability zones, multi-region, server names, round trip, like etcd, like ZooKeeper, my cluster, etcd members, etcd members in Frankfurt Dublin Virginia',
  'command:summary': 'outage, downtime, how long did writes stop, write time, copy as Markdown, report',
  'command:survive':
    'any single failure, fault tolerance, lose a site, lose a region, failover time, three or five members, three or five servers, how many servers can fail',
  'command:network': 'packet loss',
  'command:help': 'keyboard shortcuts',
  'command:opening': 'what is consensus, getting started',
  'page:overview':
    'Raft versus Paxos, Raft versus ZAB, Raft versus 2PC, Paxos versus ZAB, Paxos versus 2PC, ZAB versus 2PC, Raft or Paxos, consensus versus 2PC, consensus versus atomic commit, compare consensus algorithms, compare consensus protocols, overview of the protocols, differences between the protocols',
  'docs:reference/raft#compared-with-etcd': 'etcd, real etcd, Raft versus etcd, how realistic is the lab',
  'docs:reference/zab#compared-with-zookeeper': 'ZooKeeper, real ZooKeeper, ZAB versus ZooKeeper',
  'docs:reference/ring#compared-with-cassandra': 'Cassandra, real Cassandra',
  'docs:reference/two-phase#compared-with-postgresql': 'PostgreSQL, real PostgreSQL',
};
