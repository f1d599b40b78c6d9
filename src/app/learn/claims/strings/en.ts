/** The English text of the myths. */
import type { ClaimId, CLAIMS } from '#app/learn/claims/claims.ts';
import { defineStrings } from '#model/language.ts';

export interface ClaimTexts<Run extends PropertyKey = string> {
  readonly claim: string;
  /** `title` is the button label. `claims.test.ts` checks each statement in `shows` against the run. */
  readonly runs: { readonly [run in Run]: { readonly title: string; readonly shows: string } };
  /** What is true in general. */
  readonly holds: string;
}

export type ClaimStrings = { readonly [id in ClaimId]: ClaimTexts<keyof (typeof CLAIMS)[id]['runs']> };

const en: ClaimStrings = {
  'all-acceptors': {
    claim: 'In Paxos, every acceptor has to accept a proposal.',
    runs: {
      oneDown: {
        title: 'One acceptor down',
        shows: 'With 1 of 3 acceptors down, c1 learns after 60 ms that tea was chosen.',
      },
      twoDown: { title: 'Two acceptors down', shows: 'With 2 of 3 acceptors down, nothing is chosen and c1 gives up.' },
    },
    holds: 'A majority is enough. Without a majority, Paxos makes no progress, but it stays safe.',
  },
  'own-value': {
    claim: 'The Paxos proposer with the highest ballot gets its own value chosen.',
    runs: {
      ignored: {
        title: 'Earlier votes ignored',
        shows:
          'With one rule off, n2 ignores the reported vote and proposes its own value, so both tea and cake are chosen.',
      },
      adopted: {
        title: 'Earlier votes adopted',
        shows: 'With all rules on, n2 adopts the reported value: c2 asks for cake and gets tea.',
      },
    },
    holds:
      'A proposer first collects promises from a majority. If any of them has already voted, it must propose the value with the highest ballot instead of its own.',
  },
  'largest-value': {
    claim: 'When proposals conflict, Paxos picks the highest value.',
    runs: {
      proposals: {
        title: 'Two proposals',
        shows: 'c1 proposes apple, then c2 proposes zebra. n2 uses a higher ballot, and both clients get apple.',
      },
    },
    holds: 'Paxos compares ballots, never values.',
  },
  'three-roles': {
    claim: 'A value is chosen once a majority of acceptors have accepted it, in any ballots.',
    runs: {
      mixed: {
        title: 'Votes from different ballots',
        shows:
          'With one rule off, the learner n7 adds up votes from different ballots and learns tea, which was not chosen. Later, cake is chosen.',
      },
    },
    holds: 'A value is chosen only when a majority accepts it in the same ballot.',
  },
  'random-leader': {
    claim: 'Raft picks its leader at random, and the followers ping it to check that it is alive.',
    runs: {
      election: {
        title: 'An election',
        shows:
          'n3’s election timeout expires first, and it wins with 2 of 3 votes. From then on, only n3 sends heartbeats.',
      },
    },
    holds:
      'Only the timeouts are random; a candidate still has to win a vote. The leader sends heartbeats to the followers, not the other way round.',
  },
  'all-followers': {
    claim: 'A write is committed only when every follower has acknowledged it.',
    runs: {
      twoDown: {
        title: 'Two followers down',
        shows: 'With 2 of 5 servers down, n1 commits entry 2 with 3 copies and replies to c1.',
      },
    },
    holds: 'A majority is enough to commit an entry from the leader’s current term.',
  },
  'last-entry': {
    claim: 'Once an entry is in the leader’s log, it is safe to read.',
    runs: {
      truncated: {
        title: 'A partitioned leader',
        shows:
          'As leader, n1 appended “put z 4” as entry 5 during a partition. That entry was never committed, and n1 has just deleted it: step back to see it.',
      },
    },
    holds: 'Only committed entries may be shown to clients. An uncommitted entry can still be overwritten.',
  },
  'zab-is-raft': {
    claim: 'ZAB is just Raft or Paxos under another name.',
    runs: {
      synchronisation: {
        title: 'Synchronisation',
        shows: 'Before they serve clients, n1 is synchronised by DIFF, n3 by SNAP and n2 by TRUNC.',
      },
      election: {
        title: 'Election',
        shows: 'n2 is elected with last zxid 1.1, although n1 has 1.2: the election compares epochs first.',
      },
    },
    holds:
      'ZAB is a separate protocol. A server synchronises its history with the leader’s before it serves any client.',
  },
  'snapshot-restores': {
    claim: 'A snapshot is all you need to recover a server.',
    runs: {
      installed: {
        title: 'A snapshot is installed',
        shows:
          'n5 installs a snapshot that ends at entry 16, while the leader has committed entry 20. It gets the rest from the log.',
      },
    },
    holds: 'A snapshot does not include later writes, so recovery also needs the log.',
  },
  'executed-everywhere': {
    claim: 'Once a write returns, every server has applied it.',
    runs: {
      answered: {
        title: 'The client gets its reply',
        shows: 'When c1 gets the reply to its write, 1 of 5 servers has applied it. The others apply it later.',
      },
    },
    holds: 'Servers agree on the order of commands, but each one applies them at its own pace.',
  },
  'paxos-tolerates-more': {
    claim: 'Paxos tolerates more failures than Raft and ZAB.',
    runs: {
      raft: { title: 'Raft', shows: 'Raft acknowledges a write with 2 of 5 servers down, and none with 3 down.' },
      multiPaxos: {
        title: 'Multi-Paxos',
        shows: 'Multi-Paxos acknowledges a write with 2 of 5 servers down, and none with 3 down.',
      },
      zab: { title: 'ZAB', shows: 'ZAB acknowledges a write with 2 of 5 servers down, and none with 3 down.' },
    },
    holds: 'With majority quorums, all three tolerate f crashes among 2f + 1 servers. They differ in how they recover.',
  },
  'raft-is-slower': {
    claim: 'Raft is slower than Paxos.',
    runs: {
      raft: {
        title: 'Raft',
        shows: 'With 5 servers, a stable leader and 10 ms per message, Raft acknowledges a write after 40 ms.',
      },
      multiPaxos: {
        title: 'Multi-Paxos',
        shows: 'With 5 servers, a stable leader and 10 ms per message, Multi-Paxos acknowledges a write after 40 ms.',
      },
    },
    holds:
      'Both need one round trip from the leader to a majority. Differences in speed come from timeouts, disks and implementations.',
  },
  'two-phase-cost': {
    claim: 'In two-phase commit the nodes just vote among themselves, so it takes two messages per node.',
    runs: {
      messages: {
        title: 'One commit',
        shows:
          'Committing at 3 participants takes 3 PREPARE, 3 VOTE, 3 COMMIT and 3 ACK. Every message goes to or from the coordinator.',
      },
      blocked: {
        title: 'The coordinator crashes',
        shows: 'The coordinator n1 crashes after 3 participants have voted yes. They are blocked until it restarts.',
      },
    },
    holds:
      'A coordinator collects the votes and then sends the decision, which takes four messages per participant. If it crashes in between, the participants can block.',
  },
  'roles-times-votes': {
    claim: 'Paxos always needs two round trips per write.',
    runs: {
      single: {
        title: 'A single decision',
        shows: 'Paxos with 5 servers sends 4 Prepare, 4 Promise, 4 Accept and 20 Accepted. The client waits 60 ms.',
      },
      steady: {
        title: 'A stable leader',
        shows:
          'Multi-Paxos with a stable leader sends 0 Prepare, 4 Accept and 4 AcceptReply for a write. The client waits 40 ms.',
      },
    },
    holds:
      'A single decision takes two round trips. A stable leader runs phase 1 only once, so each write then takes one round trip.',
  },
  'protocols-are-models': {
    claim: 'If a store uses a consensus protocol, its reads are always up to date.',
    runs: {
      plain: {
        title: 'A plain read',
        shows:
          'In ZAB, c2 reads 1 after the write of 2 was acknowledged. That is not linearizable, yet it violates none of ZAB’s properties.',
      },
      sync: {
        title: 'A read after sync',
        shows: 'After a sync, the same read returns 2, and the run is linearizable.',
      },
    },
    holds:
      'Paxos, Raft and ZAB are protocols, not consistency models. A store built on one can offer linearizable, sequentially consistent or eventually consistent reads, depending on how it serves them.',
  },
  'two-of-three': {
    claim: 'CAP means that you pick any two of the three, and P is about nodes crashing.',
    runs: {
      answers: {
        title: 'Both sides respond',
        shows:
          'All servers are up, but the network is partitioned. With a sloppy quorum, the write of 2 is acknowledged, and the other side then reads 1.',
      },
      refuses: {
        title: 'One side is unavailable',
        shows: 'In the same partition, n3 cannot reach a strict quorum and never acknowledges the write.',
      },
    },
    holds:
      'P stands for a network partition. A store has to choose between consistency and availability only during a partition. The rest of the time, it trades latency against freshness.',
  },
  'all-replicas-at-once': {
    claim: 'Strong consistency means that all replicas are always identical.',
    runs: {
      read: {
        title: 'A follower lags',
        shows: 'c2 reads the new value 1 while n3’s log still lacks the write. The run is linearizable.',
      },
    },
    holds: 'Replicas may differ, as long as no client can observe the difference.',
  },
  'eventual-deadline': {
    claim: 'With eventual consistency, the replicas always catch up within a second.',
    runs: {
      unrepaired: {
        title: 'No repair',
        shows:
          'Anti-entropy is off and no client reads x. 1669 ms after the write of 2 was acknowledged, n4 still has 1.',
      },
    },
    holds:
      'Eventual consistency sets no deadline, and some mechanism has to repair the replicas. A guarantee with a deadline is called bounded staleness.',
  },
  'background-copies': {
    claim: 'The data is replicated in the background, so we can’t lose a write.',
    runs: {
      lost: {
        title: 'The only copy is lost',
        shows:
          'With W = 1, n3 acknowledges a write that no other server has. It crashes and is removed, and a read finds nothing.',
      },
    },
    holds: 'A failure can lose any write that has been acknowledged but not yet replicated.',
  },
  'check-then-lock': {
    claim: 'To take a lock, just check that it is free and then set it.',
    runs: {
      twoOwners: {
        title: 'Two owners',
        shows: 'Both clients read that the lock is free, and both set it successfully. No property is violated.',
      },
      overwritten: {
        title: 'A paused owner',
        shows:
          'While c1 is paused, c2 takes over its lock and writes v2. Then c1 resumes and writes, so the file ends up as v1.',
      },
      checked: {
        title: 'The resource checks writes',
        shows: 'If the former owner writes with compare-and-set, the write is rejected and the file stays v2.',
      },
    },
    holds:
      'Check and take the lock in one atomic command. The resource must also reject former owners, using compare-and-set or an increasing number called a fencing token.',
  },
  'lock-service-suffices': {
    claim: 'With a proper lock service, only the current holder can ever write.',
    runs: {
      lost: {
        title: 'A paused holder',
        shows: 'Chubby never has two holders. Even so, c1 writes after its pause, and c2’s update is lost.',
      },
      refused: {
        title: 'With a fencing token',
        shows: 'The resource has seen token 2, so it rejects c1’s write with token 1.',
      },
    },
    holds: 'The service controls who holds the lock, not who writes. A holder may not know that its lease has expired.',
  },
  'row-suffices': {
    claim: 'A database row is all you need for a lock. The holder clears it when it is done.',
    runs: {
      stuck: {
        title: 'The holder crashes',
        shows: 'c1 is down but still owns the row. 3000 ms later, c2 is still waiting.',
      },
    },
    holds: 'A lock must be released even if its holder dies, so tie it to a lease, a session or a connection.',
  },
  'replica-keeps-lock': {
    claim: 'Our Redis has a replica, so the lock survives if the master crashes.',
    runs: {
      failover: {
        title: 'A failover',
        shows:
          'n1 replied to c1 before its replica had the key. After the promotion, c1 and c2 both think they hold x.',
      },
    },
    holds: 'Replication is asynchronous, so a promoted replica may be missing the latest locks.',
  },
  'unlock-deletes': {
    claim: 'To unlock, just delete the znode that holds the lock.',
    runs: {
      late: {
        title: 'A late unlock',
        shows: 'With one rule off, c1 unlocks after a pause and deletes c2’s node.',
      },
    },
    holds: 'A client must delete only the node that it created. If its session has expired, that node is already gone.',
  },
  'session-on-node': {
    claim: 'The ZooKeeper session timeout limits how long a client can hold a lock.',
    runs: {
      alive: {
        title: 'The holder stays alive',
        shows: 'The session timeout is 1000 ms. c1 keeps its node for 2955 ms, until it unlocks, and c2 waits.',
      },
      crashed: {
        title: 'The holder crashes',
        shows:
          'c1’s session is closed 1155 ms after its crash, which deletes its node. c2 is notified and gets the lock.',
      },
    },
    holds:
      'The timeout applies only to a client that goes silent. An ephemeral node lasts until it is deleted or its session ends, and a running client keeps its session alive.',
  },
  'free-after-ttl': {
    claim: 'If the holder of a Consul lock crashes, the lock is free again within the TTL.',
    runs: {
      crashed: {
        title: 'The holder crashes',
        shows:
          'The TTL is 1500 ms. c1’s session ends 2680 ms after its crash, and c2 gets the lock 1670 ms after that.',
      },
    },
    holds:
      'If only the process dies, the TTL is a lower bound: Consul ends the session after twice that time. If the whole host dies, its node check can end the session sooner. In both cases the lock-delay follows.',
  },
  'nearest-node': {
    claim: 'On a hash ring, a key goes to the nearest node.',
    runs: {
      rings: {
        title: 'Nearest and clockwise',
        shows:
          'For 43% of the keys, the nearest node is not the next one clockwise. When node4 joins, every key that moves on the clockwise ring goes to node4.',
      },
    },
    holds: 'A key belongs to the next node clockwise. Its position depends on the hash of the key, never on its value.',
  },
  'modulo-grows': {
    claim: 'Hash mod N spreads keys evenly, so we can add nodes whenever we like.',
    runs: {
      grown: {
        title: 'One more node',
        shows:
          'The fullest node is only 8% above the mean, but going from 100 to 101 nodes moves 99% of the keys. Jump hash moves 1%.',
      },
    },
    holds:
      'It spreads keys evenly, but changing N moves almost all of them. Also, with any hash function, all requests for a hot key go to one node.',
  },
};

export const claimStrings = defineStrings<'claim', Record<ClaimId, ClaimTexts>>('claim', en);
