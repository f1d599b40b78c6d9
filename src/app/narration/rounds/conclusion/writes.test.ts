/**
 * The stories have no sessions, retries or snapshots, so this tries the other built-in scenarios under random faults.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { extend, firstBranch } from '#app/run/branch.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { WriteFate } from '#model/story/conclusion.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { disturbedScenarios } from '#testing/generators/fault-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { loadConclusions } from './conclude.ts';

const EVENTS = 600;
const EVENTS_PER_LOOK = 20;
const VARIATIONS = 2;
const GONE: readonly WriteFate[] = ['lost', 'never-received'];

test.each(sample('fates of writes', Object.entries({ raft, paxos, zab, twoPhase, ring }), { oneIn: 5 }))(
  'in %s, a committed or lost write stays so',
  async (_, plugin) => {
    const presets = plugin.scenarios.filter(({ scenario }) => scenario.off.length === 0);
    const [wrong, seen] = [new Set<string>(), new Set<WriteFate>()];
    for (const [index, scenario] of disturbedScenarios(presets, VARIATIONS).entries()) {
      const branch = firstBranch(plugin, scenario);
      for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), EVENTS))
        if (moment.choice !== null) extend(branch, moment);
      const conclusions = await loadConclusions(await loadVoice(branch.plugin, scenario, 'en'));
      const fates = new Map<string, WriteFate>();
      for (let seq = 0; seq < branch.moments.length; seq += EVENTS_PER_LOOK)
        for (const { op, fate, told } of conclusions.at(branch, seq, { name: '', text: '' }).conclusion.writes) {
          if (fate === 'unknown') continue;
          const before = fates.get(op) ?? 'open';
          const isReversed = before === 'committed' ? fate !== before : GONE.includes(before) && !GONE.includes(fate);
          const isDenied = told === 'ok' ? fate === 'never-received' : told === 'fail' && fate === 'committed';
          if (isReversed || isDenied) wrong.add(`run ${index}: ${op} was ${before}, is ${fate}, and ended as ${told}`);
          fates.set(op, fate);
          seen.add(fate);
        }
    }
    expect([...wrong]).toEqual([]);
    expect(seen.size).toBeGreaterThan(2);
  },
);
