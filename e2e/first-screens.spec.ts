// Walks through the first scenarios of every subject in three windows. Nothing may scroll or be covered, the picture must
// be readable, and the screen must be accessible. chinese-run.spec.ts has the walk in Chinese.
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { groupOfSubject } from '#testing/subjects/subject-group.ts';
import { sample } from '#testing/vitest/sample.ts';
import { findingsLightAndDark } from './axe.ts';
import { defaultRunOf, firstScenariosOf } from './default-runs.ts';
import { hiddenPixels } from './hidden-pixels.ts';
import { expect, test, type Lab } from './lab.ts';
import { showRun } from './show-run.ts';
import { expectClearStage, expectTorn, partition } from './stage-checks.ts';
import { testOnSharedPages } from './shared-pages.ts';
import { SIZES } from './window-sizes.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const ROUNDS = 4;
const [DESKTOP] = SIZES;

const ALL_WALKS = (await Promise.all(plugins.map(({ load }) => load()))).flatMap((plugin) =>
  firstScenariosOf(plugin).flatMap((preset) =>
    SIZES.map((size) => ({ name: `${plugin.protocol.name}/${preset.id}`, plugin, preset, size })),
  ),
);
type Walk = (typeof ALL_WALKS)[number];

async function expectToFit(lab: Lab, when: string): Promise<void> {
  const parts = {
    page: lab.root,
    stage: lab.cluster,
    picture: lab.page.locator('[data-fitted]'),
    sentence: lab.narration.or(lab.guide),
    bar: lab.controls,
  };
  const cutOff = async (): Promise<readonly string[]> => {
    const measured = await Promise.all(
      Object.entries(parts).map(async ([name, part]) => [name, await hiddenPixels(part)] as const),
    );
    return measured.filter(([, pixels]) => pixels > 1).map(([name, pixels]) => `${pixels} px of the ${name}`);
  };
  await expect(lab.root).not.toHaveAttribute('data-loading');
  await expect.poll(cutOff, `${when}, ${lab.page.viewportSize()!.width} px`).toEqual([]);
}

const READABLE_PX = 13;
/** Three-phase commit shares the picture of two-phase commit, which has two small annotations. */
const ANNOTATION_PX = 11;
const LEAST_SHARE = 0.6;

/** The size of the smallest text on screen, and how far down the frame the text reaches. */
function measure(frame: Element): { smallest: number; share: number } {
  const { top, height } = frame.getBoundingClientRect();
  const texts = [...frame.querySelectorAll('*')].filter(
    (element) =>
      element.getBoundingClientRect().height > 2 &&
      [...element.childNodes].some((child) => child instanceof Text && child.data.trim() !== ''),
  );
  return {
    smallest: Math.min(...texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.currentCSSZoom)),
    share: (Math.max(...texts.map((text) => text.getBoundingClientRect().bottom)) - top) / height,
  };
}

async function expectReadablePicture({ page }: Lab, subject: string): Promise<void> {
  const frame = page.locator('[data-fitted]');
  await expect(async () => {
    const { smallest, share } = await frame.evaluate(measure);
    expect(share).toBeGreaterThan(LEAST_SHARE);
    expect(smallest).toBeGreaterThanOrEqual(subject === 'three-phase' ? ANNOTATION_PX : READABLE_PX);
    expect(await hiddenPixels(frame)).toBeLessThanOrEqual(1);
  }).toPass({ timeout: 15_000 });
  await expect(frame.locator('[data-citation]')).toHaveCount(0);
}

async function checkFirstRounds(lab: Lab, { name, plugin, preset, size }: Walk): Promise<void> {
  await showRun(lab.page, `#/${name}`);
  await lab.goOn();
  await expectClearStage(lab, `${name}, round 1`);
  await expectToFit(lab, `${name}, round 1`);
  if (size === DESKTOP && preset === openingScenario(plugin))
    expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  for (let round = 2; round <= ROUNDS && (await lab.canGoOn()); round++) {
    await lab.goOn();
    await expectClearStage(lab, `${name}, round ${round}`);
  }
  for (const part of [lab.cluster, lab.sentence, lab.next]) await expect(part).toBeInViewport({ ratio: 0.99 });
}

async function checkPartition(lab: Lab, { name, preset }: Walk): Promise<void> {
  const { servers, clients } = preset.scenario;
  const groups = [
    [servers[0]!, ...clients.slice(0, 1)],
    [...servers.slice(1), ...clients.slice(1)],
  ];
  await partition(lab.page, groups);
  await expectTorn(lab.page, groups, name);
  if (await lab.canGoOn()) await lab.goOn();
  await expectClearStage(lab, `${name}, torn`);
}

async function checkFullestMoments(lab: Lab, { name, plugin, preset, size }: Walk): Promise<void> {
  const { page } = lab;
  const { link, length, fullest } = await defaultRunOf(plugin, preset);
  await showRun(page, `${link}&open=none`);
  await lab.rests(length);
  await expect(page.getByRole('list', { name: 'Legend' })).toHaveCount(0);
  if (size === DESKTOP && !preset.isStory) await expectReadablePicture(lab, plugin.protocol.name);
  for (const seq of fullest) {
    await page.evaluate((to) => window.lab.seek(to), seq);
    await lab.rests(seq);
    await expectToFit(lab, `${name} at event ${seq}`);
  }
}

/** These pictures are the closest to the limits of `expectReadablePicture`, so the sample always has them. */
const TIGHTEST = ['recovery/point-in-time', 'sharded/two-groups', 'store/one-request'];

const WALKS = sample('first screens', ALL_WALKS, {
  oneIn: 100,
  name: ({ name, size }) => `${name} ${size.width}`,
  groups: ({ name, plugin, size }) => [
    groupOfSubject(plugin.protocol.name),
    `${size.width} px`,
    ...(size === DESKTOP && TIGHTEST.includes(name) ? [name] : []),
  ],
});

for (const viewport of SIZES)
  testOnSharedPages(`at ${viewport.width} px, everything fits and no label covers anything`, {
    cases: WALKS.filter(({ size }) => size === viewport),
    async prepare(lab) {
      await lab.page.setViewportSize(viewport);
      await lab.openRun({ length: 1, open: 'none' });
    },
    async check(lab, walk) {
      await checkFirstRounds(lab, walk);
      await checkPartition(lab, walk);
      await checkFullestMoments(lab, walk);
    },
  });
