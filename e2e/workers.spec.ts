// Tests that each node runs in its own worker, which a crash terminates.
import type { Worker } from '@playwright/test';
import { elsewhere, expect, test, type Lab } from './lab.ts';

test('a crash terminates the worker, and a restart starts a new one', { tag: '@smoke' }, async ({ lab, page }) => {
  await lab.openAt(150);
  await lab.waitForWorkers();
  await lab.press('.');
  await expect(lab.root).toHaveAttribute('data-workers', '6');
  const before = page.workers();
  expect(before).toHaveLength(6);
  const ended = Promise.race(before.map((worker) => worker.waitForEvent('close')));
  await lab.node('n2').press('c');
  await expect(lab.node('n2')).toHaveAccessibleName(/, down/);
  const gone = await ended;
  await expect(lab.root).toHaveAttribute('data-workers', '5');
  expect(page.workers()).toHaveLength(5);
  expect(page.workers()).not.toContain(gone);

  const begun = page.waitForEvent('worker');
  await lab.node('n2').press('r');
  expect(before).not.toContain(await begun);
  await expect(lab.root).toHaveAttribute('data-workers', '6');
  await expect(lab.node('n2')).toHaveAccessibleName(/^n2, term \d+, follower$/);
});

test('moving through the timeline starts no workers', async ({ lab, page }) => {
  await lab.openAt(150);
  await lab.waitForWorkers();
  await lab.press('.');
  await lab.node('n2').press('c');
  await expect(lab.root).toHaveAttribute('data-workers', '5');
  const woken: Worker[] = [];
  page.on('worker', (worker) => woken.push(worker));
  await lab.toStart();
  await lab.press('PageDown', 'PageDown', 'End', ',', ',', ',', '.');
  await lab.rests(150);
  await expect(lab.node('n2')).toHaveAccessibleName(/^n2, term \d+, follower$/);
  expect(woken).toEqual([]);
  expect(page.workers()).toHaveLength(5);
  // Only acting in the past restores the nodes to that point, when all six were up.
  await lab.node('n3').press('t');
  await expect(lab.root).toHaveAttribute('data-workers', '6');
});

test('a press and a click before the workers are ready give the same events, and later ones use the workers', async ({
  lab,
  page,
  browser,
}) => {
  const pressAndCrash = async (user: Lab): Promise<string> => {
    await user.goOn();
    await user.node('n2').click();
    await user.selected.getByRole('button', { name: /^Crash/ }).click();
    await expect(user.node('n2')).toHaveAccessibleName(/, down/);
    await user.goOn();
    return user.page.evaluate(() =>
      JSON.stringify(window.lab.store.getState().branch.moments.map(({ choice, world }) => [choice, world.nodes])),
    );
  };
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/node.worker-*.js', (route) => released.then(() => route.continue()));
  // On a slow machine, the workers' start must not time out while they are held back.
  await page.addInitScript('{ const set = setTimeout; setTimeout = (call, ms) => set(call, ms >= 5000 ? 1e9 : ms); }');
  await lab.open('#/raft/election-and-write');
  const early = await pressAndCrash(lab);
  await expect(lab.root).toHaveAttribute('data-host', 'in-place');
  release();
  await lab.waitForWorkers();
  await lab.press('.');
  await expect(lab.root).toHaveAttribute('data-workers', '3');
  await elsewhere(browser, async (other) => {
    await other.open('#/raft/election-and-write');
    await other.waitForWorkers();
    expect(await pressAndCrash(other)).toBe(early);
  });
});
