/** Computes what a guide shows at a stop, at a task and at its end, from the run and the guide's progress. */
import type { Guide } from '#model/story/guide.ts';
import type { RunState } from '#app/state.ts';
import { EMPTY_DISPLAY, type Progress, type GuideDisplay } from './guide-state.ts';
import type { Arrival } from './look-ahead.ts';
import { questionAt, withNames } from './names.ts';

type At = Pick<RunState, 'branch' | 'cursor'>;

export function shownAtBeginning(guide: Guide, at: At): GuideDisplay {
  return {
    ...EMPTY_DISPLAY,
    say: guide.opening ?? '',
    hint: guide.openingMore ?? '',
    question: guide.question?.before === 0 ? questionAt(guide, at) : null,
  };
}

/** `asked` is the open question, if any, and `answer` is the user's answer to it. */
export function shownAtStop(
  guide: Guide,
  at: At,
  { index, node, seq }: Arrival,
  { task, on, truth }: Progress,
  { question: asked, answer }: Pick<GuideDisplay, 'question'> & { readonly answer: number | null },
): GuideDisplay {
  const stop = (task < 0 ? guide.stops : guide.tasks[task]!.stops)[index]!;
  const asks = task < 0 && guide.question?.before === index + 1;
  const answered = truth !== null && truth.seq <= seq && task < 0 && asked !== null;
  return {
    phase: 'standing',
    say: withNames(stop.say, at, { node, on }),
    hint: withNames(stop.more ?? '', at, { node, on }),
    step: task < 0 ? index + 1 : stepOfTask(guide, task),
    // An unanswered question disappears when the run continues.
    question: asks ? questionAt(guide, at) : answered || answer === null ? null : asked,
    right: answered ? truth.option : null,
    marked: stop.marks ?? null,
  };
}

/** An index past the last task shows the end of the guide. */
export function shownAtTask(guide: Guide, at: At, index: number): GuideDisplay {
  const task = guide.tasks[index];
  if (task === undefined) {
    // The end keeps the picture of the last stop.
    const marked = (guide.tasks.at(-1) ?? guide).stops.at(-1)?.marks ?? null;
    return { ...EMPTY_DISPLAY, phase: 'ended', step: stepOfTask(guide, index) - 1, marked };
  }
  const { ask, hint = '' } = task;
  return {
    ...EMPTY_DISPLAY,
    phase: 'task',
    say: withNames(ask, at, {}),
    hint: withNames(hint, at, {}),
    step: stepOfTask(guide, index),
  };
}

export function stepOfTask({ stops }: Guide, task: number): number {
  return stops.length + task + 1;
}

/** Returns the stops of one part of a guide. `on` is the node that the user chose. */
export function stopsOf({ stops, tasks }: Guide, task: number, on: Progress['on']): Guide['stops'] {
  if (task < 0) return stops;
  return (tasks[task]?.stops ?? []).map((stop) => ({ ...stop, when: stop.when.replaceAll('{on}', on ?? '') }));
}
