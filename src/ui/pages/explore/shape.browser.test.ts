/** Tests random testing with custom options, from filling in the form to opening a run at its violation. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { page } from 'vitest/browser';
import type { Lab } from '#app/lab.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { labOnPage } from '#ui/root/lab-on-page.ts';
import { exploreStrings } from './strings/en.ts';

/** Allows for code that loads on demand and for a busy machine. */
const PATIENT = { timeout: 25_000 };
/** The timeout of a whole test. */
const LONG = { timeout: 120_000 };
let lab: Lab;

beforeAll(async () => {
  await page.viewport(1_440, 900);
  lab = await labOnPage(plugins, async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }));
});
afterAll(() => {
  exploration.stop();
  lab.dispose();
});

test('the form takes faults, settings and a plan, and a violation opens in one click', LONG, async () => {
  exploration.turnTo('raft', ['vote-once']);
  exploration.change({ kind: 'fuzz', workers: 1 });
  lab.openDialog({ type: 'search' });
  await page.getByRole('button', { name: 'All settings' }).click(PATIENT);
  await page.getByRole('checkbox', { name: 'Partitions' }).click();
  await page.getByRole('combobox', { name: 'Add a fixed setting…' }).selectOptions('Reads');
  await page.getByRole('combobox', { name: 'Reads' }).selectOptions('lease');
  const plan = page.getByRole('textbox', { name: 'Start every run with this plan' });
  const start = page.getByRole('main').getByRole('button', { name: exploreStrings.en.start, exact: true });
  await plan.fill('20ms fire n1 election\n300ms crash n9');
  await expect.element(page.getByText('line 2 of the plan: there is no node n9'), PATIENT).toBeVisible();
  await expect.element(start, PATIENT).toBeDisabled();
  await plan.fill('20ms fire n1 election');
  await expect.element(start, PATIENT).toBeEnabled();
  await start.click();
  await expect.poll(() => exploration.store.getState().job?.status, PATIENT).toBe('done');
  const { request, finding } = exploration.store.getState().job!;
  expect(request).toMatchObject({ shape: { faults: ['partition'], settings: { reads: 'lease' } } });
  await page.getByRole('button', { name: 'Open at the violation' }).click();
  await expect.poll(() => lab.store.getState().dialog, PATIENT).toBe(null);
  const { branch, cursor, status } = lab.store.getState();
  expect([cursor, status]).toEqual([branch.moments.length - 1, 'violated']);
  expect(branch.checkStates[cursor]!.violated.map(({ property }) => property)).toContain(finding!.property);
});
