/** The guides for the store. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { storeGuideStrings } from '#protocols/store/strings/en-guides.ts';

/** A run under load has too many messages to play each one slowly. */
const quickly = (when: string, within = 3) => ({ when, within });

const experiment = (id: string): string => `#store?experiment=${id}`;

const READ_ANY_COPY = 'set readFrom any';
const BOUNDED_QUEUE = 'set queueLimit 5';

export const storeGuides = defineGuides(storeGuideStrings, {
  'one-request': {
    question: {
      before: 'read',
      options: { cart: 'else', nothing: 'reply c2.1 ok null' },
      rightWith: {
        nothing: {
          changes: `${READ_ANY_COPY}; set replication primary-async; set replicationLag 1000`,
          when: 'reply c2.1 ok null',
        },
      },
    },
    stops: {
      sent: 'note load-sends id=c1.1',
      routed: quickly('note routes-call id=c1.1'),
      proposed: quickly('note proposes-batch', 2),
      acknowledged: quickly('reply c1.1 ok'),
      otherRouter: quickly('note picks-server id=c2.1', 2),
      read: quickly('reply c2.1 ok'),
      stored: quickly('reply c3.1 ok', 2),
    },
    tasks: {
      crashFollower: {
        does: 'crash s3c; request c1 post /cart',
        stops: { acknowledged: quickly('reply c1.2 ok', 5) },
      },
    },
    next: { store: '#store', leaderCrash: 'store/leader-crash' },
  },
  'leader-crash': {
    question: { before: 'elected', options: { fail: 'else', wait: 'note load-ends id=c1.45 outcome=ok' } },
    stops: {
      steady: quickly('time 1900ms'),
      crashed: quickly('down s1c'),
      elected: quickly('leads s1a'),
      resent: quickly('note resends-call id=c1.45'),
      answered: quickly('note load-ends id=c1.45 outcome=ok latency=418'),
      suspected: quickly('note suspects-node node=s1c'),
    },
    tasks: {
      secondCrash: { does: 'crash s1b', stops: { noMajority: quickly('note steps-down-no-quorum s1a') } },
    },
    next: { fullSize: experiment('leader-crash'), lostWrite: 'store/lost-write' },
  },
  'hot-key': {
    question: {
      before: 'behind',
      options: { keepsUp: 'else', fallsBehind: 'note work-queued waiting=12' },
      rightWith: { keepsUp: { changes: READ_ANY_COPY, when: 'time 9s' } },
    },
    stops: {
      steady: quickly('time 3400ms'),
      moving: quickly('note moves-keys'),
      moved: quickly('note ends-move'),
      doubled: quickly('note load-changes rate=36'),
      behind: quickly('note work-queued waiting=12', 4),
    },
    tasks: {
      readAnyCopy: {
        does: READ_ANY_COPY,
        stops: { shared: quickly('note reads-own-copy key=k1'), spread: quickly('note load-ends id=c1.230', 6) },
      },
    },
    next: { fullSize: experiment('add-shards'), coldCache: 'store/cold-cache' },
  },
  'retry-storm': {
    question: {
      before: 'stuck',
      options: { recovers: { comes: 'note load-ends outcome=ok', between: [3_000, 8_000] }, never: 'else' },
    },
    stops: {
      steady: quickly('time 1900ms'),
      slowed: quickly('note work-slowdown factor=10'),
      retrying: quickly('note load-sends attempt=2', 2),
      healthy: quickly('note work-slowdown factor=1', 1.5),
      stuck: quickly('time 7s'),
    },
    tasks: {
      limitQueue: {
        does: BOUNDED_QUEUE,
        stops: {
          refused: quickly('note work-queue-full'),
          recovered: quickly('note load-ends id=c1.85 outcome=ok', 4),
        },
      },
    },
    next: { fullSize: experiment('retry-storm'), coldCache: 'store/cold-cache' },
  },
  'cold-cache': {
    question: {
      before: 'queueing',
      options: { refills: 'else', staysCold: 'note work-queued waiting=80' },
      rightWith: { refills: { changes: BOUNDED_QUEUE, when: 'time 10900ms' } },
    },
    stops: {
      warm: quickly('time 6900ms'),
      restarted: quickly('does restart cache'),
      queueing: quickly('time 7700ms'),
      stuck: quickly('time 10900ms', 4),
    },
    tasks: {
      limitQueue: {
        does: BOUNDED_QUEUE,
        stops: { refused: quickly('note work-queue-full', 5), warm: quickly('time 10900ms', 4) },
      },
    },
    next: { fullSize: experiment('cold-cache'), retryStorm: 'store/retry-storm' },
  },
  'lost-write': {
    question: { before: 'promoted', options: { cart: 'else', nothing: 'reply c2.1 ok null' } },
    stops: {
      acknowledged: 'reply c1.1 ok',
      crashed: 'down s1a',
      // The pings notice the crash just after the failover. Stopping earlier would show a monitor that thinks s1a is up.
      promoted: quickly('note suspects-node node=s1a'),
      missing: quickly('reply c2.1 ok null', 4),
    },
    tasks: {
      consensus: {
        does: 'set replication raft',
        stops: {
          committed: quickly('note committed index=2'),
          elected: quickly('note election-won term=2'),
          kept: quickly('reply c2.1 ok'),
        },
      },
    },
    next: { fullSize: experiment('async-failover'), lag: 'primary-backup/replication-lag' },
  },
  'unfenced-lock': {
    stops: {
      granted: 'note answers-batch',
      taken: quickly('note answers-batch', 5),
      updated: quickly('reply c2.1 ok'),
      resumed: quickly('does resume r1'),
      overwritten: quickly('reply c1.1 ok'),
    },
    tasks: {
      fence: {
        does: 'rule check-fencing-token on',
        stops: { rejected: quickly('note write-fenced', 5), repeated: quickly('reply c1.1 ok') },
      },
    },
    next: { fullSize: experiment('expired-lease'), backup: 'store/restore-backup' },
  },
  'restore-backup': {
    question: { before: 'restored', options: { both: 'else', cartOnly: 'reply c2.1 ok null' } },
    stops: {
      backedUp: 'note ends-backup',
      written: quickly('reply c1.2 ok'),
      deleted: quickly('time 1900ms'),
      restored: quickly('note ends-restore'),
      missing: quickly('reply c2.1 ok null'),
    },
    tasks: {
      pointInTime: {
        does: 'set backup continuous; without request monitor restore; at 2000 request monitor restore to 1500ms',
        stops: { restored: quickly('note ends-restore time=1500', 5), kept: quickly('reply c2.1 ok') },
      },
    },
    next: { store: '#store', recovery: 'recovery/replica-is-not-a-backup' },
  },
});
