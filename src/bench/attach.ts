/** How far the page lags behind attached programs. The lab and the browser run on one machine and share its clock. */
import type { Page } from 'playwright';
import { attachProcess } from '#testing/attach/attach-process.ts';
import { timing, type Figure } from './figures.ts';
import { withSite } from './site.ts';

const SECONDS = 8;

export async function full(): Promise<readonly Figure[]> {
  const lab = await attachProcess(['--rate', '100', '--latency', '0-10'], 'corrected');
  try {
    return await withSite((inPage) => inPage((page) => following(page, lab.address)));
  } finally {
    await lab.end();
  }
}

/** The full measurement is short enough for the summary. */
export function summary(): Promise<readonly Figure[]> {
  return full();
}

async function following(page: Page, address: string): Promise<readonly Figure[]> {
  await page.goto(address);
  const shown = await page.waitForFunction(
    () => document.querySelector('[data-key^="packet "]') !== null && performance.now(),
  );
  const first = (await shown.jsonValue()) as number;
  // Read the stream in Node, where rendering cannot delay it. The smallest difference between the wall clock and the
  // session's time is the offset between the two clocks.
  const stream = (await fetch(new URL('stream', address))).body!.pipeThrough(new TextDecoderStream()).getReader();
  let start = Infinity;
  const reading = (async () => {
    for (let chunk = await stream.read(); !chunk.done; chunk = await stream.read())
      for (const [, now] of chunk.value.matchAll(/"status":\{"now":(\d+)/g))
        start = Math.min(start, Date.now() - Number(now));
  })();
  const frames = await page.evaluate(async (seconds) => {
    const starts: number[] = [];
    for (const end = Date.now() + seconds * 1_000; Date.now() < end;) {
      await new Promise(requestAnimationFrame);
      starts.push(Date.now() - window.lab.store.getState().time);
    }
    return starts;
  }, SECONDS);
  await stream.cancel();
  await reading;
  const delays = frames.map((seen) => seen - start).sort((a, b) => a - b);
  const at = (share: number) => delays[Math.floor(delays.length * share)]!;
  const name = 'attached programs at 100 operations a second';
  return [
    timing('attached programs: first message on screen', first, 'ms after load'),
    timing(`${name}: delay from a message to the screen, median`, at(0.5), 'ms'),
    timing(`${name}: the same, 95th percentile`, at(0.95), 'ms'),
    timing(`${name}: frame rate`, frames.length / SECONDS, 'frames/s'),
  ];
}
