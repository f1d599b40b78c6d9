// Tests the lock view with a paused holder, and that it does not reveal the answer to an open question.
import { encodeLink } from '#app/share/codec.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import chubby from '#protocols/chubby/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

// With reduced motion, each sentence of a guide waits for the user.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The event at which c1 is paused, and c2 holds the lock and has read the value. */
const BOTH_BELIEVE = 33;
const END = 53;

async function openPausedHolder(lab: Lab, position: number): Promise<void> {
  const { scenario } = presetNamed(rowLock, 'paused-holder')!;
  const trace = { version: 1, scenario, script: [], length: END } as const;
  await lab.open(`#${(await encodeLink(rowLock, { trace, position, checksum: null })).fragment}`);
  await lab.rests(position);
  await lab.settles();
}

test('a paused holder still thinks it holds the lock, and its write is refused', async ({ lab, page }) => {
  await openPausedHolder(lab, BOTH_BELIEVE);
  const panel = lab.picture;
  await expect(panel).toContainText('c1 is paused and still thinks it holds x; n1 granted it to c2 at 1.73 s.');
  await expect(panel.getByRole('img', { name: 'c1 and c2 both think they hold x since 1.74 s' })).toBeVisible();
  await expect(page.getByRole('button', { name: /^(?=.*paused).*client c1, .*thinks it holds x/ })).toBeVisible();
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  await lab.openTab('State');
  await expect(page.getByRole('row', { name: /^c1 .* x .* nothing 1/ })).toBeVisible();

  await page.evaluate((end) => window.lab.seek(end), END);
  await expect(panel.getByRole('img', { name: /^write of x by c1 with token 1 .*: refused$/ })).toBeVisible();
  await lab.openTab('Checks');
  await expect(page.getByRole('heading', { name: /^No client thinks it holds a lost lock failed/ })).toBeVisible();
});

test('while a question is open the bars stay, and what would answer it is hidden', async ({ lab, page }) => {
  skipUnlessSampled();
  await openPausedHolder(lab, 0);
  await lab.choose('Two clients, one lock');
  await lab.choose('The holder is paused');
  const guide = page.getByRole('region', { name: 'Guide' });
  for (const sentence of ['Now it pauses for garbage collection', 'Both now think they hold it']) {
    await expect(guide).toContainText(sentence);
    await lab.next.click();
  }
  await expect(lab.root).toHaveAttribute('data-question');
  await expect(page.getByRole('img', { name: /^x is granted to c2 with token 2/ })).toBeVisible();
  await expect(page.getByText(/still thinks it holds x;/)).toBeHidden();
  await expect(page.getByRole('img', { name: /both think|without a grant/ })).toHaveCount(0);
  await expect(page.getByRole('table', { name: 'Who holds what' })).toHaveCount(0);
});

test('Chubby’s KeepAlives are drawn, and two masters differ in more than colour', async ({ lab, page }) => {
  skipUnlessSampled();
  const { scenario } = presetNamed(chubby, 'two-masters')!;
  const trace = { version: 1, scenario, script: [], length: 480 } as const;
  await lab.open(`#${(await encodeLink(chubby, { trace, position: trace.length, checksum: null })).fragment}`);
  await lab.rests(trace.length);
  await lab.settles();
  const panel = lab.picture;
  await lab.openLegend();
  await expect(panel.getByRole('listitem').filter({ hasText: /^(latest|earlier) epoch$/ })).toHaveCount(2);
  await expect(panel.getByRole('img', { name: /^n1 considers itself the master/ })).toContainText('1:n1');
  await expect(panel.getByRole('img', { name: /^n2 considers itself the master/ })).toContainText('1:n2');
  await panel
    .getByRole('img', { name: /^c2 sent a KeepAlive to n1.* replied at/ })
    .nth(1)
    .hover();
  await expect(page.getByText(/^c2 sent a KeepAlive to n1/)).toBeVisible();
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('the table of services is computed in the page, a cell opens its run and a row compares two runs', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.open('#locks');
  const table = page.getByRole('table', { name: 'The same faults on every service' });
  await expect(table).toHaveAttribute('aria-busy', 'false', { timeout: 45_000 });
  await expect(table.getByRole('button', { name: /^update lost\. / })).toHaveCount(7);
  await table.getByRole('button', { name: /^update lost\. .* Database lock: / }).click();
  await expect(lab.root).toHaveAttribute('data-protocol', 'row-lock');
  await lab.openTab('Timeline');
  await expect(lab.why).toContainText('c1’s write has replaced the list x, and c2’s update of x has been lost.');

  await page.goBack();
  await page.getByRole('combobox', { name: 'Compare', exact: true }).selectOption('Redis lock');
  await expect(table.locator('thead th:nth-child(-n+3)')).toHaveText(['What happens', 'Redis lock', 'Redlock']);
  await table.getByRole('button', { name: 'Side by side: Redis lock and Redlock. The lock is free' }).click();
  await expect(page.getByRole('button', { name: /\bclient c1, / })).toHaveCount(2);
  await lab.playButton.click();
  await expect(page.getByRole('button', { name: /\bclient c1, .*thinks it holds x/ })).toHaveCount(2);
  await expect(lab.narration).toHaveAttribute('data-kind', 'ending');
  const charts = page.getByRole('figure', { name: 'Locks' });
  await expect(charts).toHaveCount(2);
  await expect(charts.getByRole('button', { name: 'c2' })).toHaveCount(0);
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('a long token does not run into the next mark', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.open('#/zookeeper-lock/two-clients');
  await expect(lab.next).toBeEnabled();
  const writes = lab.picture.getByRole('img', { name: /^write of x by/ });
  while ((await writes.count()) < 2) await lab.goOn();
  const [first, second] = [(await writes.nth(0).boundingBox())!, (await writes.nth(1).boundingBox())!];
  expect(second.x - (first.x + first.width)).toBeGreaterThan(2);
});
