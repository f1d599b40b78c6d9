// Tests the Code drawer of the core subjects.
import type { Page } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import raft from '#protocols/raft/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const VOTE_EVENT = 38;

const drawerOf = (page: Page) => page.getByRole('region', { name: 'Code' });

/** Opens a run at the event in which n2 votes for n1. */
async function openVote(lab: Lab, drawer: string): Promise<void> {
  const { scenario } = raft.scenarios.find(({ id }) => id === 'new-leader')!;
  const trace = { version: 1 as const, scenario, script: [], length: VOTE_EVENT };
  const { fragment } = await encodeLink(raft, { trace, position: VOTE_EVENT, checksum: null });
  await lab.open(`#${fragment}&open=${drawer}`);
  await expect(lab.sentence).toContainText('n2 votes for n1');
}

test('the code opens from Why? and survives a reload', async ({ lab, page }) => {
  const code = drawerOf(page);
  await openVote(lab, 'none');
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('button', { name: 'Show the code' }).click();
  await expect(code).toContainText('n2 handles RequestVote from n1');
  await expect(page).toHaveURL(/open=source/);
  await page.reload();
  await expect(code.locator('[data-lit]', { hasText: 'votedFor' }).locator('var').first()).toHaveText('null');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(code).not.toContainText('ruleOn');
});

test('by keyboard: a rule is switched off on its line, and stays visible', async ({ lab, page }) => {
  const code = drawerOf(page);
  await openVote(lab, 'source');
  await code.locator('[data-lit]', { hasText: 'votedFor' }).getByRole('button').press('Enter');
  await page.getByRole('menuitem', { name: /Try without this rule/ }).press('Enter');
  await expect(code.locator('[data-off]')).toContainText("ruleOn(env, 'vote-once')");
  expect(await findingsLightAndDark(lab, 'section[aria-label=Code]')).toEqual([]);
});

test('by keyboard: a call, its file and a rule’s stored run open, and each leads back', async ({ lab, page }) => {
  skipUnlessSampled();
  const code = drawerOf(page);
  const button = (name: string) => code.getByRole('button', { name, exact: true });
  const callee = code.getByRole('group', { name: 'syncToDisk' });
  await openVote(lab, 'source');
  await button('syncToDisk').press('Enter');
  await button('forceUpTo').press('Enter');
  await expect(callee).toContainText(/^Ran in this step.*Did not run in this step/);
  await button('forceUpTo').press('Enter');
  await button('server-turn.ts').press('Enter');
  await code.getByRole('combobox', { name: 'File' }).selectOption('state.ts');
  await expect(button('Next: log.ts')).toBeVisible();
  await expect(code.getByRole('link', { name: /editable example/ })).toHaveAttribute('href', '#/examples/raft');
  await button('Back to the round').press('Enter');
  await expect(button('server-turn.ts')).toBeFocused();
  await lab.press('Enter');
  await expect(button('Back to the round')).toBeVisible();
  // A screen reader takes the focus away while it reads the file.
  await page.locator(':focus').blur();
  await lab.press('Escape');
  await expect(button('server-turn.ts')).toBeFocused();
  await button('syncToDisk').press('Enter');
  await expect(callee).toHaveCount(0);

  await button('Rule on: One vote per term.').press('Enter');
  await page.getByRole('menuitem', { name: /run that fails/ }).press('Enter');
  await expect(code.locator('[data-off]')).toContainText("'vote-once'");
  await button('Back to your run').press('Enter');
  await expect(lab.root).toHaveAttribute('data-seq', String(VOTE_EVENT));
  await expect(code.locator('[data-off]')).toHaveCount(0);
});

test('values and skipped code can be told apart by ear and with forced colours', async ({ lab, page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openVote(lab, 'source');
  const line = drawerOf(page).locator('[data-lit]', { hasText: 'old-term' });
  expect(await line.ariaSnapshot()).toMatch(/term \(is 2\) < .*\(skipped:\) turn.note.*Result: false/s);
  const skipped = line.locator('[data-token=skipped]');
  await expect(skipped).toHaveCSS('font-style', 'italic');
  await expect(skipped).not.toHaveCSS('color', await line.evaluate((element) => getComputedStyle(element).color));
});

test('the code opens from the Timeline, follows its events and closes for another subject', async ({ lab, page }) => {
  const code = drawerOf(page);
  await openVote(lab, 'timeline');
  await page.getByRole('button', { name: 'Show the code' }).click();
  await expect(code).toContainText('n2 handles RequestVote from n1');
  await lab.press('.');
  await expect(code).toContainText('No server ran any code');
  await lab.press('.');
  await expect(code).toContainText('n1 handles RequestVoteResponse from n2');
  await page.evaluate(() => (location.hash = '#/three-phase/three-phases'));
  await expect(lab.drawerButton('Code')).toHaveCount(0);
  await expect(code).toHaveCount(0);
});

test('a lesson without explanations shows no code', async ({ lab, page }) => {
  await lab.open('#lesson=election&hide=why');
  await lab.settles();
  await lab.drawerButton('Code').click();
  await expect(drawerOf(page)).toContainText('the code is hidden');
});

test('a challenge does not let the code switch its rules', async ({ lab, page }) => {
  await lab.open('#challenge=first-leader');
  await lab.settles();
  await lab.drawerButton('Code').click();
  await lab.command('fire n3 election');
  await expect(drawerOf(page)).toContainText('n3 handles its timer');
  await lab.goOn();
  await drawerOf(page)
    .getByRole('button', { name: /^Rule on/ })
    .first()
    .click();
  await expect(page.getByRole('menuitem').first()).toBeDisabled();
  await expect(page.getByRole('menuitem', { name: /run that fails/ })).toHaveCount(0);
});

test('the code waits while a question is open', async ({ lab, page }) => {
  await lab.open('#/raft/figure-8-broken');
  await lab.settles();
  await lab.drawerButton('Code').click();
  await expect(drawerOf(page)).toBeVisible();
  const skip = page.getByRole('button', { name: 'Skip question' });
  await lab.goOn();
  await expect(skip).toBeVisible();
  await expect(drawerOf(page)).toHaveCount(0);
  await skip.click();
  await expect(drawerOf(page)).toBeVisible();
});
