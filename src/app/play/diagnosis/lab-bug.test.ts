/** @module-tag slow */
import { expect, test } from 'vitest';
import { playOn } from '#app/run/simulate.ts';
import { firstBranch } from '#app/run/branch.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { assemble } from '#app/share/scenario.ts';
import ring from '#protocols/ring/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { openSaved } from '#testing/saved-runs/replayed.ts';
import { savedIn, type Saved } from '#testing/saved-runs/saved.ts';
import { findPassingRerun } from './lab-bug.ts';

async function rerunOf(saved: Saved) {
  const { plugin, ...shared } = await openSaved(saved);
  return findPassingRerun((await replayInSlices(plugin, { ...shared, position: 0 }, () => undefined)).branch);
}

test.each([
  ['multi-paxos', 'step-down-when-overruled'],
  ['two-phase', 'readers-not-asked'],
  ['raft', 'restart-reads-when-elected'],
  ['ring', 'transfer-replies'],
  ['primary-backup', 'switchover-epoch-from-monitor'],
])('a failing %s run of release 1.4.0 needs %s', async (subject, correction) => {
  const rerun = await rerunOf(savedIn('corrections.txt').find(({ name }) => name === `${subject}/${correction}`)!);
  expect(rerun?.bug?.name).toBe(correction);
  expect(rerun?.corrected.scenario).not.toHaveProperty('uncorrected');
});

test.each([
  ['a failed request', 'zab/register-after-expiry'],
  ['linearizability alone', 'multi-paxos/propose-unprotected-writes-once'],
])('for %s, the current code is offered without blaming a bug', async (_, run) => {
  expect(await rerunOf(savedIn('corrections.txt').find(({ name }) => name === run)!)).toMatchObject({ bug: null });
});

test('stale reads with R = W = 1 are not blamed on the lab, although some pass with the current timing', async () => {
  const parts = {
    network: { latency: '5-80ms' },
    settings: { readQuorum: 1, writeQuorum: 1 },
    plan: ['300ms request c1 leave n5', '3s request c1>n1 put x 1', '3s request c1>n2 get x'],
  };
  const bugs = new Set();
  for (let seed = 1; seed <= 10; seed += 1) {
    const { scenario } = assemble(ring, { ...parts, seed }, 7);
    const rerun = await findPassingRerun(playOn(firstBranch(ring, scenario), 4_000));
    if (rerun !== null) bugs.add(rerun.bug);
  }
  expect([...bugs]).toEqual([null]);
});

test('the corrected run includes the reply that was wrong', async () => {
  const saved = savedIn('corrections.txt').find(({ name }) => name === 'two-phase/readers-not-asked')!;
  const shared = { trace: (await rerunOf(saved))!.corrected, position: 0, checksum: null };
  const { branch } = await replayInSlices((await openSaved(saved)).plugin, shared, () => undefined);
  expect(branch.moments.at(-1)!.effects).toContainEqual({
    type: 'reply',
    op: 'c1.2',
    outcome: 'ok',
    result: { y: '2' },
  });
});

const intended = [...savedIn('scenarios.txt'), ...savedIn('rules.txt')];

test.each(sample('intended failures', intended, { oneIn: 25 }))('the lab is not blamed for $name', async (saved) => {
  expect(await rerunOf(saved)).toBeNull();
});
