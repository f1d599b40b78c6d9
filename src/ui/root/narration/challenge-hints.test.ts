import { expect, test } from 'vitest';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { WAIT_MS } from '#app/play/stepping/wait.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { exercisePageStrings } from '#ui/pages/course/exercises/strings/en.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { networkStrings } from '#ui/run/network/strings/en.ts';

test.each(LANGUAGES)('the hints in %s quote only labels of controls', (language) => {
  const { short, bar, more } = faultStrings[language];
  const { columns, partition } = networkStrings[language];
  const labels = [
    ...Object.values(short),
    ...Object.values(columns),
    bar.request,
    bar.network,
    bar.heal,
    more,
    partition,
    shellStrings[language].nextRound,
    exercisePageStrings[language].bar.wait(WAIT_MS),
  ].map((label) => label.normalize('NFKC'));
  const hints = Object.values(exerciseStrings[language].challenges).map(({ hint }) => hint.normalize('NFKC'));
  expect(
    hints
      .join()
      .match(/(?<=“).*?(?=”)/g)!
      .filter((quoted) => !labels.includes(quoted)),
  ).toEqual([]);
});
