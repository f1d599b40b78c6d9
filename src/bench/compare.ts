/**
 * What a second run costs in the built page: how soon both runs are animated, and the processor time compared with one run.
 * If one run already saturates the processor, a second one lowers the frame rate instead, so time is measured per frame.
 */
import type { Page } from 'playwright';
import { encodeLink } from '#app/share/codec.ts';
import { busyCluster, loadProtocol } from './cluster.ts';
import { figure, median, timing, type Figure } from './figures.ts';
import { loadOf, type Load } from './playback.ts';
import { SITE, withSite } from './site.ts';

/** The comparison starts at this event, when the cluster has a leader and a workload. */
const START = 150;

export function full(): Promise<readonly Figure[]> {
  return measureComparison(3);
}

export function summary(): Promise<readonly Figure[]> {
  return measureComparison(1);
}

async function measureComparison(rounds: number): Promise<readonly Figure[]> {
  const plugin = await loadProtocol('raft');
  const trace = { version: 1 as const, scenario: busyCluster(plugin.protocol.name, 7), script: [], length: START };
  const { fragment } = await encodeLink(plugin, { trace, position: START, checksum: null });
  const visits: { readonly one: Load; readonly two: Load; readonly wait: number }[] = [];
  await withSite(async (inPage) => {
    const visit = <T>(measure: (page: Page) => Promise<T>) =>
      inPage(async (page) => {
        await page.goto(`${SITE}#${fragment}`);
        await page.getByRole('slider', { name: 'Position in the run' }).waitFor({ state: 'attached' });
        await page.locator(`html[data-seq="${START}"]:not([data-loading])`).waitFor();
        await page.evaluate(() => window.lab.setPreferences({ stopAtViolation: false })); // Run B has a rule disabled.
        return measure(page);
      });
    while (visits.length < rounds) {
      const one = await visit(loadOf);
      visits.push(await visit(async (page) => ({ one, wait: await untilBothRun(page), two: await loadOf(page) })));
    }
  });
  const typical = (pick: (measured: (typeof visits)[number]) => number): number => {
    const values = visits.map(pick);
    return median(rounds, () => values.pop()!);
  };
  const both = (pick: (load: Load) => number) =>
    [typical(({ two }) => pick(two)), typical(({ one }) => pick(one))] as const;
  const perFrame = both(({ time, frames }) => time / frames);
  const details = [
    `${perFrame.map((time) => time.toFixed(1)).join(' and ')} ms per frame`,
    `${both(({ frames }) => frames)
      .map(Math.round)
      .join(' and ')} frames per second`,
    `${both(({ time }) => time)
      .map(Math.round)
      .join(' and ')} ms per second`,
  ].join('; ');
  return [
    timing(
      'from Compare until both runs are playing, first use',
      typical(({ wait }) => wait),
      'ms',
    ),
    figure(
      `processor time per frame, two runs compared with one, default speed (${details})`,
      perFrame[0] / perFrame[1],
      'times',
      2,
      'at most',
    ),
  ];
}

/** Returns the time from submitting the dialog until both stages are drawn and their clock has advanced. */
async function untilBothRun(page: Page): Promise<number> {
  await page.evaluate(() => window.lab.openDialog({ type: 'compare' }));
  return page.locator('[role=dialog] [type=submit]:enabled').evaluate(async (button: HTMLElement) => {
    const start = performance.now();
    const until = async (holds: () => boolean): Promise<void> => {
      while (!holds()) {
        if (performance.now() - start > 20_000) throw new Error('the two runs did not start');
        await new Promise(requestAnimationFrame);
      }
    };
    const state = () => window.lab.store.getState();
    button.click();
    await until(() => document.querySelectorAll('[data-run] svg[role=toolbar]').length === 2);
    await window.lab.screen.queue(async () => {});
    window.lab.play();
    const { time } = state();
    await until(() => state().time > time);
    return performance.now() - start;
  });
}
