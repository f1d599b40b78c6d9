import { test } from 'vitest';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { plugins } from '#protocols/index.ts';
import { goldenAsync, playVariation } from '#testing/golden-runs.ts';
import { pressesOf } from '#testing/presses.ts';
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
