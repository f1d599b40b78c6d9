/** English for what people choose: rules to switch off, settings, and scenarios with what to watch for. */
import { clientEnglish } from '#protocols/client/strings/en.ts';
import { scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import type { ZabRule } from '#protocols/zab/verify/rules.ts';
import type { ScenarioId } from '#protocols/zab/scenarios/scenarios.ts';

export const englishRules = titledTexts<ZabRule>({
  'vote-from-log': `Vote by the log
    A server votes with the last zxid of its log, not with the last one that it delivered. Otherwise it hides transactions that are on its disk, and histories diverge (ZOOKEEPER-2845).`,
  'vote-compares-epoch': `Votes compare the epoch first
    Votes are compared by epoch, then by zxid, then by server id. Without the epoch a server that missed a whole epoch can win.`,
  'finalize-wait': `Wait for a better vote
    A server that has a quorum for its vote waits a moment for a better one. Without this elections end before the best vote has arrived, and have to be repeated.`,
  'compare-leader-and-epoch-only': `Leader and epoch are enough to join
    A server that joins an established ensemble compares only the leader and the epoch of votes. If it also compares rounds and zxids, it may never join (ZOOKEEPER-1732).`,
  'majority-quorum': `A quorum is a majority
    A quorum is more than half of the voters, so that any two quorums share a server. If half is enough, two leaders can each have a quorum.`,
  'persist-accepted-epoch': `acceptedEpoch is on disk before ACKEPOCH
    A server forces acceptedEpoch to disk before it sends ACKEPOCH. Without this it can accept the same epoch from two leaders after a restart.`,
  'refuse-old-epoch': `Refuse an old epoch
    A server that has accepted an epoch refuses leaders of older epochs. Without this its epoch can decrease.`,
  'ack-epoch-once': `Accept an epoch only once
    A server that has already accepted an epoch says so, and is not counted again. Without this two leaders of the same epoch can both count it.`,
  'quorum-of-ack-epoch': `A quorum accepts the epoch
    A leader uses its epoch only after a quorum has accepted it. Without this another leader can choose the same epoch (ZOOKEEPER-1192).`,
  'leader-abdicates': `A leader steps down for a newer history
    A leader steps down if a learner has a newer history than its own. Without this the learner loses transactions that may be committed.`,
  'observers-not-counted': `Observers are in no quorum
    Observers do not count when a leader chooses its epoch. If they do, two leaders can choose the same one (ZOOKEEPER-2959).`,
  'diff-by-membership': `DIFF only from a known transaction
    A leader sends DIFF only if its log contains the learner’s last transaction. If it is enough that the zxid is within the log’s range, the learner keeps uncommitted transactions (ZOOKEEPER-1154).`,
  truncate: `TRUNC removes what the leader does not have
    A learner that receives TRUNC truncates its log. Without this it keeps transactions that were never committed.`,
  'ack-newleader-after-txns': `History is on disk before NEWLEADER is acknowledged
    A learner forces its new history to disk before it acknowledges NEWLEADER. Without this a crash can lose transactions that count as committed (ZOOKEEPER-3911).`,
  'current-epoch-after-txns': `History is on disk before currentEpoch
    A learner writes currentEpoch after the transactions that came with it. Otherwise a crash in between leaves a server with a new epoch and an old history, which can win elections (ZOOKEEPER-4643).`,
  'persist-snapshot': `A received snapshot is written to disk
    A learner writes a snapshot from its leader to disk before it acknowledges NEWLEADER. Without this its log lacks everything before the snapshot after a restart (ZOOKEEPER-3642).`,
  'snapshot-only-committed': `Snapshots contain only committed transactions
    TRUNC can remove a transaction from a log, but not from a snapshot. Without this rule uncommitted changes can stay in the state (ZOOKEEPER-1549).`,
  'fsync-before-ack': `Force to disk before acknowledging
    A server acknowledges a proposal only once its disk has it. Otherwise a power failure can erase committed transactions.`,
  'propose-to-forwarding-set': `Send proposals during synchronisation, too
    A leader sends proposals to every learner whose synchronisation has begun. Without this learners are told to commit transactions that they never received.`,
  'acks-end-with-connection': `Acknowledgements end with the connection
    A learner’s acknowledgements count only while it is connected. When it reconnects, it may have truncated those transactions.`,
  'commit-in-order': `Commit in order
    A transaction is committed only after all earlier ones. Without this servers deliver transactions out of order.`,
  'counter-rollover': `A full counter ends the epoch
    When the counter of its zxids is full, the leader steps down and a new epoch begins. Without this the counter overflows into the epoch (ZOOKEEPER-1277).`,
  'leader-gives-up-without-quorum': `A leader without a quorum steps down
    A leader steps down if it has not heard from a quorum within syncLimit. Without this it keeps answering reads with old values.`,
  'idempotent-txns': `Transactions, not commands
    The leader turns each command into its result, so that a transaction can be applied twice without harm. If commands are replayed over a fuzzy snapshot, some are executed twice.`,
  'session-table': `Execute each command once
    If requests are remembered (a setting that ZooKeeper does not have), a repeated request is answered but not executed. Without this it is executed twice.`,
  'sync-through-leader': `sync() goes through the leader
    A read after sync() waits for an answer from the leader, which arrives after everything committed before. Without this the read may be stale.`,
});

export const englishSettings = {
  ...clientEnglish.settings,
  ...titledTexts({
    sessions: `Remember requests (not in ZooKeeper)
      On: servers remember each client’s last request, so clients can repeat it, and it is executed once. Off, as in ZooKeeper: a client that loses its connection cannot know whether its write was executed, and a repeated write is executed again (ClientCnxn.java, conLossPacket).`,
    retryAfter: `Client waits for
      How long a client waits for an answer before it closes its connection. It repeats reads at another server. ZooKeeper: two thirds of the session timeout (ClientCnxn.java, readTimeout), which is 2 to 20 ticks.`,
    tickTime: `Tick
      The unit of time. A leader sends PING every half tick. ZooKeeper: 2000 ms (conf/zoo_sample.cfg), 3000 ms if nothing is set (ZooKeeperServer.java).`,
    initLimit: `initLimit
      How many ticks discovery and synchronisation may take together. ZooKeeper: 10 (conf/zoo_sample.cfg).`,
    syncLimit: `syncLimit
      After how many ticks without a message a leader and a learner close their connection. ZooKeeper: 5 (conf/zoo_sample.cfg; LearnerHandler.java, setSoTimeout).`,
    cuts: `Cuts and losses
      silence: as on TCP, a lost message is sent again and arrives late, in order. While a link is cut nothing arrives, and leader and learner close their connection after syncLimit. reset: a cut or a lost message closes the connection at once, as when a firewall rejects it.`,
    clientConnections: `Clients are connected
      On, as in ZooKeeper: a client is connected to one server. When the connection is reset, or the server crashes or stops serving, the client notices at once and connects to another server. Off: clients have no connections, and notice a failure only when no answer comes.`,
    finalizeWait: `Wait for a better vote
      How long a server that has a quorum for its vote waits for a better one. ZooKeeper: 200 ms (FastLeaderElection.java).`,
    notificationMax: `Longest pause between votes
      A server that receives nothing sends its vote again, first after 200 ms, then after twice as long each time, up to this. ZooKeeper: 60000 ms (FastLeaderElection.java, maxNotificationInterval).`,
    reads: `Reads
      local: from what the server has delivered, which may be stale, as in ZooKeeper. sync: after a sync() through the leader.`,
    observers: `Observers
      For example n4,n5. They receive committed transactions but do not vote, and are in no quorum.`,
    committedLogLimit: `Committed log in memory
      How many committed transactions a leader keeps in memory for DIFF and TRUNC. ZooKeeper: 500 (ZKDatabase.java, commitLogCount).`,
    snapshotEvery: `Snapshot every
      A server takes a snapshot and purges its log after this many delivered transactions. ZooKeeper: 100000 (ZooKeeperServer.java, snapCount), and a separate task purges the log.`,
    fuzzySnapshots: `Fuzzy snapshots
      Copy the state key by key while transactions go on, and replay the log over the copy after a restart. Off: copy everything at once.`,
    snapshotPause: `Time per key
      How long a fuzzy snapshot takes to copy each key.`,
    diskLatency: `Disk latency
      How long it takes to force logged proposals to disk. 0: no time.`,
    counterLimit: `Counter limit
      How many transactions an epoch can have. ZooKeeper: 4294967295, the most that 32 bits hold (Leader.java, propose).`,
    sessionLimit: `Sessions
      How many client sessions are remembered. When there are more, the least recently used one is deleted.`,
  }),
};

export const englishScenarios = scenarioTexts<ScenarioId>({
  'one-write': `One election, one write
    Watch for the election of n3, which has the highest server id, for the synchronisation of all three, and for c1’s write on each of them.`,
  'first-epoch': `From election to broadcast
    Watch for five servers with different histories: they elect n3, which has the longest, accept its epoch and its history, and then serve c1.`,
  election: `An election, vote by vote
    Watch for the table of votes: n2 has the longest history, but from an older epoch, so all change to n3. After n3 crashes they vote again, in round 2.`,
  'epoch-ignored': `Votes without the epoch
    Watch for n1, which wins because of its longer history and commits 1.2. Then n3 wins because of its larger zxid 2.1, and 1.2 is lost.`,
  'leader-crash': `The leader crashes
    Watch for the followers losing their connections, for n4 leading epoch 2, and for n5, which returns as a follower and receives a DIFF.`,
  'diff-trunc-snap': `DIFF, TRUNC and SNAP
    Watch for n5 synchronising four learners: n1 lacks the last transactions (DIFF), n4 lacks nothing, n3 is far behind (SNAP), and n2 has one too many (TRUNC).`,
  'zk-1732': `ZK-1732: a late server cannot join
    Watch for n1, which also compares rounds and zxids: the votes of n2 and n3 are from different rounds, so it never finds a leader.`,
  'stale-read': `A stale read
    Watch for c2 reading x from n1, which is behind: it gets 1 although c1 has already written 2. ZAB allows this.`,
  sync: `The same read after sync()
    Watch for the answer to SYNC, which reaches n1 after the missing commit: c2 waits for it and gets 2.`,
  'sync-skipped': `sync() without the leader
    Watch for n1 answering c2 at once, although c2 asked for sync() first: it returns the old value 1.`,
  'commit-out-of-order': `Commits out of order
    Watch for the slow disk of n3: both proposals get their quorum at the same moment, n3 commits 1.2 first, and n2 delivers it before the earlier one.`,
  'connection-lost': `A connection is reset
    Watch for the connection between n1 and its leader: both notice that it is closed. n1 looks for a leader again, and receives a DIFF.`,
  'silent-link': `A cut link is silent
    Watch for n1 and its leader: a cut of half a second only delays their messages. The second cut is longer than syncLimit, so both close their connection.`,
  'no-abdication': `A leader that does not step down
    Watch for n2, which leads although n3 has a newer history: 1.2 is removed. Here it was not committed, but n2 could not know that.`,
  'no-quorum': `A leader without a quorum
    Watch for n3, which is cut off: after syncLimit it stops leading and no longer answers c1. n1 and n2 continue in epoch 2.`,
  'no-quorum-stays': `A leader that does not give up
    Watch for n3, which is cut off but goes on leading: it commits nothing, and tells c1 that x is 1 when it has long been 2.`,
  'unknown-outcome': `A lost answer: unknown outcome
    Watch for c1: the answer to its append is lost with the connection, so it cannot know whether x is a. It sends the append again, and x is aa.`,
  'duplicate-request-broken': `A repeated request is executed again
    Watch for c1, which loses its connection to n1 and asks n2 again: one append becomes two transactions, and x is aa.`,
  observers: `Observers
    Watch for n4 and n5, which receive committed transactions but do not vote. When n1 and n2 are down, there is no quorum.`,
  'zk-2959': `ZK-2959: observers are counted
    Watch for n3, which chooses epoch 1 with only the observer n4: n1 and n2 do not know of it, and n2 leads epoch 1, too.`,
  'zk-2845': `ZK-2845: votes from memory
    Watch for n1: its log ends at 1.2, but it votes as if it ended at 1.1. It receives an empty DIFF, and its history differs from that of n2.`,
  'zk-3911': `ZK-3911: acknowledged, not on disk
    Watch for n1: it acknowledges NEWLEADER before its disk has 1.2, and n3 commits 1.2. After a power failure n1 leads without it.`,
  'zk-4643': `ZK-4643: the epoch before the history
    Watch for n1, which crashes between two writes: it has currentEpoch 2 but not 1.2. It wins by its epoch, and n2 has to remove a committed transaction.`,
  'zk-1549': `ZK-1549: a snapshot of what is not committed
    Watch for n3: when it restarts, it takes a snapshot with 1.2, which no other server has. TRUNC removes 1.2 from its log but not from its snapshot, so x stays 2 there.`,
  'zk-1154': `ZK-1154: a DIFF that keeps an uncommitted transaction
    Watch for n3: its 1.2 is between 1.1 and 2.1 but not in the leader’s log. It receives a DIFF, and keeps a transaction that was never committed.`,
  'zk-3642': `ZK-3642: a snapshot in memory only
    Watch for n1, which receives a SNAP but does not write it to disk: it acknowledges a history that its disk does not have.`,
  'propose-to-synced': `Proposals only for synchronised servers
    Watch for 1.2, which is proposed while n1 is being synchronised: n1 never receives it, and 1.3 leaves a gap in its log.`,
  'forgotten-promise': `A forgotten acceptedEpoch
    Watch for n2: it accepts epoch 1 from n3, restarts without remembering it, and leads epoch 1 itself. Now two servers lead the same epoch.`,
  'zk-1192': `ZK-1192: an epoch without a quorum
    Watch for n3, which uses epoch 1 before any other server has accepted it: n2 does not know of it, and leads epoch 1, too.`,
  'fuzzy-snapshot': `A fuzzy snapshot, recovered
    Watch for snapshots that are copied key by key while z changes: n1 restarts and replays its log over a copy that already has the change, and z is correct.`,
  'fuzzy-snapshot-broken': `A fuzzy snapshot with commands
    Watch for the append that the copy already has: n1 executes it again when it restarts, so its z differs from that of the others.`,
  'zk-1277': `ZK-1277: the counter overflows
    Watch for n3, whose counter overflows into the epoch: 2.1 is in the logs of servers that are in epoch 1.`,
});
