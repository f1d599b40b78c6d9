/** The English texts of the guides for Redlock. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'token-or-owner': {
    question: {
      ask: 'c1 is about to resume and write. There is no token. Is its write accepted?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      c1HasLock: {
        say: 'Kleppmann argues that correctness requires a token that increases with each holder. Redlock has none.',
        more: 'His reason: the resource must be able to tell a late write from a current one.',
      },
      c1Reads: {
        say: 'Sanfilippo replies that a unique value is enough: the resource records it and checks it on each write.',
        more: 'He adds that many resources cannot check anything, neither a token nor a value.',
      },
      c1Paused: 'c1 is paused just before its write.',
      c2Reads: 'c1’s keys have expired. c2 gets the lock, reads, and is recorded as the owner.',
      c1Refused: 'c1 is no longer the owner, so its write is refused. No token was needed.',
      c2Writes: 'c2’s write is accepted. No update is lost.',
    },
    tasks: {
      ruleOff: {
        ask: 'Switch off the resource’s check, and watch again.',
        button: 'Switch the check off',
        stops: {
          updateLost: 'Both writes are accepted, and the second erases the first. Redlock alone does not prevent that.',
        },
      },
      delayRead: {
        ask: 'Keep the check, but delay c1’s read until c2 has read.',
        button: 'Delay c1’s read',
        stops: {
          lateRead: 'The late read makes c1 the owner. A lower token would have been refused here.',
          c2Refused: 'c2 holds the lock, but its write is refused. No update is lost, but its work is wasted.',
        },
      },
    },
    saw: [
      'As Kleppmann says, the resource has to check something.',
      'As Sanfilippo says, a unique value is enough to prevent lost updates.',
      'Only a token also tells the resource which of two holders is the later one.',
    ],
    next: { pauseBeforeTheLook: 'A pause while the replies are in flight', rowLockPausedHolder: 'A lock with tokens' },
  },
  'pause-before-the-look': {
    question: {
      ask: 'c1 resumes and reads the replies without checking its clock again. What does it conclude?',
      options: { hasLock: 'That it holds the lock', tooLate: 'That it is too late' },
    },
    stops: {
      c1Paused: 'All five masters have set the key. c1 is paused while their replies are in flight.',
      keyExpired: {
        say: 'The keys expire. Kleppmann argues that c1 will trust the old replies and think it holds the lock.',
        more: 'Sanfilippo replies that Redlock checks the clock again after the replies arrive. Here that step is switched off.',
      },
      c2HasLock: 'c2 gets the lock.',
      c1HasLock:
        'c1 counts three old replies and takes the lock while c2 holds it. This is the failure Kleppmann describes.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { attemptFails: 'c1 sees that 1300 ms have passed, more than the TTL. It does not take the lock.' },
      },
    },
    saw: [
      'Without the second clock check, this pause produces two holders.',
      'The published algorithm includes that check, so Sanfilippo is right about this pause.',
    ],
    next: { pauseAfterTheLook: 'The same pause, a little later' },
  },
  'pause-after-the-look': {
    question: {
      ask: 'c1 is about to resume. Does Redlock stop it from overwriting c2’s update?',
      options: { yes: 'Yes: its validity time has ended', no: 'No' },
    },
    stops: {
      c1HasLock: 'c1 has a majority and has checked its clock again: 958 ms of validity remain.',
      checksLock: 'Its work is done, and the lock is still valid. The write is its next step.',
      c1Paused: {
        say: 'c1 is paused. Kleppmann argues that no client-side check can rule out a pause here.',
        more: 'Sanfilippo agrees, but points out that this is true of every lock that expires.',
      },
      c2Writes: 'The keys have expired. c2 has taken the lock and written its update.',
      updateLost: 'c1 sends the write that it had prepared, and c2’s update is lost.',
    },
    tasks: {
      ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused: 'c1 writes as before. Now the resource refuses it.' } },
    },
    saw: [
      'Both sides agree: after the last clock check, only the resource can stop a late write.',
      'A lock service based on consensus loses the same update.',
    ],
    next: { locks: 'All lock services under the same faults', clockJump: 'A clock jumps' },
  },
  'clock-jump': {
    question: { ask: 'c2 can reach n3, n4 and n5. Does it get the lock?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      c1HasLock: 'c1 can reach n1, n2 and n3, and has set its key on all three.',
      clockJumps: {
        say: 'n3’s wall clock jumps. Kleppmann argues that clocks do jump, so safety must not depend on them.',
        more: 'Sanfilippo replies that operators can avoid jumps, and concedes that Redis should use a monotonic clock.',
      },
      keyExpired: 'According to n3’s clock, c1’s key has expired.',
      c2HasLock: 'n3 is part of both majorities. c1 and c2 both hold the lock, and neither was paused.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { attemptFails: 'The jump does not affect n3’s timer. c2 gets only two of five masters, so it fails.' },
      },
    },
    saw: [
      'Kleppmann is right about today’s Redis: one clock jump on one master can produce two holders.',
      'With the monotonic clock that Sanfilippo proposes, the same jump does no harm.',
    ],
    next: { slowLinks: 'Slow messages, or a fast clock?' },
  },
  'default-restart': {
    question: { ask: 'c2 can reach n3, n4 and n5. Does it get the lock?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      c1HasLock: 'c1 has set its key on n1, n2 and n3, which is a bare majority.',
      restartsEmpty:
        'n3 is killed and restarts. With the default configuration it has no keys, and serves clients at once.',
      c2HasLock: 'n3 is now part of both majorities, so c1 and c2 both hold the lock.',
    },
    tasks: {
      delayRestart: {
        ask: 'Keep a restarted master out of service for one TTL, and watch again.',
        button: 'Delay the restart',
        stops: { attemptFails: 'n3 does not respond, so c2 gets only two of five masters.' },
      },
    },
    saw: ['Redlock needs masters that sync every write or delay their restarts. By default Redis does neither.'],
    next: { clockJump: 'A clock jumps' },
  },
  'slow-links': {
    question: {
      ask: 'c2 will try n3, n4 and n5 while c1 works. Do the slow replies lead to two holders?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      keySet: {
        say: 'The replies to c1 take 300 ms. Kleppmann argues that Redlock is safe only if such delays are bounded.',
        more: 'Sanfilippo replies that delays do not matter, as long as all clocks run at about the same rate.',
      },
      c1HasLock: 'c1 subtracts the 310 ms it has waited, so it relies on the lock for only 668 ms.',
      c2Refused: 'n3 still has c1’s key, so it refuses c2.',
      c2Writes: 'c2 got the lock after c1 and has written. There was only one holder at a time.',
    },
    tasks: {
      delayWrite: {
        ask: 'Delay c1’s write as well, and switch off the resource’s check.',
        button: 'Delay c1’s write',
        stops: {
          updateLost:
            'c1’s write arrives after c2’s and overwrites it. No client can detect this delay with its clock.',
        },
      },
      fastClock: {
        ask: 'Instead, let n3’s clock run three times as fast.',
        button: 'Speed up n3’s clock',
        stops: {
          keyExpired: 'On n3, the TTL runs out in a third of the time.',
          twoHolders: 'c2 gets a majority while c1 holds the lock. Even a monotonic clock can run too fast.',
        },
      },
    },
    saw: [
      'As Sanfilippo says, slow replies shorten the validity time but do not produce a second holder.',
      'As Kleppmann says, safety depends on timing: a late write loses an update, and a fast clock produces two holders.',
    ],
    next: { locks: 'All lock services under the same faults' },
  },
} satisfies GuideTextTable;

export const redlockGuideStrings = defineStrings('redlockGuide', en);
