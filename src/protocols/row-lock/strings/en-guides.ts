/** The English texts of the guides for the lock in a database row. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'late-packet': {
    question: {
      ask: 'c1’s write is about to arrive. Is it accepted?',
      options: { yes: 'Yes: c1 held the lock when it sent it', no: 'No' },
    },
    stops: {
      writeDelayed: 'c1 holds the lock and sends its write, which the network delays.',
      c1Crashes: 'c1 crashes. Its write is still in flight.',
      c2Writes: 'The lease has expired. c2 has taken the lock and written with token 2.',
      staleToken: 'c1’s write carries token 1, so it is refused.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off the resource’s token check, and watch again.',
        button: 'Switch the rule off',
        stops: { updateLost: 'c1’s write is accepted long after its crash, and overwrites c2’s update.' },
      },
    },
    saw: ['No client-side check can stop a write that has already been sent.'],
    next: { writesFencedOnly: 'Tokens on writes only' },
  },
  'writes-fenced-only': {
    question: {
      ask: 'c1 resumes and writes with token 1. Is the write accepted?',
      options: { yes: 'Yes', no: 'No: c2 has token 2' },
    },
    stops: {
      c1Paused: 'c1 has token 1, has read the list, and is paused.',
      c2Works: 'c2 has token 2 and has read the same list. In this run, reads carry no token.',
      c1Writes: 'The resource has never seen token 2, so it accepts c1’s write.',
      updateLost: 'c2 writes with token 2 and overwrites c1’s update.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { staleToken: 'c2’s read carried token 2, so c1’s write is refused.' },
      },
    },
    saw: ['In a read-modify-write, the read must carry the token too.'],
    next: { forgottenToken: 'The resource forgets the highest token' },
  },
  'late-starter': {
    question: {
      ask: 'c2 holds the lock and is about to write. Is the write accepted?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      c1Paused: 'c1 holds the lock and is paused. The network delays its read.',
      c2Works: 'c2 has taken the lock and read the list. The resource records it as the owner.',
      lateRead: 'The old read arrives, and the resource now records c1 as the owner.',
      c2Refused: 'c2’s write is refused, although c2 holds the lock.',
    },
    tasks: {
      useTokens: {
        ask: 'Let the resource check fencing tokens instead, and watch again.',
        button: 'Use tokens',
        stops: {
          staleToken: 'The old read has a lower token, so it is refused.',
          c2Writes: 'c2’s write is accepted.',
        },
      },
    },
    saw: ['Both checks prevent lost updates.', 'Only tokens tell the resource which of two holders is the newer one.'],
    next: { lookThenWrite: 'Check, then write' },
  },
  'look-then-write': {
    question: { ask: 'Who gets the lock?', options: { firstOnly: 'c1, which asked first', both: 'Both' } },
    stops: {
      rowSelected: 'Both clients have read the row and found it free.',
      rowTaken: 'c1 writes its name into the row.',
      twoHolders: 'So does c2. Both updates succeed, so both clients get the lock.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { rowBusy: 'One statement checks and writes, so the second client finds the row taken.' },
      },
    },
    saw: ['Between one client’s check and its write, another client can do the same.'],
    next: { skewedClock: 'A clock that is two seconds ahead' },
  },
  'work-outlasts-lease': {
    question: { ask: 'c1 is still working. Does c2 get the lock before c1 writes?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      c1Works: 'c1 starts a job that takes 1500 ms. Its lease lasts 1000 ms and is never renewed.',
      leaseEnds: 'The lease is about to expire, but the application never checks it.',
      c2HasLock: 'c2 takes over the row. Now both clients are working.',
      writeRefused: 'c1 writes. Only the fencing token prevents a lost update.',
    },
    tasks: {
      renew: {
        ask: 'Let the holder renew its lease, and watch again.',
        button: 'Renew every 300 ms',
        stops: { c1Writes: 'c1 keeps the lock until it has finished.' },
      },
    },
    saw: ['A slow job is enough to lose a lock.', 'Renew the lease, and stop working if the renewal fails.'],
    next: { latePacket: 'A late write, without any pause' },
  },
  'skewed-clock': {
    question: {
      ask: 'c2 requests the lock 100 ms later. What happens?',
      options: { waits: 'It waits', takesLock: 'It takes the lock from c1' },
    },
    stops: {
      clockAhead: 'c2’s clock is set two seconds ahead.',
      c1HasLock: 'c1 holds the lock. The row says that its lease expires at 1500 ms.',
      stampPassed: 'According to c2’s clock, that time has long passed.',
      c2TakesRow: 'c2 takes the lock while c1 is still working.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { watchesVersion: 'c2 ignores the timestamp and times a full lease on its own clock.' },
      },
    },
    saw: ['To time a lease, clocks must run at the same rate. They need not show the same time.'],
    next: { oldTermRenews: 'A former holder renews' },
  },
} satisfies GuideTextTable;

export const rowGuideStrings = defineStrings('rowGuide', en);
