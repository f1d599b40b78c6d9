/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { goTo } from '#testing/app/idle-lab.ts';
import { fromCard, openFirstStory } from '#testing/own-protocols/own-requests.ts';
import { tellBranch } from './tell-run.ts';

async function press(lab: Lab, kind: 'read' | 'write', until: number) {
  const { cursor } = lab.store.getState();
  await lab.chooseAll(fromCard(lab, 'n3', kind));
  await goTo(lab, until);
  const told = await tellBranch(lab.store.getState().branch, 'en');
  return { told, texts: told.rounds.filter(({ to }) => to > cursor).map(({ text }) => text) };
}

async function isolated(): Promise<Lab> {
  const lab = await openFirstStory('ring');
  await lab.choose({ type: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5', 'n6', 'n7', 'n8', 'c1']] });
  return lab;
}

test('on a server that is cut off, the read before a write takes one round', async () => {
  const { texts } = await press(await isolated(), 'write', 5_000);
  expect(texts.slice(0, 3)).toEqual([
    'c2 reads x first, and will then send its write x = 2.',
    'c2’s read of x fails, because no server has completed it in time. c2 sends its write x = 2 anyway.',
    expect.stringMatching(/^n3 stores c2’s write x = 2/),
  ]);
});

test('so does one that succeeds, also if the click cancels the script’s requests', async () => {
  const { texts } = await press(await openFirstStory('ring', { time: 200 }), 'write', 400);
  expect(texts.slice(0, 2)).toEqual([
    'c2 reads x first, and will then send its write x = 2. The script’s remaining requests are cancelled.',
    'c2 reads x = 1. c2 now sends its write x = 2.',
  ]);
});

test('a read that the user asked for is narrated in full', async () => {
  const { texts } = await press(await isolated(), 'read', 5_000);
  expect(texts[0]).toBe('c2 sends its read of x to n3.');
  expect(texts.length).toBeGreaterThan(4);
});

test('the write’s missed quorum comes before the conflict that it created', async () => {
  const { ending } = (await press(await isolated(), 'write', 9_000)).told;
  expect(ending.text).toMatch(/^c2’s write to x missed its quorum/);
  expect(ending.facts[0]!.text).toMatch(/^x = 1 and x = 2 conflict/);
});
