/** The English texts of the guides for the lock on a single Redis master. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'failover-hole': {
    question: {
      ask: 'c1 holds the lock. Now c2 requests it from the new master. What does n2 do?',
      options: { refuses: 'It refuses', grants: 'It sets the key for c2' },
    },
    stops: {
      c1HasLock: 'n1 replied to c1 immediately. The copy for its replica is delayed.',
      masterCrashes: 'The master crashes.',
      promoted: 'An operator promotes the replica.',
      c2HasLock: {
        say: 'n2 never received the key. Now c1 and c2 both hold the lock.',
        more: 'No rule is switched off: Redis does not guarantee a single holder after a failover.',
      },
      lostLock: 'c1 only finds out when it tries to extend the lock on n2.',
    },
    tasks: {
      noDelay: {
        ask: 'Let the copy arrive before the crash, and watch again.',
        button: 'Deliver the copy',
        stops: { keyExists: 'This time n2 has the key and refuses c2.' },
      },
    },
    saw: [
      'A master replies before its replicas have the key.',
      'Whether the lock survives a failover depends on timing.',
    ],
    next: { redlockTwoMastersDown: 'Five masters instead of a replica' },
  },
  'wait-is-not-enough': {
    question: {
      ask: 'c1 has waited for a replica. What happens when c2 asks the new master?',
      options: { refuses: 'c2 is refused', grants: 'c2 gets the lock too' },
    },
    stops: {
      masterWaits: 'c1 sends WAIT with its SET, so n1 holds the reply until one replica has the key.',
      c1HasLock: 'n2 has acknowledged the key, and c1 has the lock. The copy for n3 is delayed.',
      promoted: 'The master has crashed, and n3 is promoted instead of n2.',
      c2HasLock: 'n3 never received the key. Now c1 and c2 both hold the lock.',
    },
    tasks: {
      waitForAll: {
        ask: 'Wait for both replicas, and watch again.',
        button: 'Wait for two replicas',
        stops: { c1Fails: 'c1 does not get the lock. Now a single slow replica blocks every client.' },
      },
    },
    saw: ['WAIT makes a lost lock less likely, but it does not decide which replica is promoted.'],
    next: { restart: 'The master restarts without persistence' },
  },
  'restart-without-persistence': {
    question: { ask: 'c1 still holds the lock. Does c2 get it too?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      keyCopied: 'c1 has the lock, and both servers have its key in memory.',
      restartsEmpty: 'The master is killed and restarts. By default Redis has no append-only file, so the key is gone.',
      replicaEmptied: 'The replica copies the empty master, and loses the key too.',
      c2HasLock: 'c2 gets the lock while c1 still holds it.',
    },
    tasks: {
      appendOnly: {
        ask: 'Turn on the append-only file, and watch again.',
        button: 'Use an append-only file',
        stops: { keyExists: 'The master has reloaded the key, and refuses c2.' },
      },
    },
    saw: [
      'With the default configuration a crash loses every lock.',
      'A replica does not help unless it is promoted first.',
    ],
    next: { powerFailure: 'The master loses power' },
  },
  'clock-jump': {
    question: {
      ask: 'The key was set 140 ms ago with a TTL of 1000 ms. What reply does c2 get?',
      options: { refused: 'The key exists', granted: 'c2 gets the lock' },
    },
    stops: {
      c1Works: 'c1 holds the lock and is working.',
      clockJumps: 'The master’s wall clock jumps ten seconds ahead.',
      keyExpired: 'According to that clock the key has expired, so c2 gets the lock.',
      writeRefused: 'c1 still thinks it holds the lock, so it writes. Only the resource stops it.',
    },
    tasks: {
      expireByTimer: {
        ask: 'Use a monotonic timer for expiry, which Redis does not offer, and watch again.',
        button: 'Use a monotonic timer',
        stops: { keyExists: 'The jump does not affect the timer. The key stays, and c2 has to wait.' },
      },
    },
    saw: ['Redis uses the wall clock for expiry, so a clock jump can end a lock early.'],
    next: { redlockClockJump: 'The same jump on one of five masters' },
  },
  'expiry-set-later': {
    question: { ask: 'Does c2 get the lock after the TTL?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      keySet: 'n1 sets the key. c1 plans to set the expiry with a second command.',
      c1Crashes: 'c1 crashes before it sends that command.',
      c2StillWaits: 'The TTL passed long ago, but c2 is still waiting. The key has no expiry.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { c2HasLock: 'The key had a TTL from the start. It has expired, and c2 gets the lock.' },
      },
    },
    saw: ['A client can crash between two commands, so set the value and the expiry in one.'],
    next: { plainDel: 'Unlocking with a plain DEL' },
  },
  'plain-del': {
    question: {
      ask: 'c2 holds the lock, and c3 is about to request it. Does c3 get it?',
      options: { no: 'No', yes: 'Yes' },
    },
    stops: {
      c1Paused: 'c1 holds the lock and is paused in the middle of its work.',
      c2HasLock: 'c1’s key has expired, and c2 has set its own.',
      c1Unlocks: 'c1 resumes, finishes its work and unlocks.',
      keyDeleted: 'DEL does not check the value, so it deletes c2’s key.',
      c3HasLock: 'c3 gets the lock while c2 still thinks it holds it.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { keyLeftAlone: 'The key contains c2’s value, so c1’s unlock leaves it alone.' },
      },
    },
    saw: ['A late unlock must not delete the next holder’s key. Use a unique value and compare it before deleting.'],
    next: { failoverHole: 'A failover that loses the lock' },
  },
} satisfies GuideTextTable;

export const redisLockGuideStrings = defineStrings('redisLockGuide', en);
