/** What the code editor loads, how quickly Run shows the new picture, and how many sandboxes stay in memory. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright';
import { figure, medianOf, timing, type Result } from './figures.ts';
import { SITE, withSite } from './site.ts';

/** The run on screen, which Run has to repeat, has got this far. */
const PLAYED_MS = 2_000;
/** The sandboxes that `hosts/own/load.ts` keeps, and some room for what React still refers to. */
const MAX_SANDBOXES = 5;

export function full(): Promise<readonly Result[]> {
  return withSite((inPage) => inPage((page) => measure(page, 100)));
}

export function summary(): Promise<readonly Result[]> {
  return withSite((inPage) => inPage((page) => measure(page, 5)));
}

async function measure(page: Page, edits: number): Promise<readonly Result[]> {
  await page.goto(SITE, { waitUntil: 'networkidle' });
  await page.evaluate(() => window.lab.pause());
  const fetched = new Set<string>();
  page.on('request', (request) => fetched.add(new URL(request.url()).pathname));
  await page.getByRole('button', { name: 'More subjects' }).click();
  await page.getByRole('menuitem', { name: 'Write your own' }).click();
  await page.locator('html[data-protocol^=own] .cm-content').waitFor();
  await page.getByRole('button', { name: 'Files and examples' }).click();
  await page.getByRole('menuitem', { name: 'Raft', exact: true }).click();
  await page.getByRole('button', { name: /^More subjects and tools: .*Raft/ }).waitFor();
  await page.evaluate(
    (time) => window.lab.screen.act(window.lab.run, () => window.lab.run.reach(time), 'stuck'),
    PLAYED_MS,
  );
  await page.waitForTimeout(2_000); // The worker loads in the background.
  const times: number[] = [];
  for (let edit = 0; edit < edits; edit++) times.push(await editAndRun(page));
  const kilobytes = (pattern: RegExp): number =>
    [...fetched]
      .filter((path) => pattern.test(path))
      .reduce((sum, path) => sum + gzipSync(readFileSync(`dist${path}`)).length / 1000, 0);
  return [
    timing(`from Run to the new picture, example Raft, median of ${edits}`, medianOf(times), 'ms'),
    timing('the same, the first time', times[0]!, 'ms'),
    figure(
      `sandboxes in the page after ${edits} edits`,
      await countSandboxes(page),
      'sandboxes',
      MAX_SANDBOXES,
      'at most',
    ),
    `info   scripts and styles that the editor and its worker load, gzip: ${kilobytes(/\.(js|css)$/).toFixed(0)} KB`,
    `info   WebAssembly that they load, gzip: ${kilobytes(/\.wasm$/).toFixed(0)} KB`,
  ];
}

async function editAndRun(page: Page): Promise<number> {
  await page.locator('.cm-content').focus();
  await page.keyboard.insertText(' ');
  return page.getByRole('button', { name: 'Run', exact: true }).evaluate(async (button: HTMLElement) => {
    const { dataset } = document.documentElement;
    const [before, start] = [dataset['protocol'], performance.now()];
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    button.click();
    while (dataset['protocol'] === before) await frame();
    await frame();
    return performance.now() - start;
  });
}

/** Each sandbox has its own WebAssembly memory. The query collects garbage first. */
async function countSandboxes(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const { result } = await session.send('Runtime.evaluate', { expression: 'WebAssembly.Memory.prototype' });
  const { objects } = await session.send('Runtime.queryObjects', { prototypeObjectId: result.objectId! });
  const count = await session.send('Runtime.callFunctionOn', {
    objectId: objects.objectId!,
    functionDeclaration: 'function () { return this.length; }',
  });
  return count.result.value as number;
}
