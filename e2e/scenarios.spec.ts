// Plays every Raft scenario to its end at maximum speed, and checks its outcome and that the page logs no errors.
import raft from '#protocols/raft/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { expect, test } from './lab.ts';
import { testOnSharedPages } from './shared-pages.ts';

const {
  scenarios,
  strings: { en },
} = raft;

// Runs are faster without workers, which other tests cover.
test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'Worker'));
});

const listed = scenarios.filter(({ unlisted }) => !unlisted);
const presets = sample('Raft scenarios', listed, {
  oneIn: 16,
  groups: ({ violates }) => [violates === null ? 'holds' : 'violated'],
});

testOnSharedPages('scenarios have their expected outcome', {
  cases: presets.map((preset) => ({ name: preset.id, preset })),
  async prepare(lab) {
    const { page } = lab;
    await lab.prefer({ guides: false });
    await lab.open();
    await lab.settles();
    await lab.openTab('Timeline');
    await lab.fromSettings('menuitemcheckbox', 'Stop at a violation');
    await lab.press('Escape');
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('Maximum');
    await lab.closeDrawers();
    await lab.openTab('Checks');
  },
  async check(lab, { preset }) {
    const { page } = lab;
    await lab.choose(en.scenarios[preset.id]!.title);
    await expect(lab.picker).toContainText(en.scenarios[preset.id]!.title);
    // Pause from inside the page. At maximum speed, thousands of further events would pass before a click lands.
    await page.waitForFunction(
      ({ id, until }) => {
        const { scenarioId, time, status } = window.lab.store.getState();
        if (scenarioId !== id || time < until || status !== 'playing') return false;
        window.lab.pause();
        return true;
      },
      { id: preset.id, until: preset.until },
    );
    await expect(page.locator('html:not([data-status=playing])')).toBeVisible();
    const name = preset.violates === null ? null : en.properties[preset.violates]!.title;
    if (name === null) await expect(lab.violated).toHaveCount(0);
    else await expect(lab.violated.getByRole('heading', { name })).toHaveCount(1);
  },
});
