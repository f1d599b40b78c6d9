/**
 * The subjects that embed Multi-Paxos: a server asks for missing slots, leads, and is deposed in a partition before the
 * response arrives. Its remaining follower must not execute its losing proposal.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import chubby from '#protocols/chubby/index.ts';
import store from '#protocols/store/index.ts';

function lateCatchUp([a, b, c, d, e]: readonly string[], [first, losing, winning]: readonly string[]): string {
  return `0s fire ${e} election; 600ms crash ${a}; 700ms request c1 ${first}; 1300ms slow ${a}>${e} 4s; 1300ms restart ${a};
    1400ms slow ${a}>${e} off; 1400ms crash ${e}; 1550ms fire ${a} election; 2s request c1 ${first};
    3s restart ${e}; 3s partition ${a},${b} | ${c},${d}; 3s lossy ${a}>${e} 100%; 3s request c1 ${losing}; 3150ms fire ${c} election;
    3500ms request c2 ${winning}; 6s heal`;
}

test.each([
  {
    name: 'Chubby',
    plugin: chubby,
    plan: lateCatchUp(['n1', 'n2', 'n3', 'n4', 'n5'], ['cycle x', 'cycle y', 'cycle z']),
    parts: { servers: 6 },
  },
  {
    name: 'the store',
    plugin: store,
    // The router has to turn to the new leader.
    plan: `3200ms cut r1-s1a,r1-s1b; ${lateCatchUp(['s1a', 's1b', 's1c', 's1d', 's1e'], ['post /x', 'post /y', 'post /z'])}`,
    parts: { settings: { shards: 1, copies: 5, routers: 1, replication: 'multi-paxos' } },
  },
])('the replicas of $name agree after a late catch-up', ({ plugin, plan, parts }) => {
  const run = (uncorrected: readonly string[]) =>
    planOutcome(plugin, plan, { ...parts, clients: 2, network: { latency: '10ms' }, uncorrected }).properties;
  expect(Object.values(run([]))).not.toContain('violated');
  expect(run(['step-down-when-overruled'])).toMatchObject({ LogAgreement: 'violated' });
});
