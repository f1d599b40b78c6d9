/** What it costs to tell a busy Raft run in rounds, compared with simulating and checking it. */
import { extend, firstBranch, forked, type Branch } from '#app/run/branch.ts';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { apply } from '#kernel/kernel.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { busyCluster, loadProtocol } from './cluster.ts';
import { figure, median, type Result } from './figures.ts';
import { collectGarbage } from './kernel-runs.ts';

const EVENTS = 50_000;
const EARLY_EVENTS = 1_000;
/** Faults are made at this many consecutive events, so that the distance from a checkpoint averages out. */
const FAULTS = 256;

export const full = () => measure(5);

export const summary = () => measure(1);

function microsecondsOf(work: () => unknown): number {
  const start = performance.now();
  work();
  return (performance.now() - start) * 1_000;
}

/** The mean time to tell a crash and the round after it, for crashes just before event `end`. */
function microsecondsPerFault(reading: Reading, branch: Branch, end: number): number {
  let total = 0;
  reading.latest(branch, end);
  for (let seq = end; seq > end - FAULTS; seq--) {
    const fork = forked(branch, 2, '', seq);
    const { world } = fork.moments.at(-1)!;
    extend(fork, apply(fork.plugin.protocol, fork.scenario, world, { type: 'crash', node: 'n1' }));
    total += microsecondsOf(() => reading.after(fork, reading.latest(fork, seq + 1)!.round.to));
  }
  return total / FAULTS;
}

async function measure(repeats: number): Promise<readonly Result[]> {
  const plugin = await loadProtocol('raft');
  const scenario = busyCluster('raft', 7);
  const voice = await loadVoice(plugin, scenario, 'en');
  const branch = firstBranch(plugin, scenario);
  collectGarbage();
  const simulated = microsecondsOf(() => {
    for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), EVENTS))
      if (moment.choice !== null) extend(branch, moment);
  });
  const read = (): Reading => new Reading(voice, branch.moments[0]!);
  const told = median(repeats, () => microsecondsOf(() => read().whole(branch)));
  const [early, late] = [EARLY_EVENTS, EVENTS].map((end) =>
    median(repeats, () => microsecondsPerFault(read(), branch, end)),
  );
  return [
    figure('telling an event, against simulating it', told / EVENTS, 'µs', simulated / EVENTS, 'at most'),
    figure('a fault and a press at event 50,000, against twice that at 1,000', late!, 'µs', 2 * early!, 'at most'),
  ];
}
