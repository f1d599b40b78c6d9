import type { LessonId } from '#app/learn/course/course.ts';

/** The title and aim are shown before the question, so they must not give away the answer. */
export interface LessonTexts {
  readonly title: string;
  readonly aim: string;
  /** Shown under the aim. It introduces the picture, and the terms that the lesson needs. */
  readonly background?: string;
  /** The explanation shown after the run, in at most 60 words. */
  readonly why: string;
}

export const lessons: { readonly [id in LessonId]: LessonTexts } = {
  'acknowledged-write': {
    title: 'An acknowledged write',
    aim: 'Learn what a store guarantees when it acknowledges a write.',
    background:
      'This store, modelled on Dynamo, keeps x on N = 3 servers, the replicas. A write waits for W of them, and a read for R. Such a group is called a quorum.',
    why: 'With W = 1, an acknowledgement means that one replica has the write. The copy for n1 was still in flight, so n1 could not know that its value was stale. If each write and each read waits for two of three replicas, at least one replica is in both groups and returns the new value.',
  },
  'slow-replica': {
    title: 'One slow replica',
    aim: 'See how the size of a quorum affects latency.',
    why: 'A write that waits for all three replicas is as slow as the slowest one. With two of three, the slow replica still gets its copy, but the write does not wait for it. Any two quorums of two share a replica, and that overlap is all a later read needs.',
  },
  election: {
    title: 'Electing a leader',
    aim: 'Follow an election from start to finish.',
    background:
      'In Raft, one server, the leader, puts all writes in a list, its log. The followers copy that log. Each election starts a new numbered term.',
    why: 'No server is the leader in advance. Each one waits a random time to hear from a leader. The first server whose timer expires asks for votes and becomes leader if a majority grants them. From then on, the leader sends heartbeats, which reset the followers’ timers.',
  },
  majority: {
    title: 'Committing an entry',
    aim: 'Learn when a log entry becomes safe.',
    background:
      'Each box in a log is an entry, and committing it makes it final. Entry 1 is n1’s empty no-op. The small dots between the servers are routine messages, such as heartbeats.',
    why: 'An entry is safe once the leader that created it has stored it on a majority. Any two majorities overlap, so every later leader needs a vote from a server that has the entry, and that server rejects candidates without it. For an entry from an earlier term, counting copies is not enough.',
  },
  'why-majority': {
    title: 'Why a majority?',
    aim: 'See what happens if fewer than half of the servers may decide.',
    background:
      'Raft normally needs three of these five servers to elect a leader or commit a write. In this run, that rule is off, and two are enough.',
    why: 'Two groups of two need not share a server, so both can decide. Any two majorities do share one. Here n3, n4 and n5 committed x = 2, and then n1, n2 and n3 elected a leader. n3 is in both groups, so the new leader has x = 2.',
  },
  'cluster-size': {
    title: 'A cluster of four',
    aim: 'Choose the size of a cluster.',
    why: 'Two of four is not a majority. If half were enough, each half of a partitioned cluster could elect its own leader in the same term. So four servers tolerate one crash, just as three do. It takes five to tolerate two.',
  },
  'paused-leader': {
    title: 'A paused leader',
    aim: 'Learn exactly what Raft guarantees about leaders.',
    background:
      'The leader n1 keeps sending heartbeats, small messages that reset the followers’ election timers. Its log holds only its empty first entry, the no-op.',
    why: 'Raft guarantees at most one leader per term, not one leader at a time. A paused server cannot learn that it has been replaced. It still cannot damage the log: its messages carry an old term, so the majority that has seen a later term rejects them.',
  },
  'minority-entry': {
    title: 'A write during a partition',
    aim: 'Learn how a stored entry differs from a committed one.',
    background:
      'A network partition splits the servers into groups. They all keep running, but messages between the groups are lost.',
    why: 'Only two of five servers had the entry, so it was never committed and c1 got no result. When logs conflict, followers adopt the new leader’s entries. c1 retries, and its command gets a new index. A request that gets no reply may still take effect later.',
  },
  'figure-7': {
    title: 'Who can be elected?',
    aim: 'Compare two logs the way a voter does.',
    background:
      'Each box is an entry, and its number is its term. A server refuses to vote for a log that is older than its own: one that ends in an earlier term, or in the same term but is shorter.',
    why: 'A voter compares the last entries of the two logs. The log with the later term is newer; if the terms are equal, the longer log is newer. n7 has eleven entries, but they end in term 3. n2 only needs a majority whose logs are no newer than its own. n5 can win too.',
  },
  'figure-8': {
    title: 'Figure 8: an entry from an earlier term',
    aim: 'Learn when a leader can commit by counting copies.',
    background:
      'This is Figure 8 of the Raft paper, where a new leader adds no no-op. An entry’s colour and small number show its term. n5 is down, and n1 cannot reach n4.',
    why: 'n5’s last entry has term 3, which is later than 2, so a majority can still elect it. A leader therefore counts copies only for entries from its own term. Once one of those is committed, n5 can no longer win, and all earlier entries are committed with it.',
  },
  'forced-write': {
    title: 'Acknowledgements and disks',
    aim: 'Learn what a follower’s acknowledgement has to mean.',
    background:
      'A write to disk first goes to a buffer in memory. Syncing (fsync) waits until it is really on the disk. Here, followers acknowledge entries without syncing.',
    why: 'The leader counted n2’s acknowledgement and replied to the client, but n2’s copy was only in memory. After the power failure, a majority without the entry elected a leader. A server must fsync an entry before acknowledging it. That wait is part of the cost of every write.',
  },
  'duplicate-request': {
    title: 'A request delivered twice',
    aim: 'Learn what makes a retry safe.',
    background:
      'A client first registers a session, which is the entry “+c1” in the log. It then numbers its requests.',
    why: 'Both copies are committed, but only the first is executed. The state machine stores the sequence number and result of each client’s last command. Without this session table, a client that gets no reply has no safe option: if it retries, the command may run twice, and if it gives up, the command may never run.',
  },
  'local-read': {
    title: 'Reading from the leader',
    aim: 'Learn what a linearizable read costs.',
    background:
      'A read is linearizable if it sees every write that finished before it began. In a local read, a server replies without asking any other server.',
    why: 'A linearizable read must return the latest value, and n1 cannot tell on its own whether it is still the leader. With ReadIndex, a leader confirms its leadership with a majority before it replies. That costs one round of small messages, but no disk write.',
  },
  lease: {
    title: 'Leases and clocks',
    aim: 'Find the assumption behind every lease.',
    background:
      'Each time a majority responds, the leader renews its lease: a period in which it serves reads alone. If no majority responds, it steps down.',
    why: 'A lease lets a leader serve reads without contacting a majority. It assumes that no other leader can be elected for a certain period, which n1 measures with its own clock. Every lease, including a lock’s lease, is safe only while clock drift stays within the assumed bound.',
  },
  membership: {
    title: 'Changing one server at a time',
    aim: 'Learn what a safe membership change needs.',
    background:
      'The members are the servers that count towards a majority, here n1 to n4. A leader adds or removes one with a log entry, which each server follows as soon as it has it.',
    why: 'A majority of each new configuration overlaps any majority of the old one, but two new configurations need not overlap: n1, n4 and n5 (of five) share no server with n2 and n3 (of three). Committing an entry from its own term first lets a leader rule out earlier leaders’ unfinished changes. Raft added this rule in 2015.',
  },
  'second-proposer': {
    title: 'A second proposer',
    aim: 'Understand phase 1 of Paxos.',
    background:
      'Paxos chooses one value. Proposers suggest values in numbered attempts, called ballots, and acceptors vote by accepting them. Here n1 cannot reach n5, and n2 cannot reach n3.',
    why: 'Phase 1 asks the acceptors what they have voted for. Once a value is chosen, every majority includes an acceptor that voted for it. The proposer must adopt the reported value with the highest ballot, and may use its own value only if none is reported. This is why a chosen value never changes.',
  },
  'competing-proposers': {
    title: 'Competing proposers',
    aim: 'Learn the difference between safety and liveness.',
    background:
      'Safety means that nothing bad ever happens, such as choosing two values. Liveness means that something good eventually happens, such as choosing one.',
    why: 'Each higher ballot makes the acceptors reject the other proposer. Safety still holds: two different values are never chosen. Liveness means that some value is eventually chosen, and no deterministic protocol can guarantee that if delays are unbounded and a server may crash. A random back-off usually gives one proposer enough time to finish.',
  },
  chosen: {
    title: 'When is a value chosen?',
    aim: 'Find the moment at which Paxos decides.',
    background:
      'Besides proposers and acceptors, Paxos has learners. A learner does not vote, and only finds out which value was chosen.',
    why: 'A value is chosen the instant a majority has voted for it in one ballot, even if no server has counted the votes yet. Servers learn the result later, from the acceptors. That is why a client that gets no reply cannot conclude that nothing happened.',
  },
  synchronisation: {
    title: 'How followers catch up',
    aim: 'See where ZAB differs from Raft.',
    background:
      'In ZAB, ZooKeeper’s protocol, an entry is a transaction and a term is an epoch, so 2.3 is the third transaction of epoch 2. n5 has replaced its oldest ones with a snapshot of the data. n2 is cut off and down.',
    why: 'A Raft leader searches backwards for the point where the logs match, and accepts requests in the meantime. A ZAB leader first synchronises a quorum, using DIFF, TRUNC or SNAP, and only then serves clients. Followers that join later are synchronised the same way. ZAB calls these phases discovery, synchronisation and broadcast.',
  },
  'zookeeper-read': {
    title: 'Reading from ZooKeeper',
    aim: 'Learn what each operation guarantees.',
    background:
      'ZooKeeper is a store that runs ZAB. Each client connects to one server, which need not be the leader. That server forwards writes to the leader.',
    why: 'ZooKeeper gives different guarantees for writes and reads. All writes are totally ordered. Plain reads are served by the client’s own server, so they are fast but may be stale. sync() makes that server catch up with its leader first. Always check what each operation guarantees, not just which protocol a store runs.',
  },
  'no-vote': {
    title: 'Two votes to one',
    aim: 'Learn how atomic commit differs from consensus.',
    background:
      'Here, a transaction changes data on several servers, its participants. In two-phase commit, a coordinator collects their votes, and decides to keep the changes (commit) or discard them (abort).',
    why: 'Consensus picks one of several acceptable values, so a majority is enough. A transaction needs all of its parts: if one half of a transfer fails, the other half must not happen. So all participants must agree, and any one of them can prevent the commit.',
  },
  'coordinator-crash': {
    title: 'The coordinator crashes',
    aim: 'Find the weak spot of two-phase commit.',
    background:
      'A transaction must take effect (commit) on all its participants, or on none (abort). The coordinator n1 first collects their votes, and then announces its decision.',
    why: 'Between its yes vote and the decision, a participant may neither commit nor abort on its own: the coordinator might have decided either way. A few milliseconds determine whether the participants finish or keep their keys locked until the coordinator returns. The usual remedy is to replicate the decision.',
  },
  'slow-network': {
    title: 'Three-phase commit on a slow network',
    aim: 'Learn what three-phase commit assumes.',
    background:
      'Three-phase commit adds a step, the pre-commit, between the votes and the commit. A server that times out assumes a crash, and goes on without the silent server.',
    why: 'The third phase lets the surviving servers decide on their own, but only if a timeout always means a crash. A slow network breaks that assumption, because a late message looks just like a missing one. Practical systems therefore require a quorum for each decision, and accept that a minority has to wait.',
  },
  'replicated-coordinator': {
    title: 'A transaction across shards',
    aim: 'Combine atomic commit with consensus.',
    background:
      'This store divides its keys into parts, called shards. Each shard is kept by a Raft group: a few servers with their own leader and log.',
    why: 'Here the coordinator is a Raft group rather than a single server. The group’s next leader finds the transaction in the replicated log and finishes it. Consensus keeps each group available while a majority of its servers are up, and atomic commit makes the groups commit together.',
  },
  'overlapping-quorums': {
    title: 'Overlapping quorums',
    aim: 'Learn exactly what R + W > N guarantees.',
    background:
      'This store has no leader. It keeps x on N = 3 replicas. A write waits for W = 2 of them and a read for R = 2, so the two quorums always share a replica.',
    why: 'Overlapping quorums guarantee only that reads see completed writes. This write was still in progress: one replica had it, and only the first read’s quorum included that replica. To ensure that a value stays visible once it has been read, a read must write it back to a quorum before returning, or go through a log.',
  },
  'partitioned-writes': {
    title: 'Writes on both sides of a partition',
    aim: 'See the choice that a partition forces on a store.',
    background:
      'A key is stored on the next three servers clockwise on a ring. If one is unreachable, another keeps the write as a hint for it. A version vector records which writes a writer had seen.',
    why: 'During a partition, a store cannot serve reads and writes on both sides and also stay linearizable. That is the CAP theorem. This store stays available, so concurrent writes have to be merged later. Here, the next client that reads them does the merging.',
  },
  timestamps: {
    title: 'Last writer wins',
    aim: 'See how timestamps order writes.',
    background:
      'The server that receives a write gives it a timestamp from its own clock. With “last writer wins”, replicas compare timestamps to decide which value to keep.',
    why: 'The highest timestamp wins, which is not always the last write. The old value got its timestamp from a clock that was ahead, so the new value was discarded even though it was acknowledged. Version vectors record what a writer had read, so they need no clocks.',
  },
  'adding-a-node': {
    title: 'Adding a node',
    aim: 'Compare placement schemes by how many keys they move.',
    background:
      'Each key is hashed to a number. On the ring, it belongs to the next node clockwise. With mod N, the number is divided by the number of nodes, N, and the remainder picks the node.',
    why: 'With hash mod N, changing N changes the remainder of most keys. On a ring, a new node takes over only the arc before it, and no other keys move. A fifth node gets a fifth of the keys on average. Real rings stay close to that by giving each node many positions, called virtual nodes.',
  },
  'paused-lock-holder': {
    title: 'A paused lock holder',
    aim: 'Learn what a distributed lock protects.',
    background:
      'A lock is meant to let one client at a time use a resource, such as a file. Here it is a key that names its holder. Compare-and-set (cas) changes a key only if it has the expected value.',
    why: 'The lock service knows who holds the lock, but the protected resource does not. The resource must check requests itself, with compare-and-set or an increasing fencing token. It must check tokens on reads too, or the old holder can write after the new one has read. Checking and taking a lock must also be one atomic command.',
  },
  'replication-lag': {
    title: 'Promoting a replica',
    aim: 'Find out what a replica protects when the primary fails.',
    background:
      'One server, the primary, takes all writes and sends them to its replicas in the background. If it fails, a replica is promoted to take its place, which is called a failover.',
    why: 'With asynchronous replication, the primary acknowledges a write before any replica has it. A failover keeps only what the promoted replica has received, so the replication lag is the data that you can lose. Synchronous replication closes that gap, but writes are slower, and they stop when no replica responds.',
  },
  'last-ticket': {
    title: 'The last ticket',
    aim: 'Find out what a conflict-free counter guarantees.',
    background:
      'Every server accepts writes. Servers regularly fetch the updates that they lack from each other, which is called anti-entropy.',
    why: 'A CRDT guarantees that the copies converge and that no update is lost. It cannot enforce a limit, because each server checks only its own copy. To sell a ticket only once, send all its sales to one server, divide the stock among the servers in advance, or use consensus.',
  },
  'mistaken-delete': {
    title: 'A mistaken delete',
    aim: 'Learn what a replica protects against, and what a backup does.',
    background:
      'A backup is a copy of the data at one moment. It is kept on a separate server, the archive, together with the log of later changes.',
    why: 'A replica applies every change within milliseconds, and it cannot tell a mistake from any other write. To undo one, you need a copy from the past. Point-in-time recovery restores a base backup and replays the archived log up to just before the mistake. Writes that came after that point are lost.',
  },
  'slow-server': {
    title: 'One slow server',
    aim: 'See what an equal share of requests means for unequal servers.',
    background:
      'A load balancer, lb1, passes each request to one of the servers. With round robin, they take turns. A request waits in its server’s queue while that server is busy.',
    why: 'Round robin divides the requests, not the work. A queue grows without limit as soon as its own server gets more than it can handle, however much capacity the others have to spare. Algorithms that count open requests, such as least connections or the power of two choices, adapt without being told which server is slow.',
  },
  'retry-storm': {
    title: 'After a short outage',
    aim: 'See how timeouts and retries behave once servers return.',
    why: 'Once the wait in the queue exceeds the timeout, every attempt fails and is retried. That triples the load and keeps the queue long, so the overload sustains itself. To end it, refuse or drop work with bounded queues and deadlines, or limit the retries with a budget or a circuit breaker.',
  },
  'coordinated-omission': {
    title: 'Measuring a stall',
    aim: 'Find out what a benchmark tool records when the server stops.',
    why: 'A tool that waits for each response stops sending while the server is slow, so it omits the requests that would have suffered most. This is called coordinated omission. Its percentiles look far better than what independent users see. Send requests on a schedule, or measure each one from when it was due.',
  },
  'through-the-layers': {
    title: 'One request through all the layers',
    aim: 'Follow a write and a read through a balancer, a router and a replicated shard.',
    background:
      'The balancer passes each request to a router, which finds the shard that has the key. Each shard is a Raft group: s3a, s3b and s3c are the servers of shard s3.',
    why: 'The balancer and the routers keep no data, so any router can serve any user. A key belongs to exactly one shard, and every router computes the same one. Within that shard, the leader orders reads and writes in a replicated log. A read therefore sees every acknowledged write, whichever path it takes.',
  },
  'hot-key': {
    title: 'From three shards to six',
    aim: 'Find out how much load twice as many shards can carry.',
    background:
      'Each key belongs to one shard, and some keys are far more popular than others. The monitor is the server that moves keys between shards.',
    why: 'All requests for a key go to one shard, so the most popular key limits the whole store, however many shards it has. Real workloads are usually skewed like this. Replicas or a cache can spread that key’s reads, at the risk of stale results. To spread its writes, the application has to split the key.',
  },
  'cold-cache': {
    title: 'Restarting a cache',
    aim: 'See what a cache in front of a store does to its capacity.',
    background:
      'A cache keeps recently read values in memory. A read that finds nothing there is a miss: it goes on to the shard, and the reply is added to the cache.',
    why: 'The store could carry its load only because the cache absorbed most of it. After the restart, the misses overload the shard, and replies come too late to fill the cache. This is a metastable failure: it outlasts its cause. Bound the queue, raise the load gradually, or keep enough capacity to run without the cache.',
  },
  'inserted-byte': {
    title: 'One inserted byte',
    aim: 'Find out what a small edit costs in a store that keeps each chunk once.',
    background:
      'This store cuts a file into pieces, called chunks, and recognises each by the hash of its contents. v1 and v2 are two versions of one file.',
    why: 'Deduplication finds only chunks that are exactly equal. An insertion shifts the rest of the file, so every later fixed-size chunk changes. Content-defined chunking puts boundaries where the data has a certain pattern. They move with the data, so usually only the chunk around the edit is new. Fixed-size chunks work well if data is only overwritten or appended.',
  },
  'erasure-coding': {
    title: 'Parity instead of copies',
    aim: 'See what happens to a file that has no second copy when servers are destroyed.',
    background:
      'Instead of copying a chunk, erasure coding cuts it into data parts and adds parity parts. Each parity part is computed from all the data parts, much like a sum.',
    why: 'With a 6+3 Reed-Solomon code, any six of the nine parts determine the others. The file survives any three losses in 1.5 times its size, while three copies survive two losses in three times its size. The price is paid in repairs, which read six parts to rebuild one, and must finish before a fourth is lost.',
  },
  'silent-corruption': {
    title: 'Three copies and a bad disk',
    aim: 'Learn which faults copies alone protect against.',
    background:
      'When a server is lost, the store replaces its copy from one of the others. A checksum is a short number computed from the data, which shows whether the data has changed.',
    why: 'A disk can return wrong bytes without reporting an error. A repair trusts whichever copy it reads, so it can spread the damage until no good copy is left. A checksum lets a server recognise a corrupt copy and treat it as missing. Scrubbing checks the data that is rarely read, while the other copies are still good.',
  },
};
