/**
 * The guides for Redlock: one for each question in the debate between Martin Kleppmann and Salvatore Sanfilippo, the
 * author of Redis. Their texts are in `strings/en-guides.ts`.
 */
import { defineGuides } from '#model/story/guide-script.ts';
import { redlockGuideStrings } from '#protocols/redlock/strings/en-guides.ts';

export const redlockGuides = defineGuides(redlockGuideStrings, {
  'token-or-owner': {
    question: {
      before: 'c1Refused',
      options: { yes: 'note resource-written client=c1', no: 'note other-owner client=c1' },
    },
    stops: {
      c1HasLock: 'note has-lock c1',
      c1Reads: 'note resource-read client=c1',
      c1Paused: 'does pause c1',
      c2Reads: 'note resource-read client=c2',
      c1Refused: 'note other-owner client=c1',
      c2Writes: 'reply c2.1 ok',
    },
    tasks: {
      ruleOff: { does: 'rule owner-check off', stops: { updateLost: 'broken NoLostUpdate' } },
      delayRead: {
        does: 'at 515 hold c1>n6; at 1700 release c1>n6',
        stops: {
          lateRead: 'note resource-read client=c1',
          c2Refused: 'note other-owner client=c2',
        },
      },
    },
    next: { pauseBeforeTheLook: 'redlock/pause-before-the-look', rowLockPausedHolder: 'row-lock/paused-holder' },
  },
  'pause-before-the-look': {
    question: { before: 'c1HasLock', options: { hasLock: 'note has-lock c1', tooLate: 'note try-fails c1' } },
    stops: {
      c1Paused: 'does pause c1',
      keyExpired: 'note key-expired n5',
      c2HasLock: 'note has-lock c2',
      c1HasLock: 'note has-lock c1',
    },
    tasks: {
      ruleOn: {
        does: 'rule second-clock-look on',
        stops: { attemptFails: 'note try-fails c1 why=late' },
      },
    },
    next: { pauseAfterTheLook: 'redlock/pause-after-the-look' },
  },
  'pause-after-the-look': {
    question: { before: 'updateLost', options: { yes: 'else', no: 'broken NoLostUpdate' } },
    stops: {
      c1HasLock: 'note has-lock c1',
      checksLock: 'note checks-lock c1',
      c1Paused: 'does pause c1',
      c2Writes: 'reply c2.1 ok',
      updateLost: 'broken NoLostUpdate',
    },
    tasks: {
      ruleOn: {
        does: 'rule owner-check on',
        stops: { writeRefused: 'note other-owner client=c1' },
      },
    },
    next: { locks: '#locks', clockJump: 'redlock/clock-jump' },
  },
  'clock-jump': {
    question: { before: 'keyExpired', options: { yes: 'note has-lock c2', no: 'note try-fails c2' } },
    stops: {
      c1HasLock: 'note has-lock c1',
      clockJumps: 'does clock n3 jump 10000ms',
      keyExpired: 'note key-expired n3',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      ruleOn: { does: 'rule monotonic-expiry on', stops: { attemptFails: 'note try-fails c2' } },
    },
    next: { slowLinks: 'redlock/slow-links' },
  },
  'default-restart': {
    question: { before: 'c2HasLock', options: { yes: 'note has-lock c2', no: 'note try-fails c2' } },
    stops: {
      c1HasLock: 'note has-lock c1',
      restartsEmpty: 'note answers-again n3',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      delayRestart: { does: 'set recovery wait', stops: { attemptFails: 'note try-fails c2' } },
    },
    next: { clockJump: 'redlock/clock-jump' },
  },
  'slow-links': {
    question: { before: 'c2Refused', options: { yes: 'seen TwoHolders', no: 'else' } },
    stops: {
      keySet: 'note key-set n3',
      c1HasLock: 'note has-lock c1',
      c2Refused: 'note key-exists n3',
      c2Writes: 'reply c2.1 ok',
    },
    tasks: {
      delayWrite: {
        does: 'rule owner-check off; at 1000 hold c1>n6; at 2600 release c1>n6',
        stops: { updateLost: 'broken NoLostUpdate' },
      },
      fastClock: {
        does: 'at 400 clock n3 rate 3',
        stops: {
          keyExpired: 'note key-expired n3',
          twoHolders: 'seen TwoHolders',
        },
      },
    },
    next: { locks: '#locks' },
  },
});
