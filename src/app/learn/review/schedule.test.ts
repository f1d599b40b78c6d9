import { expect, test } from 'vitest';
import { COURSE } from '#app/learn/course/course.ts';
import { ProgressStore } from '#app/learn/course/progress.ts';
import { dueLessons } from './schedule.ts';

const DAY = 86_400_000;
const [first, second] = [COURSE[0]!.id, COURSE[1]!.id];
const due = ({ store }: ProgressStore, now: number) => dueLessons(store.getState(), now).map(({ id }) => id);

test('a finished lesson is due after a day and after a week, and never again', () => {
  const progress = new ProgressStore('memory');
  progress.ended(first, 0);
  expect([due(progress, DAY - 1), due(progress, DAY)]).toEqual([[], [first]]);
  progress.reviewed(first, DAY);
  expect([due(progress, 7 * DAY - 1), due(progress, 7 * DAY)]).toEqual([[], [first]]);
  progress.reviewed(first, 7 * DAY);
  expect(due(progress, 1_000 * DAY)).toEqual([]);
});

test('after a late first review the second waits a day', () => {
  const progress = new ProgressStore('memory');
  progress.ended(first, 0);
  progress.reviewed(first, 30 * DAY);
  expect([due(progress, 30.5 * DAY), due(progress, 31 * DAY)]).toEqual([[], [first]]);
});

test('the most overdue lesson comes first, and unfinished or unknown lessons are never due', () => {
  const progress = new ProgressStore('memory');
  progress.ended(first, DAY);
  progress.ended(second, 0);
  progress.answered(COURSE[2]!.id, 0, 0);
  progress.ended('of-a-later-release', 0);
  expect(due(progress, 3 * DAY)).toEqual([second, first]);
});
