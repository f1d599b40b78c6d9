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
  for (const rule of off) await switchOff(lab, rules[rule]!.title);
}

async function switchOff(lab: Lab, rule: string): Promise<void> {
  await button(lab, 'Rules: all on').click();
  await lab.page.getByRole('menuitemcheckbox', { name: rule, exact: true }).click();
}

const button = (lab: Lab, name: string) => lab.page.getByRole('main').getByRole('button', { name, exact: true });
const start = (lab: Lab) => button(lab, 'Search').click();
const headline = (lab: Lab) => lab.page.locator('[data-part=headline]').getByRole('status');
const status = (lab: Lab, text: string) =>
  expect(lab.page.locator('[data-part=headline] h2')).toHaveText(text, { timeout: 60_000 });
const result = (lab: Lab) => lab.page.getByRole('region', { name: 'Result', exact: true });

test('model checking tries all schedules within small bounds, and the result states the bounds', async ({
  lab,
  page,
}) => {
  await openSearch(lab);
  await button(lab, 'All settings').click();
  await page.getByRole('combobox', { name: 'Variant' }).selectOption('crash');
  await page.getByLabel('Crashes').fill('0');
  await start(lab);
  await status(lab, 'Search complete');
  await expect(headline(lab)).toHaveText(
    'With 3 servers, terms up to 1 and at most 1 timeout and 1 command, no schedule violates the 11 properties that were checked.',
  );
  await expect(result(lab).getByRole('list').first().getByRole('listitem')).toHaveCount(11);
  for (const gap of ['The limits allow no crashes, ', '4 properties had nothing to check', 'the clients’ history'])
    await expect(result(lab)).toContainText(gap);
  await expect(page.getByRole('main')).not.toContainText(/Frontier|vote granted/);
  await button(lab, 'Properties').click();
  const drawer = page.getByRole('region', { name: 'Properties' });
  await expect(drawer).toBeFocused();
  const row = (name: string) => drawer.getByRole('listitem').filter({ hasText: properties[name]!.title });
  await expect(row('ElectionSafety')).toContainText('holds');
  await expect(row('ReadSafety')).toContainText('nothing to check');
  await expect(row('LeaderInTime')).toContainText('not checked: the search does not model time');
  await lab.press('Escape');
  await expect(button(lab, 'Properties')).toBeFocused();
  await page.getByLabel('Crashes').fill('1');
  await expect(page.getByText('This result is for Raft with the earlier settings.')).toBeVisible();
});

test('two-phase commit is searched with two coordinators', async ({ lab, page }) => {
  skipUnlessSampled();
  await openSearch(lab);
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('two-phase');
  await button(lab, 'All settings').click();
  await page.getByRole('combobox', { name: 'Variant' }).selectOption('Other coordinators: n2');
  await expect(page.getByRole('spinbutton', { name: 'Clients' })).toHaveValue('2');
  for (const bound of ['Timeouts', 'Crashes']) await page.getByLabel(bound).fill('0');
  await start(lab);
  await status(lab, 'Search complete');
  await expect(headline(lab)).toHaveText(/^With 3 servers, .*2 commands, no schedule violates the \d+ properties/);
});

test('a bound can be retyped, and the search cannot start until all bounds are valid', async ({ lab, page }) => {
  await openSearch(lab);
  await button(lab, 'All settings').click();
  const timeouts = page.getByLabel('Timeouts');
  const begin = button(lab, 'Search');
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
  await page.getByRole('textbox', { name: 'Commands' }).fill('');
  await page.getByLabel('Timeouts').fill('1');
  await page.getByLabel('Crashes').fill('0');
  await start(lab);
  await page.getByRole('button', { name: 'Draw all states' }).click({ timeout: 30_000 });
  const graph = page.getByRole('application', { name: 'All states' });
  const [states] = /\d+/.exec(
    (await result(lab)
      .getByText(/^\d+ states, /)
      .textContent())!,
  )!;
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
  await button(lab, 'All settings').click();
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
  await page.getByRole('textbox', { name: 'Commands' }).fill('propose x');
  await start(lab);
  await status(lab, 'Search complete');
  const ask = page.getByRole('button', { name: 'Can it run forever without a result?' });
  await ask.click();
  await expect(page.getByText(/^Within these limits, every fair run reaches /)).toBeVisible({ timeout: 60_000 });
  await switchOff(lab, paxos.strings.en.rules['back-off']!.title);
  await button(lab, 'All settings').click();
  await page.getByRole('spinbutton', { name: 'Clients' }).fill('2');
  await page.getByLabel('Timeouts').fill('0');
  await page.getByRole('textbox', { name: 'Commands' }).fill('propose x\npropose y');
  await start(lab);
  await status(lab, 'Search complete');
  await ask.click();
  await expect(headline(lab)).toHaveText(/^It can loop forever without reaching /, {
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
  await openSearch(lab);
  await switchOff(lab, 'Only up-to-date candidates');
  await start(lab);
  await status(lab, 'Violation found');
  await expect(headline(lab)).toHaveText(/^Committed data is no longer safe, because n\d was elected without it\.$/);
  const property = properties['LeaderCompleteness']!.title;
  await expect(page.getByText(`This violates “${property}”.`)).toBeVisible();
  await expect(page.getByText('Rule off: Only up-to-date candidates')).toBeVisible();
  await expect(result(lab).getByRole('heading')).toHaveText('The shortest schedule');
  await expect(result(lab).getByRole('listitem')).toHaveCount(8);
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
  await page.getByRole('combobox', { name: 'Method' }).selectOption('Random tests');
  await start(lab);
  await button(lab, 'Figures').click();
  const runs = page.locator('dt', { hasText: 'Runs' }).locator('+ dd');
  await expect(runs).toHaveText(/[1-9]/, { timeout: 30_000 });
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await status(lab, 'Paused');
  const rested = await runs.textContent();
  await page.getByRole('button', { name: 'Resume', exact: true }).click();
  await expect(runs).not.toHaveText(rested!, { timeout: 30_000 });
  // The first press closes the drawer.
  await lab.press('Escape', 'Escape');
  await expect(lab.picker).toBeVisible();
  await page.getByRole('button', { name: 'Find violations: a check is running' }).click();
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await status(lab, 'Stopped');
});

test('an unknown command is reported and disables the search', async ({ lab, page }) => {
  await openSearch(lab);
  await page.getByRole('textbox', { name: 'Commands' }).fill('put x 1\nfly away');
  await expect(page.getByText(/“fly away”: /)).toBeVisible();
  await expect(button(lab, 'Search')).toBeDisabled();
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
  await status(lab, 'Violation found');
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
  await button(lab, 'Rule coverage').click();
  const rows = page.getByRole('region', { name: 'Rule coverage' }).locator('li');
  await expect(rows.filter({ hasText: /^vote granted/ })).toContainText(/\d/, { timeout: 30_000 });
  await expect(rows.locator('code')).toHaveText(Object.keys(raft.notes).map((note) => note.replaceAll('-', ' ')));
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(async () => {
    const times = (await rows.locator('span').allTextContents()).map((text) => Number(text.replaceAll(/\D/g, '')));
    expect(times).toEqual(times.toSorted((a, b) => b - a));
  }).toPass();
});

test('on a phone, random tests replace the settings with the shrunk run, which opens', async ({ lab, page }) => {
  skipUnlessSampled();
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 664 });
  await openSearch(lab);
  await button(lab, 'Settings').click();
  await switchOff(lab, rules['vote-once']!.title);
  await page.getByRole('combobox', { name: 'Method' }).selectOption('Random tests');
  await start(lab);
  await expect(result(lab).getByRole('heading')).toHaveText(['The schedule'], { timeout: 60_000 });
  await expect(result(lab)).toContainText('A shorter one may exist.');
  await expect(page.getByText(/The test with seed \d+ found it/)).toBeVisible();
  const told = (await result(lab).getByRole('listitem').last().locator('p').textContent())!;
  await expect(button(lab, 'Open at the violation')).toBeInViewport({ ratio: 1 });
  await page.setViewportSize(size);
  await page.getByRole('button', { name: 'Open at the violation' }).click();
  await lab.openTab('Timeline');
  await expect(lab.why).toContainText(told);
});
