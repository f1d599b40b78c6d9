/** Measures the frame rate and the processor time of the page while it plays or steps through a run. */
import type { Page } from 'playwright';
import { medianOf } from './figures.ts';

/** Processor time is measured over this much real time. */
const PLAYED_MS = 6_000;
export const PRESSES = 7;

/** The load per second of playback. */
export interface Load {
  /** Processor time in milliseconds of all browser processes, including workers and painting. */
  readonly time: number;
  /** Frames in which the picture moved. */
  readonly frames: number;
  /** Those frames as a percentage of all that the browser delivered. */
  readonly movingPercent: number;
}

const playContinuously = (page: Page): Promise<void> => page.evaluate(() => window.lab.play());

export async function loadOf(page: Page, play = playContinuously): Promise<Load> {
  const session = await page.context().browser()!.newBrowserCDPSession();
  const seconds = async (): Promise<number> =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  await play(page);
  await page.waitForTimeout(1_000); // Let the workers start.
  const [before, start] = [await seconds(), performance.now()];
  const { moving, delivered } = await page.evaluate(countFrames, PLAYED_MS);
  const used = (await seconds()) - before;
  const elapsed = (performance.now() - start) / 1_000;
  return { time: (used * 1_000) / elapsed, frames: moving / elapsed, movingPercent: (100 * moving) / delivered };
}

/** Runs in the page. A frame that waits for the nodes does not advance the time, and shows nothing new. */
async function countFrames(duration: number): Promise<{ moving: number; delivered: number }> {
  const end = performance.now() + duration;
  const frames = { moving: 0, delivered: 0 };
  let shown = window.lab.store.getState().time;
  while (performance.now() < end) {
    await new Promise(requestAnimationFrame);
    const { time } = window.lab.store.getState();
    frames.delivered += 1;
    if (time > shown) frames.moving += 1;
    shown = time;
  }
  return frames;
}

/** The median processor time of the page's main thread, from a press until it has been painted. */
export async function millisecondsPerPress(page: Page): Promise<number> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const used = async (): Promise<number> =>
    1_000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const times: number[] = [];
  for (let press = 0; press < PRESSES; press++) {
    const before = await used();
    await page.evaluate(async () => {
      document.querySelector<HTMLElement>('[data-next]')!.click();
      await window.lab.screen.queue(async () => {});
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    });
    times.push((await used()) - before);
  }
  return medianOf(times);
}
