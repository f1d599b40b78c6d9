/** How long a student waits for the first failure in "Build Raft yourself". The code runs in the sandbox. */
import { verify } from '#checks/verify/verify.ts';
import { openOwnPlugin } from '#hosts/own/load.ts';
import { trackTests } from '#hosts/own/track.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { KNOWN_MISTAKES, UNFORESEEN_MISTAKES, type Mistake } from '#testing/own-protocols/raft-mistakes.ts';
import { medianOf, timing, type Result } from './figures.ts';

export function full(): Promise<readonly Result[]> {
  return measure([...KNOWN_MISTAKES, ...UNFORESEEN_MISTAKES]);
}

/** Only the last known mistake, which is found after all other directed tests have run. */
export function summary(): Promise<readonly Result[]> {
  return measure(KNOWN_MISTAKES.slice(-1));
}

async function measure(mistakes: readonly Mistake[]): Promise<readonly Result[]> {
  const seconds: number[] = [];
  for (const mistake of mistakes) seconds.push(await secondsToFind(mistake));
  const slowest = Math.max(...seconds);
  const { name } = mistakes[seconds.indexOf(slowest)]!;
  const found = timing(`track, time to find that ${name}`, slowest, 's');
  const rest = `info   track: that is the slowest of ${mistakes.length} planted mistakes; the median is ${medianOf(seconds).toFixed(1)} s`;
  return mistakes.length === 1 ? [found] : [found, rest];
}

/**
 * Processor time from loading the file to the first failure, including the tests of the earlier steps and shrinking.
 * Infinity if no test fails.
 */
async function secondsToFind({ source, step }: Mistake): Promise<number> {
  const start = process.cpuUsage();
  const { plugin } = await openOwnPlugin(source);
  for (const { failure } of verify(plugin, trackTests(step, FIXED_LANGUAGE), { graded: true })) {
    if (failure === null) continue;
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  }
  return Infinity;
}
