import { zxidOf } from '#protocols/zab/node/zxid.ts';
import zab from '#protocols/zab/index.ts';
import { testClauses } from '#testing/ask/clauses.ts';

const disk = (currentEpoch: number, ...log: string[]) => ({ currentEpoch, log });
const leading = (newEpoch: number | null, phase: string) => ({ role: 'LEADING', phase, leading: { newEpoch } });
const [WITH, WITHOUT] = [disk(1, '1.1'), disk(1)];
const FOLLOWING = { following: { leader: 'n1', newEpoch: 1 } };
const txn = { zxid: zxidOf(1, 1) };

testClauses(
  zab,
  'lost 1.1',
  'guarded',
  { disks: [WITH, WITH, WITHOUT] },
  {
    'only a minority has it': { disks: [WITH, WITHOUT, WITHOUT] },
    'a copy is not synced': { synced: { n2: WITHOUT } },
    'a copy is on an observer': { disks: [WITH, WITH, WITHOUT, WITHOUT], config: { observers: 'n2' } },
    'a history of a later epoch lacks it': { disks: [WITH, WITH, disk(2)] },
    'a longer history of the same epoch lacks it': {
      now: { n1: disk(2, '1.1'), n2: disk(2, '1.1'), n3: disk(2, '2.1') },
    },
    'a server without it was joining an epoch': { durable: { n3: { updatingEpoch: true } } },
    'a server with it has not finished joining': { durable: { n2: { updatingEpoch: true } } },
    'a leader without it has proposed an epoch': { memory: { n3: leading(2, 'DISCOVERY') } },
    'its leader can make a follower truncate it': { memory: { n1: leading(1, 'BROADCAST') } },
    'a former leader’s TRUNC is in flight': {
      memory: { n2: FOLLOWING },
      mail: [['n1', 'n2', { type: 'TRUNC', txns: [] }]],
    },
    'a former leader’s NEWLEADER is in flight': {
      memory: { n2: FOLLOWING },
      mail: [['n1', 'n2', { type: 'NEWLEADER' }]],
    },
    'an initial disk has a snapshot': { disks: [WITH, WITH, { ...WITHOUT, snapshot: '1.0' }] },
    'one zxid has two initial commands': { disks: [WITH, { log: [{ zxid: '1.1', command: 'put y 1' }] }, WITHOUT] },
    'an initial history has a gap': { disks: [WITH, disk(1, '1.1', '1.3'), WITHOUT] },
    'an epoch begins at two zxids': { disks: [disk(2, '1.1', '2.1'), disk(2, '1.1', '2.2'), WITHOUT] },
    'a server has kept what its epoch left out': { disks: [disk(2, '1.1', '2.1'), disk(2, '1.1', '1.2'), WITHOUT] },
    'a history that an epoch left out can lead again': {
      disks: [disk(2, '1.1', '2.1'), disk(1, '1.1', '1.2'), WITHOUT],
    },
    'an initial epoch has had a second leader': { observed: { leaders: { 1: 'n3' } } },
    'a safety rule is off': { off: ['leader-abdicates'] },
  },
  {
    'the follower has left its leader’s epoch': {
      memory: { n1: leading(1, 'BROADCAST') },
      durable: { n2: { acceptedEpoch: 2 } },
    },
    'a leader without it has yet to ask its quorum': { memory: { n3: leading(null, 'DISCOVERY') } },
    'a leader with it has proposed an epoch': { memory: { n1: leading(2, 'DISCOVERY') } },
    'a third server with it has not finished joining': {
      disks: [WITH, WITH, WITH],
      durable: { n3: { updatingEpoch: true } },
    },
    'a NEWLEADER is in flight to a server that follows no leader': {
      memory: { n2: FOLLOWING },
      mail: [['n1', 'n3', { type: 'NEWLEADER' }]],
    },
    'a quorum has joined the epoch that left a history out': {
      disks: [disk(2, '1.1', '2.1'), disk(2, '1.1'), disk(1, '1.1', '1.2')],
    },
    'the epochs are omitted': { disks: [{ log: ['1.1', '2.1'] }, { log: ['1.1'] }, {}] },
  },
);

testClauses(
  zab,
  'committed 1.1',
  'guarded',
  { disks: [disk(2), disk(2), WITH] },
  {
    'only a minority has moved on': { disks: [disk(2), WITHOUT, WITH] },
    'its history is the newest': { disks: [disk(2), disk(2), disk(3, '1.1')] },
  },
);

testClauses(
  zab,
  'committed 1.1',
  'gone',
  { disks: [WITH, WITHOUT, WITHOUT], now: { n1: WITHOUT } },
  {
    'a server has it unsynced': { now: {}, synced: { n1: WITHOUT } },
    'its PROPOSAL is in flight': { mail: [['n1', 'n2', { type: 'PROPOSAL', txn }]] },
    'a DIFF carries it': { mail: [['n1', 'n2', { type: 'DIFF', txns: [txn] }]] },
    'a follower has queued it': { memory: { n2: { following: { sync: { packetsNotCommitted: [txn] } } } } },
  },
);
