// The home page, the pages of the subjects, and the pages under Learn and Tools.
import type { Locator } from '@playwright/test';
import { addressOfSubject } from '#app/tool-pages/load/load-address.ts';
import { COMMON_QUESTIONS } from '#app/site/subjects/questions.ts';
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { describeSubjects } from '#app/site/subjects/subjects.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { findings, findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const subjects = sample('subject pages', await describeSubjects(plugins), {
  oneIn: 8,
  groups: ({ family }) => [family],
});

const PAGES = [
  ...['', 'redlock', 'raft', 'key-placement', 'tools', 'tools/command-line', 'tools/safeguards/redlock', 'docs'],
  ...['learn', 'learn/challenges', 'learn/misconceptions', 'learn/teachers'],
];

/** Waits for the page itself, because the previous one may still be on screen. */
async function show({ page }: Lab, path: string): Promise<Locator> {
  const title = await page.title();
  await page.goto(`./#/${path}`);
  await expect(page).not.toHaveTitle(title);
  await expect(page.getByRole('main').locator('a, button, pre').last()).toBeAttached();
  return page.getByRole('main');
}

/** The number of frames until the picture changes, or null if it does not within `limit`. */
const framesUntilChange = (picture: Locator, limit: number): Promise<number | null> =>
  picture.evaluate(async (element, end) => {
    const before = element.innerHTML;
    for (let frame = 1; frame <= end; frame++) {
      await new Promise(requestAnimationFrame);
      if (element.innerHTML !== before) return frame;
    }
    return null;
  }, limit);

test.describe('with reduced motion', () => {
  test.use({ viewport: { width: 1440, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

  test('the five core subjects are on the first screen of the home page, one click from a story', async ({
    lab,
    page,
  }) => {
    skipUnlessSampled();
    await lab.open('#/');
    for (const [name, { title }] of Object.entries(coreSubjectStrings.en)) {
      const card = lab.home.getByRole('button', { name: title, exact: true });
      await expect(card).toBeInViewport({ ratio: 1 });
      await card.click();
      const plugin = await plugins.find((source) => source.name === name)!.load();
      await expect(lab.picker).toContainText(plugin.strings.en.scenarios[openingScenario(plugin).id]!.title);
      await expect(page).toHaveURL(/#s=/);
      await page.goBack();
    }
  });

  test('the addresses of the former Subjects page open the home page', async ({ lab, page }) => {
    await lab.open('#/subjects?family=systems');
    await expect(lab.home.getByRole('heading', { name: 'Whole systems' })).toBeInViewport();
    await expect(lab.site.getByRole('link', { name: 'Subjects' })).toHaveCount(0);
    await lab.goTo('Tools');
    await page.goto('./#home');
    await expect(lab.home).toBeVisible();
  });

  test('the short course numbers its own lessons', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#/learn');
    await page.getByRole('link', { name: /^Figure 8/ }).click();
    await expect(page.getByRole('heading', { name: /^Lesson 7 of 11 · Figure 8/ })).toBeVisible();
    await page.getByRole('button', { name: 'All lessons' }).click();
    await page.getByRole('link', { name: /^9 ?Figure 8/ }).click();
    await expect(page.getByRole('heading', { name: /^Lesson 9 · Figure 8/ })).toBeVisible();
  });

  test('the page of every subject is at most two clicks from the home page', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#/');
    for (const { name, family, strings } of subjects) {
      const { title } = strings.en;
      const path = family === 'locks' ? ['Lock services', title] : [title];
      for (const link of path)
        await page.getByRole('main').getByRole('link', { name: link, exact: true }).last().click();
      const main = lab.titled(strings.en.title);
      await expect(page).toHaveURL(new RegExp(`${addressOfSubject(name)}$`));
      await expect(main.getByRole('link', { name: 'Start', exact: true })).toBeVisible();
      for (const section of ['Guarantees', 'Limits', 'Sources'])
        await expect(main.getByRole('region', { name: section }).getByRole('link').first()).toBeVisible();
      // The still picture shows a message in flight, or the keys of the ring.
      await expect(main.getByRole('figure').locator('[data-hollow], [data-here]').first()).toBeAttached();
      await expect(main.getByRole('button', { name: 'Pause the picture' })).toHaveCount(0);
      await lab.site.getByRole('link', { name: 'Consensus Lab' }).click();
      await expect(lab.home).toBeVisible();
    }
    expect(
      await framesUntilChange(page.getByRole('figure'), 5).then(() => framesUntilChange(page.getByRole('figure'), 15)),
    ).toBeNull();
  });

  test('the home page links to every subject, except that the lock services share a link', async ({ lab }) => {
    await lab.open('#/');
    const all = await describeSubjects(plugins);
    const otherLocks = all.filter(({ family }) => family === 'locks').slice(1);
    const tools = ['history', 'trace', 'command-line', 'replication', 'locks'].map((tool) => `tools/${tool}`);
    const expected = [
      ...all.filter((subject) => !otherLocks.includes(subject)).map(({ name }) => addressOfSubject(name)),
      ...[...tools, 'store', 'own', 'learn/raft'].map((path) => `#/${path}`),
    ];
    const links = lab.home.getByRole('region', { name: 'All subjects' }).getByRole('link');
    await expect(links).toHaveCount(expected.length);
    const addresses = await links.evaluateAll((elements) => elements.map((link) => link.getAttribute('href')));
    expect(new Set(addresses)).toEqual(new Set(expected));
  });

  test('every tool is two clicks from the home page', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#/');
    const pages = ['Check a history', 'Open a log or trace', 'Command line and attach', 'Find violations', 'Rules'];
    for (const title of [...pages, 'Compare lock services']) {
      await lab.site.getByRole('button', { name: 'More' }).click();
      await page.getByRole('menuitem', { name: title }).click();
      await expect(lab.titled(title)).toBeVisible();
    }
    // The first of these has no run to work on yet.
    for (const [title, dialog] of [
      ['Compare with…', /^Compare/],
      ['Make an exercise', /exercise/i],
    ] as const) {
      await lab.goTo('Tools');
      await page.getByRole('button', { name: title, exact: true }).click();
      await expect(page.getByRole('dialog', { name: dialog })).toBeVisible();
      await lab.press('Escape');
      await expect(lab.picker).toBeVisible();
    }
  });

  test('each common question opens the run or the tool that answers it', async ({ lab, page }) => {
    skipUnlessSampled();
    await lab.open('#/');
    for (const { address } of sample('questions', COMMON_QUESTIONS.slice(0, 4), {
      oneIn: 4,
      name: (one) => one.address,
    })) {
      await page.getByRole('region', { name: 'Start with a question' }).locator(`a[href="${address}"]`).click();
      if (address.includes('placement'))
        await expect(page.getByRole('region', { name: 'Keys that change owner' })).toContainText('%');
      else {
        const opened = () =>
          page.evaluate(
            () => `#/${document.documentElement.dataset['protocol']}/${window.lab.store.getState().scenarioId}`,
          );
        await expect.poll(opened).toBe(address);
      }
      await page.goBack();
    }
  });

  test('axe finds nothing on the pages in light and dark', async ({ lab }) => {
    await lab.open('#/no-such-page');
    await expect(lab.titled('Page not found')).toBeVisible();
    for (const path of sample('accessible pages', PAGES, { oneIn: 6 })) {
      await show(lab, path);
      expect(await findingsLightAndDark(lab, 'body'), path).toEqual([]);
    }
    await lab.fromSettings('menuitemradio', 'Reduced');
    expect(await findingsLightAndDark(lab, '[role=menu]')).toEqual([]);
  });
});

test('a subject shows six scenarios, stories first, and Start opens the first', async ({ lab, page }) => {
  await lab.open('#/raft');
  const scenarios = page.getByRole('region', { name: 'Scenarios' });
  await expect(scenarios.getByRole('link')).toHaveCount(6);
  await expect(scenarios.getByRole('link').first()).toHaveText('An election and a write');
  await scenarios.getByRole('button', { name: /^All scenarios/ }).click();
  await expect(scenarios.getByRole('link')).toHaveCount((await plugins[0]!.load()).scenarios.length);
  await page.getByRole('link', { name: 'Start', exact: true }).click();
  await expect(lab.picker).toContainText('An election and a write');
  await expect(lab.next).toHaveText('Next round');
});

test('the menu of scenarios is short until All scenarios is chosen', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/raft/election-and-write');
  await lab.settles();
  const options = page.getByRole('option');
  const { length } = (await plugins[0]!.load()).scenarios.filter(({ unlisted }) => !unlisted);
  await lab.picker.click();
  await expect(options).toHaveCount(8);
  await options.last().click();
  await expect(options).toHaveCount(length + 2);
  await expect(lab.picker).toContainText('An election and a write');
  await page.keyboard.press('Escape');
  await expect(options).toHaveCount(0);

  await lab.picker.press('Enter');
  await expect(options).toHaveCount(8);
  await expect(options.nth(1)).toBeFocused();
  await page.keyboard.press('End');
  await expect(options.last()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(options).toHaveCount(length + 2);
  await page.keyboard.press('ArrowDown');
  await expect(options.nth(8)).toBeFocused();

  await options.filter({ hasText: 'Figure 7: seven different logs' }).click();
  await expect(lab.picker).toContainText('Figure 7');
  await expect(options).toHaveCount(0);
  await lab.picker.click();
  await expect(page.getByRole('option', { name: /^Figure 7: seven/, selected: true })).toBeInViewport();
});

test('the lock services share one entry in the menu of subjects', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(20);
  await page.getByRole('button', { name: /^More subjects/ }).click();
  await page.getByRole('menuitem', { name: 'Lock services', exact: true }).click();
  await page.getByRole('menuitemradio', { name: 'Redlock' }).click();
  await expect(lab.root).toHaveAttribute('data-protocol', 'redlock');
  await expect(page.getByRole('menu')).toHaveCount(0);
});

test('the live picture runs until it is paused or scrolled out of sight', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#/raft');
  const picture = page.getByRole('figure').getByRole('img');
  await expect(picture).toHaveAttribute('data-runs', 'true');
  const frames = await framesUntilChange(picture, 1_000);
  expect(frames).not.toBeNull();
  await page.getByRole('button', { name: 'Pause the picture' }).click();
  await expect(picture).toHaveAttribute('data-runs', 'false');
  expect(await framesUntilChange(picture, 5 * frames! + 20)).toBeNull();
  await page.getByRole('button', { name: 'Resume the picture' }).click();
  await expect(picture).toHaveAttribute('data-runs', 'true');
  await page.getByRole('region', { name: 'Sources' }).scrollIntoViewIfNeeded();
  await expect(picture).toHaveAttribute('data-runs', 'false');
});

test.describe('on a phone', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    contextOptions: { reducedMotion: 'reduce' },
  });

  test('the header has the logo, the core subjects, Copy link and one menu, and no page scrolls sideways', async ({
    lab,
    page,
  }) => {
    skipUnlessSampled();
    await lab.open('#/');
    await expect(lab.site.locator('a, button')).toHaveText([
      'Consensus Lab',
      'Raft',
      'Paxos',
      'ZAB',
      '2PC',
      'Ring',
      'Copy link',
      '',
    ]);
    expect(await findings(lab)).toEqual([]);
    await lab.site.getByRole('button', { name: 'Menu' }).tap();
    await expect(page.getByRole('menuitem', { name: 'Build a store' })).toBeInViewport();
    expect(await findings(lab, '[role=menu]')).toEqual([]);
    await page.getByRole('menuitem', { name: 'Docs' }).tap();
    await expect(lab.titled('Docs')).toBeVisible();
    for (const path of new Set([...PAGES, ...subjects.map(({ name }) => name)])) {
      const main = await show(lab, path);
      for (const part of [main, lab.site, page.locator('html')])
        expect(await part.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth), path).toBe(0);
    }
  });
});
