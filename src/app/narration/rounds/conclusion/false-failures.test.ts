/**
 * Nothing suggests a failure that did not happen. These tests press the page's own buttons.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { momentOf } from '#app/state.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { fromCard, fromSearch } from '#testing/own-protocols/own-requests.ts';
import { tell } from '#testing/narration/story.ts';
import { readView } from '#testing/walk/view.ts';
import { openLab } from '#testing/walk/walker.ts';

/** Types the lines, and returns the headlines up to the conclusion. */
async function play(lab: Lab, ...lines: readonly string[]): Promise<readonly string[]> {
  const controller = controllerOf(lab);
  for (const line of lines) await controller.act(fromSearch(lab, line));
  const texts = [(await readView(lab)).text];
  while (controller.canAdvance) {
    await controller.next();
    texts.push((await readView(lab)).text);
  }
  return texts;
}

async function finishStory(address = 'raft/election-and-write'): Promise<Lab> {
  const lab = await openLab(`#/${address}`);
  await play(lab);
  return lab;
}

test('Raft replaces a crashed leader despite 10% loss, and the story ends there', async () => {
  const lab = await finishStory();
  expect((await play(lab, 'loss 10%', 'crash n3')).at(-1)).toMatch(/^Yes\. n1 leads term 2/);
  expect(lab.store.getState().time).toBeLessThan(5_000);
});

test('leaders that each last for many seconds are not called unstable', async () => {
  const { scenario } = presetNamed(raft, 'election-and-write')!;
  const { ending } = await tell(
    raft,
    { ...scenario, plan: [...scenario.plan, ...parsePlan('800ms loss 10%\n800ms crash n3')] },
    400_000,
  );
  expect(ending.text).toBe('n1 leads term 9, and n2 follows it. n3 is down.');
});

test.each([
  [['fire n1 election', 'fire n2 election', 'fire n1 election']],
  [['request c1 transfer n1', 'request c1 transfer n2', 'request c1 transfer n1']],
])('terms that the user ended are not a failure: %j', async (lines) => {
  const lab = await finishStory();
  for (const line of lines) expect((await play(lab, line)).at(-1)).not.toContain('No leader lasts');
  expect(momentOf(lab.store.getState()).world.nodes['n1']!.state).toMatchObject({ role: 'leader', currentTerm: 4 });
  expect((await play(lab, 'request c1 put x 2')).at(-1)).toBe('x = 2 is committed, and c1 knows it.');
});

test('a plan that forces many elections is narrated to its end', async () => {
  const { scenario } = presetNamed(raft, 'election-and-write')!;
  const plan = parsePlan([1, 2, 1, 2, 1].map((node, index) => `${1 + 6 * index}s fire n${node} election`).join('\n'));
  expect((await tell(raft, { ...scenario, plan }, 30_000)).ending.text).toMatch(/^n1 leads term 6/);
});

test('a later crash is not blamed for a read that had already failed', async () => {
  const lab = await finishStory();
  await play(lab, 'partition n2 | n1,n3,c1');
  await controllerOf(lab).act(fromCard(lab, 'n2', 'read'));
  await play(lab);
  await play(lab, 'heal');
  expect((await play(lab, 'crash n1')).at(-1)).toMatch(/leads term .* n1 is down\.$/);
});

test('ZAB says that a follower was too early for the leader that is now elected', async () => {
  const texts = await play(await finishStory('zab/epoch-and-write'), 'crash n3');
  expect(texts).toContain('n1 contacted n2 before n2 had finished its election, and will try again.');
});

test.each(['election-and-write', 'new-leader'])(
  'in %s, an unanswered read raises the term only a little',
  async (id) => {
    const lab = await finishStory(`raft/${id}`);
    await play(lab, 'partition n2 | n1,n3,c1');
    await controllerOf(lab).act(fromCard(lab, 'n2', 'read'));
    expect((await play(lab)).at(-1)).toContain('could not serve');
    const { state } = momentOf(lab.store.getState()).world.nodes['n2']!;
    expect((state as { readonly currentTerm: number }).currentTerm).toBeLessThan(25);
  },
);

test('the question about a held write is answered by that write, and not by a later read', async () => {
  const lab = await finishStory();
  await play(lab, 'crash n3', 'hold request c1 put x 5', 'hold request c1 get x', 'crash n2');
  await controllerOf(lab).act((await readView(lab)).experiments[0]!.choices);
  expect((await play(lab)).at(-1)).toMatch(/^Yes\. x = 5 is committed/);
});
