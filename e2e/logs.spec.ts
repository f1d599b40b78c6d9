// Tests that long logs fold, that folds open and close, and that a round shows what it removed.
import type { Locator } from '@playwright/test';
import { encodeLink } from '#app/share/codec.ts';
import { parsePlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import type { Run } from '#testing/app/run-links.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { openDialog, readTexts, saveSvg } from './picture-dialog.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 }, hasTouch: true });

/** The partition has just healed. n4 and n5 are far behind, and their entries 6 and 7 conflict with the leader's. */
const DIVERGED: Run = {
  clients: ['c1', 'c2'],
  seed: 7,
  config: { sessions: false, checkQuorum: false, strictPreVote: true, strictFsync: true, rotateServers: true },
  plan: `500ms request c1 traffic 120ms
    1000ms partition n1,n2,n3,c1 | n4,n5,c2
    1050ms request c2>n5 put x 99
    3s heal`,
  length: 826,
  open: 'none',
};
const FOLDED = ['Node', '1–5', '6', '7', '8–17', '18', '19'];

const headings = (lab: Lab): Locator => lab.picture.getByRole('columnheader');

test('a fold opens and closes by mouse, touch and keyboard, and keeps the focus', async ({ lab, page }) => {
  await lab.openRun(DIVERGED);
  const pile = lab.entry(/^n1, entries 8 to 17, term 2: 10 committed$/);
  for (const press of ['click', 'tap'] as const) {
    await expect(headings(lab)).toHaveText(FOLDED);
    await pile[press]();
    await expect(lab.entry(/^n1, entry 8,/)).toBeFocused();
    await expect(lab.entry(/^n1, entry 13,/)).toBeInViewport({ ratio: 0.9 });
    await expect(lab.entry(/^n1, entry 15,/)).not.toBeInViewport();
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.getByRole('button', { name: 'Fold', exact: true })[press]();
  }
  await pile.click();
  await lab.press('Escape');
  await expect(pile).toBeFocused();
  await lab.press('Enter', 'ArrowRight', 'ArrowRight', 'Escape');
  await expect(headings(lab)).toHaveText(['Node', '1–5', '6', '7–9', '10', '11–18', '19']);
  await lab.press('Enter');
  await expect(page.getByRole('dialog')).toContainText('Entry 10');
  await lab.press('Escape');
  await expect(lab.entry(/^n1, entry 10,/)).toBeFocused();
  await lab.press('ArrowRight');
  await expect(pile).toBeFocused();
  await lab.press('ArrowRight');
  await expect(lab.entry(/^n1, entry 18,/)).toBeFocused();
  await lab.rests(DIVERGED.length);
});

test('a repair shows what it overwrote for one round, and a saved picture folds too', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ ...DIVERGED, length: 846 });
  const overwritten = lab.picture.locator('[data-removal=repair]');
  await expect(overwritten).toHaveText([/was y = 5/, /was x = 99/, /was y = 5/, /was x = 99/]);
  expect(await findingsLightAndDark(lab, '[data-part=picture]')).toEqual([]);
  await lab.goOn();
  await expect(overwritten).toHaveCount(0);
  const dialog = await openDialog(lab);
  await dialog.getByLabel('Content').selectOption('stage');
  await dialog.getByLabel('Include the servers’ logs').check();
  expect((await readTexts(page, await saveSvg(dialog))).words).toMatch(/1–5 .* n4 5 entries/);
});

test('a Multi-Paxos row whose slots are out of view says where it ends', async ({ lab }) => {
  const { scenario } = presetOf(multiPaxos, 'steady-leader');
  const plan = [...scenario.plan, ...parsePlan('600ms crash n3\n600ms request c1 workload 20ms')].toSorted(
    (a, b) => a[0] - b[0],
  );
  const trace = { version: 1 as const, scenario: { ...scenario, plan }, script: [], length: 900 };
  const { fragment } = await encodeLink(multiPaxos, { trace, position: trace.length, checksum: null });
  await lab.open(`#${fragment}&open=none`);
  await lab.rests(trace.length);
  await expect(lab.picture.getByRole('rowheader').filter({ hasText: /ends at slot \d/ })).toHaveText([/^n3/]);
  await expect(lab.picture.getByText(/ends at slot/)).toBeInViewport();
});

test('the words of the legend keep their places during Play', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.openRun({ ...DIVERGED, plan: '500ms request c1 traffic 40ms', length: 150 });
  // Play redraws the picture too rarely to be sure of catching a commit, so it starts at one.
  const passingMark = lab.picture.locator('[data-part=log-key]').getByText('committed in this round');
  await lab.stepUntil(passingMark);
  const places = await lab.picture.evaluate(async (picture) => {
    const seen: { [text: string]: string[] } = {};
    const end = window.lab.store.getState().cursor + 150;
    window.lab.setSpeed(0.2);
    window.lab.play();
    while (window.lab.store.getState().cursor < end) {
      await new Promise(requestAnimationFrame);
      for (const item of [...picture.querySelectorAll('[data-part=log-key] > span')].slice(1)) {
        const { x, y } = item.getBoundingClientRect();
        seen[item.textContent] = [...new Set([...(seen[item.textContent] ?? []), `${x} ${y}`])];
      }
    }
    return seen;
  });
  expect(Object.keys(places).join()).toContain('committed in this round');
  await expect(passingMark).toBeVisible();
  expect(Object.entries(places).filter(([, seen]) => seen.length > 1)).toEqual([]);
});
