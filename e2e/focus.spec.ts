// Tests that keyboard users never lose the focus, and that the focus and the selection agree.
import { sample } from '#testing/vitest/sample.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const focused = (lab: Lab) => lab.page.locator(':focus');

/** Records each frame in which nothing has the focus. */
async function watchFocus({ page }: Lab): Promise<void> {
  await page.evaluate(() => {
    const look = async (): Promise<void> => {
      for (;;) {
        if (document.activeElement === document.body) document.documentElement.dataset['lost'] = 'true';
        await new Promise(requestAnimationFrame);
      }
    };
    void look();
  });
}

/** Steps through a guide, skipping each question and pressing the last button of each task. */
async function goThrough(lab: Lab): Promise<void> {
  const { guide } = lab;
  const showMe = guide.and(lab.page.locator('[data-task]')).locator('[data-actions] button').last();
  for (let attempts = 40; !(await guide.getByRole('heading', { name: 'Conclusion' }).isVisible()); attempts--) {
    expect(attempts, 'a guide ends').toBeGreaterThan(0);
    await expect(lab.next.or(guide.getByRole('button')).and(focused(lab))).toBeVisible();
    const before = await guide.innerText();
    if (await showMe.isVisible())
      while (!(await showMe.evaluate((it) => it === document.activeElement))) await lab.press('Shift+Tab');
    // A button ignores key presses just after it has taken over the focus, so retry.
    await expect(async () => {
      await lab.press('Enter');
      await expect(guide).not.toHaveText(before, { timeout: 1_000, useInnerText: true });
    }).toPass();
    await expect(lab.root).not.toHaveAttribute('data-status', 'playing');
  }
}

test.describe('by keyboard alone', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  const GUIDES = [
    ['Raft', 'raft/first-election', 'Each ring is a timer'],
    ['Two-phase commit', 'two-phase/one-transaction', 'updates x on n2'],
    ['ZAB', 'zab/one-write', 'look for a leader'],
  ] as const;

  for (const [protocol, scenario, sentence] of sample('guides by keyboard', GUIDES, { oneIn: 4 })) {
    test(`a guide of ${protocol} is read to its end, and the focus is never lost`, async ({ lab }) => {
      await lab.open(`#/${scenario}`);
      await expect(lab.guide).toContainText(sentence);
      await expect(lab.next).toBeFocused();
      await watchFocus(lab);
      await goThrough(lab);
      await lab.press('Tab');
      await expect(lab.root).not.toHaveAttribute('data-lost');
    });
  }

  test('at a task, Next keeps the focus and ignores further key presses', async ({ lab }) => {
    await lab.open('#/raft/first-election');
    await expect(lab.guide).toContainText('Each ring is a timer');
    for (const sentence of ['votes for itself', 'is a majority', 'A client asks', 'One copy is not safe', 'is safe.']) {
      await lab.press('Enter');
      await expect(lab.guide).toContainText(sentence);
    }
    await lab.press('Enter');
    await expect(lab.guide).toContainText('Crash the leader');
    const seq = await lab.seq();
    await lab.press('Enter', 'Enter');
    await expect(lab.next).toBeFocused();
    await expect(lab.next).toBeDisabled();
    await lab.rests(seq);
    await expect(lab.guide).toContainText('Crash the leader');
  });
});

/** The ring around a selected or focused server. It is the second circle, after the touch target. */
const ringOf = (lab: Lab, id: string) => lab.node(id).locator('> circle').nth(1);

/** Checks that the card, the highlight and the focus all refer to this server. */
async function means(lab: Lab, id: string): Promise<void> {
  await expect(lab.selected).toContainText(`Node ${id}`);
  await expect(lab.node(id)).toHaveAttribute('aria-pressed', 'true');
  await expect(lab.page.locator('svg [aria-pressed=true]')).toHaveCount(1);
  await expect(lab.page.locator('svg [aria-pressed=false]:focus')).toHaveCount(0);
}

test('the card, the highlight, the focus and the shortcuts refer to the same server, by key and by mouse', async ({
  lab,
}) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.press('2');
  await means(lab, 'n2');
  await expect(lab.node('n2')).toBeFocused();
  await lab.press('4');
  await means(lab, 'n4');
  await lab.press('p');
  await expect(lab.node('n4')).toHaveAccessibleName(/paused/);

  await lab.node('n5').focus();
  await lab.press('ArrowLeft', 'ArrowLeft');
  await means(lab, 'n3');
  await lab.press('p');
  await expect(lab.node('n3')).toHaveAccessibleName(/paused/);

  await lab.node('n1').locator('circle').first().click();
  await means(lab, 'n1');
  await lab.press('Escape'); // The card may cover the logs.
  await lab.page.getByRole('rowheader', { name: /^n2/ }).getByRole('button').click();
  await means(lab, 'n2');
  await lab.press('p');
  await expect(lab.node('n2')).toHaveAccessibleName(/paused/);
  await expect(lab.node('n1')).not.toHaveAccessibleName(/paused/);

  await lab.drag(lab.node('n5'), lab.node('n1'));
  await expect(lab.link('n1', 'n5')).toHaveAccessibleName(/cut/);
  await expect(lab.selected).toHaveCount(0);
  await expect(lab.node('n5')).toBeFocused();
  await expect(lab.page.locator('svg [aria-pressed=true]')).toHaveAccessibleName(/^n5, /);
});

test('Escape closes one layer at a time, and returns the focus to the server', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  await lab.node('n2').focus();
  await lab.press('Enter');
  await lab.selected.getByRole('button', { name: /^Pause/ }).focus();
  await lab.press('Shift+?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await lab.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await means(lab, 'n2');
  await expect(lab.selected.locator(':focus')).toHaveCount(1);
  await lab.press('Escape');
  await expect(lab.selected).toHaveCount(0);
  await expect(lab.node('n2')).toBeFocused();
  await lab.press('Enter');
  await lab.selected.getByRole('button', { name: 'Clear the selection' }).focus();
  await lab.press('Enter');
  await expect(lab.selected).toHaveCount(0);
  await expect(lab.node('n2')).toBeFocused();
  // Shortcuts would act on the server, so its focus ring is shown even after a click.
  await lab.node('n1').locator('circle').first().click();
  await lab.selected.getByRole('button', { name: 'Clear the selection' }).click();
  await expect(lab.node('n1')).toBeFocused();
  await expect(ringOf(lab, 'n1')).not.toHaveCSS('stroke', 'none');
  await expect(ringOf(lab, 'n2')).toHaveCSS('stroke', 'none');
  await lab.rests(150);
});

test('an action closes the card, and returns the focus to the server', async ({ lab }) => {
  await lab.openAt(150);
  await lab.node('n2').press('Enter');
  await lab.selected.getByRole('button', { name: /^Pause/ }).press('Enter');
  await lab.rests(151);
  await expect(lab.selected).toHaveCount(0);
  await expect(lab.node('n2')).toBeFocused();
});

test('closing a dialog restores the focus', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(150);
  for (const key of ['Shift+?', 'n', 'Control+k']) {
    await lab.press(key);
    await expect(page.locator('[role=dialog]:focus, [role=dialog] :focus')).toHaveCount(1);
    await lab.press('Escape');
    await expect(lab.next).toBeFocused();
  }
  await lab.node('n3').focus();
  await lab.press('Shift+?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await lab.press('Escape');
  await expect(lab.node('n3')).toBeFocused();
});

test('leaving the timeline’s filter restores the focus', async ({ lab, page }) => {
  await lab.openAt(150);
  const field = page.getByRole('textbox', { name: /^Find messages/ });
  await lab.press('/');
  await expect(field).toBeFocused();
  await lab.press('n', 'Escape');
  await expect(field).toHaveValue('');
  await expect(field).toBeFocused();
  await lab.press('Escape');
  await expect(lab.next).toBeFocused();
  await lab.node('n3').focus();
  await lab.press('/');
  await expect(field).toBeFocused();
  await lab.press('Escape');
  await expect(lab.node('n3')).toBeFocused();
});
