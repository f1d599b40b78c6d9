// Tests custom scenarios, with one to nine nodes and a plan that is validated as it is typed.
import { formSettings } from '#model/presets.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { expect, test } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';
import { testOnSharedPages } from './shared-pages.ts';

const SIZES = sample('cluster sizes', [1, 2, 3, 4, 5, 6, 7, 8, 9], { oneIn: 9 });

testOnSharedPages('a new cluster elects a leader', {
  cases: SIZES.map((servers) => ({ name: `size ${servers}`, servers })),
  async prepare(lab) {
    const { page } = lab;
    await lab.open();
    await lab.settles();
    await lab.openTab('Timeline');
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('2×');
  },
  async check(lab, { servers }) {
    const { page } = lab;
    await lab.command('New scenario');
    await page.getByRole('spinbutton', { name: 'Servers' }).fill(String(servers));
    await lab.press('Enter');
    await expect(lab.node(`n${servers}`)).toBeVisible();
    await expect(lab.node(`n${servers + 1}`)).toHaveCount(0);
    await expect(lab.root).toHaveAttribute('data-workers', String(servers + 2));
    await lab.playFromStart();
    await expect(lab.leader).toBeVisible();
    await page.evaluate(() => window.lab.pause()); // A fast run would slow down the next dialog.
  },
});

test('an invalid scenario cannot start, and the dialog explains why', async ({ lab, page }) => {
  await lab.openAt(60);
  await lab.press('n');
  const dialog = page.getByRole('dialog', { name: 'New scenario' });
  const [plan, start, why] = [
    dialog.getByRole('textbox', { name: 'Plan' }),
    dialog.getByRole('button', { name: 'Start' }),
    dialog.getByRole('alert'),
  ];
  for (const [text, says] of [
    ['1s explode n1', /line 1.*'explode' is not an action/],
    ['1s crash n2\n2s crash n8', /line 2.*no node n8/],
    ['soon crash n1', /'soon' is not a time/],
  ] as const) {
    await plan.fill(text);
    await expect(why).toHaveText(says);
    await expect(start).toBeDisabled();
  }
  await plan.fill('');
  await dialog.getByRole('spinbutton', { name: 'Servers' }).fill('10');
  await expect(why).toHaveText(/servers.*1 to 9/);
  await expect(start).toBeDisabled();
  await dialog.getByRole('spinbutton', { name: 'Servers' }).fill('3');
  await plan.fill('20ms crash n3');
  await expect(why).toHaveCount(0);
  await start.click();
  await lab.playFromStart();
  await expect(lab.node('n3')).toHaveAccessibleName(/, down/);
  await expect(page.getByRole('toolbar', { name: 'Actions in this run' })).toContainText('crash n3');
});

test('every protocol can be chosen, with its own settings and rules', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 60, plan: '' });
  await lab.press('n');
  const dialog = page.getByRole('dialog', { name: 'New scenario' });
  for (const { name, load } of sample('forms', plugins.toReversed(), {
    oneIn: 5,
    always: (one) => one.name === 'raft',
  })) {
    const plugin = await load();
    await dialog.getByRole('combobox', { name: 'Protocol' }).selectOption(name);
    await expect(dialog.getByRole('button', { name: 'Start' })).toBeEnabled();
    const [settings, switches] = [dialog.locator('details').nth(0), dialog.locator('details').nth(1)];
    await expect(settings.locator('label')).toHaveCount(formSettings(plugin, {}).length);
    await expect(switches.locator('label')).toHaveCount(plugin.rules.length);
  }
  const { title } = raft.strings.en.rules['vote-once']!;
  for (const part of ['Settings', 'Rules']) await dialog.getByText(part).click();
  await dialog.getByRole('spinbutton', { name: /^Heartbeat/ }).fill('70');
  await dialog.getByRole('checkbox', { name: title }).uncheck();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog).toHaveCount(0);
  await lab.openRules();
  await expect(page.getByRole('switch', { name: title })).not.toBeChecked();
  await lab.openRules('Settings');
  await expect(page.getByRole('textbox', { name: /^Heartbeat/ })).toHaveValue('70');
});

test('a typed line without effect is named in the dialog, and in the run once it is reached', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.open('#/raft/election-and-write');
  await lab.command('New scenario');
  const warning = page
    .getByRole('status')
    .filter({ hasText: '“20ms crash leader” has no effect at that time: there is no leader.' });
  await page.getByRole('textbox', { name: 'Plan' }).fill('20ms crash leader');
  await expect(warning).toBeVisible();
  const start = page.getByRole('button', { name: 'Start', exact: true });
  await expect(start).toBeInViewport({ ratio: 1 });
  await start.click();
  await expect(warning).toBeHidden();
  await lab.playFromStart();
  await expect(warning).toBeVisible();
});
