/** What the Timeline by round costs: a press late in a long run, and the frames that Play moves. */
import type { Page } from 'playwright';
import { Reading } from '#app/narration/rounds/reading.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { extend, firstBranch } from '#app/run/branch.ts';
import { encodeLink } from '#app/share/codec.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import { busyCluster, loadProtocol } from './cluster.ts';
import { figure, medianOf, type Figure } from './figures.ts';
import { loadOf, millisecondsPerPress, PRESSES } from './playback.ts';
import { SITE, withSite } from './site.ts';

/** The presses lead up to these rounds. Before round 400, the diagram lays out as many rounds as it ever does. */
const [EARLY_ROUND, LATE_ROUND] = [10, 400];
/** This many events reach the late round. */
const EVENTS = 6_000;

export const full = () => measure(5);

export const summary = () => measure(1);

const framesPerSecond = async (page: Page): Promise<number> => (await loadOf(page)).frames;

async function measure(repeats: number): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  const scenario = { ...busyCluster('raft', 7), plan: parsePlan('400ms request c1 traffic 120ms') };
  const branch = firstBranch(plugin, scenario);
  for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), EVENTS))
    if (moment.choice !== null) extend(branch, moment);
  const reading = new Reading(await loadVoice(plugin, scenario, 'en'), branch.moments[0]!);
  const rounds = reading.whole(branch);
  return withSite(async (inPage) => {
    const medianAt = async (round: number, open: string, take: (page: Page) => Promise<number>): Promise<number> => {
      const { to } = rounds[round - 1]!;
      const trace = { version: 1 as const, scenario, script: [], length: to };
      const { fragment } = await encodeLink(plugin, { trace, position: to, checksum: null });
      const visit = async (page: Page): Promise<number> => {
        await page.goto(`${SITE}#${fragment}&open=${open}`);
        await page.locator(`html[data-seq="${to}"]:not([data-loading]) [data-part=timeline]`).waitFor();
        return take(page);
      };
      const values: number[] = [];
      while (values.length < repeats) values.push(await inPage(visit));
      return medianOf(values);
    };
    const early = await medianAt(EARLY_ROUND - PRESSES, 'by-round', millisecondsPerPress);
    const late = await medianAt(LATE_ROUND - PRESSES, 'by-round', millisecondsPerPress);
    const byTime = await medianAt(LATE_ROUND, 'timeline', framesPerSecond);
    const byRound = await medianAt(LATE_ROUND, 'by-round', framesPerSecond);
    const press = `a press at round ${LATE_ROUND}, against round ${EARLY_ROUND} (${late.toFixed(0)} and ${early.toFixed(0)} ms)`;
    const frames = `moving frames by round, against by time (${byRound.toFixed(1)} and ${byTime.toFixed(1)} per second)`;
    return [
      figure(press, late / early, 'times', 1.5, 'at most'),
      figure(frames, byRound / byTime, 'times', 1, 'at least'),
    ];
  });
}
