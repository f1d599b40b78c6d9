/** What the stage must look like, whole and with a partition. */
import type { Page } from '@playwright/test';
import { expect, type Lab } from './lab.ts';
import { labelProblems, sidesOn, sidesOnRing } from './stage-labels.ts';

/** A failure does not end the test, so that one run reports every subject. */
export async function expectClearStage(lab: Lab, when: string): Promise<void> {
  await expect(lab.page.locator('html:not([data-loading]) main svg[role=toolbar]')).toBeVisible();
  expect.soft(await labelProblems(lab.page), when).toEqual([]);
}

export async function partition(page: Page, groups: readonly (readonly string[])[]): Promise<void> {
  await page.evaluate((sides) => window.lab.choose({ type: 'partition', groups: sides }), groups);
  await expect(page.locator('[data-tears]')).toBeAttached();
}

/** A clean partition draws no cut link. Its sides are on their own grounds, or the smaller one is inside moats. */
export async function expectTorn(page: Page, groups: readonly (readonly string[])[], when: string): Promise<void> {
  expect.soft(await page.locator('[data-cut=true][data-shown=true]').count(), when).toBe(0);
  const sorted = (sides: typeof groups): string[] => sides.map((side) => side.toSorted().join()).sort();
  const moats = await page
    .locator('[data-moat]')
    .evaluateAll((all) => all.map((one) => one.getAttribute('data-moat')!));
  if ((await page.locator('[data-ring]').count()) > 0) {
    // The ring draws only the first of its spare servers.
    const shown = await sidesOnRing(page);
    const drawn = groups.map((side) => side.filter((id) => shown.flat().includes(id)));
    expect.soft(sorted(shown), when).toEqual(sorted(drawn));
  } else if (moats.length > 0) expect.soft(sorted(groups), when).toContain(moats.toSorted().join());
  else expect.soft(sorted(await sidesOn(page)), when).toEqual(sorted(groups));
}
