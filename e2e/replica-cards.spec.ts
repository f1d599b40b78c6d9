// Tests experiments with the cards of replicated stores and three-phase commit, up to their conclusions.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

async function open(lab: Lab, scenario: string): Promise<void> {
  await lab.page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open(`#/${scenario}`);
}

async function advance(lab: Lab, until?: RegExp): Promise<void> {
  while (until?.test(await lab.sentence.innerText()) !== true && (await lab.canGoOn())) {
    await lab.goOn();
  }
}

async function onCard(lab: Lab, node: string, action: string | RegExp): Promise<void> {
  await lab.node(node).click();
  await lab.selected.getByRole('button', { name: action }).click();
}

test('a failover loses a write that a replica has not received', async ({ lab }) => {
  await open(lab, 'primary-backup/streaming-replication');
  await advance(lab, /acknowledges/);
  await onCard(lab, 'n1', 'Crash');
  await onCard(lab, 'n3', 'Promote');
  await advance(lab);
  await expect(lab.sentence).toContainText('lost, because n3 became the primary without');
  await expect(lab.page.getByRole('button', { name: 'Restart n1' })).toBeVisible();
});

test('a promotion beside a running primary ends in a split brain', async ({ lab }) => {
  skipUnlessSampled();
  await open(lab, 'primary-backup/streaming-replication');
  await onCard(lab, 'n2', 'Promote');
  await advance(lab);
  await expect(lab.sentence).toContainText(/split brain/i);
});

test('a shard is unavailable if its group crashes during a move', async ({ lab }) => {
  skipUnlessSampled();
  await open(lab, 'sharded/transfer');
  await lab.goOn();
  await onCard(lab, 'n3', 'Move shard 3');
  await advance(lab, /configuration 1/i);
  await onCard(lab, 'n3', 'Crash');
  await advance(lab);
  await expect(lab.sentence).toHaveText(
    /^Shard 3 \(key a\) is unavailable, because the move.* g2 has no running server/,
  );
});

test('a partition during the pre-commit splits three-phase commit', async ({ lab }) => {
  skipUnlessSampled();
  await open(lab, 'three-phase/three-phases');
  await advance(lab, /sends PreCommit/);
  await onCard(lab, 'n3', 'Isolate');
  await advance(lab);
  await expect(lab.sentence).toContainText('n1 and n2 committed a transaction that n3 aborted');
});

test('a lock wait shows both transactions, and names the one on the stage', async ({ lab }) => {
  const headings = lab.page.locator('[data-part=picture] h2');
  await open(lab, 'two-phase/two-coordinators');
  await advance(lab, /waits for/);
  await expect(headings).toHaveText([/^c2’s transaction #2/, /^c1’s transaction/]);
  await expect(lab.page.getByText('waits for x, held by c1')).toBeInViewport();
  await expect(lab.page.getByText('in doubt, holds x')).toBeInViewport();
  await expect(lab.page.locator('[data-conclusion=below]')).toContainText('c2’s transaction #2: Not decided yet.');
  await expect(lab.node('n2')).toContainText('for c2’s #2');
});
