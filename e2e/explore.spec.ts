// Tests model checking, random tests and the Rules page, and that their findings open as runs.
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { skipUnlessSampled } from './sampled.ts';

const { properties, rules } = raft.strings.en;

async function openSearch(lab: Lab, off: readonly string[] = []): Promise<void> {
  await lab.open('#search');
  await expect(lab.titled('Find violations')).toBeVisible();
  if (off.length === 0) return;
  await lab.page.locator('summary', { hasText: 'Rules' }).click();
  for (const rule of off) await lab.page.getByLabel(rules[rule]!.title, { exact: true }).uncheck();
}

const start = (lab: Lab) => lab.page.getByRole('button', { name: 'Search', exact: true }).click();
const status = (lab: Lab, text: string) =>
  expect(lab.page.getByRole('main').getByRole('status')).toHaveText(text, { timeout: 60_000 });

test('model checking tries all schedules within small bounds, and the result states the bounds', async ({
  lab,
  page,
}) => {
  await openSearch(lab);
  await page.getByRole('combobox', { name: 'Variant' }).selectOption('crash');
  await page.getByLabel('Crashes').fill('0');
  await start(lab);
  await status(lab, 'Done');
  await expect(
    page.getByText(
      /^Every schedule with 3 servers, term up to 1, 1 timeout, .*states\. (All )?\d+ properties hold[^.]*\. Linearizability was not checked\.$/,
    ),
  ).toBeVisible();
  await expect(
    page.getByRole('main').getByRole('listitem').filter({ hasText: properties['ElectionSafety']!.title }),
  ).toContainText('holds');
  await expect(page.getByText(/12 properties hold, and 3 had nothing to check\./)).toBeVisible();
  await expect(
    page.getByRole('main').getByRole('listitem').filter({ hasText: properties['ReadSafety']!.title }),
  ).toContainText('nothing to check');
  await expect(
    page.getByRole('main').getByRole('listitem').filter({ hasText: properties['LeaderInTime']!.title }),
  ).toContainText('not checked: the search does not model time');
  await expect(page.getByText('vote granted', { exact: true })).toBeVisible();
  await page.getByText('What this does not cover').click();
  await expect(page.getByText(/There were no crashes, /)).toBeVisible();
});

test('two-phase commit is searched with two coordinators', async ({ lab, page }) => {
  skipUnlessSampled();
  await openSearch(lab);
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('two-phase');
  await page.getByRole('combobox', { name: 'Variant' }).selectOption('Other coordinators: n2');
  await expect(page.getByRole('spinbutton', { name: 'Clients' })).toHaveValue('2');
  for (const bound of ['Timeouts', 'Crashes']) await page.getByLabel(bound).fill('0');
  await start(lab);
  await status(lab, 'Done');
  await expect(
    page.getByText(/^Every schedule with 3 servers, .*2 commands: .*states\. (All )?\d+ properties hold[^.]*\./),
  ).toBeVisible();
});

test('a bound can be retyped, and the search cannot start until all bounds are valid', async ({ lab, page }) => {
  await openSearch(lab);
  const timeouts = page.getByLabel('Timeouts');
  const begin = page.getByRole('button', { name: 'Search', exact: true });
  await timeouts.focus();
  await lab.press('Control+a', 'Backspace');
  await expect(timeouts).toHaveValue('');
  await begin.click();
  await expect(timeouts).toBeFocused();
  await expect(page.getByRole('button', { name: 'Stop', exact: true })).toHaveCount(0);
  await lab.press('1');
  for (const bound of ['Crashes', 'Torn steps', 'Lost messages', 'Duplicated messages', 'Partitions'])
    await page.getByLabel(bound).fill('99');
  await expect(page.getByRole('alert')).toHaveText('This combination of limits is too large. Lower some of them.');
  await expect(begin).toBeDisabled();
});

test('a small state space is drawn and can be navigated by keyboard', async ({ lab, page }) => {
  skipUnlessSampled();
  await openSearch(lab);
  await page.getByLabel('Client commands, in order').fill('');
  await page.getByLabel('Timeouts').fill('1');
  await page.getByLabel('Crashes').fill('0');
  await start(lab);
  await page.getByRole('button', { name: 'Draw all states' }).click({ timeout: 30_000 });
  const graph = page.getByRole('application', { name: 'All states' });
  const [states] = /\d+/.exec((await page.getByRole('heading', { name: 'All states' }).textContent())!)!;
  await expect(graph.locator('circle')).toHaveCount(Number(states));
  await graph.focus();
  await page.keyboard.press('ArrowRight');
  const step = page.getByRole('button', { name: /^RequestVote from n1 arrives at n\d/ }).first();
  await expect(step).toContainText('term 1');
  await step.click();
  await expect(graph.locator('circle[data-on]')).toHaveCount(1);
  const scale = async () =>
    Number(/scale\(([\d.]+)\)/.exec((await graph.locator('g').first().getAttribute('transform'))!)![1]);
  const fitted = await scale();
  await page.getByRole('button', { name: 'Zoom in (+)' }).click();
  await expect.poll(scale).toBeCloseTo(fitted * 1.5);
  await graph.focus();
  await page.keyboard.press('-');
  await page.keyboard.press('-');
  await expect.poll(scale).toBeLessThan(fitted);
  await page.keyboard.press('f');
  await expect.poll(scale).toBeCloseTo(fitted);
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('symmetry reduction is unavailable for nine servers, and the form explains why', async ({ lab, page }) => {
  await openSearch(lab);
  await page.getByRole('spinbutton', { name: 'Servers' }).fill('9');
  await expect(
    page.getByText('Not possible here: 9 identical servers have 362,880 permutations, which is too many to try.'),
  ).toBeVisible();
  await expect(page.getByLabel('Treat identical servers as one')).toBeDisabled();
  await expect(page.getByLabel('Treat identical servers as one')).not.toBeChecked();
});

test('the liveness check either reports that every run ends or offers an endless run to watch', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openSearch(lab);
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('paxos');
  await page.getByRole('spinbutton', { name: 'Servers' }).fill('2');
  for (const bound of ['Timeouts', 'Crashes']) await page.getByLabel(bound).fill('0');
  await page.getByLabel('Client commands, in order').fill('propose x');
  await start(lab);
  await status(lab, 'Done');
  const ask = page.getByRole('button', { name: 'Can it run forever without a result?' });
  await ask.click();
  await expect(page.getByText(/^Every fair run reaches: /)).toBeVisible({ timeout: 60_000 });
  await page.locator('summary', { hasText: 'Rules' }).click();
  await page.getByLabel(paxos.strings.en.rules['back-off']!.title, { exact: true }).uncheck();
  await page.getByRole('spinbutton', { name: 'Clients' }).fill('2');
  await page.getByLabel('Client commands, in order').fill('propose x\npropose y');
  await start(lab);
  await status(lab, 'Done');
  await ask.click();
  await expect(page.getByRole('heading', { name: /^It can loop forever without reaching: / })).toBeVisible({
    timeout: 60_000,
  });
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  await page.getByRole('button', { name: 'Watch it' }).click();
  await expect(lab.picker).toBeVisible();
});

test('with a rule off, the search finds the shortest run that violates a property, and opens it', async ({
  lab,
  page,
}) => {
  await lab.prefer({ guides: false });
  await openSearch(lab, ['vote-once']);
  await start(lab);
  await status(lab, 'Done');
  const finding = page.getByRole('heading', { name: /is violated$/ });
  const property = (await finding.textContent())!.replace(' is violated', '');
  await expect(page.getByText('No shorter schedule within these bounds violates a property.')).toBeVisible();
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  await page.getByRole('button', { name: 'Watch it' }).click();
  await expect(lab.picker).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-status', 'violated', { timeout: 30_000 });
  await lab.openTab('Timeline');
  await expect(lab.why).toContainText(property);
});

test('random tests can be paused, and keep running in the background until they are stopped', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.open();
  await lab.settles();
  await lab.press('e');
  await page.getByText('Random tests', { exact: true }).click();
  await start(lab);
  const runs = page.locator('dt', { hasText: 'Runs' }).locator('+ dd');
  await expect(runs).toHaveText(/[1-9]/, { timeout: 30_000 });
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await status(lab, 'Paused');
  const rested = await runs.textContent();
  await page.getByRole('button', { name: 'Resume', exact: true }).click();
  await expect(runs).not.toHaveText(rested!, { timeout: 30_000 });
  await page.keyboard.press('Escape');
  await expect(lab.picker).toBeVisible();
  await page.getByRole('button', { name: 'Find violations: a check is running' }).click();
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await status(lab, 'Stopped');
});

test('an unknown command is reported and disables the search', async ({ lab, page }) => {
  await openSearch(lab);
  await page.getByLabel('Client commands, in order').fill('put x 1\nfly away');
  await expect(page.getByText(/“fly away”: /)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Search', exact: true })).toBeDisabled();
});

test('Rules opens on the current subject, filters rules, shows a violation and searches for another', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await lab.prefer({ guides: false });
  await lab.open();
  await lab.settles();
  await lab.press('u');
  const rows = page.getByRole('main').getByRole('listitem');
  await expect(rows).toHaveCount(raft.rules.length);
  await page.getByRole('combobox', { name: 'Subject' }).selectOption('All subjects');
  const count = (await Promise.all(plugins.map(({ load }) => load()))).flatMap((plugin) =>
    Object.keys(plugin.strings.en.rules),
  ).length;
  await expect(rows).toHaveCount(count, { timeout: 30_000 });
  await expect(page.getByRole('main').getByRole('status')).toHaveText(`${count} rules`);
  await page.getByRole('combobox', { name: 'Subject' }).selectOption('Raft');
  await page.getByRole('searchbox').fill(rules['vote-once']!.title);
  await expect(rows.first()).toContainText(rules['vote-once']!.text);
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
  await page.getByRole('button', { name: `Find violations without “${rules['vote-once']!.title}”` }).click();
  await status(lab, 'Done');
  await expect(page.getByRole('heading', { name: /is violated$/ })).toBeVisible();
  await page.goBack();
  await expect(lab.titled('Rules')).toBeVisible();
  await page.getByRole('button', { name: `Watch it fail without “${rules['vote-once']!.title}”` }).click();
  await expect(lab.picker).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-status', 'violated', { timeout: 30_000 });
});

test('the rules that applied keep their places during a search, and are sorted by frequency after it', async ({
  lab,
  page,
}) => {
  await openSearch(lab);
  for (const bound of ['Crashes', 'Timeouts']) await page.getByLabel(bound).fill('3');
  await start(lab);
  const rows = page.locator('section', { has: page.getByRole('heading', { name: 'Rule coverage' }) }).locator('li');
  await expect(rows.filter({ hasText: /^vote granted/ })).toContainText(/\d/, { timeout: 30_000 });
  await expect(rows.locator('code')).toHaveText(Object.keys(raft.notes).map((note) => note.replaceAll('-', ' ')));
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(async () => {
    const times = (await rows.locator('span').allTextContents()).map((text) => Number(text.replaceAll(/\D/g, '')));
    expect(times).toEqual(times.toSorted((a, b) => b - a));
  }).toPass();
});

test('on a phone, a search scrolls into view when it starts', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openSearch(lab);
  await start(lab);
  await expect(page.getByRole('main').getByRole('status')).toBeInViewport();
  await expect(page.getByLabel('Treat identical servers as one')).not.toBeInViewport();
});

test('random tests describe the shrunk run, and the result’s buttons fit on a phone', async ({ lab, page }) => {
  await openSearch(lab, ['vote-once']);
  await page.getByRole('radio', { name: 'Random tests' }).check();
  await start(lab);
  await expect(page.getByText('Done', { exact: true })).toBeVisible({ timeout: 60_000 });
  const told = (await page.getByRole('main').getByRole('alert').locator('p').textContent())!;
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 844 });
  const { x, width } = (await page.getByRole('button', { name: /^Copy/ }).boundingBox())!;
  expect.soft(x + width).toBeLessThan(390);
  await page.setViewportSize(size);
  await page.getByRole('button', { name: 'Open at the violation' }).click();
  await lab.openTab('Timeline');
  await expect(lab.why).toContainText(told);
});
