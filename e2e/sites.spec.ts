// Tests how a cluster with sites looks, and its faults by mouse, by keyboard and on a phone.
import { assemble } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { openDialog, readTexts, saveSvg } from './picture-dialog.ts';
import { skipUnlessSampled } from './sampled.ts';

const { servers, clients, network, sites } = assemble(raft, THREE_REGIONS).scenario;
/** All six nodes have started, and no message is in flight yet. */
const STARTED = { servers, clients, network, sites: sites!, plan: '', length: 6, open: 'none' };

const site = (lab: Lab, name: string) => lab.page.getByRole('button', { name: new RegExp(`^${name}, site with`) });
const line = (lab: Lab, a: string, b: string) =>
  lab.page.getByRole('button', { name: `round trip between ${a} and ${b}` });
const action = (lab: Lab, name: RegExp) => lab.selected.getByRole('button', { name });

test('clicks crash and restart a site, and slow down the line between two sites', async ({ lab, page }) => {
  await lab.openRun(STARTED);
  await expect(page.locator('[data-part=network-faults]')).toHaveCount(0);
  await site(lab, 'Dublin').getByText('Dublin').click();
  await action(lab, /^Crash/).click();
  await expect(site(lab, 'Dublin')).toHaveAccessibleName('Dublin, site with 2 servers, down');
  await site(lab, 'Dublin').getByText('Dublin').click();
  await action(lab, /^Restart/).click();
  await expect(site(lab, 'Dublin')).toHaveAccessibleName('Dublin, site with 2 servers');
  await line(lab, 'Frankfurt', 'Virginia').getByText('90 ms').click();
  await action(lab, /^Slow down/).click();
  await expect(line(lab, 'Frankfurt', 'Virginia')).toHaveText('900 ms');
  await expect(page.locator('[data-part=network-faults]')).toHaveText(
    'Messages between Frankfurt and Virginia are slow',
  );
  await site(lab, 'Virginia').getByText('Virginia').click();
  await action(lab, /^Show state/).click();
  await expect(lab.details.getByRole('region', { name: 'Round trips' })).toContainText('900 ms (normally 90 ms)');
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('the keyboard reaches the sites and their lines, and isolates and cuts them', async ({ lab, page }) => {
  await lab.openRun(STARTED);
  await lab.node('fra-1').focus();
  await lab.press('ArrowDown', 'ArrowRight');
  await expect(site(lab, 'Dublin')).toBeFocused();
  await lab.press('i');
  await expect(site(lab, 'Dublin')).toHaveAccessibleName(/, cut off$/);
  await expect(page.getByText('2 of 5 · no majority', { exact: true })).toBeVisible();
  await lab.press('i');
  await expect(site(lab, 'Dublin')).not.toHaveAccessibleName(/cut off/);
  await lab.press('End');
  await expect(line(lab, 'Dublin', 'Virginia')).toBeFocused();
  await lab.press('x');
  await expect(line(lab, 'Dublin', 'Virginia')).toHaveAccessibleName(/, cut$/);
  await expect(lab.link('dub-1', 'iad-1')).toHaveAccessibleName(/, cut$/);
});

test('a loop around a site tears it off, and a loop around one of its servers makes an island', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.openRun(STARTED);
  await lab.lasso('iad-1');
  await expect(site(lab, 'Virginia')).toHaveAccessibleName(/, cut off$/);
  await expect(page.locator('[data-island]')).toHaveCount(0);
  await lab.lasso('dub-2');
  await expect(page.locator('[data-moat]')).toHaveAttribute('data-moat', 'dub-2');
  await expect(site(lab, 'Dublin')).not.toHaveAccessibleName(/cut off/);
});

test('a saved picture shows the sites and their round trips', async ({ lab, page }) => {
  await lab.openRun(STARTED);
  const { words, overlaps } = await readTexts(page, await saveSvg(await openDialog(lab)));
  for (const text of ['Frankfurt', 'Virginia', '25 ms', '70 ms']) expect(words).toContain(text);
  expect(overlaps).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('taps cut the line between two sites and crash a site', async ({ lab }) => {
    await lab.openRun(STARTED);
    await line(lab, 'Dublin', 'Virginia').getByText('70 ms').tap();
    await action(lab, /^Cut/).tap();
    await expect(line(lab, 'Dublin', 'Virginia')).toHaveAccessibleName(/, cut$/);
    await lab.faults.getByRole('button', { name: 'Crash' }).tap();
    await expect(lab.page.getByText('Choose the site or the server to crash.')).toBeVisible();
    await site(lab, 'Dublin').getByText('Dublin').tap();
    await expect(site(lab, 'Dublin')).toHaveAccessibleName(/, down$/);
  });
});
