// Tests that nothing in the header or the bar overlaps, and that the layout does not shift while a run plays.
import type { Locator } from '@playwright/test';
import { sample } from '#testing/vitest/sample.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

const runs = new Map(savedIn('scenarios.txt').map(({ name, source }) => [name, source]));

async function openSaved(lab: Lab, name: string, seq: number): Promise<void> {
  await lab.open(`#${runs.get(name)!.replace(/&t=\d+$/, '')}&t=${seq}`);
  await lab.rests(seq);
  await lab.settles();
}

/** The controls inside `part` that overlap another one or leave the window. */
const clashes = (part: Locator): Promise<readonly string[]> =>
  part.locator('a, button, select, output').evaluateAll((elements) => {
    const shown = elements
      .map((element) => ({
        name: element.getAttribute('aria-label') ?? element.textContent,
        box: element.getBoundingClientRect(),
      }))
      .filter(({ box }) => box.width > 2);
    if (shown.length < 4) return [`only ${shown.length} controls`];
    return shown.flatMap(({ name, box }, index) => {
      if (box.left < 0 || box.right > window.innerWidth) return [`${name} leaves the window`];
      const overlaps = ({ left, right, top, bottom }: DOMRect): boolean =>
        Math.min(right, box.right) - Math.max(left, box.left) > 0.01 &&
        Math.min(bottom, box.bottom) - Math.max(top, box.top) > 0.01;
      return shown.slice(0, index).flatMap((other) => (overlaps(other.box) ? [`${name} overlaps ${other.name}`] : []));
    });
  });

async function expectApart(lab: Lab): Promise<void> {
  const parts = [lab.page.getByRole('banner'), lab.controls, lab.timeline.locator('> :first-child')];
  for (const part of parts) await expect.poll(() => clashes(part), `${lab.page.viewportSize()!.width} px`).toEqual([]);
}

test('the header, the bar and the Timeline’s tools fit at every width, even with several branches', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openSaved(lab, 'two-phase/coordinator-crash', 60);
  for (const branch of [2, 3]) {
    await lab.press(',', ',');
    await lab.node('n4').press('p');
    await expect(page.getByRole('button', { name: 'Branches' })).toContainText(`${branch}/${branch}`);
  }
  // Widths of 640 to 960 also cover desktops at 200% zoom.
  for (const width of [390, 480, 640, 699, 700, 720, 768, 860, 900, 1000, 1100, 1240, 1366, 1440, 1920]) {
    await page.setViewportSize({ width, height: 800 });
    await expectApart(lab);
    await expect.poll(async () => (await lab.picker.boundingBox())?.width, `${width} px`).toBeGreaterThan(100);
    await expect(page.getByRole('button', { name: 'Copy link' })).toBeInViewport({ ratio: 1 });
  }
  await page.setViewportSize({ width: 390, height: 800 });
  await lab.openShare();
  await expect(page.getByRole('dialog')).toBeVisible();
});

const PLAYED = [
  ['raft/figure-8', 60, 140],
  ['zab/leader-crash', 60, 260],
  ['two-phase/coordinator-crash', 14, 83],
] as const;

for (const [name, from, to] of sample('steady panels', PLAYED, {
  oneIn: 4,
  always: ([run]) => run === 'raft/figure-8',
}))
  test(`${name} plays, and no panel moves`, async ({ lab, page }) => {
    await openSaved(lab, name, from);
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('1×');
    await page.evaluate(() => {
      const places = (): string =>
        JSON.stringify(
          [
            ...document.querySelectorAll(
              'main section[aria-label], [role=tabpanel], [role=region], [role=grid] [data-node]',
            ),
          ].flatMap((element) => {
            // The narration is as high as its text, and scrolls inside its pane.
            const panel = element.matches('[data-part=round]') ? element.closest('[data-part=pane]')! : element;
            const { left, top, width, height } = panel.getBoundingClientRect();
            const what = element.getAttribute('aria-label') ?? element.getAttribute('data-node') ?? element.id;
            return width === 0 ? [] : [[what, ...[left, top, width, height].map(Math.round)]];
          }),
        );
      const seen = new Set([places()]);
      Object.assign(globalThis, { seen });
      const look = async (): Promise<void> => {
        for (;;) {
          // When the run stops, a long explanation may get more room.
          if (document.documentElement.dataset['status'] === 'playing') seen.add(places());
          await new Promise(requestAnimationFrame);
        }
      };
      void look();
    });
    await lab.press(' ');
    await expect.poll(() => lab.seq()).toBeGreaterThanOrEqual(to);
    const seen = await page.evaluate(() => [...(globalThis as unknown as { readonly seen: Set<string> }).seen]);
    expect(seen).toHaveLength(1);
  });

test('a run starts only after the screen has loaded', async ({ lab, page }) => {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (Number(document.documentElement.dataset['seq'] ?? 0) === 0) return;
      observer.disconnect();
      const there = document.querySelector('[data-part=picture]') !== null;
      document.documentElement.dataset['panels'] = there ? 'first' : 'late';
    }).observe(document, { subtree: true, attributes: true, attributeFilter: ['data-seq'] });
  });
  await lab.open();
  await expect(lab.root).toHaveAttribute('data-panels', 'first');
});

test.describe(() => {
  test.use({ viewport: { width: 768, height: 1024 }, hasTouch: true });

  test('the larger touch targets also fit', async ({ lab }) => {
    await openSaved(lab, 'raft/figure-8', 120);
    await expectApart(lab);
  });
});

const DECISIONS: readonly (readonly [run: string, at: number, picture: string, why: RegExp])[] = [
  ['raft/leader-crash', 300, 'Logs', /commits entry 5.*have stored entry 5/s],
  ['zab/leader-crash', 200, 'History', /commits 1\.2.*A quorum \(.*\) has acknowledged it/s],
  ['paxos/three-wishes', 114, 'Acceptors', /learns the value “tea”.*(a quorum|was chosen)/s],
  ['multi-paxos/leader-crash', 200, 'Slots', /Slot \d is decided.*a quorum/s],
  ['sharded/second-join', 300, 'Logs', /commits/],
  ['two-phase/coordinator-crash', 60, 'Transactions', /decides to commit/],
];

for (const [run, at, picture, why] of sample('decisions', DECISIONS, { oneIn: 4 }))
  test(`${run}: a decided item links to the event that decided it`, async ({ lab }) => {
    await openSaved(lab, run, at);
    await lab.openPicture(picture);
    await lab.picture.locator('[data-decision], [data-decided]').last().press('Enter');
    if (!/^(multi-paxos|sharded)/.test(run))
      await lab.page.getByRole('button', { name: 'Go to the event that decided it' }).click();
    await expect(lab.root).not.toHaveAttribute('data-seq', String(at));
    await expect(lab.why).toContainText(why);
  });
