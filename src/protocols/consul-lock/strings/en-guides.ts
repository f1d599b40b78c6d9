/** The English texts of the guides for the Consul lock. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'all-wake': {
    question: {
      ask: 'Who gets the lock?',
      options: { longestWaiter: 'c2, which has waited longest', secondWaiter: 'c3', lastWaiter: 'c4' },
    },
    stops: {
      threeWait: 'c1 holds the key. c2, c3 and c4 requested it in that order and are waiting.',
      allWoken: 'c1 has released the key, and all three are notified. c2’s link is slower.',
      c3HasLock: 'c3’s acquire request reached the leader first.',
      c2WaitsAgain: 'c2 is refused and goes back to waiting.',
    },
    saw: ['Consul has no queue: after each release, all waiting clients race for the lock.'],
    next: { etcdLockQueue: 'A queue of keys in etcd' },
  },
  'cut-off-holder-goes-on': {
    question: { ask: 'Does c1 stop before c2 gets the lock?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      holderCutOff: 'c1 holds the lock. Its links to the servers go silent.',
      sessionInvalidated: 'No renewal has arrived for twice the TTL, so the leader ends the session.',
      c2HasLock: 'c2 gets the lock after the lock-delay. c1 still thinks it holds the lock.',
      c1Stops: 'c1 learns of the loss only when the network comes back.',
    },
    tasks: {
      deadline: {
        ask: 'Let the holder time its own renewals, which Consul’s client does not do.',
        button: 'Stop without renewals',
        stops: { c1Stops: 'c1 stops one TTL after its last renewal, long before its session ends.' },
      },
    },
    saw: [
      'Consul’s client reports a lost lock only when its blocking read returns or fails.',
      'On a silent network neither happens.',
    ],
    next: { leaderCrash: 'The leader crashes, and the holder gives up' },
  },
  'leader-crash-ends-lock': {
    question: {
      ask: 'The session and the key are replicated. Does c1 keep the lock?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      c2Waits: 'c1 holds the lock and c2 waits. Each has a blocking read open at the leader.',
      leaderCrashes: 'The leader crashes, which breaks both connections.',
      c1GivesUp: 'c1’s read fails, and its library reports the lock as lost.',
      keyReleased: 'The new leader still has the key. The lab’s c1 has kept retrying its release, which now succeeds.',
    },
    tasks: {
      retries: {
        ask: 'Allow three monitor retries, as the command “consul lock” does.',
        button: 'Retry the read',
        stops: { c1Retries: 'c1 repeats its read and keeps the lock.' },
      },
    },
    saw: [
      'The servers keep the lock through a leader crash, but by default the Go client gives it up.',
      'In Consul 1.7.3 its only release fails, so the next client waits for the session and the lock-delay.',
    ],
    next: { etcdLeaderCrashes: 'The same crash in etcd' },
  },
  'no-lock-delay': {
    question: { ask: 'c1 is still working. Does c2 get the lock before c1 writes?', options: { yes: 'Yes', no: 'No' } },
    stops: {
      holderCutOff: 'c1 holds the lock and is working. It loses contact with the servers, but not with the resource.',
      sessionInvalidated: 'c1’s node fails its health check, so its session is invalidated.',
      c2HasLock: 'c2 gets the lock immediately. Now both clients think they hold it.',
      staleToken: 'c1 writes. The resource refuses the write only because its token is old.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: {
          keyDelayed: 'The key is free, but the leader refuses it during the lock-delay.',
          c1Writes: 'c1 finishes its update within the delay.',
          c2Works: 'c2 gets the lock after the delay and reads what c1 wrote.',
        },
      },
    },
    saw: ['A lock-delay gives the former holder time to finish. It does not help if the holder takes longer.'],
    next: { delayForgotten: 'The lock-delay is forgotten' },
  },
  'delay-forgotten': {
    question: {
      ask: 'The delay runs until 2320 ms. Will c2 have to wait that long?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      keyDelayed: 'An operator has ended c1’s session. A lock-delay blocks c2.',
      followersRestart: 'n2 and n3 have restarted from snapshots. They kept the lock-delay only in memory.',
      leaderCrashes: 'The leader crashes. It was the last server that knew about the delay.',
      c2HasLock: 'The new leader does not know about the delay, so it gives the key to c2.',
    },
    saw: ['Unlike a fencing token, the lock-delay is not part of the replicated state.'],
    next: { delayInTheLog: 'Each server checks the lock-delay' },
  },
  'delay-in-the-log': {
    question: {
      ask: 'c2’s acquire is committed. Will n3 also give c2 the key?',
      options: { yes: 'Yes: it has the same log', no: 'No' },
    },
    stops: {
      delayBegins: 'n3 was down. It only applies the invalidation now, so its delay starts late.',
      keyAcquired: 'On the leader the delay is over, and c2 gets the key.',
      serversDiffer: 'n3 applies the same entry but refuses the acquire. The servers have diverged.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { keyAcquired: 'Only the leader checks the delay, so every server applies the log in the same way.' },
      },
    },
    saw: ['The effect of a log entry must not depend on a clock.'],
    next: { holderNotTold: 'A holder that does not monitor its key' },
  },
} satisfies GuideTextTable;

export const consulGuideStrings = defineStrings('consulGuide', en);
