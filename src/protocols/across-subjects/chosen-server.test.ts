/** A client that has no session yet can write through any server. */
import { describe, expect, test } from 'vitest';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { plugins } from '#protocols/index.ts';

async function outcomeOf(name: string, plan: string, uncorrected: string[] = []) {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const parts = { servers: 3, settings: { sessions: true }, uncorrected };
  return planOutcome(plugin, `${plan}; 2s heal`, parts).record.report().operations[0]!.outcome;
}

const WITHOUT = ['registration-follows-redirects'];

describe.each(['raft', 'multi-paxos'])('%s', (name) => {
  test(
    'a write succeeds through each server, and without the correction only through the leader',
    { tags: 'slow' },
    async () => {
      const plans = ['n1', 'n2', 'n3'].map((id) => `10ms request c1>${id} put x 1`);
      expect(await Promise.all(plans.map((plan) => outcomeOf(name, plan)))).toEqual(['ok', 'ok', 'ok']);
      const before = await Promise.all(plans.map((plan) => outcomeOf(name, plan, WITHOUT)));
      expect(before.filter((outcome) => outcome === 'ok')).toHaveLength(1);
    },
  );
});

sweep(['raft', 'multi-paxos', 'zab'])('a client of %s moves on if the chosen server is down', async (name) => {
  const plan = '0s crash n2; 10ms request c1>n2 put x 1';
  expect(await outcomeOf(name, plan)).toBe('ok');
  expect(await outcomeOf(name, plan, WITHOUT)).toBeNull();
});
