/** The English texts of the guides for the ZooKeeper lock. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'waiting-in-line': {
    question: {
      ask: 'c1 is about to unlock. Who is notified?',
      options: { allFour: 'All four', onlyC2: 'Only c2', nobody: 'No one: they all poll' },
    },
    stops: {
      c1HasLock: 'c1 has created node #0. That is the lowest number, so it holds the lock.',
      c2Watches: 'c2 has node #1 and sets a watch on #0.',
      fourWait: 'Four clients are waiting. Each watches only the node before its own.',
      watchFires: 'c1 has deleted its node. Only c2’s watch fires.',
      c2HasLock: 'c2 lists the nodes again and finds that it is first. The others were not notified.',
      c3HasLock: 'c2 has unlocked, and c3 is next. The lock is granted in order.',
    },
    tasks: {
      crashWaiter: {
        ask: 'c5 is watching c4’s node. Crash c4.',
        button: 'Crash',
        stops: {
          woken: 'c4’s session has expired and its node is deleted, which wakes c5.',
          waitsInLine: 'c5 does not get the lock, because c3 still has a lower number.',
        },
      },
      ruleOff: {
        ask: 'Let all clients watch the whole directory, and watch again.',
        button: 'Switch the rule off',
        stops: { severalWoken: 'Now one release wakes several clients, but only one can get the lock.' },
      },
    },
    saw: ['The nodes’ sequence numbers form the queue.', 'A release wakes one writer, no matter how many are waiting.'],
    next: { herd: 'The herd effect', readersTogether: 'Readers share, writers queue' },
  },
  'readers-together': {
    question: {
      ask: 'Two readers hold the lock, and a writer is waiting. Now c4 requests a read lock. Does it get one?',
      options: { yes: 'Yes, readers share the lock', no: 'No, it waits behind the writer' },
    },
    stops: {
      c2HasLock: 'c1 and c2 share the lock: a reader waits only for write nodes.',
      writerWaits: 'c3 wants to write. It waits for every node before its own.',
      readerWaits: 'c4 waits behind c3, so later readers cannot starve a writer.',
      writerWaitsAgain: 'c2 has unlocked, but c1 is still reading. c3 now watches c1’s node.',
      c3HasLock: 'Both readers have unlocked, and c3 holds the lock exclusively.',
      c5HasLock: 'c3 has unlocked. Both readers were watching its node, so they get the lock together.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let all waiting clients watch the directory, and watch again.',
        button: 'Switch the rule off',
        stops: { woken: 'c4 is woken by a change that does not give it the lock.' },
      },
    },
    saw: ['Readers share the lock, a writer holds it exclusively, and no request overtakes a conflicting one.'],
    next: { holderCutOff: 'The holder is partitioned' },
  },
  'holder-cut-off': {
    question: {
      ask: 'c1 is running but cannot reach any lock server. What happens first?',
      options: { c1Stops: 'c1 stops using the lock', c2GetsLock: 'c2 gets the lock' },
    },
    stops: {
      c1Works: 'c1 holds the lock and starts a long job.',
      holderCutOff: 'c1 is partitioned from all lock servers. Neither side knows yet.',
      doubtsLock: 'c1 has heard nothing for two thirds of its timeout, so it stops using the lock.',
      sessionEnds: 'The leader waits for the full timeout before it expires the session.',
      c2HasLock: 'c2 gets the lock. c1 has not written.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c1 ignore that it is disconnected, and watch again.',
        button: 'Switch the rule off',
        stops: { reliesOnLostLock: 'c1’s session has expired, but c1 still thinks it holds the lock.' },
      },
    },
    saw: ['A partitioned holder uses its own timer to stop in time.', 'A paused holder cannot do that.'],
    next: { pausedHolder: 'The holder is paused', lockOutlivesLeader: 'The lock outlives its leader' },
  },
  'lock-outlives-leader': {
    question: {
      ask: 'The leader was timing c1’s session. Who holds the lock after the election?',
      options: { sameHolder: 'Still c1', nextWaiter: 'c2', nobody: 'No one' },
    },
    stops: {
      c2Waits: 'c1 holds the lock, and c2 is waiting.',
      leaderCrashes: 'The leader crashes.',
      doubtsLock: 'Servers without a leader disconnect their clients. c1 cannot be sure of its lock.',
      newLeader: '{node} is the new leader. It finds both sessions in its log and gives each a full timeout.',
      sureOfLock: 'c1 has reconnected to the same session, with the same node. It never lost the lock.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let a new leader expire the sessions that it has not heard from.',
        button: 'Switch the rule off',
        stops: { lockLost: 'c1 loses its lock, although it had kept its session alive.' },
      },
    },
    saw: [
      'Sessions and nodes are stored in the log, so they survive a leader change.',
      'Session deadlines are not, so the new leader resets them.',
    ],
    next: { lostCreateReply: 'The response to a create is lost' },
  },
  'lost-create-reply': {
    question: {
      ask: 'c1 has two nodes but only knows about the second. Who gets the lock?',
      options: { firstClient: 'c1', secondClient: 'c2, when the first node expires', nobody: 'No one' },
    },
    stops: {
      firstNode: 'c1’s node is committed. It is #0, the first in line.',
      serverCrashes: 'c1’s server crashes before it can respond.',
      secondNode: 'c1 has moved to another server and retried, which creates node #1.',
      waitsForItself: 'c1 waits for #0, which is its own node.',
      bothWait: 'c1 keeps its session alive, so #0 never expires. Both clients are stuck.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          findsNode: 'c1 first searches for a node with its request ID, and finds #0.',
          c1HasLock: 'c1 has just one node and holds the lock.',
        },
      },
    },
    saw: [
      'If a response is lost, the client cannot tell whether the request was executed.',
      'A unique ID in the node’s name lets the client find out.',
    ],
    next: { dyingNode: 'A node from an old session' },
  },
  'dying-node': {
    question: {
      ask: 'The old session is no longer kept alive. What will c1 notice when it expires?',
      options: { lockLost: 'That it has lost the lock', disconnected: 'That it is disconnected', nothing: 'Nothing' },
    },
    stops: {
      nodeCreated: 'c1’s node is committed, but the response has not been sent yet.',
      majorityCrashes: 'Two of the three servers crash. Sessions do not expire while there is no leader.',
      givesUpSession: 'c1 has been unable to reach a server for too long, so it abandons its session.',
      c1HasLock: 'A new leader keeps the old session. c1 opens a new one, finds its old node and takes the lock.',
      sessionClosed: 'The old session expires, and its node is deleted.',
      c2HasLock: 'c2 gets the lock. c1 is running and connected, and still thinks it holds the lock.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          ignoresOldNode: 'c1 sees that the node belongs to its old session, and creates a new one.',
          c1HasLock: 'The old node has expired. Now c1 holds the lock, and c2 is waiting.',
        },
      },
    },
    saw: [
      'A node lives as long as the session that created it, whatever its name.',
      'The client library Curator had this bug: CURATOR-498.',
    ],
    next: { locks: 'All lock services under the same faults' },
  },
  election: {
    question: {
      ask: 'c2 is now first in line, but still paused. c3 asks who the leader is. What does it learn?',
      options: { firstCandidate: 'c1', secondCandidate: 'c2', nobody: 'There is no leader' },
    },
    stops: {
      c1Announces: 'c1 is the first candidate, and announces that by creating a second node.',
      c3SeesC1: 'c3 reads that node and learns that c1 is the leader. c2 waits in line.',
      c1Resigns: 'c2 is paused. c1 resigns and deletes both of its nodes.',
      noLeaderNode: 'There is no leader node, because c2 does not know that it has been elected.',
      c2Announces: 'c2 has resumed and acknowledges its election.',
      c3SeesC2: 'Now c3 learns that c2 is the leader.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c3 treat the first candidate as the leader, and watch again.',
        button: 'Switch the rule off',
        stops: { leaderUnaware: 'c3 thinks c2 is the leader, but c2 does not know that yet.' },
      },
    },
    saw: [
      'An election uses the same queue as a lock.',
      'The first candidate may not know that it has won. A second node shows that it does.',
    ],
    next: { lockRevoked: 'A lock is revoked' },
  },
  'lock-revoked': {
    question: {
      ask: 'c1 is asked to unlock while it is still working. What happens first?',
      options: { c1Writes: 'c1 writes its update', c2GetsLock: 'c2 gets the lock' },
    },
    stops: {
      c1Works: 'c1 holds the lock and watches its own node while it works. c2 is waiting.',
      revocationRequested: 'c3 wants the lock released, so it writes “unlock” to c1’s node.',
      consents: 'c1’s watch has fired, and c1 has read the request.',
      c1Unlocks: 'c1 finishes its update before it unlocks.',
      c2HasLock: 'c2 is next in line, and gets the lock.',
    },
    saw: ['A revocation is only a request. The holder decides when to unlock.'],
    next: { revocationNeedsConsent: 'A revocation needs consent' },
  },
} satisfies GuideTextTable;

export const zookeeperGuideStrings = defineStrings('zookeeperGuide', en);
