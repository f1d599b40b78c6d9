/** English strings for rules, settings and scenarios. */
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import { scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import type { ScenarioId } from '#protocols/zab/scenarios/scenarios.ts';

export const englishRules = titledTexts<ZabRule>({
  'vote-from-log': `Vote with the last logged zxid
    A server votes with the last zxid of its log, not with the last one that it delivered. Otherwise it hides transactions that are on its disk, and histories diverge (ZOOKEEPER-2845).`,
  'vote-compares-epoch': `Votes compare the epoch first
    Votes are compared by epoch, then by zxid, then by server id. Without the epoch, a server that missed a whole epoch can win.`,
  'finalize-wait': `Wait for a better vote
    A server that has a quorum for its vote waits briefly for a better one. Without this rule, elections end before the best vote has arrived, and have to be repeated.`,
  'compare-leader-and-epoch-only': `Leader and epoch are enough to join
    A server that joins an established ensemble compares only the leader and the epoch of votes. If it also compares rounds and zxids, it may never join (ZOOKEEPER-1732).`,
  'majority-quorum': `A quorum is a majority
    A quorum is more than half of the voters, so that any two quorums share a server. If half is enough, two leaders can each have a quorum.`,
  'persist-accepted-epoch': `acceptedEpoch is on disk before ACKEPOCH
    A server forces acceptedEpoch to disk before it sends ACKEPOCH. Without this rule, it can accept the same epoch from two leaders after a restart.`,
  'refuse-old-epoch': `Refuse older epochs
    A server that has accepted an epoch refuses leaders of older epochs. Without this rule, its epoch can decrease.`,
  'ack-epoch-once': `Accept an epoch only once
    A server that has already accepted an epoch says so, and is not counted again. Without this rule, two leaders of the same epoch can both count it.`,
  'quorum-of-ack-epoch': `A quorum accepts the epoch
    A leader uses its epoch only after a quorum has accepted it. Without this rule, another leader can choose the same epoch (ZOOKEEPER-1192).`,
  'leader-abdicates': `A leader steps down for a newer history
    A leader steps down if a learner has a newer history than its own. Without this rule, the learner loses transactions that may be committed.`,
  'observers-not-counted': `Observers do not count towards a quorum
    Observers do not count when a leader chooses its epoch. If they do, two leaders can choose the same epoch (ZOOKEEPER-2959).`,
  'diff-by-membership': `DIFF only from a known transaction
    A leader sends DIFF only if its log contains the learner’s last transaction. If it only checks that the zxid is within the log’s range, the learner can keep uncommitted transactions (ZOOKEEPER-1154).`,
  truncate: `TRUNC removes what the leader does not have
    A learner that receives TRUNC truncates its log. Without this rule, it keeps transactions that were never committed.`,
  'ack-newleader-after-txns': `History is on disk before NEWLEADER is acknowledged
    A learner syncs its new history to disk before it acknowledges NEWLEADER. Without this rule, a crash can lose transactions that count as committed (ZOOKEEPER-3911).`,
  'current-epoch-after-txns': `History is on disk before currentEpoch
    A learner writes currentEpoch after the transactions that came with it. Otherwise a crash in between leaves a server with a new epoch and an old history, which can win elections (ZOOKEEPER-4643).`,
  'persist-snapshot': `A received snapshot is written to disk
    A learner writes a snapshot from its leader to disk before it acknowledges NEWLEADER. Without this rule, a restart leaves it without the transactions before the snapshot (ZOOKEEPER-3642).`,
  'snapshot-only-committed': `Snapshots contain only committed transactions
    TRUNC can remove a transaction from a log, but not from a snapshot. Without this rule, uncommitted changes can stay in the state (ZOOKEEPER-1549).`,
  'fsync-before-ack': `Sync to disk before acknowledging
    A server acknowledges a proposal only once it is on disk. Otherwise a power failure can erase committed transactions.`,
  'propose-to-forwarding-set': `Send proposals during synchronisation
    A leader sends proposals to every learner whose synchronisation has begun. Without this rule, learners get commits for transactions that they never received.`,
  'acks-end-with-connection': `Acknowledgements end with the connection
    A learner’s acknowledgements count only while it is connected. When it reconnects, it may have truncated those transactions. This rule is the lab’s own.`,
  'commit-in-order': `Commit in order
    A transaction is committed only after all earlier ones. Without this rule, servers deliver transactions out of order.`,
  'counter-rollover': `A full counter ends the epoch
    When the zxid counter is full, the leader steps down and a new epoch begins. Without this rule, the counter overflows into the epoch (ZOOKEEPER-1277).`,
  'leader-gives-up-without-quorum': `A leader without a quorum steps down
    A leader steps down if it has not heard from a quorum within syncLimit. Without this rule, it keeps serving stale reads.`,
  'idempotent-txns': `Transactions are idempotent
    The leader turns each command into its result, so that a transaction can be applied twice safely. If commands are replayed over a fuzzy snapshot, some are executed twice.`,
  'session-table': `Execute each command once
    If requests are remembered (a setting that ZooKeeper does not have), a repeated request gets a reply but is not executed again. Without this rule, it is executed twice.`,
  'sync-through-leader': `sync() goes through the leader
    A read after sync() waits for a reply from the leader, which arrives after all earlier commits. Without this rule, the read may be stale.`,
});

export const englishSettings = {
  giveUpAfter: clientEnglish.settings.giveUpAfter,
  ...titledTexts({
    sessions: `Remember requests (not in ZooKeeper)
      On: servers remember each client’s last request, so clients can retry it and it is still executed only once. Off, as in ZooKeeper: a client that loses its connection cannot know whether its write was executed, and a repeated write is executed again (ClientCnxn.java, conLossPacket).`,
    retryAfter: `Client timeout
      How long a client waits for a reply before it closes its connection. It then retries reads on another server, and waits longer each time. ZooKeeper: two thirds of the session timeout (ClientCnxn.java, readTimeout), which is 2 to 20 ticks.`,
    tickTime: `Tick
      The unit of time. A leader sends PING every half tick. ZooKeeper: 2000 ms (conf/zoo_sample.cfg), 3000 ms if nothing is set (ZooKeeperServer.java).`,
    initLimit: `initLimit
      How many ticks each step of discovery and synchronisation may take. ZooKeeper: 10 (conf/zoo_sample.cfg).`,
    syncLimit: `syncLimit
      How many ticks a leader and a learner wait for a message before they close their connection. ZooKeeper: 5 (conf/zoo_sample.cfg; LearnerHandler.java, setSoTimeout).`,
    cuts: `Cuts and losses
      silence: as in TCP, a lost message is retransmitted and arrives late but in order. While a link is cut, nothing arrives, and the leader and learner close their connection after syncLimit. reset: a cut or a lost message closes the connection immediately, as when a firewall rejects it.`,
    clientConnections: `Client connections
      On: a client is connected to one server. When the connection is reset, or the server crashes or stops serving, the client notices immediately and tries the others until one accepts it. ZooKeeper’s client also pings its server while it is idle. Off: clients have no connections, and notice a failure only when a request times out.`,
    finalizeWait: `Wait for a better vote
      How long a server that has a quorum for its vote waits for a better one. ZooKeeper: 200 ms (FastLeaderElection.java).`,
    notificationMax: `Longest pause between votes
      A server that finds no leader resends its vote after 200 ms, and doubles the interval each time up to this limit. ZooKeeper: 60000 ms (FastLeaderElection.java, maxNotificationInterval).`,
    reads: `Reads
      local: the server reads its own state, which may be stale, as in ZooKeeper. sync: the server first performs a sync() through the leader.`,
    observers: `Observers
      Servers that receive committed transactions but do not vote or count towards a quorum, for example n4,n5.`,
    committedLogLimit: `Committed log in memory
      How many committed transactions a leader keeps in memory for DIFF and TRUNC. ZooKeeper: 500 (ZKDatabase.java, commitLogCount).`,
    snapshotEvery: `Snapshot every
      A server takes a snapshot and purges its log after this many delivered transactions. ZooKeeper: 100000 (ZooKeeperServer.java, snapCount), and a separate task purges the log.`,
    fuzzySnapshots: `Fuzzy snapshots
      Copy the state key by key while transactions continue, and replay the log over the copy after a restart. Off: copy everything at once.`,
    snapshotPause: `Time per key
      How long a fuzzy snapshot takes to copy each key.`,
    diskLatency: `Disk latency
      How long it takes to fsync logged proposals. 0 means no delay.`,
    strictFsync: `Strict fsync
      On: an fsync covers only what was written before it began, so later writes wait for the next one. Off: it covers them too, as in older saved runs.`,
    counterLimit: `Counter limit
      How many transactions an epoch can have. ZooKeeper: 4294967295, the most that 32 bits hold (Leader.java, propose).`,
    waitForLeader: `Planned requests wait for a leader
      On: a planned request to the leader or to an unavailable server waits for a leader that is reachable and ready. Off: it is sent as written, or skipped if it needs a leader and there is none.`,
    sessionLimit: `Sessions
      How many client sessions are remembered. When there are more, the least recently used one is deleted.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  'epoch-and-write': `From the election to the first write
    Three servers go through ZAB’s phases: election, discovery, synchronisation and the broadcast of x = 1.`,
  'next-epoch': `A crash begins a new epoch
    The leader crashes. The other two elect n2, which takes writes in epoch 2 and brings the old leader up to date when it returns.`,
  'surviving-proposal': `A proposal survives its leader
    The leader crashes before it can commit x = 2, which only n1 has received. n1 wins the election and commits the write, although c1 never got a response.`,
  'one-write': `One election, one write
    n3 has the highest server id and wins the election. The three servers synchronise, and then each applies c1’s write.`,
  'first-epoch': `From election to broadcast
    Five servers start with different histories. They elect n3, which has the longest, accept its epoch and history, and then serve c1.`,
  election: `An election, vote by vote
    The Votes table shows that n2 has the longest history but an older epoch, so all servers switch to n3. After n3 crashes, they vote again in round 2.`,
  'epoch-ignored': `Votes without the epoch
    n1 wins with its longer history and commits 1.2. Then n3 wins with its larger zxid, 2.1, and 1.2 is lost.`,
  'leader-crash': `The leader crashes
    The followers lose their connections and elect n4 as the leader of epoch 2. n5 rejoins as a follower and receives a DIFF.`,
  'skipped-proposal': `A skipped proposal is discarded
    The leader, n3, logs x = 2 and crashes before any follower receives it. Epoch 2 begins without the write, so n3 must delete it when it returns.`,
  'diff-trunc-snap': `DIFF, TRUNC and SNAP
    n5 synchronises four learners: n1 is missing the latest transactions (DIFF), n4 is up to date, n3 is far behind (SNAP), and n2 has an extra transaction (TRUNC).`,
  'zk-1732': `ZK-1732: a late server cannot join
    n1 also compares the rounds and zxids of votes. n2 and n3 voted in different rounds, so n1 never finds a leader.`,
  'stale-read': `A stale read
    c2 reads x from n1, which is lagging, and gets 1 although c1 has already written 2. ZAB allows this.`,
  sync: `The same read after sync()
    The reply to SYNC reaches n1 after the missing commit, so c2 waits longer but gets 2.`,
  'sync-skipped': `sync() without the leader
    c2 calls sync() first, but n1 replies immediately with the stale value 1.`,
  'commit-out-of-order': `Commits out of order
    n3’s disk is slow, so both proposals reach a quorum at the same time. n3 commits 1.2 first, and n2 delivers it before 1.1.`,
  'connection-lost': `A connection is reset
    n1 and its leader both notice that their connection has closed. n1 looks for a leader again and receives a DIFF.`,
  'silent-link': `A cut link is silent
    Cutting the link between n1 and its leader for half a second only delays their messages. The second cut outlasts syncLimit, so both close the connection.`,
  'no-abdication': `A leader that does not step down
    n2 remains the leader although n3 has a newer history, so 1.2 is removed. In this run it was not committed, but n2 could not know that.`,
  'no-quorum': `A leader without a quorum
    n3 is isolated. After syncLimit, it steps down and stops serving c1. n1 and n2 continue in epoch 2.`,
  'no-quorum-stays': `A leader that does not give up
    n3 is isolated but remains a leader. It commits nothing, and tells c1 that x is 1 long after x has changed to 2.`,
  'unknown-outcome': `A lost reply: unknown outcome
    The reply to c1’s append is lost with the connection, so c1 cannot know whether x is “a”. It retries the append, and x becomes “aa”.`,
  'duplicate-request-broken': `A repeated request is executed again
    c1 loses its connection to n1 and retries on n2. One append becomes two transactions, and x ends up as “aa”.`,
  observers: `Observers
    n4 and n5 receive committed transactions but do not vote. When n1 and n2 are down, there is no quorum.`,
  'zk-2959': `ZK-2959: observers are counted
    n3 establishes epoch 1 with only the observer n4. n1 and n2 do not know about it, so n2 also becomes the leader of epoch 1.`,
  'zk-2845': `ZK-2845: votes from memory
    n1’s log ends at 1.2, but it votes as if it ended at 1.1. It receives an empty DIFF, and its history diverges from n2’s.`,
  'zk-3911': `ZK-3911: acknowledged, not on disk
    n1 acknowledges NEWLEADER before 1.2 is on its disk, and n3 commits 1.2. After a power failure, n1 becomes the leader without it.`,
  'zk-4643': `ZK-4643: the epoch before the history
    n1 crashes between two writes, so it has currentEpoch 2 but not 1.2. Its epoch wins it the election, and n2 has to remove a committed transaction.`,
  'zk-1549': `ZK-1549: a snapshot of uncommitted data
    When n3 restarts, it takes a snapshot that includes 1.2, which no other server has. TRUNC removes 1.2 from its log but not from its snapshot, so x stays 2 on n3.`,
  'zk-1154': `ZK-1154: a DIFF that keeps an uncommitted transaction
    n3’s last zxid, 1.2, lies between 1.1 and 2.1 but is not in the leader’s log. n3 receives a DIFF and keeps a transaction that was never committed.`,
  'zk-3642': `ZK-3642: a snapshot in memory only
    n1 receives a SNAP but does not write it to disk, so it acknowledges a history that it holds only in memory.`,
  'propose-to-synced': `Proposals only for synchronised servers
    1.2 is proposed while n1 is being synchronised. n1 never receives it, and 1.3 leaves a gap in its log.`,
  'forgotten-promise': `A forgotten acceptedEpoch
    n2 accepts epoch 1 from n3, forgets it in a restart, and then establishes epoch 1 itself. The epoch now has two leaders.`,
  'zk-1192': `ZK-1192: an epoch without a quorum
    n3 uses epoch 1 before any other server has accepted it. n2 does not know about it and also becomes the leader of epoch 1.`,
  'fuzzy-snapshot': `A fuzzy snapshot, recovered
    Snapshots are copied key by key while z changes. n1 restarts and replays its log over a copy that already has the change, and z is still correct.`,
  'fuzzy-snapshot-broken': `A fuzzy snapshot with commands
    The snapshot already contains an append, but n1 executes it again when it restarts. Its value of z then differs from the value on the other servers.`,
  'zk-1277': `ZK-1277: the counter overflows
    n3’s counter overflows into the epoch, so 2.1 appears in the logs of servers that are still in epoch 1.`,
});
