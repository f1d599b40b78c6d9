// Tests the stores: siblings after a partition of the ring, and a shard that moves while clients write.
import { encodeLink } from '#app/share/codec.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Opens a scenario, paused at the given virtual time in ms. */
async function openScenario(lab: Lab, protocol: string, id: string, until: number): Promise<void> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const { scenario } = plugin.scenarios.find((preset) => preset.id === id)!;
  let length = 0;
  for (const { world } of play(plugin.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (world.now > until) break;
    length = world.seq;
  }
  const { fragment } = await encodeLink(plugin, {
    trace: { version: 1, scenario, script: [], length },
    position: length,
    checksum: null,
  });
  await lab.open(`#${fragment}`);
  await lab.rests(length);
}

const items = (lab: Lab, name: RegExp) => lab.picture.getByRole('listitem', { name });

test('both sides of a partition accept writes, which remain siblings after healing until a client merges them', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  await openScenario(lab, 'ring', 'partition-siblings', 1_500);
  await expect(
    lab.cluster.getByRole('listitem', { name: /^x, stored by n3, n4 and n2: several concurrent values$/ }),
  ).toBeVisible();
  await lab.openTab('State');
  for (const value of ['left', 'right'])
    await expect(lab.details.getByRole('table').filter({ hasText: 'n4' }).last()).toContainText(value);
  await page.keyboard.press('k');
  await expect(
    lab.cluster.getByRole('listitem', { name: /^x, stored by n3, n4 and n2: the copies are equal$/ }),
  ).toBeVisible({
    timeout: 30_000,
  });
});

test('while a shard moves, each shard is served by one group at a time and no write is lost', async ({ lab, page }) => {
  skipUnlessSampled();
  await openScenario(lab, 'sharded', 'second-join', 240);
  await lab.openPicture('Placement');
  await expect(items(lab, /^shard \d: g1, /)).toHaveCount(4);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('1×');
  await page.keyboard.press('k');
  await expect(items(lab, /^shard \d: g2, /)).toHaveCount(2, { timeout: 30_000 });
  await expect(items(lab, /^shard \d: g1, /)).toHaveCount(2);
  await lab.openTab('Clients');
  await expect(page.getByRole('button', { name: /^\d+ properties hold$/ })).toBeVisible();
  await expect(page.getByText('linearizable', { exact: false }).first()).toBeVisible();
  await expect(lab.root).not.toHaveAttribute('data-status', 'violated');
});

test('clicking a group’s row selects its leader', async ({ lab }) => {
  skipUnlessSampled();
  await openScenario(lab, 'sharded', 'second-join', 1_400);
  await lab.openPicture('Placement');
  await lab.picture.getByRole('button', { name: /^g2, leader n3/ }).click();
  await expect(lab.node('n3')).toHaveAttribute('aria-pressed', 'true');
});

test('the question about a restore leaves the backup in view, but not the lost writes', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('#/store/restore-backup');
  await expect(lab.next).toBeEnabled();
  while ((await page.getByRole('button', { name: 'Only the cart' }).count()) === 0) await lab.goOn();
  await expect(lab.picture.getByRole('columnheader', { name: /^backup at/ })).toBeVisible();
  await expect(lab.picture.getByText('Lost writes')).toBeHidden();
});
