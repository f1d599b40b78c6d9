/** Old hand-ins are graded with today's checks, so a grade agrees with the verdict that the page shows. */
import { expect, test } from 'vitest';
import { branchIn } from '#app/learn/exercises/link.ts';
import { firstViolation } from '#app/run/branch.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { assignmentIn } from '#cli/commands/grade/assignment.ts';
import { replay } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { textOf } from './saved.ts';

const rowsIn = (file: string) =>
  textOf(file)
    .trim()
    .split('\n')
    .map((line) => line.split(' '));

const HAND_INS = rowsIn('grades.txt') as [name: string, result: string, fragment: string][];
const SOLUTIONS = rowsIn('challenges.txt') as [id: string, result: string, actions: string, fragment: string][];

test.each(SOLUTIONS)(
  'saved attempt %$, at %s, has still %s',
  { tags: 'slow' },
  async (id, result, actions, fragment) => {
    const assignment = await assignmentIn(plugins, `#challenge=${id}`);
    expect(await assignment!.grade(`#${fragment}`)).toMatchObject({ result, actions: Number(actions) });
  },
);

test.each(HAND_INS)('%s has %s', { tags: 'slow' }, async (_name, result, fragment) => {
  const link = `#${fragment}`;
  const assignment = await assignmentIn(plugins, link);
  expect(await assignment!.grade(link)).toMatchObject({ result });
  const branch = await branchIn(plugins, link);
  expect(reachedAt('not calm', branch)).toBe(firstViolation(branch, 0, branch.moments.length - 1));
});

test('a link that lists the former correction of goals as missing still replays', async () => {
  const link =
    '#s=12.M2D4zEWQwW6DMAyGX6Xy2ZWArlqVWzXtCbadEAcTDGQFTJ2kG6r27lMY25SLfzv5_t8pYaZP8YBHzPERyxMWGaYTNHKFd5hVZvGsHgwAAlnLc5BfOTDp9De8RtE4JjHSu6gLCyB06ponGeI4eTAHhLknzzmYYiuLtVxBburAQK1CjSUfViLr8nxjXcA8ZBlC43xwUxed77kB09LgGYEHtsHJ9OpGlhjA5McMoWfSUDMFMEm2Mgzy8RNWuXHKNllMZC9g0rpboH9IMqzJXqRtkz2CctDl3AZWMIc07dyN3-atc8xSSyVQ4BfW22qVwF9YVliW-Uq4RvZhZ_Pd9rO7M1QV3tc7eYFwKuqGiryG9RF0QoPfR897K5oic7O3PduLh6r6Bg&t=12';
  const { ok, examined } = await replay(link);
  expect({ ok, examined }).toEqual({ ok: true, examined: 12 });
});
