/** The English texts of the guides for the ZooKeeper lock. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/guide-script.ts';
import { SWITCH_RULE_ON } from '#protocols/kit/strings/en-guides.ts';

export const en = {
  'waiting-in-line': {
    question: {
      ask: 'c1 is about to unlock. Who is notified?',
      options: { allFour: 'All four', onlyC2: 'Only c2', nobody: 'Nobody: they ask again and again' },
    },
    stops: {
      c1HasLock: 'c1 has created node #0. No number is lower, so it has the lock.',
      c2Watches: 'c2 has node #1. Its server watches #0 for it.',
      fourWait: 'Four clients wait. Each watches only the node before its own.',
      watchFires: 'c1 has deleted its node. One watch fires: that of c2.',
      c2HasLock: 'c2 lists the nodes again, and is first. The others have heard nothing.',
      c3HasLock: 'c2 has unlocked, and c3 is next. The lock goes on in order.',
    },
    tasks: {
      crashWaiter: {
        ask: 'c5 watches the node of c4. Crash c4.',
        button: 'Crash',
        stops: {
          woken: 'The session of c4 has expired, and its node with it. c5 is woken.',
          waitsInLine: 'That does not give it the lock: c3 still has a lower number.',
        },
      },
      ruleOff: {
        ask: 'Let all clients watch the whole directory, and watch again.',
        button: 'Switch the rule off',
        stops: { severalWoken: 'Now one release wakes several clients, and only one can have the lock.' },
      },
    },
    saw: ['The numbers of the nodes are the queue.', 'A release wakes one writer, however many wait.'],
    next: { herd: 'The herd effect', readersTogether: 'Readers together, writers in line' },
  },
  'readers-together': {
    question: {
      ask: 'Two readers hold the lock, and a writer waits. Now c4 asks to read. Does it get in?',
      options: { yes: 'Yes, readers share the lock', no: 'No, it waits behind the writer' },
    },
    stops: {
      c2HasLock: 'c1 and c2 share the lock: a reader waits only for write nodes.',
      writerWaits: 'c3 wants to write. It waits for every node before its own.',
      readerWaits: 'c4 waits behind c3. So later readers cannot keep a writer out.',
      writerWaitsAgain: 'c2 has unlocked, but c1 still reads. c3 watches that node now.',
      c3HasLock: 'Both readers are gone, and c3 has the lock alone.',
      c5HasLock: 'c3 has unlocked. Both readers watched its node, and they enter together.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let all waiting clients watch the directory, and watch again.',
        button: 'Switch the rule off',
        stops: { woken: 'c4 is woken by a change that does not let it in.' },
      },
    },
    saw: ['Readers share the lock, a writer has it alone, and nobody overtakes a conflicting request.'],
    next: { holderCutOff: 'The holder is cut off' },
  },
  'holder-cut-off': {
    question: {
      ask: 'c1 reaches no lock server, but it runs. What happens first?',
      options: { c1Stops: 'c1 stops relying on the lock', c2GetsLock: 'c2 gets the lock' },
    },
    stops: {
      c1Works: 'c1 has the lock, and a long piece of work.',
      holderCutOff: 'c1 is cut off from all lock servers. Nobody is told.',
      doubtsLock: 'c1 has heard nothing for two thirds of its timeout, and stops relying on the lock.',
      sessionEnds: 'The leader has waited for the whole timeout. Only now does it end the session.',
      c2HasLock: 'c2 gets the lock. c1 has not written.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c1 ignore that it is disconnected, and watch again.',
        button: 'Switch the rule off',
        stops: { reliesOnLostLock: 'The session of c1 has ended, and c1 still relies on the lock.' },
      },
    },
    saw: ['A holder that is cut off stops in time by its own timer.', 'A holder that is paused cannot do that.'],
    next: { pausedHolder: 'The holder is paused', lockOutlivesLeader: 'The lock outlives its leader' },
  },
  'lock-outlives-leader': {
    question: {
      ask: 'The leader timed the session of c1. Who has the lock after the election?',
      options: { sameHolder: 'Still c1', nextWaiter: 'c2', nobody: 'Nobody' },
    },
    stops: {
      c2Waits: 'c1 has the lock, and c2 waits.',
      leaderCrashes: 'The leader crashes.',
      doubtsLock: 'Servers without a leader disconnect their clients. c1 cannot be sure of its lock.',
      newLeader: '{node} leads now. It finds both sessions in its log, and gives each a whole timeout.',
      sureOfLock: 'c1 is back in the same session, with the same node. It never lost the lock.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let a new leader end the sessions that it has not heard of.',
        button: 'Switch the rule off',
        stops: { lockLost: 'c1 loses its lock, although it had kept its session alive.' },
      },
    },
    saw: ['Sessions and nodes are in the log, so they outlast a leader.', 'Deadlines are not, so they begin anew.'],
    next: { lostCreateReply: 'The answer to a create is lost' },
  },
  'lost-create-reply': {
    question: {
      ask: 'c1 has two nodes, and knows only the second. Who gets the lock?',
      options: { firstClient: 'c1', secondClient: 'c2, when the first node expires', nobody: 'Nobody' },
    },
    stops: {
      firstNode: 'The node of c1 is committed. It is #0, the first in line.',
      serverCrashes: 'The server of c1 crashes before it can answer.',
      secondNode: 'c1 has moved to another server and asked again. That makes node #1.',
      waitsForItself: 'c1 waits for #0, which is its own.',
      bothWait: 'c1 keeps its session alive, so #0 does not expire. Both clients still wait.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          findsNode: 'c1 looks for the name of its request first, and finds #0.',
          c1HasLock: 'It has one node, and the lock.',
        },
      },
    },
    saw: [
      'A lost answer does not say whether the request was carried out.',
      'A name in the node lets its client find out.',
    ],
    next: { dyingNode: 'A node of an old session' },
  },
  'dying-node': {
    question: {
      ask: 'Nobody keeps the old session alive. What will c1 notice when it expires?',
      options: { lockLost: 'That it has lost the lock', disconnected: 'That it is disconnected', nothing: 'Nothing' },
    },
    stops: {
      nodeCreated: 'The node of c1 is committed. Its answer has not gone out yet.',
      majorityCrashes: 'Two of three servers crash. Without a leader no session expires.',
      givesUpSession: 'c1 has reached nobody for too long, and gives up its session.',
      c1HasLock: 'A new leader keeps the old session. In a new one, c1 finds its old node, and takes the lock.',
      sessionClosed: 'The old session expires, and the node goes with it.',
      c2HasLock: 'c2 gets the lock. c1 is running and connected, and believes in it too.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          ignoresOldNode: 'c1 sees that the node belongs to its old session, and creates a new one.',
          c1HasLock: 'The old node has expired. Now c1 has the lock, and c2 waits.',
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
      ask: 'c2 is first in line now, and still paused. c3 asks who leads. What is it told?',
      options: { firstCandidate: 'c1', secondCandidate: 'c2', nobody: 'Nobody leads' },
    },
    stops: {
      c1Announces: 'c1 is the first candidate, and says so in a second node.',
      c3SeesC1: 'c3 reads that node: c1 leads. c2 waits in line.',
      c1Resigns: 'c2 is paused. c1 resigns, and deletes both its nodes.',
      noLeaderNode: 'There is no leader node: c2 does not know that it is elected.',
      c2Announces: 'c2 has woken up, and acknowledges its election.',
      c3SeesC2: 'Now c3 is told that c2 leads.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c3 take the first candidate for the leader, and watch again.',
        button: 'Switch the rule off',
        stops: { leaderUnaware: 'c3 takes c2 for the leader, and c2 does not know.' },
      },
    },
    saw: ['An election is the queue of a lock.', 'Being first does not mean knowing it. A second node shows that.'],
    next: { lockRevoked: 'A lock is revoked' },
  },
  'lock-revoked': {
    question: {
      ask: 'c1 is asked to unlock while it is still at work. What happens first?',
      options: { c1Writes: 'c1 writes its update', c2GetsLock: 'c2 gets the lock' },
    },
    stops: {
      c1Works: 'c1 holds the lock, watches its own node, and works. c2 waits.',
      revocationRequested: 'c3 wants the lock to be free. It writes “unlock” into the node of c1.',
      consents: 'The watch of c1 has fired, and c1 has read the request.',
      c1Unlocks: 'c1 has finished its update. Only now does it unlock.',
      c2HasLock: 'c2 is next in line, and gets the lock.',
    },
    saw: ['A revocation is a request. The holder decides when the lock ends.'],
    next: { revocationNeedsConsent: 'A revocation needs consent' },
  },
} satisfies GuideTextTable;
