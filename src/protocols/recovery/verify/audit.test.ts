import { describe, expect, test } from 'vitest';
import plugin from '#protocols/recovery/index.ts';
import type { Message, State } from '#protocols/recovery/node/state.ts';
import { auditPlan, withStep } from '#testing/checkers/audits.ts';

const PASSED = { failure: null, obstacle: null };

test('the audit allows for a queued delete-all that follows a queued write', { tags: 'slow' }, async () => {
  const plan = '0s pause n1; 0s request c1 get x; 0s request c1 put x 1; 0s request c1 delete-all';
  const parts = { network: { latency: '10ms' }, settings: { retryAfter: 2_000 } };
  expect(await auditPlan(plugin, plan, parts)).toMatchObject(PASSED);
});

describe('a replica that has missed many records', { tags: 'slow' }, () => {
  const parts = { network: { latency: '10ms', reorder: true }, servers: 3 };
  /** The client writes 20 times per second while the replica is down, and then once more. */
  const outage = (seconds: number) =>
    `0s crash n2; 0s request c1>n1 workload 50ms; ${seconds}s request c1 workload off; ` +
    `${seconds}.1s request c1>n1 put x 1; ${seconds}.5s restart n2`;

  test('may stay behind after the primary has restarted and forgotten that it stopped streaming', async () => {
    const restart = '16.5s request c1>n1 put x 2; 17s crash n1; 18s restart n1';
    expect(await auditPlan(plugin, `${outage(15)}; ${restart}`, parts)).toMatchObject(PASSED);
  });

  test('may stay behind after a late message has narrowed the gap', async () => {
    const late = '11s slow n1>n2 6s; 11.3s slow n1>n2 off; 18s heal';
    expect(await auditPlan(plugin, `${outage(15)}; ${late}`, parts)).toMatchObject(PASSED);
  });

  test('must catch up if the primary should still have its records', async () => {
    const keepsTooFew = withStep<State, Message>(plugin, (state, input, step) => {
      if (state.kind !== 'server' || state.role !== 'primary') return step(state, input);
      return step({ ...state, db: { ...state.db, unreplicated: state.db.unreplicated.slice(-100) } }, input);
    });
    expect(await auditPlan(plugin, outage(12), parts)).toMatchObject(PASSED);
    expect((await auditPlan(keepsTooFew, outage(12), parts)).failure).not.toBeNull();
  });

  test('must follow a long log while the primary is streaming', async () => {
    const neverResends = withStep(plugin, (state, input, step) =>
      input.type === 'timer' && input.timer === 'wal-retry' ? [state, []] : step(state, input),
    );
    const plan =
      '0s request c1>n1 workload 50ms; 14s crash n2; 15s request c1 workload off; 15.1s request c1>n1 put x 1';
    expect(await auditPlan(plugin, plan, parts)).toMatchObject(PASSED);
    expect((await auditPlan(neverResends, plan, parts)).failure).not.toBeNull();
  });
});
