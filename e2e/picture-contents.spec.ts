/** What a saved picture shows by default, compared with the screen. */
import { execFileSync, spawnSync } from 'node:child_process';
import { sample } from '#testing/vitest/sample.ts';
import { expect, linkTo, test, type Lab } from './lab.ts';
import { countDifferences, openDialog, readTexts, saved, saveSvg, stageHeightIn } from './picture-dialog.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ viewport: { width: 1440, height: 900 } });

async function openStory(lab: Lab, story: string, rounds: number): Promise<void> {
  await lab.open(`#/${story}`);
  await lab.settles();
  for (let round = 0; round < rounds; round++) await lab.goOn();
}

/** Gives the stage on screen the size of a picture's stage. */
async function photographStage(lab: Lab, heightPx: number): Promise<Buffer> {
  const stage = lab.cluster.locator('svg[role=toolbar]');
  await stage.evaluate((svg, height) => {
    const frame = svg.closest<HTMLElement>('[data-facts]')!;
    frame.style.cssText =
      'position:fixed;inset:0;margin:0;padding:0;border:0;width:960px;background:var(--surface-sunken)';
    frame.style.height = `${height}px`;
    frame.querySelector<HTMLElement>('[data-part=hints]')!.style.display = 'none';
    frame.popover = 'manual';
    frame.showPopover();
  }, heightPx);
  await expect(stage).toHaveAttribute('width', '960');
  return stage.screenshot({ animations: 'disabled' });
}

const STORIES = [
  ['raft/election-and-write', 3],
  ['paxos/choosing-a-value', 3],
  ['zab/epoch-and-write', 4],
  ['two-phase/all-or-nothing', 4],
  ['ring/clockwise-write', 2],
] as const;

for (const [story, rounds] of sample('default pictures', STORIES, { oneIn: 20 }))
  test(`the default picture of ${story} matches the screen`, async ({ lab, page }) => {
    await openStory(lab, story, rounds);
    const sentence = await lab.sentence.innerText();
    const [, ms] = /Round \d+ · (\d+)\sms/.exec(await lab.narration.innerText())!;
    const dialog = await openDialog(lab);
    await expect(dialog).toContainText('There is no QR code');
    const svg = await saveSvg(dialog);
    const { words } = await readTexts(page, svg);
    expect(words).toContain(sentence);
    expect(words).toContain(` · ${(Number(ms) / 1_000).toFixed(3)} s`);
    expect(words.includes('Filled entries are committed.')).toBe(/^(raft|zab)/.test(story));
    expect(/n1: voted tea|n3: \d+ keys · x = 1/.test(words), words).toBe(/^(paxos|ring)/.test(story));
    expect(svg).not.toMatch(/127\.0\.0\.1|Scan the code|pathLength|dominant-baseline="central/);
    await dialog.getByLabel('Content').selectOption('timeline');
    expect((await readTexts(page, await saveSvg(dialog))).overlaps).toEqual([]);
    await lab.press('Escape');
    await expect.poll(async () => countDifferences(page, svg, await photographStage(lab, stageHeightIn(svg)))).toBe(0);
  });

test('librsvg draws the ring as the browser does', async ({ lab, page }) => {
  skipUnlessSampled();
  test.skip(spawnSync('rsvg-convert', ['--version']).status !== 0, 'There is no rsvg-convert. Install librsvg2-bin.');
  await openStory(lab, 'ring/clockwise-write', 2);
  // librsvg does not load embedded typefaces.
  const svg = (await saveSvg(await openDialog(lab))).replace(/font-family="[^"]*"/g, 'font-family="DejaVu Sans"');
  const png = execFileSync('rsvg-convert', { input: svg });
  expect(await countDifferences(page, svg, png)).toBe(0);
  for (const lost of [/ stroke-opacity="[^"]*"/g, / dy="[^"]*"/g])
    expect(await countDifferences(page, svg.replace(lost, ''), png), `without ${lost}`).toBeGreaterThan(20);
});

test('a transaction is legible to scale, and its diagram concludes only when the screen does', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openStory(lab, 'two-phase/all-or-nothing', 6);
  const dialog = await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('timeline');
  await expect(dialog.getByLabel('From (ms)')).toHaveValue('100');
  expect((await readTexts(page, await saveSvg(dialog))).words).toMatch(/prepare.*vote yes.*commit/);
  await dialog.getByLabel('Format').selectOption('gif');
  await dialog.getByLabel('Content').selectOption('diagram');
  await expect(dialog.getByLabel('To round')).toHaveValue('6');
  const png = await saved(page, () => dialog.getByRole('button', { name: 'Save' }).click());
  expect(png.toString('latin1', 1, 4)).toBe('PNG');
  await expect(dialog.getByRole('status')).toContainText('two-phase-rounds-1-6.png');
  const early = await readTexts(page, await saveSvg(dialog));
  expect(early.words).toMatch(/^Two-phase commit · A transaction commits on three servers/);
  await lab.press('Escape');

  while ((await lab.narration.getAttribute('data-kind')) !== 'ending') await lab.goOn();
  const conclusion = await lab.sentence.innerText();
  expect(early.words).not.toContain(conclusion);
  await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('diagram');
  await dialog.getByLabel('Title').fill('<b>Week 1 & 2</b>');
  const svg = await saveSvg(dialog);
  expect((await readTexts(page, svg)).words).toContain(`<b>Week 1 & 2</b> ${conclusion}`);
  expect(svg).toContain('data:font/woff2');
  expect(svg).not.toMatch(/var\(|oklab/);
});

test('the pictures of an experiment make sense without its question, and include its fault', async ({ lab, page }) => {
  skipUnlessSampled();
  const conclude = async (): Promise<void> => {
    while ((await lab.narration.getAttribute('data-kind')) !== 'ending') await lab.goOn();
  };
  // This steps through two whole runs, and checks nothing about their animation.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1366, height: 650 });
  await openStory(lab, 'raft/election-and-write', 0);
  await conclude();
  await page.getByRole('button', { name: 'Go back and crash n3 mid-write' }).click();
  await expect(lab.sentence).toContainText('n3 has crashed');
  await conclude();
  await expect(lab.sentence).toHaveText(/^(Yes|No)\./);
  await lab.drawerButton('Timeline').click();
  await expect(page.locator('h2 + * > [data-line=question]')).toBeInViewport({ ratio: 1 });
  await expect(lab.sentence).toBeInViewport({ ratio: 1 });

  const dialog = await openDialog(lab);
  await expect(dialog.getByLabel('Caption')).toHaveValue(/^(?!Yes\.|No\.)\w/);
  await dialog.getByLabel('Format').selectOption('gif');
  expect(Number(await dialog.getByLabel('From (ms)').inputValue())).toBeLessThan(630);
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeInViewport({ ratio: 1 });
  await dialog.getByLabel('Content').selectOption('diagram');
  await expect(dialog.getByLabel('Title')).toHaveValue('Raft');
  const { words } = await readTexts(page, await saveSvg(dialog));
  expect(words).toContain('Crash');
  expect(words).not.toMatch(/\b(Yes|No)\./);
});

test('a range of rounds that cannot be drawn says how to choose one', async ({ lab }) => {
  skipUnlessSampled();
  await lab.openRun({ plan: '200ms request c1 workload 20ms', length: 700, open: 'none' });
  const dialog = await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('diagram');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeEnabled();
  for (const first of ['', '0', '1.5', '9999', '1']) {
    await dialog.getByLabel('From round').fill(first);
    await expect(dialog.getByRole('alert')).toContainText(first === '1' ? 'such as 1 to 60' : 'whole numbers from 1');
    await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  }
});

test('the diagram of a comparison has both runs, each with its own range', async ({ lab, page }) => {
  skipUnlessSampled();
  const [a, b] = [await linkTo({ length: 60, plan: '' }), await linkTo({ length: 60, plan: '2s crash n2' })];
  await lab.open(`${a}${b.replace('#s=', '&b=').replace('&t=', '&bt=')}&open=none`);
  await expect(lab.narration.locator('[data-letter=B]')).toContainText('Round');
  const dialog = await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('diagram');
  await dialog.getByLabel('B: From round').fill('2');
  expect((await readTexts(page, await saveSvg(dialog))).words).toMatch(/^A · Raft.*RequestVote.*B · Raft.*Rounds 2–/);
});

test('at a lesson’s question, a picture says no more than the screen', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open('#lesson=minority-entry');
  await lab.settles();
  while ((await lab.root.getAttribute('data-question')) === null) await lab.goOn();
  const [sentence, title] = [await lab.sentence.innerText(), await lab.picker.innerText()];
  const dialog = await openDialog(lab);
  await expect(dialog.getByLabel('Caption')).toHaveValue(sentence);
  await dialog.getByLabel('Caption').fill('');
  expect((await readTexts(page, await saveSvg(dialog))).words).not.toMatch(/majority|cannot be lost/);
  await lab.press('Escape');
  await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('diagram');
  await expect(dialog.getByLabel('Title')).toHaveValue(`Raft · ${title}`);
});

test('the drawer saves the view that it shows', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStory(lab, 'paxos/choosing-a-value', 1);
  await lab.drawerButton('Timeline').click();
  const content = page.getByRole('dialog').getByLabel('Content');
  await page.getByRole('button', { name: 'Save figure' }).click();
  await expect(content).toHaveValue('diagram');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByText('By time', { exact: true }).click();
  await page.getByRole('button', { name: 'Save figure' }).click();
  await expect(content).toHaveValue('timeline');
});
