/** The English texts of the guides that all lock services share. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const ALL_SERVICES = 'All lock services under the same faults';
const TO_PAUSED_HOLDER = { pausedHolder: 'The holder is paused', locks: ALL_SERVICES };
const TO_HOLDER_CRASHES = { holderCrashes: 'The holder crashes', locks: ALL_SERVICES };
const UPDATE_LOST = 'The resource accepts the write, and c2’s update is lost.';

const LATE_WRITE = {
  ask: 'c1 is about to resume. What happens to its update?',
  options: {
    erases: 'It overwrites c2’s update',
    refused: 'The resource refuses it',
    notSent: 'c1 notices in time and does not write',
  },
};

const UNTIL_C1_WAKES = {
  c1Paused: 'c1 holds the lock and has read the list. Now it pauses for garbage collection.',
  c2HasLock: 'c1’s lease expires and c2 gets the lock. Both now think they hold it.',
  c2Writes: 'c2 has added its name to the list.',
  c1Wakes: 'c1 resumes and writes its copy of the list, which lacks c2’s name.',
};

/** `writeRefused` explains how the resource recognises the late write. */
function guideTexts(writeRefused: string) {
  return {
    'two-clients': {
      stops: {
        c1AsksForLock: 'c1 wants to add its name to a list, so it requests the lock.',
        c1Unlocks: 'c1 has written the list back and releases the lock.',
        c2Writes: 'c2 has read what c1 wrote and added its own name. No update is lost.',
      },
      tasks: {
        lockAgain: { ask: 'Let c1 take the lock again.', button: 'Lock x', stops: { c1HasLock: 'c1 holds the lock.' } },
        crashHolder: {
          ask: 'Crash c1, then let c2 request the lock.',
          button: 'Crash c1 and lock',
          stops: { c2HasLock: 'c1 never unlocked, but its lease expired, so c2 gets the lock.' },
        },
      },
      saw: ['Only one client reads and writes at a time, so no update is lost.'],
      next: TO_PAUSED_HOLDER,
    },
    'paused-holder': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, writeRefused },
      tasks: {
        ruleOff: {
          ask: 'Switch off the resource’s check, and watch again.',
          button: 'Switch the rule off',
          stops: { updateLost: UPDATE_LOST },
        },
      },
      saw: [
        'A paused client can lose its lock and still think it holds it.',
        'Only the resource can refuse its late write.',
      ],
      next: TO_HOLDER_CRASHES,
    },
    'paused-holder-unprotected': {
      question: LATE_WRITE,
      stops: { ...UNTIL_C1_WAKES, updateLost: UPDATE_LOST },
      tasks: { ruleOn: { ...SWITCH_RULE_ON, stops: { writeRefused } } },
      saw: ['The lock service never recorded two holders, yet an update was lost.'],
      next: TO_HOLDER_CRASHES,
    },
    'holder-crashes': {
      question: {
        ask: 'c1 will never unlock. Does c2 get the lock?',
        options: { atOnce: 'Yes, immediately', later: 'Yes, after a while', never: 'Never' },
      },
      stops: {
        c1Works: 'c1 holds the lock and is working.',
        c1Crashes: 'c1 crashes. The lock service cannot tell a crash from a pause.',
        c2HasLock: 'c1’s lease has expired, and c2 gets the lock.',
      },
      saw: [
        'A lease releases the lock when its holder crashes.',
        'It also releases the lock when the holder is merely slow.',
      ],
      next: TO_PAUSED_HOLDER,
    },
  } satisfies GuideTextTable;
}

const en = {
  /** What the first story says about each service's own way of locking. */
  services: {
    'redis-lock': {
      c1IsGranted: 'The key x did not exist, so the master has set it for c1, with an expiry time.',
      c2Waits: 'The key exists, so the master refuses c2. There is no queue, so c2 must keep retrying.',
      c2IsGranted: 'c1 has deleted the key, so c2’s next try succeeds.',
      summary: 'The lock is one expiring key on one master, and waiting clients poll for it.',
    },
    redlock: {
      c1IsGranted: 'c1 has asked each independent master to set an expiring key. A majority did, so c1 holds the lock.',
      c2Waits: {
        say: 'The masters refuse c2, so it undoes its attempt everywhere. There is no queue, so it must keep retrying.',
        more: 'Its unlock requests can delete only its own keys, so c1 keeps the lock.',
      },
      c2IsGranted: 'c1 has deleted its keys, so c2’s next try wins a majority.',
      summary: 'The lock is an expiring key on a majority of independent masters, and waiting clients poll for it.',
    },
    'row-lock': {
      c1IsGranted: 'The row x had no owner, so a conditional update has made c1 its owner.',
      c2Waits: 'The row belongs to c1, so c2’s update changes nothing. There is no queue, so c2 must keep retrying.',
      c2IsGranted: 'c1 has freed the row, so c2’s next try succeeds.',
      summary: 'The lock is a row with an owner column, and waiting clients poll for it.',
    },
    'zookeeper-lock': {
      c1IsGranted: 'The leader has created a numbered node for c1. It is the lowest node, so c1 holds the lock.',
      c2Waits: 'c2’s node is second in the queue. c2 watches the node before it, and waits without polling.',
      c2IsGranted: 'c1’s node was deleted, so the watch woke c2. Its node is now the lowest.',
      summary: 'The lock is a replicated queue of nodes, in which each client watches the one before it.',
    },
    'etcd-lock': {
      c1IsGranted: 'The leader has created a key with c1’s lease. It is the oldest key, so c1 holds the lock.',
      c2Waits: 'c2’s key has a higher revision, so it is second. c2 watches the key before it.',
      c2IsGranted: 'c1’s key was deleted, so the watch woke c2. Its key is now the oldest.',
      summary: 'The lock is a replicated queue of keys, in which each client watches the one before it.',
    },
    'consul-lock': {
      c1IsGranted: 'The key x was free, so the leader has given it to c1’s session.',
      c2Waits: 'c2 finds the key held. There is no queue, so c2 waits for the key to change.',
      c2IsGranted: 'A release wakes every waiting client to try again. c2 is the only one, and gets the key.',
      summary: 'The lock is one replicated key that belongs to a session, and waiting clients race for it.',
    },
    chubby: {
      c1IsGranted: 'The master has granted x to c1’s session, and has replicated that decision in the cell.',
      c2Waits: 'c2 requests the lock too. The master holds back its reply until x is free.',
      c2IsGranted: 'x became free, so the master has granted it to c2 and finally replied.',
      summary: 'The lock is a file that the master grants to a session, and other requests wait at the master.',
    },
  },
  fencingTokens: guideTexts('The resource has seen c2’s higher token, so it refuses the write.'),
  ownerCheck: guideTexts('The resource has recorded c2 as the owner, so it refuses the write.'),
};

export const lockGuideStrings = defineStrings('lockGuide', en);
