/** The guides for the Consul lock. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { consulGuideStrings } from '#protocols/consul-lock/strings/en-guides.ts';

export const consulGuides = defineGuides(consulGuideStrings, {
  'all-wake': {
    question: {
      before: 'c3HasLock',
      options: { longestWaiter: 'note has-lock c2', secondWaiter: 'note has-lock c3', lastWaiter: 'note has-lock c4' },
    },
    stops: {
      threeWait: 'note waits-for-change c4',
      allWoken: 'note readers-woken',
      c3HasLock: 'note has-lock c3',
      c2WaitsAgain: 'note waits-for-change c2',
    },
    next: { etcdLockQueue: 'etcd-lock/queue' },
  },
  'cut-off-holder-goes-on': {
    question: { before: 'c2HasLock', options: { yes: 'note lost-lock c1', no: 'note has-lock c2' } },
    stops: {
      holderCutOff: 'cut c1>n1',
      sessionInvalidated: 'note session-invalidated client=c1',
      c2HasLock: 'note has-lock c2',
      c1Stops: 'note lost-lock c1',
    },
    tasks: {
      deadline: { does: 'set renewalDeadline true', stops: { c1Stops: 'note lost-lock c1' } },
    },
    next: { leaderCrash: 'consul-lock/leader-crash-ends-lock' },
  },
  'leader-crash-ends-lock': {
    question: { before: 'c1GivesUp', options: { yes: 'else', no: 'note lost-lock c1' } },
    stops: {
      c2Waits: 'note waits-for-change c2',
      leaderCrashes: 'down n1',
      c1GivesUp: 'note lost-lock c1',
      keyReleased: 'note key-released client=c1',
    },
    tasks: {
      retries: {
        does: 'set monitorRetries 3',
        stops: { c1Retries: 'note read-fails c1 next=retry' },
      },
    },
    next: { etcdLeaderCrashes: 'etcd-lock/leader-crashes' },
  },
  'no-lock-delay': {
    question: { before: 'c2HasLock', options: { yes: 'note has-lock c2', no: 'note resource-written client=c1' } },
    stops: {
      holderCutOff: 'cut c1>n1',
      sessionInvalidated: 'note session-invalidated client=c1',
      c2HasLock: 'note has-lock c2',
      staleToken: 'note stale-token client=c1',
    },
    tasks: {
      ruleOn: {
        does: 'rule lock-delay on',
        stops: {
          keyDelayed: 'note delay-refuses client=c2',
          c1Writes: 'note resource-written client=c1',
          c2Works: 'note works c2',
        },
      },
    },
    next: { delayForgotten: 'consul-lock/delay-forgotten' },
  },
  'delay-forgotten': {
    question: { before: 'c2HasLock', options: { yes: 'else', no: { comes: 'note has-lock c2', between: [0, 2300] } } },
    stops: {
      keyDelayed: 'note delay-refuses client=c2',
      followersRestart: 'up n3',
      leaderCrashes: 'down n1',
      c2HasLock: 'note has-lock c2',
    },
    next: { delayInTheLog: 'consul-lock/delay-in-the-log' },
  },
  'delay-in-the-log': {
    question: { before: 'serversDiffer', options: { yes: 'else', no: 'broken SameKeys' } },
    stops: {
      delayBegins: 'note delay-begins n3',
      keyAcquired: 'note key-acquired client=c2',
      serversDiffer: 'broken SameKeys',
    },
    tasks: {
      ruleOn: {
        does: 'rule delay-at-the-leader on',
        stops: { keyAcquired: 'note key-acquired client=c2' },
      },
    },
    next: { holderNotTold: 'consul-lock/holder-not-told' },
  },
});
