/**
 * The frame rate of the run screen while it plays Raft with five servers: continuously, and at 1× under Traffic. The
 * processor time per frame depends on the machine, so it is also reported as a ratio to that of the first case.
 */
import type { Page } from 'playwright';
import { encodeLink } from '#app/share/codec.ts';
import { freeClientNames } from '#model/clients.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { busyCluster, loadProtocol } from './cluster.ts';
import { timing, type Figure } from './figures.ts';
import { loadOf } from './playback.ts';
import { SITE, withSite } from './site.ts';

/** Playback starts at this event, when the cluster has a leader. */
const START = 150;

/** What is open, as a link says it. */
const SCREENS = { 'drawers closed': 'none', 'Timeline and State open': 'timeline.state.n1' } as const;

/** Under Traffic, each drawer is also measured on its own. */
const DRAWERS = {
  'Timeline open by time': 'timeline',
  'Timeline open by round': 'by-round',
  'State open': 'state.n1',
  'Clients open': 'clients',
  'Checks open': 'laws',
} as const;

type Screens = readonly (readonly [name: string, open: string])[];

/** With the Timeline open by time or guides off, Play would otherwise be continuous. */
async function startTraffic(page: Page): Promise<void> {
  await page.evaluate(() => window.lab.screen.playRate.setState(1, true));
  await page.getByRole('button', { name: 'Traffic', pressed: false }).click();
}

/** Adds clients up to the limit, as the actions on a card do, and keeps each of them busy. */
function withFiveClients(scenario: Scenario): Scenario {
  const lines = freeClientNames(scenario).flatMap((id) => [
    `0ms client ${id} at n1`,
    `0ms request ${id} workload 400ms`,
  ]);
  return { ...scenario, plan: [...parsePlan(lines.join('\n')), ...scenario.plan] };
}

export function full(): Promise<readonly Figure[]> {
  return measureFrames(Object.entries(SCREENS), Object.entries({ ...SCREENS, ...DRAWERS }));
}

export function summary(): Promise<readonly Figure[]> {
  const closed = Object.entries(SCREENS).slice(0, 1);
  return measureFrames(closed, closed);
}

async function measureFrames(screens: Screens, underTraffic: Screens): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  const busy = busyCluster(plugin.protocol.name, 7);
  const idle: Scenario = { ...busy, plan: [] };
  const cases = [
    ...screens.flatMap(([name, open]) => [
      { name, open, scenario: busy },
      { name: `five clients, ${name}`, open, scenario: withFiveClients(busy) },
    ]),
    ...underTraffic.map(([name, open]) => ({ name: `under Traffic, ${name}`, open, scenario: idle })),
  ];
  return withSite(async (inPage) => {
    const figures: Figure[] = [];
    let baselineMs: number | undefined;
    for (const { name, open, scenario } of cases) {
      const trace = { version: 1 as const, scenario, script: [], length: START };
      const { fragment } = await encodeLink(plugin, { trace, position: START, checksum: null });
      const { time, frames, movingPercent } = await inPage(async (page) => {
        await page.goto(`${SITE}#${fragment}&open=${open}`);
        await page.locator(`html[data-seq="${START}"]:not([data-loading]) [data-next]`).waitFor();
        return loadOf(page, scenario === idle ? startTraffic : undefined);
      });
      const frameMs = time / frames;
      const ratio =
        baselineMs === undefined ? 'the baseline' : `${(frameMs / baselineMs).toFixed(2)} times the baseline`;
      baselineMs ??= frameMs;
      const details = `${frames.toFixed(0)} per second, ${frameMs.toFixed(1)} ms of processor time each, ${ratio}`;
      figures.push(timing(`moving frames with five servers, ${name} (${details})`, movingPercent, '%'));
    }
    return figures;
  });
}
