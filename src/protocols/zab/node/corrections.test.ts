/** Each run is repeated without its correction, to show that it reaches the bug. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { observersOf } from './settings.ts';
import type { ServerState } from './state.ts';

const CLIENTS = ['c1', 'c2', 'c3', 'c4', 'c5'];

function run(plan: string, parts: ScenarioParts, ...uncorrected: string[]) {
  const { record, error } = planOutcome(zab, plan, { servers: servers(3), ...parts, uncorrected });
  return {
    last: record.report().operations.at(-1)!,
    violated: record.verdicts().violated,
    error,
    stateOf: (id: string) => record.world.nodes[id]!.state as ServerState,
  };
}

describe('a delayed write does not overtake its client’s later requests', { tags: 'slow' }, () => {
  const writes = '1s request c1>n1 put x 1; 1s request c1 put x 2';
  const others = [1, 2, 3, 4].map((value) => `1500ms request c2 put y ${value}`).join(';');
  const snapshots = { snapshotEvery: 1, committedLogLimit: 0 };
  test.each([
    ['on its way to the leader', `1s hold n1>n3; ${writes}; 1600ms release n1>n3`, {}, '2'],
    ['on its way to a follower', `1s slow c1>n1 2s; ${writes}`, {}, '2'],
    ['after the leader has changed', `1s slow c1>n1 3s; ${writes}; 2s crash n3`, {}, '2'],
    [
      'at a leader that knows the later write only from another server’s snapshot',
      `1s slow c1>n1 4s; ${writes}; ${others}; 2s crash n2; 2100ms restart n2 empty; 3s crash n3`,
      snapshots,
      '2',
    ],
    [
      'from an earlier session',
      '2s slow c1>n1 2s; 2s request c1>n1 put x 1; 2050ms slow c1>n1 off; 2100ms crash c1; 2200ms restart c1; 3s request c1>n2 put x 2',
      { sessions: true, clientConnections: false },
      '2',
    ],
    ['after a sync', '1s slow c1>n1 2s; 1s request c1>n1 put x 1; 1s request c1 get x', { reads: 'sync' }, null],
  ])('%s', (_, faults, settings, value) => {
    const plan = `${faults}; 6s request c1>n2 get x`;
    const parts = { clients: ['c1', 'c2'], settings };
    expect(run(plan, parts)).toMatchObject({ last: { outcome: 'ok', result: value }, violated: [] });
    const old = run(plan, parts, 'client-order');
    expect(old.last.result).toBe('1');
    expect(old.violated.some(({ property }) => property === 'ClientOrder')).toBe(true);
  });
});

describe('a step stays within the limit on effects', { tags: 'slow' }, () => {
  const workload = `500ms request ${CLIENTS.join()} workload 10ms`;
  const stop = `request ${CLIENTS.join()} workload off`;

  test.each([1, 3])('when %i servers start with a long log', (size) => {
    const log = Array.from({ length: 1_100 }, (_, index) => `1.${index + 1}`);
    const parts = { servers: servers(size), disks: Object.fromEntries(servers(size).map((id) => [id, { log }])) };
    const plan = '2s request c1>n1 get x';
    expect(run(plan, parts)).toMatchObject({ last: { result: '1.1100' }, violated: [], error: undefined });
    expect(run(plan, parts, 'replay-in-batches').error).toContain('effects');
  });

  test('when all servers restart during a slow snapshot', () => {
    const plan = `${workload}; 3500ms ${stop}; 3550ms request c1 put k 1; 3600ms crash n1,n2,n3; 3700ms restart n1,n2,n3; 5s request c2 get k`;
    const parts = { clients: CLIENTS, settings: { snapshotPause: 1_000 }, network: { latency: [1, 2] } } as const;
    expect(run(plan, parts)).toMatchObject({ last: { result: '1' }, violated: [], error: undefined });
    expect(run(plan, parts, 'replay-in-batches').error).toContain('effects');
  });

  test('when one fsync covers hundreds of proposals', () => {
    const plan = `${workload}; 2500ms ${stop}; 6s request c1 get z`;
    const settings = { diskLatency: 2_000, retryAfter: 10 };
    const parts = { servers: servers(1), clients: CLIENTS, settings, network: { latency: [1, 2] } } as const;
    const corrected = run(plan, parts);
    expect(corrected).toMatchObject({ last: { result: expect.any(String) }, violated: [], error: undefined });
    expect(corrected.stateOf('n1').leading!.outstanding).toEqual([]);
    expect(run(plan, parts, 'bounded-proposals').error).toContain('effects');
  });
});

test('a client whose session was evicted gets a new one from the same server', () => {
  const plan = '1s request c2 put y 1; 2s request c1 put x 1; 3s request c1 put x 2; 4s request c1 get x';
  const parts = { servers: servers(1), clients: ['c1', 'c2'], settings: { sessions: true, sessionLimit: 1 } };
  expect(run(plan, parts).last.result).toBe('2');
  expect(run(plan, parts, 'register-after-expiry').last).toMatchObject({
    command: 'put x 2',
    outcome: null,
  });
});

test('an observer that is named twice counts once', () => {
  const { last, stateOf } = run('1s crash n2; 2s request c1 put x 1', { settings: { observers: 'n3,n3' } });
  expect(observersOf(stateOf('n1').env)).toEqual(['n3']);
  expect(last.outcome).not.toBe('ok');
});
