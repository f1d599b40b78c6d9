/** The guides for the ZooKeeper lock. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { zookeeperGuideStrings } from '#protocols/zookeeper-lock/strings/en-guides.ts';

export const zookeeperGuides = defineGuides(zookeeperGuideStrings, {
  'waiting-in-line': {
    question: {
      before: 'watchFires',
      options: { allFour: 'broken OneWake', onlyC2: 'note has-lock c2', nobody: 'else' },
    },
    stops: {
      c1HasLock: 'note has-lock c1',
      c2Watches: 'note keeps-watch client=c2',
      fourWait: 'note keeps-watch client=c5',
      watchFires: 'note fires-watch client=c2',
      c2HasLock: 'note has-lock c2',
      c3HasLock: 'note has-lock c3',
    },
    tasks: {
      crashWaiter: {
        on: 'c4',
        does: 'crash c4',
        stops: {
          woken: 'note woken c5',
          waitsInLine: 'note waits-in-line c5',
        },
      },
      ruleOff: { does: 'rule watch-predecessor off', stops: { severalWoken: 'broken OneWake' } },
    },
    next: { herd: 'zookeeper-lock/herd', readersTogether: 'zookeeper-lock/readers-together' },
  },
  'readers-together': {
    question: { before: 'readerWaits', options: { yes: 'note has-lock c4', no: 'note waits-in-line c4' } },
    stops: {
      c2HasLock: 'note has-lock c2',
      writerWaits: 'note waits-in-line c3',
      readerWaits: 'note waits-in-line c4',
      writerWaitsAgain: 'note waits-in-line c3',
      c3HasLock: 'note has-lock c3',
      c5HasLock: 'note has-lock c5',
    },
    tasks: { ruleOff: { does: 'rule watch-predecessor off', stops: { woken: 'note woken c4' } } },
    next: { holderCutOff: 'zookeeper-lock/holder-cut-off' },
  },
  'holder-cut-off': {
    question: { before: 'doubtsLock', options: { c1Stops: 'note doubts-lock c1', c2GetsLock: 'note has-lock c2' } },
    stops: {
      c1Works: 'note works c1',
      holderCutOff: 'cut c1>n1',
      doubtsLock: 'note doubts-lock c1',
      sessionEnds: 'note ends-session client=c1',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      ruleOff: {
        does: 'rule stop-when-disconnected off',
        stops: { reliesOnLostLock: 'broken BeliefInside' },
      },
    },
    next: { pausedHolder: 'zookeeper-lock/paused-holder', lockOutlivesLeader: 'zookeeper-lock/lock-outlives-leader' },
  },
  'lock-outlives-leader': {
    question: {
      before: 'doubtsLock',
      options: { sameHolder: 'note sure-of-lock c1', nextWaiter: 'note has-lock c2', nobody: 'else' },
    },
    stops: {
      c2Waits: 'note keeps-watch client=c2',
      leaderCrashes: 'down n3',
      doubtsLock: 'note doubts-lock c1',
      newLeader: 'note takes-over-sessions',
      sureOfLock: 'note sure-of-lock c1',
    },
    tasks: {
      ruleOff: {
        does: 'rule full-term-for-new-leader off',
        stops: { lockLost: 'broken EndsRightly' },
      },
    },
    next: { lostCreateReply: 'zookeeper-lock/lost-create-reply' },
  },
  'lost-create-reply': {
    question: {
      before: 'waitsForItself',
      options: { firstClient: 'note has-lock c1', secondClient: 'note has-lock c2', nobody: 'else' },
    },
    stops: {
      firstNode: 'note node-created client=c1',
      serverCrashes: 'down n1',
      secondNode: 'note node-created client=c1',
      waitsForItself: 'note waits-in-line c1',
      bothWait: 'broken HandedOn',
    },
    tasks: {
      ruleOn: {
        does: 'rule guid on',
        stops: {
          findsNode: 'note finds-node c1',
          c1HasLock: 'note has-lock c1',
        },
      },
    },
    next: { dyingNode: 'zookeeper-lock/dying-node' },
  },
  'dying-node': {
    question: {
      before: 'sessionClosed',
      options: { lockLost: 'note lost-lock c1', disconnected: 'note doubts-lock c1', nothing: 'else' },
    },
    stops: {
      nodeCreated: 'note node-created client=c1',
      majorityCrashes: 'down n3',
      givesUpSession: 'note gives-up-session c1',
      c1HasLock: 'note has-lock c1',
      sessionClosed: 'note session-closed client=c1',
      c2HasLock: 'note has-lock c2',
    },
    tasks: {
      ruleOn: {
        does: 'rule own-session-only on',
        stops: {
          ignoresOldNode: 'note ignores-old-node c1',
          c1HasLock: 'note has-lock c1',
        },
      },
    },
    next: { locks: '#locks' },
  },
  election: {
    question: {
      before: 'noLeaderNode',
      options: {
        firstCandidate: 'reply c3.2 ok c1',
        secondCandidate: 'reply c3.2 ok c2',
        nobody: 'reply c3.2 ok nobody',
      },
    },
    stops: {
      c1Announces: 'note leader-node-created client=c1',
      c3SeesC1: 'reply c3.1 ok c1',
      c1Resigns: 'note node-deleted client=c1',
      noLeaderNode: 'note learns-leader c3',
      c2Announces: 'note leader-node-created client=c2',
      c3SeesC2: 'reply c3.3 ok c2',
    },
    tasks: {
      ruleOff: {
        does: 'rule acknowledge-election off',
        stops: { leaderUnaware: 'broken LeaderKnows' },
      },
    },
    next: { lockRevoked: 'zookeeper-lock/lock-revoked' },
  },
  'lock-revoked': {
    question: { before: 'consents', options: { c1Writes: 'note resource-written', c2GetsLock: 'note has-lock c2' } },
    stops: {
      c1Works: 'note works c1',
      revocationRequested: 'note node-changed',
      consents: 'note consents c1',
      c1Unlocks: 'note gives-back-lock c1',
      c2HasLock: 'note has-lock c2',
    },
    next: { revocationNeedsConsent: 'zookeeper-lock/revocation-needs-consent' },
  },
});
