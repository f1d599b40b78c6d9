/** How clients find the primary. Each case runs again without its correction, to show that it reaches the bug. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Plain } from '#model/protocol.ts';
import { playPlan } from '#testing/played-plan.ts';
import { sweep } from '#testing/sweep.ts';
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
