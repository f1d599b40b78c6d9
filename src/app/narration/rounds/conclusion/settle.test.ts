import { expect } from 'vitest';
import { cutAfter, latestAt } from '#app/run/branch.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { settledEvent } from './settle.ts';

sweep([
  ['election-and-write', 600, 695, raft],
  ['election-and-write / 590ms pause n1', 600, 689, raft],
  ['choosing-a-value', 30, 214, paxos],
  ['duelling-proposers', 600, 645, paxos],
  ['epoch-and-write', 400, 453, zab],
  ['all-or-nothing', 100, 170, twoPhase],
  ['clockwise-write', 100, 160, ring],
])('%s, from %i ms on, settles at %i ms, whether or not that has been played', async (run, from, settled, plugin) => {
  const concluder = await (await plugin.roundTable!()).en.concluder!();
  const branch = playVariation(plugin, run);
  const seq = latestAt(branch, from);
  const event = settledEvent(concluder, branch, seq);
  expect(branch.moments[event]!.world.now).toBe(settled);
  expect(settledEvent(concluder, cutAfter(branch, seq), seq)).toBe(event);
});
