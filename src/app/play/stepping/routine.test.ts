/** @module-tag slow */
import { expect, test } from 'vitest';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { openStory } from '#testing/app/frames.ts';
import { goldenAsync, playVariation } from '#testing/runs/golden-runs.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { pressesOf } from '#testing/narration/presses.ts';
import { endsFold, isRoutine } from './routine.ts';

const load = (subject: string) => plugins.find(({ name }) => name === subject)!.load();

test('the routine rounds, and those that end a fold, are as recorded', () =>
  goldenAsync(new URL('testdata/routine.txt', import.meta.url), async (command) => {
    const [subject, run] = command.split(': ');
    const branch = playVariation(await load(subject!), run!);
    const reading = await readingOf(branch, 'en');
    const lines = reading.whole(branch).map((round) => {
      if (!isRoutine(reading, branch, round)) return round.name;
      return `  ${endsFold(reading, round) ? 'ends a fold' : 'routine'}: ${round.name}`;
    });
    return lines.join('\n');
  }));

test('the presses through scenarios with and without a guide are as recorded', () =>
  goldenAsync(new URL('testdata/presses.txt', import.meta.url), async (command) => {
    const [subject, id] = command.split(': ');
    const presses = await pressesOf(await load(subject!), id!);
    return presses
      .map(({ round, folded }) => `${round.name}${folded.length === 0 ? '' : `, after ${folded.length} folded`}`)
      .join('\n');
  }));

test('a round that Undo has removed no longer makes its kind routine', async () => {
  const lab = await openStory(await load('raft'));
  const reading = await readingOf(lab.store.getState().branch, 'en');
  const isStepDownRoutine = async (start: number): Promise<boolean> => {
    await lab.choose(parse('partition n3 | n1,n2,c1'), start);
    await lab.choose(parse('heal'), start + 1_500);
    await goTo(lab, start + 2_000);
    const { branch } = lab.store.getState();
    return isRoutine(
      reading,
      branch,
      reading.whole(branch).findLast(({ name }) => name === 'Step down')!,
    );
  };
  expect(await isStepDownRoutine(1_000)).toBe(false);
  for (const _ of [1, 2]) lab.undo();
  await settled(lab);
  expect(await isStepDownRoutine(3_000)).toBe(false);
});
