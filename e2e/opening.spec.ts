// Tests the introduction. Each test has a new browser context, so nothing is stored yet.
import { test as base, type Locator, type Page } from '@playwright/test';
import { sample } from '#testing/sample.ts';
import { expect, linkTo } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const test = base.extend<{ visit: (address?: string) => Promise<void> }>({
  visit: async ({ page }, provide) => {
    const errors: string[] = [];
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) errors.push(message.text());
    });
    page.on('pageerror', (error) => errors.push(String(error)));
    await page.clock.install(); // The clock runs normally, and `comes` also advances it.
    await provide(async (address = './') => void (await page.goto(address)));
    expect(errors).toEqual([]);
  },
});

const question = (page: Page) => page.getByText('Each ring is a timer: which runs out first?');
const server = (page: Page, id: string) => page.getByRole('group', { name: 'Three servers' }).getByLabel(id);
const lab = (page: Page) => page.getByRole('group', { name: 'Controls' });
const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true });
/**
 * Advances the clock until `sight` is visible, so that half a minute of animation takes seconds even on a slow machine.
 */
const comes = (page: Page, sight: Locator, meanwhile: () => Promise<void> = async () => {}) =>
  expect(async () => {
    await meanwhile();
    await page.clock.runFor(200);
    expect(await sight.isVisible(), `${sight.toString()} is visible`).toBe(true);
  }).toPass({ intervals: [1], timeout: 50_000 });
const attribute = (page: Page, name: string) => page.locator('html').getAttribute(name);

test('a first visit shows the introduction, while a second visit, a link and a frame show the lab', async ({
  page,
  visit,
}) => {
  await visit();
  await expect(question(page)).toBeVisible();
  for (const id of ['n1', 'n2', 'n3']) await expect(server(page, id)).toBeVisible();
  for (const role of ['tab', 'navigation', 'separator', 'gridcell'] as const)
    await expect(page.getByRole(role)).toHaveCount(0);
  await expect(lab(page)).toHaveCount(0);
  for (const address of [`./${await linkTo({ length: 60 })}`, './?embed=1']) {
    await visit('./favicon.svg');
    await visit(address);
    await expect(lab(page)).toBeVisible();
    await expect(question(page)).toHaveCount(0);
  }
  await visit('./favicon.svg');
  await visit();
  await expect(question(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(lab(page)).toBeVisible();
  await expect(page.getByRole('group', { name: 'Drawers' })).toBeVisible(); // Skipping shows the whole lab, without the tour.
  await page.reload();
  await expect(lab(page)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Skip to the lab' })).toHaveCount(0);
  await visit('./?opening');
  await expect(question(page)).toBeVisible();
});

test('an answer is accepted, and the run shows whether it was right', { tag: '@smoke' }, async ({ page, visit }) => {
  await visit();
  await server(page, 'n1').click();
  await expect(page.getByText('Your answer: n1.')).toBeVisible();
  await comes(page, page.getByText('You said n1. It was n3.'));
  await expect(server(page, 'n3, 1 of 3 votes')).toBeVisible();
});

test('the new leader’s messages do not touch a server', async ({ page, visit }) => {
  await visit();
  await server(page, 'n3').click();
  const stage = page.getByRole('group', { name: 'Three servers' });
  await comes(page, stage.getByText('I’m the leader').first());
  const gap = await stage.evaluate((svg) => {
    const boxes = (selector: string) => [...svg.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
    const servers = boxes('circle').filter(({ width }) => width > 60);
    const gaps = boxes('[data-answer] rect').flatMap(({ left, right, top, height }) =>
      servers.map(({ x, y, width }) => {
        const [centreX, centreY] = [x + width / 2, y + width / 2];
        const nearestX = Math.max(left + height / 2, Math.min(right - height / 2, centreX));
        return Math.hypot(nearestX - centreX, top + height / 2 - centreY) - width / 2 - height / 2;
      }),
    );
    return gaps.length === 0 ? -1 : Math.min(...gaps);
  });
  expect(gap).toBeGreaterThan(0);
});

test('a sentence in which a word is looked up waits for Next', async ({ page, visit }) => {
  await page.clock.pauseAt(Date.now() + 3_600_000); // Only the test lets time pass.
  await visit();
  await comes(page, question(page));
  await server(page, 'n3').click();
  const sentence = page.getByText('It votes for itself');
  await comes(page, sentence);
  await expect(page.locator('html')).not.toHaveAttribute('data-loading');
  const countdown = next(page).locator('i');
  await expect(countdown).toHaveCount(1);
  await page.mouse.move(...(await placeOf(sentence, 'votes')));
  await page.clock.runFor(500);
  await expect(countdown).toHaveCount(0);
  await page.clock.fastForward(60_000);
  await expect(sentence).toBeVisible();
  await next(page).click();
  await comes(page, page.getByText('n3 is now the leader'));
});

test('Escape opens the lab with the same run at the same time', async ({ page, visit }) => {
  await visit();
  await expect(question(page)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByText('It votes for itself')).toBeVisible();
  await page.keyboard.press(' ');
  const [seq, now] = [await attribute(page, 'data-seq'), await attribute(page, 'data-now')];
  expect(Number(seq)).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await expect(lab(page)).toBeVisible();
  expect([await attribute(page, 'data-seq'), await attribute(page, 'data-now')]).toEqual([seq, now]);
  await expect(page.getByRole('gridcell').first()).toBeVisible();
});

test('rapid key presses reach the end of the introduction and open the tour', async ({ page, visit }) => {
  skipUnlessSampled();
  await visit();
  await expect(question(page)).toBeVisible();
  const end = page.getByRole('button', { name: 'Take a tour of the controls' });
  const task = page.getByRole('button', { name: 'Show me' });
  await comes(page, end, async () => {
    await page.keyboard.press('ArrowRight');
    if (await task.isVisible()) for (const key of ['1', '2', '3']) await page.keyboard.press(key);
  });
  await expect(page.getByRole('button', { name: 'Go to the home page' })).toBeVisible();
  await end.press('Enter');
  await expect(page).toHaveURL(/#s=/);
  await expect(page.getByText('Press Next round.')).toBeVisible();
  await page.getByRole('button', { name: 'Skip', exact: true }).press('Enter');
  await expect(page.getByText('Press Next round.')).toHaveCount(0);
});

test('a core subject is one click from the introduction, and leaving focuses Next round', async ({ page, visit }) => {
  skipUnlessSampled();
  const nextRound = page.getByRole('button', { name: 'Next round' });
  await visit();
  const core = page.getByRole('group', { name: 'Step through a protocol' }).getByRole('button');
  await expect(core).toHaveText(['Raft', 'Paxos', 'ZAB', 'Two-phase commit', 'Hash ring']);
  await core.last().click();
  await expect(page.locator('html')).toHaveAttribute('data-protocol', 'ring');
  await expect(nextRound).toBeFocused();
  await visit('./?opening');
  await page.getByRole('button', { name: 'Skip to the lab' }).press('Enter');
  await expect(nextRound).toBeFocused();
});

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  test('with Tab and Enter, the focus is always on the next button to press', async ({ page, visit }) => {
    skipUnlessSampled();
    await visit();
    await expect(question(page)).toBeVisible();
    for (const _stop of ['raft', 'paxos', 'zab', 'two-phase', 'ring', 'search', 'language', 'skip', 'n1'])
      await page.keyboard.press('Tab');
    await expect(server(page, 'n1')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByText('It votes for itself')).toBeVisible();
    await expect(next(page)).toBeFocused();
    const pressUntil = (focused: Locator) =>
      // A button ignores key presses just after it appears, so retry.
      expect(async () => {
        await page.keyboard.press('Enter');
        await page.clock.runFor(500);
        await expect(focused).toBeFocused({ timeout: 100 });
      }).toPass({ intervals: [1] });
    await pressUntil(page.getByRole('button', { name: 'Crash n1' }));
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name: 'Crash n3' })).toBeFocused();
    await pressUntil(next(page));
    await pressUntil(page.getByRole('button', { name: 'Restart n3' }));
    await pressUntil(page.getByRole('button', { name: 'Take a tour of the controls' }));
  });

  test.describe('with a touchscreen', () => {
    test.use({ hasTouch: true });

    test('once the question is answered, terms show definitions on hover, focus and touch', async ({ page, visit }) => {
      skipUnlessSampled();
      const [leader, votes] = [
        page.getByText(/^leader: The server that puts client commands in order/),
        page.getByText(/^votes: A server votes for only one/),
      ];
      await visit();
      await page.touchscreen.tap(...(await placeOf(question(page), 'leader')));
      await page.clock.runFor(1_000);
      await expect(page.locator('html')).not.toHaveAttribute('data-loading');
      await expect(leader).toHaveCount(0);

      await server(page, 'n3').tap();
      const sentence = page.getByText('It votes for itself');
      await expect(sentence).toBeVisible();
      await next(page).focus();
      for (const _stop of ['pause', 'sentence']) await page.keyboard.press('Shift+Tab');
      await expect(votes).toBeVisible();
      await next(page).tap();
      await expect(page.getByText('n3 is now the leader')).toBeVisible();
      await expect(votes).toHaveCount(0);
      await page.mouse.move(...(await placeOf(server(page, 'n3').getByText('leader'), 'leader')));
      await expect(leader).toBeVisible();
      await next(page).tap();
      const asking = page.getByText('A client asks the leader');
      await expect(asking).toBeVisible();
      await expect(leader).toHaveCount(0);
      await page.touchscreen.tap(...(await placeOf(asking, 'leader')));
      await expect(leader).toBeVisible();
    });
  });

  test('Back returns to the previous sentence and its event', async ({ page, visit }) => {
    await visit();
    await server(page, 'n3').click();
    await expect(page.getByText('It votes for itself')).toBeVisible();
    const seq = await attribute(page, 'data-seq');
    await page.keyboard.press('ArrowRight');
    await expect(page.getByText('n3 is now the leader')).toBeVisible();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expect(page.getByText('It votes for itself')).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-seq', seq!);
  });

  test('between presses, the clock stops and the layout does not shift', async ({ page, visit }) => {
    await visit();
    await expect(question(page)).toBeVisible();
    await server(page, 'n3').click();
    const parts = [page.getByRole('main').locator('section'), page.getByRole('group', { name: 'Three servers' })];
    const layouts: number[][] = [];
    for (const sentence of ['It votes for itself', 'n3 is now the leader', 'A client asks the leader']) {
      await expect(page.getByText(sentence)).toBeVisible();
      await expect(page.locator('html')).toHaveAttribute('data-status', 'paused');
      const before = await attribute(page, 'data-now');
      await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 300)));
      expect(await attribute(page, 'data-now')).toBe(before);
      const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
      layouts.push(boxes.flatMap((box) => [box!.x, box!.y, box!.width, box!.height]));
      await page.keyboard.press('ArrowRight');
    }
    const unmoved = layouts[0]!.map((pixels) => expect.closeTo(pixels, 0));
    for (const layout of layouts.slice(1)) expect(layout).toEqual(unmoved);
  });
});

const WINDOWS = [
  [1440, 900],
  [1100, 700],
  [390, 844],
  [720, 450], // 1440 × 900 at 200% zoom.
] as const;

for (const [width, height] of sample('introduction windows', WINDOWS, { oneIn: 4 })) {
  test(`at ${width} x ${height} nothing overlaps and the caption keeps its height`, async ({ page, visit }) => {
    await page.setViewportSize({ width, height });
    await visit();
    await expect(question(page)).toBeVisible();
    const caption = page.getByRole('main').locator('section');
    const places: (number | undefined)[] = [];
    for (const sentence of [
      'Each ring is a timer',
      'It votes for itself',
      'n3 is now the leader',
      'A client asks the leader',
    ]) {
      await comes(page, page.getByText(sentence));
      places.push((await caption.boundingBox())?.y);
      expect(await overlaps(page)).toEqual([]);
      await page.keyboard.press('ArrowRight');
    }
    expect(new Set(places).size).toBe(1);
    for (const button of await page.getByRole('button').filter({ visible: true }).all())
      expect((await button.boundingBox())!.height).toBeGreaterThanOrEqual(44);
    await comes(page, next(page));
  });
}

/** Returns the centre of a word in an element that contains only text. */
function placeOf(element: Locator, word: string): Promise<[x: number, y: number]> {
  return element.evaluate(({ firstChild, textContent }, wanted): [number, number] => {
    const range = document.createRange();
    range.setStart(firstChild!, textContent.indexOf(wanted));
    range.setEnd(firstChild!, textContent.indexOf(wanted) + wanted.length);
    const { x, y, width, height } = range.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  }, word);
}

/** Returns the buttons and sentences that overlap. */
function overlaps(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const parts = [
      ...document.querySelectorAll('header > *, main section p, main section button, main svg g[aria-label]'),
    ];
    const boxes = parts.map((part) => ({ name: part.textContent, box: part.getBoundingClientRect() }));
    const seen = boxes.filter(({ name, box }) => name !== '' && box.width > 0);
    return seen.flatMap((a, i) =>
      seen
        .slice(i + 1)
        .filter(
          (b) =>
            a.box.left < b.box.right - 1 &&
            b.box.left < a.box.right - 1 &&
            a.box.top < b.box.bottom - 1 &&
            b.box.top < a.box.bottom - 1,
        )
        .map((b) => `${a.name} / ${b.name}`),
    );
  });
}
