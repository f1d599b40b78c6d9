/** Runs in which the protocol is right, and that a checker could mistake for violations. */
import { expect, test } from 'vitest';
import balancer from '#protocols/balancer/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import recovery from '#protocols/recovery/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { auditPlan } from '#testing/audits.ts';
import { planResults } from '#testing/correction-pair.ts';

const network = { latency: '10ms' };

test.each([10, 11, 12, 13, 14])(
  'a coordinator may crash after %i effects of the step in which it votes itself',
  (cut) => {
    const plan = `100ms request c1 put x 1; 109ms deliver c1>n1#1 cut ${cut} lose 1; 200ms restart n1; 3s request c1 put x 2`;
    const { results, violated } = planResults(twoPhase, plan, { servers: 1, network });
    expect([results.at(-1), violated]).toEqual([{}, []]);
  },
);

test.each([1, 2, 3, 4])('a Paxos proposer may still be backing off after an outage (seed %i)', (seed) => {
  const plan = '0s crash n2; 0s request c1>n1 propose x; 10s restart n2; 20s request c1>n1 read';
  const settings = { nack: false, backoff: 100, giveUpAfter: 30_000, retryAfter: 30_000 };
  const { results, violated } = planResults(paxos, plan, { servers: 2, seed, network, settings });
  expect([results.at(-1), violated]).toEqual(['x', []]);
});

test('a MySQL replica cannot wait for a write that the client made at another replica', () => {
  const plan = '100ms request c1>n2 put x 1; 115ms crash n1; 115ms request n2 promote; 300ms request c1>n3 get x';
  const settings = { preset: 'mysql-semisync', readYourWrites: true, applyDelay: 500 };
  expect(planResults(primaryBackup, plan, { servers: 3, network, settings })).toMatchObject({
    results: [null, null],
    violated: [],
  });
});

test.each([
  [
    'a queued write that gives a key its type',
    multiPrimary,
    '0s latency 600ms; 0s request c1 get x; 0s request c1 increment x',
    { retryAfter: 2_000 },
  ],
  ['a replica that has missed too much', recovery, '0s crash n2; 0s request c1 workload 25ms; 8s restart n2', {}],
  [
    'a server whose clock is ahead of every deadline',
    balancer,
    '0s clock s1 jump 10s',
    { servers: 1, dropExpired: true },
  ],
  [
    'a lost request that holds the only connection',
    balancer,
    '0s request c1 get /a; 1s cut lb1>s1; 1s request c1 get /a; 2s heal',
    { product: 'haproxy', servers: 1, maxConnections: 1 },
  ],
])('the audit allows for %s', { tags: 'slow' }, async (_, plugin, plan, settings) => {
  expect(await auditPlan(plugin, plan, { network, settings })).toMatchObject({ failure: null, obstacle: null });
});
