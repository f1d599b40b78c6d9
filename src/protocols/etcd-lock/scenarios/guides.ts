/** The guides for the etcd lock. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { etcdGuideStrings } from '#protocols/etcd-lock/strings/en-guides.ts';

export const etcdGuides = defineGuides(etcdGuideStrings, {
  'all-watch-the-holder': {
    question: { before: 'watchFires', options: { yes: 'note watch-fires client=c4', no: 'else' } },
    stops: {
      c1HasLock: 'note has-lock c1',
      allWatch: 'note watch-set client=c4',
      watchFires: 'note watch-fires client=c4',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      ruleOn: {
        does: 'rule wait-for-next-older on',
        stops: { watchFires: 'note watch-fires client=c2' },
      },
    },
    next: { missedDeletion: 'etcd-lock/missed-deletion' },
  },
  'expired-while-waiting': {
    question: { before: 'c3HasLock', options: { c3Alone: 'else', c2AndC3: 'broken TakenWithKey' } },
    stops: {
      c2CutOff: 'cut c2>n1',
      leaseRevoked: 'note lease-revoked client=c2',
      c2Reconnects: 'mend c2>n1',
      c3HasLock: 'note has-lock c3',
      c2TakesLockToo: 'broken TakenWithKey',
    },
    tasks: {
      ruleOn: {
        does: 'rule check-key-after-wait on',
        stops: { ownKeyLost: 'note own-key-lost c2' },
      },
    },
    next: { oldLeaderRevokes: 'etcd-lock/old-leader-revokes' },
  },
  'renewed-for-ever': {
    question: {
      before: 'secondLeader',
      options: { yes: { comes: 'note lease-revoked client=c1', between: [0, 1800] }, no: 'else' },
    },
    stops: {
      holderCrashes: 'down c1',
      leaderCrashes: 'down n1',
      secondLeader: 'note lessor-promoted',
      thirdLeader: 'note lessor-promoted',
      leaseRevoked: 'note lease-revoked client=c1',
    },
    next: { leaseCheckpoints: 'etcd-lock/lease-checkpoints' },
  },
  'lease-checkpoints': {
    question: { before: 'checkpointUsed', options: { yes: 'else', no: 'note checkpoint-used client=c1' } },
    stops: {
      holderCrashes: 'down c1',
      checkpointProposed: 'note checkpoint-proposed client=c1',
      checkpointUsed: 'note checkpoint-used client=c1',
      leaseRevoked: 'note lease-revoked client=c1',
      c2HasLock: 'note has-lock c2',
    },
    next: { noExtension: 'etcd-lock/no-extension' },
  },
  'mixed-tokens': {
    question: { before: 'staleToken', options: { yes: 'else', no: 'note stale-token client=c3' } },
    stops: {
      keysCreated: 'note key-created client=c3',
      headerToken: 'note header-token c2',
      c3HasLock: 'note has-lock c3',
      staleToken: 'note stale-token client=c3',
    },
    next: { throughAFollower: 'etcd-lock/through-a-follower' },
  },
  'follower-hangs': {
    question: { before: 'leaseRevoked', options: { yes: 'else', no: 'note lease-revoked client=c1' } },
    stops: {
      followerHangs: 'does pause n2',
      c1Waits: 'note stays-with-server c1',
      leaseRevoked: 'note lease-revoked client=c1',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      keepAlive: {
        does: 'set dialKeepAlive true',
        stops: { hangsAgain: 'does pause n2', c1MovesOn: 'note asks-other-server c1 server=n3' },
      },
    },
    next: { oldLeaderRevokes: 'etcd-lock/old-leader-revokes' },
  },
  'stuck-watch': {
    question: { before: 'c1Unlocks', options: { c2: 'note has-lock c2', c3: 'note has-lock c3', neither: 'else' } },
    stops: {
      n3CutOff: 'cut n3>n1',
      watchStays: 'note watch-stays c2',
      c1Unlocks: 'note key-deleted client=c1',
      stillWaiting: 'note lease-renewed client=c2',
    },
    tasks: {
      requireLeader: {
        does: 'set requireLeader true',
        stops: {
          watchCancelled: 'note watch-cancelled client=c2',
          c2Leaves: 'note key-deleted client=c2',
          c3HasLock: 'note has-lock c3',
        },
      },
    },
    next: { followerHangs: 'etcd-lock/follower-hangs' },
  },
  'old-leader-revokes': {
    question: { before: 'revocationForwarded', options: { yes: 'note lease-revoked client=c1', no: 'else' } },
    stops: {
      leaderPaused: 'does pause n1',
      leaseRenewed: 'note lease-renewed n2 client=c1',
      oldLeaderResumes: 'does resume n1',
      revocationForwarded: 'note revocation-forwarded client=c1',
      lockLost: 'broken EndsRightly',
    },
    tasks: {
      ruleOn: {
        does: 'rule revoke-only-as-leader on',
        stops: { revocationDropped: 'note revocation-dropped client=c1' },
      },
    },
    next: { consulLockNoLockDelay: 'consul-lock/no-lock-delay' },
  },
});
