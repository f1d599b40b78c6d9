/** How clients find the primary. Each case runs again without its correction, to show that it reaches the bug. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Plain } from '#model/protocol.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import plugin from './index.ts';

type Case = [title: string, settings: NonNullable<ScenarioParts['settings']>, plan: string];

function lastResult(settings: Case[1], plan: string, ...uncorrected: string[]): Plain | undefined {
  return playPlan(plugin, plan, { servers: 4, settings, uncorrected }).results.at(-1);
}

describe('on a slow network', () => {
  sweep<Case>([
    ['at 160 ms', {}, '1s latency 160ms'],
    ['at 900 ms', {}, '1s latency 900ms'],
    ['after a restart', {}, '1s latency 400ms; 1s crash c1; 2s restart c1'],
    ['from a replica', { readFrom: 'replica' }, '1s latency 400ms'],
    ['through the log', { preset: 'mongodb-majority', readConcern: 'linearizable' }, '1s latency 80ms'],
  ])('a client reads %s', (_, settings, faults) => {
    const plan = `100ms request c1 put x 1; ${faults}; 3s request c1 get x; 12s crash c1`;
    expect(lastResult(settings, plan)).toBe('1');
    expect(lastResult(settings, plan, 'driver-waits-longer')).not.toBe('1');
  });

  test('a client keeps its longer timeout only while it needs it', () => {
    const slow = '100ms request c1 put x 1; 1s latency 400ms; 1s request c1 get y';
    expect(lastResult({}, `${slow}; 8s request c1 get x`)).toBe('1');
    const fast = '8s latency 10ms; 9s request c1 get y; 10s pause n2; 10s request c1 get x';
    expect(lastResult({ readFrom: 'replica' }, `${slow}; ${fast}`)).toBe('1');
  });
});

sweep([12, 20, 45])('a client finds a primary that returns after %i s, although the others are silent', (seconds) => {
  const plan = `100ms request c1 put x 1; 1s pause n2,n3,n4; 1s crash n1; 2s request c1 get x;
    ${seconds}s restart n1; ${seconds + 2}s crash c1`;
  expect(lastResult({}, plan)).toBe('1');
});

describe('after a promotion', () => {
  const ADDED = '1s client c2 at n3; 2s request c2 put x 1';
  const LEASE = { failover: 'monitor', fencing: 'lease' };

  sweep<Case>([
    ['was added before it', {}, `${ADDED}; 4100ms promote n2; 4200ms request c2 put x 2`],
    ['was added at the start', {}, '0s client c2 at n3; 4s promote n2; 6s request c2 put x 2'],
    ['is added after it', {}, '4s promote n2; 6s client c2 at n1; 6s request c2 put x 2'],
    [
      'the new primary has forgotten',
      {},
      `${ADDED}; 3s crash n2; 4100ms restart n2; 4200ms promote n2; 6s request c2 put x 2`,
    ],
    ['has restarted', {}, '4s promote n2; 5s crash c1,n3; 6500ms restart c1; 6500ms request c1 put x 2'],
    ['was cut off', { cuts: 'reset' }, '3s cut c1-n2; 4s promote n2; 4500ms heal; 6s request c1 put x 2'],
    [
      'reaches a primary without a lease',
      LEASE,
      '1s partition n1 | n2,n3,n4; 5s crash c1; 6s restart c1; 7s request c1 put x 2',
    ],
    [
      'is waiting for an isolated primary',
      { preset: 'mongodb-majority', electionTimeoutMillis: 1_000 },
      `${ADDED}; 3s isolate n1; 3s request c2 put y 1; 7s request c2 put x 2`,
    ],
  ])('a client that %s writes to the new primary', (_, settings, faults) => {
    const plan = `${faults}; 8s request c1>n2 get x`;
    expect(lastResult(settings, plan)).toBe('2');
    expect(lastResult(settings, plan, 'clients-track-primary')).not.toBe('2');
  });
});
