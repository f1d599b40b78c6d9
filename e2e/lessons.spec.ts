/**
 * Tests lessons by keyboard and by touch. With reduced motion each press jumps to the next stop, so nothing depends on
 * timing.
 */
import { COURSE } from '#app/learn/course/course.ts';
import { findings, findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const BAR = 'section[data-step]';
const NAMED = 'svg [data-named]';

async function goTo(lab: Lab, step: 'question' | 'task'): Promise<void> {
  for (let patience = 20; (await lab.lesson.getAttribute('data-step')) !== step; patience--) {
    expect(patience, `the lesson reaches its ${step}`).toBeGreaterThan(0);
    await lab.goOn();
  }
}

test('a lesson can be completed by keyboard alone, from the list to its explanation', async ({ lab, page }) => {
  const bar = page.getByRole('region', { name: 'Lesson', exact: true });
  const enter = async (name: string, then: string): Promise<void> => {
    await expect(page.getByRole('button', { name, exact: true })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(bar).toContainText(then);
  };
  await lab.prefer({ view: 'lab' });
  await lab.open('#learn');
  await page.getByRole('link', { name: 'Two votes to one' }).press('Enter');
  await expect(bar).toHaveAttribute('data-step', 'before');
  await expect(lab.next).toBeEnabled();
  await enter('Next round', 'n4 votes no');
  await expect(bar.getByRole('group', { name: 'What happens to the transaction?' })).toBeFocused();
  await expect(lab.why).toBeHidden();
  expect(await findings(lab, BAR)).toEqual([]);
  await expect(page.getByRole('combobox', { name: 'Scenario' }).getByText('Two votes to one')).toBeVisible();
  await lab.press('Shift+Tab');
  await expect(page.locator(NAMED)).toHaveCount(3);
  await lab.press('Tab');
  await expect(page.locator(NAMED)).toHaveCount(0);
  await lab.press('Tab', 'Enter');
  await expect(bar).toContainText('decides to abort');
  await enter('Next round', 'The correct answer');
  await enter('Next round', 'Switch off');
  await enter('Switch the rule off', 'Start');
  await enter('Next round', 'n4 votes no');
  await enter('Next round', 'has already aborted');
  await enter('Next round', 'A transaction needs all of its parts');
  await expect(bar.getByRole('heading', { name: 'The answer for the first run: It aborts everywhere' })).toBeFocused();
  expect(await findingsLightAndDark(lab, BAR)).toEqual([]);
  await lab.press('Tab');
  await enter('See when this is right: It commits on n2 and n3', 'This is the same run');
  await enter('Next round', 'n4 votes no');
  await enter('Next round', 'n1 decides to commit without a yes from n4');
  await enter('Next round', 'This violates atomicity');
});

test('the placement lesson can be completed, and its progress exported, reset and imported', async ({ lab, page }) => {
  skipUnlessSampled();
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await lab.open('#lesson=adding-a-node');
  await press('Ring 20%, mod N 80%');
  const ring = page.getByRole('region', { name: 'Consistent hashing' });
  await expect(ring.getByRole('list', { name: 'Keys' }).getByRole('listitem')).toHaveCount(20);
  await press('Add the node');
  await expect(ring).toContainText('4 of 20');
  await expect(page.getByRole('region', { name: 'Hash mod N' })).toContainText('16 of 20 keys move');
  await expect(page.getByRole('heading', { name: 'You were right' })).toBeVisible();
  await press('All lessons');
  await expect(page.getByText(`finished 1 of ${COURSE.length}`)).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), press('Export')]);
  await press('Forget');
  await press('Forget everything');
  await expect(page.getByText(`finished 0 of ${COURSE.length}`)).toBeVisible();
  await page
    .getByRole('region', { name: 'Your progress' })
    .locator('input')
    .setInputFiles(await download.path());
  await expect(page.getByText(`finished 1 of ${COURSE.length}`)).toBeVisible();
});

test('the short course survives a reload, and leads on to the challenges', async ({ lab, page }) => {
  await lab.open('#/learn');
  await page.getByRole('link', { name: 'Adding a node', exact: true }).click();
  await expect(page.getByText('Lesson 11 of 11')).toBeVisible();
  await expect(page).toHaveURL(/#lesson=adding-a-node$/);
  await page.reload();
  await expect(page.getByText('Lesson 11 of 11')).toBeVisible();
  await page.getByRole('button', { name: 'Ring 20%, mod N 80%' }).click();
  await page.getByRole('button', { name: 'Add the node' }).click();
  await page.getByRole('link', { name: 'Go on to the challenges' }).click();
  await expect(page.getByRole('link', { name: /Choose the first leader/ })).toBeVisible();
  await page.goBack();
  await page.getByRole('button', { name: 'Explore', exact: true }).click();
  await expect(page).toHaveURL(/#\/placement\?p=/);
});

test('the lesson on placement follows a presenter’s keys, and its link holds the answer', async ({ lab, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('?present#lesson=adding-a-node');
  await page.getByRole('button', { name: 'Ring 20%, mod N 80%' }).click();
  await page.keyboard.press('n');
  await expect(page.getByRole('button', { name: 'Add the node' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByText('When N went from 4 to 5')).toBeVisible();
  await page.getByRole('button', { name: 'Copy link' }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toMatch(/#lesson=adding-a-node\.answer-2\.task-1$/);
  await page.goto((await copied()).replace('?present', ''));
  await expect(page.getByRole('heading', { name: 'You were right' })).toBeVisible();
  await expect(page.getByText('When N went from 4 to 5')).toBeVisible();
});

test('“Why?” cannot give away the answer to a lesson’s question', async ({ lab, page }) => {
  await lab.open('#lesson=figure-8');
  await expect(page.getByRole('button', { name: 'Next round' })).toBeFocused();
  await goTo(lab, 'question');
  await expect(page.getByRole('button', { name: 'Why?' })).toHaveCount(0);
  await expect(lab.drawerButton('Checks')).toBeDisabled();
  await lab.press('Tab', 'Enter');
  await expect(lab.lesson).toHaveAttribute('data-step', 'run');
  await expect(page.getByRole('button', { name: 'Why?' })).toBeVisible();
});

test('a lesson’s task is done on the card of its server', async ({ lab, page }) => {
  await lab.open('#lesson=paused-leader');
  await expect(page.getByRole('button', { name: 'Next round' })).toBeFocused();
  await goTo(lab, 'task');
  await expect(lab.lesson).toContainText('Click n1, then choose Resume.');
  await lab.node('n1').locator('circle').first().click();
  await lab.selected.getByRole('button', { name: 'Resume' }).click();
  await expect(lab.lesson).toHaveAttribute('data-step', 'run');
  await expect(lab.node('n1')).not.toHaveAccessibleName(/paused/);
});

test.describe('in a short window', () => {
  test.use({ viewport: { width: 720, height: 450 } });

  test('“I know this” asks a part’s last question without the drawer, and Skip continues', async ({ lab, page }) => {
    skipUnlessSampled();
    const bar = page.locator(BAR);
    const heightOfStage = async () => (await lab.cluster.boundingBox())!.height;
    await lab.prefer({ view: 'lab' });
    await lab.open('#learn');
    await page.getByRole('button', { name: /^I know this.*“Raft”/ }).click();
    await expect(bar.getByRole('group', { name: 'What will c1 read from x afterwards?' })).toBeVisible();
    await expect(lab.timeline).toHaveCount(0);
    await expect(lab.cluster).toBeInViewport({ ratio: 1 });
    const height = await heightOfStage();
    await bar.getByRole('button', { name: 'Skip lesson' }).click();
    await expect(bar).toContainText('Lesson 12');
    await expect(lab.why).toBeVisible();
    await expect.poll(heightOfStage).toBe(height);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a server is chosen on the stage, and a teacher’s link hides the explanation', async ({ lab, page }) => {
    skipUnlessSampled();
    const bar = page.locator(BAR);
    const tap = async (name: string, then: string): Promise<void> => {
      await lab.controls.getByRole('button', { name, exact: true }).tap();
      await expect(bar).toContainText(then);
    };
    await lab.open('#lesson=election&hide=why');
    await expect(bar).toBeVisible();
    await lab.settles();
    await tap('Next round', 'Which server');
    await lab.node('n3').tap();
    await expect(bar).toContainText('expires first');
    await bar.getByText('expires first').tap();
    await expect(page.locator(NAMED)).toHaveAttribute('data-key', /n3$/);
    await tap('Next round', 'You were right');
    await expect(page.locator(NAMED)).toHaveCount(0);
    await tap('Next round', 'resets its timer');
    await tap('Next round', 'in your own words');
    await expect(bar).not.toContainText('No server is the leader in advance');
  });
});
