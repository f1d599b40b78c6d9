/** @module-tag slow */
import { expect, test } from 'vitest';
import plugin from '#protocols/ring/index.ts';
import { auditPlan } from '#testing/checkers/audits.ts';
import { planResults } from '#testing/runs/correction-pair.ts';

const network = { latency: '10ms' };

test('TreesEqual gives a server that leaves an idle ring time to drop its keys', () => {
  const parts = { servers: 2, network, settings: { syncEvery: 150, gossipEvery: 10 } };
  expect(planResults(plugin, '0s request c1 put x 1; 1500ms request c1>n2 leave n2', parts).violated).toEqual([]);
});

test('the audit restarts a removed server while a client is waiting for it to join', async () => {
  const plan = `0s request c1 put x 1; 0s request c1 put y 1; 200ms crash n1; 200ms request c1>n2 remove n1;
    300ms request c1 join n1; 300ms request c1 leave n1`;
  const settings = { copies: 1, readQuorum: 1, writeQuorum: 1, syncEvery: 150, gossipEvery: 100, giveUpAfter: 5_000 };
  const parts = { servers: 2, clients: 1, network, settings };
  expect(await auditPlan(plugin, plan, parts)).toMatchObject({ failure: null, obstacle: null });
});

test('QuorumMoved does not expect a write on a replica whose removal the leaving server has not heard of', () => {
  const plan =
    '0s cut n1-n2,n1-n3; 0s request c1>n1 remove n2; 100ms request c1>n1 put x 1; 200ms request c1>n3 leave n3';
  const settings = { copies: 1, readQuorum: 1, writeQuorum: 1, sloppy: false, positions: 'n2:100 n1:200 n3:300' };
  expect(planResults(plugin, plan, { servers: 3, network, settings })).toMatchObject({
    results: [null, null, null],
    violated: [],
  });
});

test('small quorums explain a stale read from a replica that has handed the key over and joined again', () => {
  // n4 replaces the dead n2 without receiving x, and n1 then fetches its arc from n4. Only n3 still has x.
  const plan = `0s request c1>n1 put x 1; 200ms request c1>n1 leave n1; 400ms crash n2; 400ms request c1>n3 remove n2;
    600ms request c1>n1 join n1; 800ms request c1>n1 get x`;
  const quorums = { copies: 2, readQuorum: 1, writeQuorum: 1, sloppy: false };
  const settings = { ...quorums, syncEvery: 0, positions: 'n1:100 n2:110 n3:120 n4:130' };
  expect(planResults(plugin, plan, { servers: 4, network, settings })).toMatchObject({
    results: [null, null, null, null, null],
    violated: [],
  });
});

const DUPLICATE = '1ms duplicate c1>n1#1; 1ms hold c1>n1#2';

test('RingForward lets a server that has lost its disk accept the duplicate of a removal', () => {
  const plan = `0s request c1>n1 remove n2; ${DUPLICATE}; 50ms crash n1; 50ms restart n1 empty; 80ms deliver c1>n1#2`;
  expect(planResults(plugin, plan, { servers: 2, network }).violated).toEqual([]);
});

test('RingForward lets a server that has lost its disk accept a removal that it had refused', () => {
  const plan = `0s request c1>n2 leave n2; 100ms request c1>n1 remove n2; 101ms duplicate c1>n1#2; 101ms hold c1>n1#3;
    150ms crash n1; 150ms restart n1 empty; 160ms deliver c1>n1#3`;
  const settings = { readQuorum: 1, writeQuorum: 1 };
  expect(planResults(plugin, plan, { servers: 2, network, settings })).toMatchObject({
    results: [null, 'fail'],
    violated: [],
  });
});

test('the audit lets a late duplicate win under last-writer-wins if it has another coordinator', async () => {
  const plan = `0s request c1>n1 put x 1; ${DUPLICATE}; 100ms request c1>n2 put x 2; 200ms request c1>n2 leave n2`;
  const settings = {
    copies: 1,
    readQuorum: 1,
    writeQuorum: 1,
    conflicts: 'last-writer-wins',
    positions: 'n2:100 n1:200',
  };
  expect(await auditPlan(plugin, plan, { servers: 2, network, settings })).toMatchObject({
    failure: null,
    obstacle: null,
  });
});
