// Tests that no text moves the stage or the bar, and that the run screen works when it is zoomed or read aloud.
import { plugins } from '#protocols/index.ts';
import { samplePairs } from '#testing/vitest/sample.ts';
import { wcagFindings } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const RAFT = '#/raft/election-and-write';
const STORIES = await Promise.all(
  ['raft', 'paxos', 'zab', 'two-phase', 'ring'].map(async (subject) => {
    const { scenarios } = await plugins.find(({ name }) => name === subject)!.load();
    return `${subject}/${scenarios.find(({ isStory }) => isStory)!.id}`;
  }),
);
const WINDOWS = [
  { width: 1440, height: 900, stage: 592 },
  { width: 1366, height: 650, stage: 358 },
  { width: 390, height: 664, stage: 264 },
  { width: 683, height: 330, stage: 240 },
];
/** A small laptop at 200%, and the window that WCAG names for 400%. */
const ZOOMED = { '200%': { width: 683, height: 330 }, '400%': { width: 320, height: 256 } };

async function finish(lab: Lab): Promise<void> {
  while (await lab.canGoOn()) await lab.goOn();
  await expect(lab.narration).toHaveAttribute('data-kind', 'ending');
}

const why = ({ page }: Lab) => page.getByRole('button', { name: 'Why?' });
const sideways = ({ root }: Lab) => root.evaluate((html) => html.scrollWidth - html.clientWidth);
const places = ({ page }: Lab) =>
  page
    .locator('[data-stage-area], [data-bar] button')
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

const STATES: Record<string, (lab: Lab) => Promise<unknown>> = {
  start: (lab) => expect(lab.narration).toHaveAttribute('data-kind', 'start'),
  async 'round 3'(lab) {
    for (let round = 0; round < 3; round++) await lab.goOn();
  },
  async crash(lab) {
    await lab.node('n1').press('c');
    await expect(lab.node('n1')).toHaveAccessibleName(/, down/);
  },
  conclusion: finish,
  why: (lab) => why(lab).click(),
  async card(lab) {
    await lab.node('n2').press('Enter');
    await expect(lab.selected).toBeVisible();
  },
};

const isSampled = samplePairs(
  'steady screens',
  STORIES,
  WINDOWS.map(({ width }) => width),
  20,
);
/** This conclusion has a turning point, above a picture that cannot shrink. */
const isTightest = (story: string, width: number) => story.startsWith('paxos/') && width === 390;

for (const story of STORIES)
  for (const { stage, ...size } of WINDOWS.filter(({ width }) => isSampled(story, width) || isTightest(story, width)))
    test(`the stage and the bar stay in place in ${story} at ${size.width}×${size.height}`, async ({ lab, page }) => {
      await page.setViewportSize(size);
      await lab.open(`#/${story}`);
      await lab.settles();
      expect((await lab.cluster.boundingBox())!.height).toBeCloseTo(stage, 0);
      const before = await places(lab);
      for (const [name, reach] of Object.entries(STATES)) {
        await reach(lab);
        for (const part of [lab.cluster, lab.sentence, lab.next]) await expect(part, name).toBeInViewport();
        expect(await places(lab), name).toEqual(before);
        expect(await sideways(lab), name).toBe(0);
      }
    });

/** Tabs through the page, and returns the controls whose middle is hidden while they have the focus. */
async function obscured({ page }: Lab): Promise<readonly string[]> {
  const hidden: string[] = [];
  for (let stop = 0; stop < 45; stop++) {
    await page.keyboard.press('Tab');
    const name = await page.evaluate(() => {
      const focused = document.activeElement!;
      const { left, right, top, bottom } = focused.getBoundingClientRect();
      const seen = document.elementFromPoint(
        (left + right) / 2,
        (Math.max(0, top) + Math.min(innerHeight, bottom)) / 2,
      );
      // The strip's slider lets the pointer through to its siblings.
      return (focused.closest('[data-part=rounds]') ?? focused).contains(seen) || focused === document.body
        ? null
        : focused.outerHTML.slice(0, 120);
    });
    if (name !== null) hidden.push(name);
  }
  return hidden;
}

async function expectAccessible(lab: Lab, state: string): Promise<void> {
  await lab.settles();
  expect.soft(await wcagFindings(lab), state).toEqual([]);
  expect(await sideways(lab), state).toBe(0);
}

for (const [zoom, viewport] of Object.entries(ZOOMED))
  test.describe(`at ${zoom}`, () => {
    test.use({ viewport });

    test('a question, its options and the picture can be reached, and the focus is never hidden', async ({
      lab,
      page,
    }) => {
      await lab.open('#lesson=coordinator-crash');
      await expect(lab.sentence).toBeInViewport();
      while ((await lab.lesson.getAttribute('data-step')) !== 'question') await lab.goOn();
      await expect(page.locator('[data-line=question]')).toBeInViewport({ ratio: 1 });
      await expectAccessible(lab, 'question');
      await lab.sentence.hover();
      await page.mouse.wheel(0, 400);
      await expect(lab.picture).toBeInViewport();
      await expect(lab.next).toBeInViewport({ ratio: 1 });
      expect(await obscured(lab)).toEqual([]);
      await lab.faults.getByRole('button', { name: 'Partition' }).click();
      await expect(lab.cluster).toBeInViewport({ ratio: 0.75 });
    });

    for (const story of [...STORIES, 'raft/figure-7'])
      test(`axe finds nothing in ${story}, its card and its drawers`, async ({ lab }) => {
        if (story !== 'raft/figure-7') skipUnlessSampled();
        test.slow();
        await lab.open(`#/${story}`);
        await lab.settles();
        for (const state of ['round 3', 'conclusion', 'card']) {
          await STATES[state]!(lab);
          await expectAccessible(lab, state);
        }
        await lab.press('Escape');
        for (const tab of ['State', 'Checks', 'Timeline'] as const) {
          await lab.openTab(tab);
          await expectAccessible(lab, tab);
        }
      });
  });

test('long text scrolls behind a fade, and the next round starts at its top', async ({ lab, page }) => {
  await page.setViewportSize(ZOOMED['200%']);
  await lab.open('#/raft/figure-7');
  await lab.steps();
  await why(lab).click();
  const pane = page.locator('[data-part=pane]');
  await expect(pane).toHaveAttribute('data-more');
  await pane.evaluate((element) => element.scrollTo(0, element.scrollHeight));
  await expect(pane).not.toHaveAttribute('data-more');
  await lab.goOn();
  await expect(pane).toHaveJSProperty('scrollTop', 0);
});

test('one lasting live region announces rounds, Why?, answers, Show me and the conclusion', async ({ lab, page }) => {
  await lab.open(RAFT);
  await lab.settles();
  await expect(lab.node('n3')).toHaveAccessibleDescription(/times out in \d+ ms/);
  // A handle, unlike a locator, would not follow an element that replaced this one.
  const region = (await page.locator('[data-part=announcer][aria-live=polite]').elementHandle())!;
  const announces = (text: string) => expect.poll(() => region.textContent()).toContain(text.trim());
  await STATES['round 3']!(lab);
  await announces(await lab.sentence.innerText());
  await why(lab).click();
  await announces(await page.getByRole('note', { name: 'Why?' }).locator('p').first().innerText());
  await lab.picture.locator('[data-subject]').first().click();
  await announces('Yes.');
  await page.getByRole('button', { name: 'Show me' }).first().click();
  await expect(page.locator('[data-part=question]')).toBeVisible();
  await announces('Next round');
  await page.locator('[data-part=question] button').click();
  await expect(page.getByRole('dialog')).toBeFocused();
  await lab.press('Escape');
  await finish(lab);
  await announces(await lab.sentence.innerText());
});

test('the short legend lists only the marks that are in the picture', async ({ lab }) => {
  await lab.open(RAFT);
  await lab.settles();
  await expect(lab.picture).not.toContainText('committed');
  await finish(lab);
  await expect(lab.picture).toContainText('committed');
  await expect(lab.picture).not.toContainText('cannot be lost');
});
