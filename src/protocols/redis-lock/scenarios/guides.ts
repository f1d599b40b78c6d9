/** The guides for the lock on a single Redis master. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { redisLockGuideStrings } from '#protocols/redis-lock/strings/en-guides.ts';

export const redisLockGuides = defineGuides(redisLockGuideStrings, {
  'failover-hole': {
    question: { before: 'c2HasLock', options: { refuses: 'note key-exists n2', grants: 'note key-set n2 client=c2' } },
    stops: {
      c1HasLock: 'note has-lock c1',
      masterCrashes: 'down n1',
      promoted: 'note promoted n2',
      c2HasLock: 'note has-lock c2',
      lostLock: 'note lost-lock c1',
    },
    tasks: { noDelay: { does: 'without hold', stops: { keyExists: 'note key-exists n2' } } },
    next: { redlockTwoMastersDown: 'redlock/two-masters-down' },
  },
  'wait-is-not-enough': {
    question: { before: 'c2HasLock', options: { refuses: 'note key-exists n3', grants: 'note has-lock c2' } },
    stops: {
      masterWaits: 'note waits-for-replicas n1',
      c1HasLock: 'note has-lock c1',
      promoted: 'note promoted n3',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      waitForAll: { does: 'set waitReplicas 2', stops: { c1Fails: 'note try-fails c1' } },
    },
    next: { restart: 'redis-lock/restart-without-persistence' },
  },
  'restart-without-persistence': {
    question: { before: 'c2HasLock', options: { yes: 'note has-lock c2', no: 'note key-exists client=c2' } },
    stops: {
      keyCopied: 'note change-copied n2',
      restartsEmpty: 'note restarts-empty n1',
      replicaEmptied: 'note keys-copied n2',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      appendOnly: {
        does: 'set persistence everysec',
        stops: { keyExists: 'note key-exists client=c2' },
      },
    },
    next: { powerFailure: 'redis-lock/power-failure' },
  },
  'clock-jump': {
    question: {
      before: 'keyExpired',
      options: { refused: 'note key-exists client=c2', granted: 'note key-set client=c2' },
    },
    stops: {
      c1Works: 'note works c1',
      clockJumps: 'does clock n1 jump 10000ms',
      keyExpired: 'note key-expired n1',
      writeRefused: 'note other-owner client=c1',
    },
    tasks: {
      expireByTimer: {
        does: 'set wallClock false',
        stops: { keyExists: 'note key-exists client=c2' },
      },
    },
    next: { redlockClockJump: 'redlock/clock-jump' },
  },
  'expiry-set-later': {
    question: { before: 'c2StillWaits', options: { yes: 'note has-lock c2', no: 'broken HandedOn' } },
    stops: {
      keySet: 'note key-set n1',
      c1Crashes: 'down c1',
      c2StillWaits: 'broken HandedOn',
    },
    tasks: {
      ruleOn: { does: 'rule expiry-with-set on', stops: { c2HasLock: 'note has-lock c2' } },
    },
    next: { plainDel: 'redis-lock/plain-del' },
  },
  'plain-del': {
    question: { before: 'keyDeleted', options: { no: 'note key-exists client=c3', yes: 'note has-lock c3' } },
    stops: {
      c1Paused: 'does pause c1',
      c2HasLock: 'note has-lock c2',
      c1Unlocks: 'note gives-back-lock c1',
      keyDeleted: 'note key-deleted own=false',
      c3HasLock: 'note has-lock c3',
    },
    tasks: {
      ruleOn: {
        does: 'rule compare-and-delete on',
        stops: { keyLeftAlone: 'note key-left-alone client=c1 extend=false' },
      },
    },
    next: { failoverHole: 'redis-lock/failover-hole' },
  },
});
