// Tests writing a handout, and reading it on a phone, in a presentation and embedded.
import type { Page } from '@playwright/test';
import { linkToHandout } from '#app/share/handout-link.ts';
import { DISARMED_TEXT, handoutFrom, HOSTILE_TEXT, TWO_RUNS } from '#testing/app/handouts.ts';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ viewport: { width: 1440, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

const bandOf = (page: Page) => page.getByRole('region', { name: 'Author’s remarks' });
const remarkOf = (page: Page) => bandOf(page).locator('p q');
const fieldOf = (page: Page) => page.getByRole('textbox', { name: 'Your remark' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const linkTo = async (form: object): Promise<string> => `#${(await linkToHandout(await handoutFrom(form))).fragment}`;

test('a story that the user has changed does not begin with its description', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  const description = page.locator('[data-line=hint]', { hasText: 'Three servers elect a leader' });
  await expect(description).toBeVisible();
  await lab.goOn();
  await page.evaluate(() => window.lab.choose({ type: 'crash', node: 'n1' }));
  await page.keyboard.press('Home');
  await expect(lab.sentence).toHaveText('The run begins.');
  await expect(description).toHaveCount(0);
});

test('an author writes about two runs, reloads, and reads the result', async ({ lab, page }) => {
  await lab.open('#/raft/election-and-write');
  await lab.fromMenu('menuitem', 'Add a remark');
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(fieldOf(page)).toBeFocused();
  await page.keyboard.type('First Raft.');
  await lab.goOn();
  await expect(fieldOf(page)).toHaveValue('');
  await expect(fieldOf(page)).toBeFocused();
  await page.evaluate(() => void (location.hash = '#/paxos/choosing-a-value'));
  await button(page, 'Add this as run 2').click();
  await expect(fieldOf(page)).toBeFocused();
  await page.keyboard.type('Then Paxos.');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('Then Paxos.');
  await bandOf(page).getByRole('button', { name: 'Title and remarks…' }).click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Two protocols');
  await button(page, 'Remove: Run 1 of 2: Raft').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('dialog').locator('q')).toHaveText(['First Raft.', 'Then Paxos.']);
  expect(await findings(lab, '[role=dialog]')).toEqual([]);
  await page.getByRole('group', { name: 'Add a run:' }).getByRole('button', { name: 'ZAB' }).click();
  await bandOf(page).getByRole('button', { name: 'Run 3 of 3: ZAB' }).click();
  await button(page, 'View as a reader').click();
  await expect(bandOf(page).locator('q')).toHaveText(['Two protocols', 'First Raft.']);
});

test('a text that is too long for a link is announced, and survives a reload', async ({ lab, page }) => {
  const text = Array.from({ length: 3_000 }, (_, index) => ((index * 2_654_435_761) % 2 ** 32).toString(36)).join(' ');
  await lab.open('#/raft/election-and-write');
  await lab.press('Shift+E');
  await fieldOf(page).fill(text);
  await expect(bandOf(page).getByRole('alert')).toContainText('too long for a link');
  await expect(button(page, 'Save as a web page')).toBeVisible();
  await page.reload();
  await expect(fieldOf(page)).toHaveValue(text);
});

test('an author adds a comparison and a key placement, and a reader goes through both', async ({ lab, page }) => {
  skipUnlessSampled();
  const second = { protocol: 'zab', servers: 3 };
  await lab.open(
    await linkTo({
      consensusLab: 16,
      protocol: 'raft',
      servers: 3,
      comparison: { b: second },
      remarks: ['start: Two.'],
    }),
  );
  await bandOf(page)
    .getByRole('button', { name: /^Raft and ZAB/ })
    .click();
  await button(page, 'Edit a copy').click();
  await page.evaluate(() => void (location.hash = '#/placement'));
  await button(page, 'Add this as run 2').click();
  await button(page, 'Add a server').click();
  await fieldOf(page).fill('Few keys move.');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('Few keys move.');
  await button(page, 'Undo').click();
  await expect(fieldOf(page)).toHaveValue('');
  await page.keyboard.press('Control+Shift+z');
  await expect(fieldOf(page)).toHaveValue('Few keys move.');
  await bandOf(page).getByRole('button', { name: 'Title and remarks…' }).click();
  await button(page, 'View as a reader').click();
  await expect(remarkOf(page)).toHaveText('Two.');
  await button(page, 'See how it ends').click();
  await bandOf(page).getByRole('button', { name: 'Next run' }).click();
  await button(page, 'Next remark').click();
  await expect(remarkOf(page)).toHaveText('Few keys move.');
  await expect(lab.titled('Key placement')).toBeVisible();
});

test('a remote control goes from remark to remark, and ends an experiment', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open(`?present${await linkTo(TWO_RUNS)}`);
  await expect(remarkOf(page)).toHaveText('Watch the leader.');
  await lab.press('PageDown');
  await expect(remarkOf(page)).toHaveText('It dies.');
  await page.evaluate(() => window.lab.choose({ type: 'partition', groups: [['n1'], ['n2', 'n3']] }));
  await expect(button(page, 'Back to the remarks')).toBeVisible();
  await lab.press('PageUp');
  await expect(remarkOf(page)).toHaveText('It dies.');
  await lab.press('PageDown');
  await expect(remarkOf(page)).toHaveText('Another server took over.');
  await lab.press('PageDown');
  await expect(remarkOf(page)).toHaveText('Now a commit.');
});

test('a presentation does not hide a violation that a remark denies', async ({ lab, page }) => {
  const plan = ['0ms partition n1,n2 | n3,n4'];
  const form = { ...TWO_RUNS, servers: 4, off: ['majority-quorum'], plan, remarks: ['end: All is well.'] };
  await lab.open(`?present${await linkTo(form)}`);
  await button(page, 'Next remark').click();
  await expect(page.locator('[data-part=round][data-kind=violation] p[data-result]').first()).toBeVisible();
});

test('a stranger’s text stays a quotation, also for a screen reader in an embedded lab', async ({ lab, page }) => {
  await lab.open(`?embed=1${await linkTo({ ...TWO_RUNS, title: '<b>שלום</b>', remarks: [`600ms: ${HOSTILE_TEXT}`] })}`);
  await expect(lab.picker.locator('q')).toHaveText('<b>שלום</b>');
  await expect(lab.picker.locator('q')).toHaveCSS('unicode-bidi', 'isolate');
  await button(page, 'Next remark').click();
  await expect(remarkOf(page)).toHaveJSProperty('textContent', DISARMED_TEXT);
  await expect(remarkOf(page)).toHaveCSS('unicode-bidi', 'isolate');
  await expect(page.locator('[data-part=announcer]')).toContainText(
    `The author says ${DISARMED_TEXT} End of the remark.`,
  );
  await expect(lab.sentence).toContainText('crashes');
  expect(await findings(lab, '[data-part=remarks]')).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a remark of three lines leaves the sentence and all five logs in view', async ({ lab, page }) => {
    const text = 'The leader has crashed, but the others do not know it yet. They find out only when a timer runs out.';
    await lab.open(await linkTo({ ...TWO_RUNS, servers: 5, remarks: [`600ms: ${text}`] }));
    await button(page, 'Next remark').tap();
    await expect(remarkOf(page)).toHaveText(text);
    await expect(lab.sentence).toBeInViewport({ ratio: 1 });
    await expect(lab.picture.getByRole('rowheader').nth(4)).toBeInViewport({ ratio: 0.9 });
  });
});

test('the overview opens the handout about splits at the chosen protocol, and Back returns', async ({ lab, page }) => {
  await lab.open('#/subjects?overview');
  await page.getByRole('link', { name: 'A transaction that needs both sides cannot commit' }).click();
  await expect(remarkOf(page)).toHaveText(/^Two-phase commit divides the data/);
  await expect(page).toHaveURL(/&r=/);
  await page.goBack();
  await expect(page).toHaveURL(/\?overview$/);
});
