import { afterEach, expect, test, vi } from 'vitest';
import { inSlices } from '#hosts/event-loop.ts';
import { firstBranch } from '#app/run/branch.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { comparisonOf } from './comparison-status.ts';
import { differences } from './differences.ts';
import { findRulesThatMatter, openReadyMadePair, readyMadePairs } from './suggestions.ts';

afterEach(() => void vi.unstubAllGlobals());

test(
  'the suggested rules change the run, and rules for unused features are not suggested',
  { tags: 'slow' },
  async () => {
    const { scenario } = raft.scenarios[0]!;
    const branch = firstBranch(raft, scenario);
    const rules = await inSlices(findRulesThatMatter(branch));
    expect(rules).toContain('majority-quorum');
    expect(rules).not.toContain('joint-both-majorities');
    for (const rule of rules.filter((id) => !scenario.off.includes(id))) {
      const other = firstBranch(raft, { ...scenario, off: [...scenario.off, rule] });
      expect((await differences([branch, other], 3_000, 'en').next()).done, rule).toBe(false);
    }
  },
);

test('a ready-made pair opens with the rule on in A and off in B', async () => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario, 5);
  const pair = readyMadePairs(raft).find(({ preset }) => preset.id === 'figure-8-broken')!;
  await openReadyMadePair(lab, raft, pair);
  const { branches } = comparisonOf(lab).getState()!;
  expect(branches.map(({ scenario }) => scenario.off.includes('current-term-commit'))).toEqual([false, true]);
  expect(branches.map(({ scenario }) => scenario.off.includes('noop-at-start'))).toEqual([true, true]);
});

test(
  'beside Raft, ZAB’s leader with a stuck disk stays, and commits through its followers',
  { tags: 'slow' },
  async () => {
    const preset = presetOf(raft, 'stuck-disk');
    const partner = await plugins.find(({ name }) => name === preset.partner)!.load();
    const lab = await idleLab(raft, raft.scenarios[0]!.scenario, 5);
    await openReadyMadePair(lab, raft, { preset, partner });
    const [a, b] = comparisonOf(lab).getState()!.branches;
    expect([a.scenario.protocol, b.scenario.protocol]).toEqual(['raft', 'zab']);
    const moments = [...play(partner.protocol, b.scenario, clockSchedulerUntil(b.scenario, 10_000), 5_000)];
    const afterFault = moments.slice(moments.findIndex(({ choice }) => choice?.type === 'slowDisk'));
    expect(afterFault[0]!.choice).toEqual({ type: 'slowDisk', node: 'n3', latency: 'stuck' });
    expect(new Set(afterFault.map(({ world }) => leaderOf(partner.protocol, world)))).toEqual(new Set(['n3']));
    const effects = afterFault.flatMap((moment) => moment.effects);
    expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ op: 'c1.2', outcome: 'ok' }]);
    const synced = afterFault.filter(
      (moment) => moment.node !== 'c1' && moment.effects.some(({ type }) => type === 'persist'),
    );
    expect(synced.map(({ node }) => node!).toSorted()).toEqual(['n1', 'n2']);
  },
);

test.each(plugins)(
  'the two runs of every ready-made pair of $name differ',
  { tags: 'slow' },
  async ({ name, load }) => {
    const plugin = await load();
    expect(readyMadePairs(plugin)).not.toEqual([]);
    const pairs = sample(`pairs of ${name}`, readyMadePairs(plugin), { oneIn: 5, name: ({ preset }) => preset.id });
    for (const { preset, withRule } of pairs) {
      const pair = [firstBranch(plugin, withRule), firstBranch(plugin, preset.scenario)] as const;
      expect((await differences(pair, preset.until, 'en').next()).done, preset.id).toBe(false);
    }
  },
);
