/** The English texts of the guides that all lock services share. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/guide-script.ts';
import { SWITCH_RULE_ON } from '#protocols/kit/strings/en-guides.ts';

const ALL_SERVICES = 'All lock services under the same faults';
const TO_PAUSED_HOLDER = { pausedHolder: 'The holder is paused', locks: ALL_SERVICES };
const TO_HOLDER_CRASHES = { holderCrashes: 'The holder crashes', locks: ALL_SERVICES };
const UPDATE_LOST = 'The resource accepts the write. The update of c2 is lost.';

const LATE_WRITE = {
  ask: 'c1 is about to wake up. What becomes of its update?',
  options: {
    erases: 'It erases the update of c2',
    refused: 'The resource refuses it',
    notSent: 'c1 notices in time, and does not write',
  },
};

const UNTIL_C1_WAKES = {
  c1Paused: 'c1 has the lock and has read the list. A garbage collection pauses it.',
  c2HasLock: 'Its lease runs out, and c2 gets the lock. Both believe in it.',
  c2Writes: 'c2 has added its name to the list.',
  c1Wakes: 'c1 wakes up and sends its list, without c2.',
};

/** `writeRefused` explains how the resource recognises the late write. */
function guideTexts(writeRefused: string) {
  return {
    'two-clients': {
      stops: {
        c1AsksForLock: 'c1 wants to add its name to a list, and asks for the lock.',
        c2Waits: 'c1 has the lock, has read the list, and works. c2 has to wait.',
        c1Unlocks: 'c1 has written the list back, and unlocks.',
        c2Writes: 'c2 has read what c1 wrote, and added its own name. Nothing is lost.',
      },
      tasks: {
        lockAgain: { ask: 'Let c1 take the lock again.', button: 'Lock x', stops: { c1HasLock: 'c1 has the lock.' } },
        crashHolder: {
          ask: 'Crash c1, and let c2 ask for the lock.',
          button: 'Crash c1, and ask',
          stops: { c2HasLock: 'c2 has got the lock after the lease, although c1 never unlocked.' },
        },
      },
      saw: ['One client at a time reads and writes, so no update is lost.'],
      next: TO_PAUSED_HOLDER,
    },
    'paused-holder': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, writeRefused },
      tasks: {
        ruleOff: {
          ask: 'Switch off the check of the resource, and watch again.',
          button: 'Switch the rule off',
          stops: { updateLost: UPDATE_LOST },
        },
      },
      saw: ['A paused client believes in a lock that it has lost.', 'Only the resource can refuse its late write.'],
      next: TO_HOLDER_CRASHES,
    },
    'paused-holder-unprotected': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, updateLost: UPDATE_LOST },
      tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused } } },
      saw: ['The lock service never had two holders, and an update was lost all the same.'],
      next: TO_HOLDER_CRASHES,
    },
    'holder-crashes': {
      question: {
        ask: 'c1 will never unlock. Does c2 get the lock?',
        options: { atOnce: 'Yes, at once', later: 'Yes, after a while', never: 'Never' },
      },
      stops: {
        c1Works: 'c1 has the lock, and works.',
        c1Crashes: 'c1 crashes. To the lock service that looks the same as a pause.',
        c2HasLock: 'The lease of c1 has run out, and c2 gets the lock.',
      },
      saw: ['A lease frees the lock of a dead holder.', 'It also frees that of a holder that is only slow.'],
      next: TO_PAUSED_HOLDER,
    },
  } satisfies GuideTextTable;
}

export const en = {
  fencingTokens: guideTexts('The resource has seen the higher token of c2, and refuses the write.'),
  ownerCheck: guideTexts('The resource has noted c2 as the owner, and refuses the write.'),
};
