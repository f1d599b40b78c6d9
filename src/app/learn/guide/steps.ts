/** The captions of a guide as one sequence, for Back and for the strip. */
import type { Guide } from '#model/story/guide.ts';
import type { Progress } from './guide-state.ts';

/** Orders the captions of a guide. 0 is before the first one. */
export type Rank = number;

export interface Step {
  readonly rank: Rank;
  readonly kind: 'stop' | 'question' | 'task' | 'end';
}

/** Larger than the number of stops in any part of a guide. */
const RANKS_PER_PART = 1_000;

export function rankOf({ task, acted, next }: Pick<Progress, 'task' | 'acted' | 'next'>): Rank {
  return (task + 1) * RANKS_PER_PART + (acted ? 1 : 0) + next;
}

/** Stops that may not occur are left out. */
export function stepsOf({ stops, tasks, question }: Guide): readonly Step[] {
  const stopsOfPart = (part: Guide['stops'], task: number): readonly Step[] =>
    part.flatMap(({ maybe }, index): Step[] => {
      const rank = rankOf({ task, acted: task >= 0, next: index + 1 });
      return maybe === true ? [] : [{ rank, kind: task < 0 && question?.before === index + 1 ? 'question' : 'stop' }];
    });
  const startOf = (task: number): Rank => rankOf({ task, acted: false, next: 0 });
  return [
    ...stopsOfPart(stops, -1),
    ...tasks.flatMap((task, i): Step[] => [{ rank: startOf(i), kind: 'task' }, ...stopsOfPart(task.stops, i)]),
    { rank: startOf(tasks.length), kind: 'end' },
  ];
}
