/** What the Network drawer costs: the frames that Play moves, and a press while 1,000 messages wait. */
import type { Page } from 'playwright';
import { encodeLink } from '#app/share/codec.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { busyCluster, loadProtocol } from './cluster.ts';
import { figure, medianOf, type Figure } from './figures.ts';
import { loadOf, millisecondsPerPress } from './playback.ts';
import { SITE, withSite } from './site.ts';

const WAITING = 1_000;
/** This many events fill the inboxes of two paused servers. */
const MAX_EVENTS = 6_000;
/** Playback starts at this event, when the cluster has a leader. */
const START = 150;

export const full = () => measure(5);

export const summary = () => measure(1);

async function measure(repeats: number): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  const busy = busyCluster('raft', 7);
  // Two bounded buffers would hold too few messages.
  const paused = { ...busy, plan: parsePlan('1ms pause n4,n5'), uncorrected: ['bounded-buffers'] };
  const moments = [...play(plugin.protocol, paused, clockScheduler(paused), MAX_EVENTS)];
  const { seq, now } = moments.find(({ world }) => world.packets.length >= WAITING)!.world;
  const queued = { ...paused, plan: [...paused.plan, ...parsePlan(`${now + 1}ms request c1 traffic 120ms`)] };
  return withSite(async (inPage) => {
    /** The two screens take turns, so that a change in the machine's load affects both. */
    const compare = async (scenario: Scenario, length: number, take: (page: Page) => Promise<number>) => {
      const trace = { version: 1 as const, scenario, script: [], length };
      const { fragment } = await encodeLink(plugin, { trace, position: length, checksum: null });
      const visit = (drawer: string, part: string): Promise<number> =>
        inPage(async (page) => {
          await page.goto(`${SITE}#${fragment}&open=${drawer}`);
          await page.locator(`html[data-seq="${length}"]:not([data-loading]) ${part}`).waitFor();
          return take(page);
        });
      const [open, closed]: [number[], number[]] = [[], []];
      while (open.length < repeats) {
        closed.push(await visit('none', '[role=toolbar][data-drawing]'));
        open.push(await visit('network', '[data-part=network]'));
      }
      const [a, b] = [medianOf(open), medianOf(closed)];
      return { ratio: a / b, values: `${a.toFixed(1)} and ${b.toFixed(1)}` };
    };
    const frames = await compare(busy, START, async (page) => (await loadOf(page)).frames);
    const press = await compare(queued, seq, millisecondsPerPress);
    return [
      figure(
        `moving frames, open against closed (${frames.values} per second)`,
        frames.ratio,
        'times',
        0.95,
        'at least',
      ),
      figure(
        `a press with 1,000 waiting, open against closed (${press.values} ms)`,
        press.ratio,
        'times',
        1.5,
        'at most',
      ),
    ];
  });
}
