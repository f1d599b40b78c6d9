// Builds the classic experiments by clicking. Each action takes two clicks: the server, and a button on its card.
import type { Locator } from '@playwright/test';
import { elsewhere, expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openStory(lab: Lab, story: string): Promise<void> {
  await lab.open(`#/${story}`);
  await lab.settles();
}

async function act(lab: Lab, server: Locator, action: string): Promise<void> {
  await server.locator('circle').first().click();
  await lab.selected.getByRole('button', { name: action }).click();
  await expect(lab.selected).toHaveCount(0);
  await lab.page.evaluate(() => window.lab.screen.queue(async () => {}));
}

async function goOnUntil(lab: Lab, what: Locator | RegExp): Promise<void> {
  const target = what instanceof RegExp ? lab.narration.filter({ hasText: what }) : what;
  for (let rounds = 0; rounds < 20 && (await target.count()) === 0; rounds++) await lab.goOn();
  await expect(target.first()).toBeVisible();
}

test('three timeouts split the vote', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 'raft/election-and-write');
  for (const id of ['n1', 'n2', 'n3']) await act(lab, lab.node(id), 'Time out now');
  await expect(lab.nodes(/^n\d, candidate, term 1/)).toHaveCount(3);
  await goOnUntil(lab, lab.leader);
  await expect(lab.leader).not.toHaveAccessibleName(/term 1$/);
});

test('two leaders take different writes, which can be shared and undone', async ({ lab, page, browser }) => {
  skipUnlessSampled();
  await openStory(lab, 'raft/election-and-write');
  await lab.waitForWorkers();
  await goOnUntil(lab, /c1 learns/);
  await lab.lasso('n3');
  const elected = lab.nodes(/^n[12], leader/);
  await goOnUntil(lab, elected);
  await act(lab, elected, 'Write x = 2 here');
  await act(lab, lab.node('n3'), 'Write x = 3 here');
  await goOnUntil(lab, lab.entry(/^n[12], .*x = 2, committed/));
  await expect(lab.entry(/^n3, .*x = 3/)).toBeVisible();
  await expect(lab.root).toHaveAttribute('data-workers', '5');
  await lab.openTab('Timeline');
  await expect(lab.timeline.getByRole('img', { name: /c2/ })).toBeVisible();
  await lab.openTab('Clients');
  await expect(lab.details).toContainText('c2');
  await expect(page).toHaveURL(new RegExp(`s=\\d+\\..*&t=${await lab.seq()}\\b`));
  await elsewhere(browser, async (other) => {
    await other.open(new URL(page.url()).hash);
    await expect(other.page.getByRole('button', { name: /\bclient c2/ })).toBeVisible();
  });
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('button', { name: /\bclient c2/ })).toHaveCount(0);
});

test('the default write replaces the story’s, and commits although a server is down', async ({ lab, page }) => {
  await openStory(lab, 'raft/election-and-write');
  await act(lab, lab.node('n1'), 'Crash');
  await lab.faults.getByRole('button', { name: 'Request' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Send', exact: true }).click();
  await expect(lab.sentence).toContainText(/The lab holds.*requests are cancelled/);
  await expect(page.getByRole('button', { name: /\bclient c1/ })).not.toHaveAttribute('data-hidden');
  await goOnUntil(lab, lab.entry(/x = 2, committed/));
});

test('a rival proposes before the first value is chosen', async ({ lab }) => {
  await openStory(lab, 'paxos/choosing-a-value');
  await goOnUntil(lab, lab.message('Prepare from n1'));
  await act(lab, lab.node('n3'), 'Propose cake');
  await goOnUntil(lab, lab.message('Prepare from n3'));
});

test('a no vote aborts the transaction', async ({ lab }) => {
  skipUnlessSampled();
  await openStory(lab, 'two-phase/all-or-nothing');
  await act(lab, lab.node('n3'), 'Vote no');
  await expect(lab.cluster.getByText('will vote no')).toBeVisible();
  await goOnUntil(lab, /n3 votes no/);
  await goOnUntil(lab, lab.message('ABORT from n1').or(lab.message('Abort from n1')));
});

test('a crashed server is removed from the ring, and a larger ring keeps those steps', async ({ lab, page }) => {
  skipUnlessSampled();
  await openStory(lab, 'ring/clockwise-write');
  await act(lab, lab.node('n3'), 'Crash');
  await act(lab, lab.node('n3'), 'Remove from the cluster');
  const size = page.getByRole('button', { name: '4 servers' });
  await goOnUntil(lab, size);
  await size.click();
  await page.getByRole('menuitemradio', { name: '8 servers' }).click();
  await expect(page.getByRole('button', { name: '7 servers' })).toBeVisible();
  await expect(lab.nodes(/^n\d, .*down/)).toHaveCount(1);
  await lab.fromMenu('menuitem', 'Start again');
  await expect(page.getByRole('button', { name: '8 servers' })).toBeVisible();
  await lab.rests(10);
  await act(lab, lab.node('n8'), 'Read x here');
  await goOnUntil(lab, /c2 finds no value for x/);
});
