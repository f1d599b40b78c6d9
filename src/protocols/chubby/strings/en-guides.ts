/** The English texts of the guides for Chubby. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/guide-script.ts';
import { SWITCH_RULE_ON } from '#protocols/kit/strings/en-guides.ts';

/** The first stops of both scenarios in which the cell loses its majority. */
const OUTAGE = {
  fileCached: 'c1 holds the lock x, and has the file x in its cache.',
  majorityCrashes: 'Three of five replicas crash, among them the master. The other two cannot elect one.',
  inJeopardy: 'The local lease of c1 is over. It empties its cache, blocks, and waits.',
};

export const en = {
  'handles-after-fail-over': {
    question: {
      ask: 'c2 has crashed, and nobody else has f open. When is f deleted?',
      options: { withSession: 'When the session of c2 ends', later: 'Several seconds later', never: 'Never' },
    },
    stops: {
      filesOpen: 'c1 has x and the ephemeral file e open. c2 has the ephemeral file f open.',
      c2Crashes: 'The master and c2 crash. Only the memory of the master said who has which file open.',
      handleRecreated: 'c1 names its handle on e in a KeepAlive. The new master recreates it.',
      sessionEnds: 'The session of c2 ends. The new master never knew that it had f open.',
      oldHandleUsed: 'c1 writes x with its old handle, which is recreated as it is used.',
      ephemeralDeleted: 'The time to refresh handles is over. f is deleted, and e stays.',
    },
    tasks: {
      noCrash: {
        ask: 'Let the master live, and watch again.',
        button: 'Leave out its crash',
        stops: { ephemeralDeleted: 'n1 knows the handle of c2, and deletes f as that session ends.' },
      },
    },
    saw: [
      'Handles outlive a master without being in the database.',
      'After a fail-over an ephemeral file may outlast its client.',
    ],
    next: { accessControl: 'An ACL is checked when a file is opened' },
  },
  'jeopardy-and-back': {
    question: {
      ask: 'A third replica comes back 2.5 s from now. Does c1 keep its lock?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      ...OUTAGE,
      newMaster: '{node} is the new master. It finds sessions and locks in the database.',
      safeAgain: 'A master has answered within the grace period. c1 still holds its lock.',
    },
    tasks: {
      shortGracePeriod: {
        ask: 'Shorten the grace period from 4.5 s to 2 s, and watch again.',
        button: 'Shorten the grace period',
        stops: { sessionExpired: 'Now c1 gives up before there is a master again.' },
      },
    },
    saw: ['To the application, a fail-over within the grace period is only a delay.'],
    next: { jeopardyAndExpired: 'A longer outage' },
  },
  'jeopardy-and-expired': {
    question: {
      ask: 'A third replica comes back 5 s from now. Does c1 keep its lock?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      ...OUTAGE,
      sessionExpired: 'The grace period of 4.5 s is over. c1 gives up its session and its lock.',
      newMaster: '{node} is the new master. It cannot know that, and gives the old session a lease.',
      lockDelayed: 'Nobody has renewed the old session. It has ended, and the lock-delay begins.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c1 ignore the end of its local lease, and watch again.',
        button: 'Switch the rule off',
        stops: { leaseEndIgnored: 'c1 goes on using its lock and its cache. No master has promised it that.' },
      },
    },
    saw: ['A session outlives an outage as long as the rest of its lease and the grace period together.'],
    next: { delayedRequest: 'A delayed request' },
  },
  'delayed-request': {
    question: {
      ask: 'The write of c1 is about to arrive. What does the resource do?',
      options: { accepted: 'It accepts the write', refused: 'It refuses the write' },
    },
    stops: {
      writeDelayed: 'c1 holds the lock with generation 1. Its write is held up in the network.',
      c1Crashes: 'c1 crashes. Its write is still under way.',
      lockDelayed: 'The session of c1 has ended. The lock stays closed, so that late requests can arrive first.',
      c2Writes: 'The lock-delay was too short for this one. c2 has written, with generation 2.',
      staleToken: 'The sequencer in the write of c1 has generation 1. The resource refuses it.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let the resource ignore sequencers on writes, and watch again.',
        button: 'Switch the rule off',
        stops: { updateLost: 'The write of a dead client erases the update of c2.' },
      },
    },
    saw: ['A lock-delay protects against short delays only. A sequencer protects against any.'],
    next: { sleepingCache: 'A write waits for a sleeping cache' },
  },
  'sleeping-cache': {
    question: {
      ask: 'c1 wants to write x, and c2 cannot answer. When is the write done?',
      options: { atOnce: 'At once', afterLease: 'When the lease of c2 has run out', afterPause: 'When c2 wakes up' },
    },
    stops: {
      cacheHit: 'c2 has read x once. Now it reads from its cache, without a message.',
      c2Paused: 'c2 is paused, with x in its cache.',
      c1Writes: 'c1 writes a new value to x.',
      writeWaits: 'The master sends c2 an invalidation with its KeepAlive reply, and waits.',
      writeDone: 'The lease of c2 has run out, so it may not use its cache. The write is done.',
      c2Reads: 'c2 has woken up, has opened a new session, and reads the new value.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let writes wait for no cache, and watch again.',
        button: 'Switch the rule off',
        stops: { staleCache: 'x is written at once, while c2 has the old value and a valid lease.' },
      },
    },
    saw: ['Reads from a cache cost nothing and are never stale.', 'A write pays for that: it may wait for a lease.'],
    next: { oldMaster: 'The old master wakes up' },
  },
  'old-master': {
    question: {
      ask: 'n1 is about to wake up, and finds a read of c2. What does c2 get?',
      options: { oldValue: 'The old value, a', newValue: 'The new value, b', noAnswer: 'No answer' },
    },
    stops: {
      n1Paused: 'x is a. The master n1 is paused, and only c2 can still reach it.',
      newMaster: 'The master lease of n1 has run out, and {node} takes over.',
      c1Writes: 'The session of c2 has expired there, and c1 has written b.',
      twoMasters: 'n1 does not look at its master lease, and answers as the master.',
      staleRead: 'c2 gets the old value, and caches it.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { masterLeaseOver: 'n1 sees that its master lease is over, and does not answer.' },
      },
    },
    saw: ['A master may read alone only while no other can be elected.'],
    next: { oldPacket: 'A packet for the former master' },
  },
} satisfies GuideTextTable;
