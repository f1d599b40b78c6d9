/** In each browser, a user steps, crashes a server, draws a partition and copies the link, which another browser opens. */
import { expect, test, type Page } from '@playwright/test';
import { sample } from '#testing/vitest/sample.ts';
import { button, click, locate } from './other-browser-input.ts';
import { findOthers, type OtherBrowser, type Point } from './other-browsers.ts';

function drive(page: Page): OtherBrowser {
  return {
    open: (url) => page.goto(url),
    reload: () => page.reload(),
    evaluate: (expression) => page.evaluate(expression),
    async stroke([first, ...rest]) {
      await page.mouse.move(...first!);
      await page.mouse.down();
      for (const point of rest) await page.mouse.move(...point);
      await page.mouse.up();
    },
    paste: () => page.keyboard.press('ControlOrMeta+v'),
    switchToNewTab: () => Promise.reject(new Error('Use Playwright’s own pages in Chromium')),
    close: () => page.close(),
  };
}

const server = (id: string) => `document.querySelector('[data-key="node ${id}"] circle')`;
const ROOT = 'document.documentElement.dataset';
const CRASHED = `lab.trace().script.flatMap(([, , choice]) => (choice.type === 'crash' ? [choice.node] : []))`;
const WORLD = 'JSON.stringify(lab.store.getState().branch.moments[lab.store.getState().cursor].world)';

/** Acts, and waits until the run has moved on and rests again. */
async function advance(browser: OtherBrowser, act: () => Promise<void>): Promise<void> {
  const before = Number(await browser.evaluate(`${ROOT}.seq`));
  await act();
  await expect.poll(() => browser.evaluate(`${ROOT}.seq > ${before} && ${ROOT}.status !== 'playing'`)).toBe(true);
}

async function readClipboard(browser: OtherBrowser): Promise<string> {
  await browser.evaluate(`document.body.appendChild(document.createElement('textarea')).focus()`);
  await browser.paste();
  const read = () => browser.evaluate('document.activeElement.value');
  await expect.poll(read).toContain('#s=');
  return String(await read());
}

/** The decorations of the glossary's terms on screen. */
const TERM_LINES = `[...document.querySelectorAll('[data-terms] *')].map((one) => getComputedStyle(one))
  .filter((style) => style.cursor === 'help').map((style) => style.textDecorationLine)`;

/** WebKit needs help with the baseline of a client's name, and with strokes that leave the stage. */
async function checkRendering(browser: OtherBrowser): Promise<void> {
  expect(
    await browser.evaluate(`getComputedStyle(document.querySelector('[data-key="node c1"] tspan')).dominantBaseline`),
  ).toBe('central');
  const from = await locate(browser, server('n3'));
  const to = await locate(browser, `document.querySelector('[data-part=picture]')`);
  const x = from.x + from.radius + 20;
  await browser.stroke([
    [x, from.y],
    [x + 20, from.y],
    [to.x, to.y],
    [to.x + 80, to.y - 80],
    [x, from.y],
  ]);
  expect(await browser.evaluate('String(getSelection())')).toBe('');
}

const started: OtherBrowser[] = [];
test.afterEach(() => Promise.all(started.splice(0).map((browser) => browser.close())));

const HANDOVERS = [
  ['Chromium', 'WebKit', 'zab/epoch-and-write'],
  ['Firefox', 'Chromium', 'raft/election-and-write'],
  ['WebKit', 'Firefox', 'ring/clockwise-write'],
] as const;

// The run that WebKit makes includes the regression tests of its rendering.
for (const [from, to, scenario] of sample('handovers', HANDOVERS, {
  oneIn: 6,
  always: ([sender]) => sender === 'WebKit',
}))
  test(`a run with a crash and a partition made in ${from} opens in ${to}`, async ({ page, baseURL }) => {
    const others = findOthers().filter(({ name }) => name === from || name === to);
    for (const { name, launch, needs } of others)
      test.skip(launch === null, `${name} is not installed: it needs ${needs}`);
    test.setTimeout(180_000); // The test starts up to two browsers.
    const start = async (wanted: string, url: string): Promise<OtherBrowser> => {
      const browser = (await others.find(({ name }) => name === wanted)?.launch!()) ?? drive(page);
      started.push(browser);
      await browser.open(url);
      await locate(browser, button('Copy link'));
      await expect.poll(() => browser.evaluate(`${ROOT}.protocol`)).toBe(scenario.split('/')[0]);
      return browser;
    };

    const sender = await start(from, `${baseURL!}#/${scenario}`);
    await locate(sender, `document.querySelector('[data-part=rounds]')`);
    await expect.poll(() => sender.evaluate(`${ROOT}.host`)).toBe('workers');
    await advance(sender, () => click(sender, button('Next round')));
    await click(sender, button('Crash'));
    await advance(sender, () => click(sender, server('n2')));
    expect(await sender.evaluate(CRASHED)).toEqual(['n2']);
    const { x, y, radius } = await locate(sender, server('n3'));
    const loop = [
      [1, 1],
      [1, -1],
      [-1, -1],
      [-1, 1],
      [1, 1],
    ].map(([dx, dy]): Point => [x + dx! * (radius + 12), y + dy! * (radius + 12)]);
    await advance(sender, () => sender.stroke(loop));
    const world = JSON.parse(String(await sender.evaluate(WORLD)));
    expect(world.links['n3>n1'].cut).toBe(true);
    await click(sender, button('Copy link'));
    await locate(sender, `document.querySelector('[data-part=copy-notice]')`);
    if (from === 'WebKit') await checkRendering(sender);

    const receiver = await start(to, await readClipboard(sender));
    await expect.poll(async () => JSON.parse(String(await receiver.evaluate(WORLD)))).toEqual(world);
    expect(await receiver.evaluate(`document.querySelector('[role=alert]')?.textContent ?? ''`)).toBe('');
    if (from !== 'WebKit') return;
    // A story has no glossary terms, but the descriptions of the checks do.
    await click(sender, button('Checks'));
    await expect.poll(() => sender.evaluate(TERM_LINES)).toContain('underline');
  });
