// Tests that the run screen of every subject fits in three windows without scrolling, and is accessible.
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, type ScenarioPreset } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { defaultRunOf, firstScenariosOf } from './default-runs.ts';
import { hiddenPixels } from './hidden-pixels.ts';
import { expect, test, type Lab } from './lab.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SIZES = [
  { width: 1100, height: 700 },
  { width: 390, height: 844 },
  { width: 1440, height: 900 },
] as const;

/** Several subjects share one load of the page. */
const SUBJECTS_PER_TEST = 2;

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

async function expectFullestToFit(lab: Lab, plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<void> {
  const { page } = lab;
  const { link, length, fullest } = await defaultRunOf(plugin, preset);
  await lab.open(`${link}&open=none`);
  await lab.rests(length);
  await expect(page.getByRole('list', { name: 'Legend' })).toHaveCount(0);
  for (const size of SIZES) {
    await page.setViewportSize(size);
    for (const seq of fullest) {
      await page.evaluate((to) => window.lab.seek(to), seq);
      await lab.rests(seq);
      await expectToFit(lab, `${plugin.protocol.name}/${preset.id} at event ${seq}`);
    }
  }
}

for (let first = 0; first < plugins.length; first += SUBJECTS_PER_TEST) {
  const subjects = plugins.slice(first, first + SUBJECTS_PER_TEST);
  const names = subjects.map(({ name }) => name).join(', ');
  test(`${names}: the stage, the picture, the sentence and the bar fit without scrolling`, async ({ lab, page }) => {
    test.setTimeout(120_000);
    for (const { name, load } of subjects) {
      const plugin = await load();
      await lab.open(`#/${name}/${openingScenario(plugin).id}`);
      await expect(lab.root).toHaveAttribute('data-protocol', name);
      await expect(lab.sentence).toBeVisible();
      await lab.goOn();
      for (const size of SIZES) {
        await page.setViewportSize(size);
        await expectToFit(lab, `${name} after the first step`);
      }
      expect(await findingsLightAndDark(lab, 'main'), name).toEqual([]);

      for (const preset of firstScenariosOf(plugin)) await expectFullestToFit(lab, plugin, preset);
    }
  });
}
