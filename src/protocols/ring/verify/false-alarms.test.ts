/** @module-tag slow */
import { expect, test } from 'vitest';
import plugin from '#protocols/ring/index.ts';
import { auditPlan } from '#testing/audits.ts';
import { planResults } from '#testing/correction-pair.ts';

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
