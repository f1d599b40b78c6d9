// Tests the end of a story: its conclusion, an experiment and the next story.
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** The key does nothing at the conclusion, whereas a click would wait for the disabled button. */
async function conclude(lab: Lab): Promise<void> {
  while (await lab.canGoOn()) await lab.press('ArrowRight');
}

async function reload(lab: Lab): Promise<void> {
  const seq = await lab.seq();
  await expect(lab.page).toHaveURL(new RegExp(`&t=${seq}\\b`));
  await lab.page.reload();
  await lab.rests(seq);
}

test('a story ends with a conclusion, and one click starts an experiment or the next story', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/raft/election-and-write');
  await expect(lab.sentence).toHaveText('An election and a write');
  await conclude(lab);
  await expect(lab.narration).toContainText('x = 1 is committed, and c1 knows it.');
  expect(await findingsLightAndDark(lab, '[data-kind=ending]')).toEqual([]);
  await lab.narration.getByRole('button', { name: 'Isolate n3' }).click();
  await expect(lab.next).toBeEnabled();
  await expect(lab.next).toBeFocused();
  await lab.press('ArrowRight');
  await expect(lab.narration.locator('[data-line=asked]')).toBeVisible();
  await conclude(lab);
  await expect(lab.sentence).toContainText('n3 still acts as a leader');
  await lab.narration.getByRole('button', { name: 'Next story' }).click();
  await expect.poll(() => page.evaluate(() => window.lab.store.getState().scenarioId)).toBe('new-leader');
});

test('the answer to a suggested question survives a reload', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/two-phase/all-or-nothing');
  await expect(lab.next).toBeEnabled();
  await conclude(lab);
  await lab.narration.getByRole('button', { name: 'Go back and crash n1' }).click();
  await expect(lab.next).toBeEnabled();
  await expect(lab.narration).toContainText('Can the others decide?');
  await reload(lab);
  await expect(lab.narration.locator('[data-line=asked]')).toHaveText('Can the others decide?');
  await conclude(lab);
  const answer = 'No. n2, n3 and n4 are blocked: they voted yes, and n1 crashed before it decided.';
  await expect(lab.sentence).toHaveText(answer);
  await expect(page).toHaveURL(/conclusion/);
  await reload(lab);
  await expect(lab.sentence).toHaveText(answer);
  await expect(lab.narration).toContainText('Can the others decide?');
});

test('a crashed coordinator’s decision can be lost, which blocks the participants', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/two-phase/all-or-nothing');
  await expect(lab.next).toBeEnabled();
  for (let round = 0; round < 5; round++) await lab.press('ArrowRight');
  await expect(lab.narration).toContainText('Commit (phase 2)');
  await page.evaluate(() => window.lab.choose({ type: 'crash', node: 'n1' }));
  await lab.narration.getByRole('button', { name: 'Lose the messages' }).click();
  await expect(lab.sentence).toContainText('are lost.');
  await expect(lab.next).toBeFocused();
  await conclude(lab);
  await expect(lab.sentence).toContainText('n2, n3 and n4 are blocked');
});

/** The leader commits x = 1 without n1 and crashes, and n1 times out first. */
const SURVIVED_CRASH =
  '#s=7._88bpk2RT2_bMAzFv4rBXrlBih1v9aFAgbanHFrsz8XIQVXoWqgjeZScNBj23UfZSVD4YPCnp6dHsgU2XQIsUeO60mqNrS5xpVHJl3iiLf4FGsgmF_xPt6cwJWgqpRB6MpxeyUit11KPTL9DImg6M0RCiImdTc8Xms0QbE_2_WUKPO2vQiazi9DM_y_O7-gDELowDOFIvBzsHEsEwQOZSA_suvzqV41gfBTVfZeIoZEU0Zsx9iE9HohP0NQVwqtJthd5jXAU-3Bc8M7F941J5K3otLoEfoonby9xI8UojW_c3qXF4SDNzKGWMOyv1VkbP_WV-HROVqo8sjd3oF_jGdVqZhyShPhBfJidlnePxqWnwBuZSJZm-A_bLbZtPd-hPxPFVFh9N8ySYpxS8VFo2Mq-RNmuFNar3CSHsfDlndc330DuV1iqT3R1o1XGed9g2cRe8BV0MvXC6-Ky_-xe3SKUtjPr75UI_wM&t=49&open=conclusion';

test('“Without this rule” does not replace a button that was on screen', async ({ lab, page }) => {
  await page.addInitScript(() => {
    new MutationObserver(() => {
      const second = document.querySelectorAll('[data-experiment]')[1];
      if (second?.checkVisibility({ visibilityProperty: true })) sessionStorage.setItem('second', second.textContent);
    }).observe(document, { subtree: true, childList: true, attributes: true });
  });
  await lab.open(SURVIVED_CRASH);
  await expect(lab.narration.getByRole('button', { name: 'Without this rule' })).toBeVisible();
  expect(await page.evaluate(() => sessionStorage.getItem('second'))).toBeNull();
});

test('a survived fault links to its turning point, and offers the run without the rule', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.open(SURVIVED_CRASH);
  const line = lab.narration.locator('[data-line=turning-point]');
  await expect(line).toContainText('n2 refuses to vote for n1');
  await expect(page.locator('[data-part=picture] [aria-rowindex="4"]')).toBeInViewport({ ratio: 0.99 });
  await line.getByRole('button', { name: /^Round/ }).click();
  await expect(lab.sentence).toContainText('n2 refuses to vote for n1');
  await conclude(lab);
  await lab.narration.getByRole('button', { name: 'Without this rule' }).click();
  await expect(lab.sentence).toContainText('The committed write x = 1 was lost');
  await expect(line).toHaveCount(0);
  await expect(page).toHaveURL(/conclusion/);
  await reload(lab);
  await expect(lab.sentence).toContainText('The committed write x = 1 was lost');
  await page.getByRole('button', { name: 'Switch on' }).click();
  await expect(line).toContainText('n2 refuses to vote for n1');
});

test('the Timeline leaves room for the turning point in a low window', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.open(`${SURVIVED_CRASH}.timeline`);
  await expect(lab.timeline).toBeVisible();
  await expect(lab.narration.locator('[data-line=turning-point]')).toBeInViewport({ ratio: 0.99 });
});

test('a harmless run without a rule says so, and offers a run that needs it', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.openRun({ off: ['vote-once'], plan: '', length: 80, open: 'conclusion' });
  await expect(lab.narration).toContainText('“One vote per term” is off. This run has no violation');
  await lab.narration.getByRole('button', { name: 'Watch it fail' }).click();
  await expect(lab.guide).toContainText('The rule “One vote per term” is off.');
  await lab.faults.getByRole('button', { name: 'Undo' }).click();
  await expect(lab.narration).toContainText('This run has no violation');
});

test('an unchanged scenario concludes with its point, and then its final state', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/ring/smart-client');
  await expect(lab.next).toBeEnabled();
  await conclude(lab);
  await expect(lab.sentence).toContainText('none has to be forwarded');
  await expect(lab.narration).toContainText('z = 2 is on all 3 replicas');
});

/** The plan crashes n1, writes c1.1 = c1.2 and restarts n1. */
const OWN_PLAN =
  '#s=8.2o-tKFVRy07DMBD8lWjPS5WkD1AOSEjQUw8gHpcoh62zIVZTu6w3DRXi35GTFoQs2bvjmfGsXIJQo4BzzPAayxvMU4xLpecKv4A7Nmq9e7F79r1CkS1ThJZJdMukUMT2IPzmlaGIKoSgYo0-_gdNy2b31Hvp9xdImOoAxXheWVfzJyA0vuv8wDJd1FbYKCB0TIHvxTYxwixDIBcGlrtGWaBIEYKjQ2i9PhxZTlCsFghbUtNCka0QButqP0xwbcNuQ8rOnKBYXuKuw8mZ3wk4BOvdxu6tTgZHr1OmKYu43-7MDX9TqZzOueZpivBuj_x6OCPLNELilZSfWY6jzSQcyOray4apjsyGusDfWFZYlilCY4UTN08uHwIVlqO9EQpt4rIIZKM5f_QcNDHZrZsnhz5WsyxueeTkEycoiY6yCr_GZ_LFEmG1XeRMKUH1Aw&t=245&open=conclusion';

test('the faults of a typed plan have a turning point, and its values are unchanged', async ({ lab }) => {
  await lab.open(OWN_PLAN);
  await lab.narration.getByRole('button', { name: 'Why?' }).click(); // The facts leave no line free.
  await expect(lab.narration.locator('[data-line=turning-point]')).toContainText(
    'n1 stores entry 3 (c1.1 = c1.2) from n3.',
  );
  await expect(lab.narration).toContainText('c1.1 = c1.2 is committed');
});

test('on a slow network, a timeout gives its cause, and the conclusion offers to end the fault', async ({
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/two-phase/all-or-nothing');
  await expect(lab.next).toBeEnabled();
  await lab.press('ArrowRight', 'ArrowRight', 'ArrowRight');
  await expect(lab.sentence).toContainText('whether they can commit');
  await page.evaluate(() => window.lab.choose({ type: 'latency', latency: [1000, 1000] }));
  await lab.press('ArrowRight', 'ArrowRight', 'ArrowRight');
  await expect(lab.sentence).toContainText('n1 gets no vote');
  const cause = '3 VOTE messages from n2, n3 and n4 to n1 are still in flight.';
  await expect(lab.narration.locator('[data-line=network]')).toHaveText(cause);
  await conclude(lab);
  await expect(lab.narration).toContainText('A fault remains: messages take 1000 ms.');
  await lab.narration.getByRole('button', { name: 'Restore the network' }).click();
  await expect(lab.sentence).toHaveText('Messages now take 10 ms.');
});

test('continuous Play reaches the conclusion, and a reload returns to it', async ({ lab, page }) => {
  skipUnlessSampled();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/raft/election-and-write');
  await conclude(lab);
  await lab.controls.getByRole('button', { name: 'Speed: 1×' }).click();
  await page.getByRole('menuitemradio', { name: 'Continuous' }).click();
  await lab.play();
  await lab.narration.getByRole('button', { name: 'Isolate n3' }).click();
  await expect(lab.sentence).toContainText('n3 still acts as a leader', { timeout: 30_000 });
  await expect(lab.root).toHaveAttribute('data-status', 'playing');
  await expect(page).toHaveURL(/conclusion/);
  await page.reload();
  await expect(lab.sentence).toContainText('n3 still acts as a leader');
});

test('Play keeps describing the run while the code of its conclusion downloads', async ({ lab, page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/Conclusion-*.js', (route) => released.then(() => route.continue()));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('#/raft/election-and-write');
  await lab.controls.getByRole('button', { name: 'Speed: 1×' }).click();
  await page.getByRole('menuitemradio', { name: 'Continuous' }).click();
  await lab.play();
  await expect(page).toHaveURL(/conclusion/, { timeout: 45_000 });
  await expect(lab.sentence).toContainText('n3 leads');
  await expect(lab.narration).toHaveAttribute('data-kind', 'present');
  release();
  await expect(lab.narration).toHaveAttribute('data-kind', 'ending');
});
