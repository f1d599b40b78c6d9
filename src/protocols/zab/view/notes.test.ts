/** The text of a note must be accurate even when its rule is off. */
import zab from '#protocols/zab/index.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import { testClaims } from '#testing/narration/note-claims.ts';

const ZXID = 2 ** 32 + 1;
const epoch = { epoch: 2, leader: 'n1', learner: 'n2', acceptedEpoch: 1, currentEpoch: 1, lastZxid: ZXID, txns: 1 };
const vote = { from: 'n1', leader: 'n1', zxid: ZXID, peerEpoch: 1, round: 1 };

testClaims<ZabRule>(zab, [
  [
    'better-vote',
    'vote-compares-epoch',
    'The later epoch wins',
    { ...vote, ownLeader: 'n3', ownZxid: 0, ownPeerEpoch: 0 },
  ],
  ['elected', 'finalize-wait', 'no better vote has arrived', { ...vote, supporters: ['n1', 'n3'] }],
  ['learner-connected', 'observers-not-counted', 'does not count', { ...epoch, connected: ['n3'], observer: true }],
  ['proposes-epoch', 'persist-accepted-epoch', 'to disk', { ...epoch, connected: ['n3'], highest: 1 }],
  ['epoch-accepted', 'refuse-old-epoch', 'it refuses leaders of older epochs', epoch],
  ['epoch-acknowledged', 'quorum-of-ack-epoch', 'needs a quorum', { ...epoch, acks: ['n3'] }],
  ['truncated', 'fsync-before-ack', 'never committed', { ...epoch, zxid: ZXID, removed: [ZXID + 1] }],
  ['new-leader-accepted', 'persist-snapshot', 'syncs its history to disk', epoch],
  [
    'proposed',
    'commit-in-order',
    'all earlier ones are committed',
    { zxid: ZXID, value: 'x ← 1', client: null, to: [] },
  ],
  ['committed', 'fsync-before-ack', 'Every later leader', { zxid: ZXID, value: 'x ← 1', acks: ['n1', 'n3'] }],
  ['snapshot-begun', 'idempotent-txns', 'corrects the copy', { zxid: ZXID, keys: 2 }],
]);
