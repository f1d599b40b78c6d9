/** The English texts of the guides for the etcd lock. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'all-watch-the-holder': {
    question: {
      ask: 'c1 is about to unlock. Will c4, the last in the queue, be woken?',
      options: { yes: 'Yes', no: 'No: it is not next in line' },
    },
    stops: {
      c1HasLock: 'c1 has created the oldest key, so it holds the lock.',
      allWatch: 'c2, c3 and c4 have created their keys. In this run, all three watch c1’s key.',
      watchFires: 'c1’s key is deleted, and all three are notified.',
      c2HasLock: 'c2 holds the lock. c3 and c4 were woken for nothing and go back to waiting.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { watchFires: 'Each client watches the key before its own, so only c2 is notified.' },
      },
    },
    saw: ['With a chain of watches, a release wakes one client, no matter how many are waiting.'],
    next: { missedDeletion: 'A watch that comes too late' },
  },
  'expired-while-waiting': {
    question: {
      ask: 'c1 is about to unlock. Who will think it holds the lock?',
      options: { c3Alone: 'Only c3', c2AndC3: 'c2 and c3' },
    },
    stops: {
      c2CutOff: 'c1 holds the lock, and c2 and c3 are waiting. Now c2 is partitioned.',
      leaseRevoked: 'c2’s lease has expired, and its key is deleted.',
      c2Reconnects: 'c2 has reconnected and is still watching c1’s key.',
      c3HasLock: 'c3 has the oldest key, so it takes the lock.',
      c2TakesLockToo: 'c2 finds no older key and takes the lock too, although its own key was deleted long ago.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { ownKeyLost: 'c2 finds that its own key is gone, so it does not take the lock.' },
      },
    },
    saw: ['Even if no older key is left, a client must check that its own key still exists.'],
    next: { oldLeaderRevokes: 'An old leader revokes live leases' },
  },
  'renewed-for-ever': {
    question: {
      ask: 'The TTL is one second. Will c1’s lease expire before the next leader crashes?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      holderCrashes: 'c1 crashes while holding the lock, so it sends no more keep-alives.',
      leaderCrashes: 'The leader crashes too, and its lease deadlines are lost.',
      secondLeader: 'The new leader gives every lease a full TTL plus an election timeout.',
      thirdLeader: 'That leader crashed before the lease expired. The next one restarts the countdown.',
      leaseRevoked: 'At last a leader stays up long enough. The lease expires four seconds after its holder crashed.',
    },
    saw: ['The TTL is the minimum lifetime of a lease. Each election extends it.'],
    next: { leaseCheckpoints: 'Checkpoints end a dead holder’s lease' },
  },
  'lease-checkpoints': {
    question: {
      ask: 'The leader is about to crash. Will its successor give c1’s lease a full TTL?',
      options: { yes: 'Yes', no: 'No: less' },
    },
    stops: {
      holderCrashes: 'c1 crashes while holding the lock, so it sends no more keep-alives.',
      checkpointProposed: 'Every 200 ms the leader logs how long the lease has left.',
      checkpointUsed: 'The new leader continues from the latest checkpoint and adds an election timeout.',
      leaseRevoked: 'No leader has lasted a full TTL, but the lease still expires.',
      c2HasLock: 'c2 holds the lock. Its keep-alives cleared its own checkpoints.',
    },
    saw: ['With checkpoints, an election no longer resets the TTL. The cost is extra log entries.'],
    next: { noExtension: 'A new leader that does not extend leases' },
  },
  'mixed-tokens': {
    question: {
      ask: 'c3 is the only client that thinks it holds the lock. Will the resource serve it?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      keysCreated: 'The keys of c1, c2 and c3 have the create revisions 2, 3 and 4.',
      headerToken: 'c2 gets the lock at revision 5 and uses that as its token.',
      c3HasLock: 'c3 is next. Its token is the create revision of its key: 4.',
      staleToken: 'The resource has already seen token 5, so it refuses the real holder.',
    },
    saw: ['Either kind of revision increases from holder to holder. All clients of a lock must use the same kind.'],
    next: { throughAFollower: 'Through a follower' },
  },
  'follower-hangs': {
    question: {
      ask: 'The leader and the other follower are healthy. Does c1 keep its lock?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      followerHangs: 'c1 holds the lock and sends its keep-alives through the follower n2. Now n2 hangs.',
      c1Waits: 'c1 gets no response. Its connection is still open, so it stays with n2.',
      leaseRevoked: 'No keep-alive has reached the leader for a full TTL, so it revokes the lease.',
      c2HasLock: 'c2 gets the lock, although c1 and the cluster were working all the time.',
    },
    tasks: {
      keepAlive: {
        ask: 'Let the client detect a silent server, and watch again.',
        button: 'Turn on transport keep-alives',
        stops: { hangsAgain: 'n2 hangs, as before.', c1MovesOn: 'c1 gives up on n2 and renews its lease through n3.' },
      },
    },
    saw: [
      'A crash breaks the connection, but a hang does not.',
      'Use a TTL well above DialKeepAliveTime, which gRPC raises to at least 10 s.',
    ],
    next: { oldLeaderRevokes: 'An old leader revokes live leases' },
  },
  'stuck-watch': {
    question: {
      ask: 'c1 is about to unlock, and n1 and n2 are healthy. Who starts using the lock?',
      options: { c2: 'c2', c3: 'c3', neither: 'Neither' },
    },
    stops: {
      n3CutOff: 'c1 holds the lock, and c2 watches its key at n3. Now n3 is cut off from the other servers.',
      watchStays: 'n3 cannot renew c2’s lease, so c2 moves its keep-alives to n1. Its watch stays at n3.',
      c1Unlocks: 'c1’s key is deleted, so c2 owns the lock. n3 does not see the deletion.',
      stillWaiting: 'c2 has not been told. It keeps renewing its lease, so c3 cannot get the lock either.',
    },
    tasks: {
      requireLeader: {
        ask: 'Make the watch fail at a server without a leader, and watch again.',
        button: 'Require a leader',
        stops: {
          watchCancelled: 'n3 has had no leader for three election timeouts, so it cancels c2’s watch.',
          c2Leaves: 'c2’s request fails, and c2 deletes its key. It has lost its place in the queue.',
          c3HasLock: 'c1 unlocks, and c3 gets the lock.',
        },
      },
    },
    saw: [
      'A server without a leader keeps its watches open, but has nothing to report.',
      'Pass WithRequireLeader to Lock, and call Lock again if it fails.',
    ],
    next: { followerHangs: 'A follower hangs' },
  },
  'old-leader-revokes': {
    question: { ask: 'n1 is no longer the leader. Can it still revoke c1’s lease?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      leaderPaused: 'c1 holds the lock. The leader n1 hangs, for example on a slow disk write.',
      leaseRenewed: 'n2 is now the leader, and c1 renews its lease there.',
      oldLeaderResumes: 'n1 resumes. All of its lease deadlines have passed.',
      revocationForwarded:
        'n1’s Raft node already follows n2, but its lessor still revokes the lease. The proposal is forwarded.',
      lockLost: 'n2 commits the revocation. c1 loses its lock, although it renewed in time.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          revocationDropped:
            'The lessor first checks with Raft, learns that n1 is not the leader, and revokes nothing.',
        },
      },
    },
    saw: ['A lease deadline is only valid on the server that receives the keep-alives.'],
    next: { consulLockNoLockDelay: 'Consul’s lock-delay' },
  },
} satisfies GuideTextTable;

export const etcdGuideStrings = defineStrings('etcdGuide', en);
