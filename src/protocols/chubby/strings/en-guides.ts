/** The English texts of the guides for Chubby. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

/** The first stops of both scenarios in which the cell loses its majority. */
const OUTAGE = {
  fileCached: 'c1 holds the lock x and has the file x in its cache.',
  majorityCrashes: 'Three of the five replicas crash, including the master. The other two cannot elect a new one.',
  inJeopardy: 'c1’s local lease has expired. It empties its cache, blocks its calls and waits.',
};

const en = {
  'handles-after-fail-over': {
    question: {
      ask: 'c2 has crashed, and no other client has f open. When is f deleted?',
      options: { withSession: 'When c2’s session ends', later: 'Several seconds later', never: 'Never' },
    },
    stops: {
      filesOpen: 'c1 has x and the ephemeral file e open. c2 has the ephemeral file f open.',
      c2Crashes: 'The master and c2 crash. The list of open handles existed only in the master’s memory.',
      handleRecreated: 'c1 lists its handle on e in a KeepAlive, so the new master recreates it.',
      sessionEnds: 'c2’s session ends. The new master never knew that c2 had f open.',
      oldHandleUsed: 'c1 writes x with its old handle, which the master recreates on first use.',
      ephemeralDeleted: 'The time for refreshing handles is up. f is deleted, and e stays.',
    },
    tasks: {
      noCrash: {
        ask: 'Keep the master running, and watch again.',
        button: 'Skip the master’s crash',
        stops: { ephemeralDeleted: 'n1 knows about c2’s handle, so it deletes f as soon as that session ends.' },
      },
    },
    saw: [
      'Handles survive a master’s crash, although they are not stored in the database.',
      'After a fail-over, an ephemeral file may outlive its client.',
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
      newMaster: '{node} is the new master. It recovers the sessions and locks from the database.',
      safeAgain: 'A master has replied within the grace period, so c1 still holds its lock.',
    },
    tasks: {
      shortGracePeriod: {
        ask: 'Shorten the grace period from 4.5 s to 2 s, and watch again.',
        button: 'Shorten the grace period',
        stops: { sessionExpired: 'Now c1 gives up before a new master is elected.' },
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
      newMaster: '{node} is the new master. Unaware that c1 gave up, it gives the old session a new lease.',
      lockDelayed: 'The old session was not renewed. It has expired, and the lock-delay begins.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let c1 ignore the end of its local lease, and watch again.',
        button: 'Switch the rule off',
        stops: {
          leaseEndIgnored: 'c1 keeps using its lock and its cache, although no master guarantees that they are valid.',
        },
      },
    },
    saw: ['A session survives an outage that is shorter than its remaining lease plus the grace period.'],
    next: { delayedRequest: 'A delayed request' },
  },
  'delayed-request': {
    question: {
      ask: 'c1’s write is about to arrive. What does the resource do?',
      options: { accepted: 'It accepts the write', refused: 'It refuses the write' },
    },
    stops: {
      writeDelayed: 'c1 holds the lock with generation 1. Its write is delayed in the network.',
      c1Crashes: 'c1 crashes. Its write is still in flight.',
      lockDelayed: 'c1’s session has ended. The lock stays unavailable so that late requests can arrive first.',
      c2Writes: 'This write is delayed for longer than the lock-delay. c2 has now written with generation 2.',
      staleToken: 'c1’s write carries a sequencer with generation 1, so the resource refuses it.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let the resource ignore sequencers on writes, and watch again.',
        button: 'Switch the rule off',
        stops: { updateLost: 'The crashed client’s write overwrites c2’s update.' },
      },
    },
    saw: ['A lock-delay protects only against short delays. A sequencer protects against delays of any length.'],
    next: { sleepingCache: 'A write waits for a paused client’s cache' },
  },
  'sleeping-cache': {
    question: {
      ask: 'c1 wants to write x, but c2 cannot respond. When does the write complete?',
      options: { atOnce: 'Immediately', afterLease: 'When c2’s lease expires', afterPause: 'When c2 resumes' },
    },
    stops: {
      cacheHit: 'c2 has read x once. Now it reads from its cache without sending a message.',
      c2Paused: 'c2 is paused, with x in its cache.',
      c1Writes: 'c1 writes a new value to x.',
      writeWaits: 'The master sends c2 an invalidation in a KeepAlive reply and waits for the acknowledgement.',
      writeDone: 'c2’s lease has expired, so it can no longer use its cache. The write completes.',
      c2Reads: 'c2 has resumed and opened a new session. It reads the new value.',
    },
    tasks: {
      ruleOff: {
        ask: 'Let writes proceed without invalidating caches first, and watch again.',
        button: 'Switch the rule off',
        stops: { staleCache: 'x is written immediately, while c2 still has the old value and a valid lease.' },
      },
    },
    saw: [
      'Cached reads need no messages and are never stale.',
      'In return, a write may have to wait for a lease to expire.',
    ],
    next: { oldMaster: 'The old master resumes' },
  },
  'old-master': {
    question: {
      ask: 'n1 is about to resume, and c2’s read is waiting for it. What does c2 get?',
      options: { oldValue: 'The old value, a', newValue: 'The new value, b', noAnswer: 'No reply' },
    },
    stops: {
      n1Paused: 'x is a. The master n1 is paused, and only c2 can still reach it.',
      newMaster: 'n1’s master lease has expired, and {node} takes over.',
      c1Writes: 'c2’s session has expired on the new master, and c1 has written b.',
      twoMasters: 'n1 does not check its master lease, so it still replies as the master.',
      staleRead: 'c2 gets the old value and caches it.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { masterLeaseOver: 'n1 sees that its master lease has expired and does not reply.' },
      },
    },
    saw: ['A master can serve reads on its own only while no other master can be elected.'],
    next: { oldPacket: 'A packet for the former master' },
  },
} satisfies GuideTextTable;

export const chubbyGuideStrings = defineStrings('chubbyGuide', en);
