/** What a link into a guide or a lesson means, without the wording of its captions or the state of its playback. */
import { placementLesson } from '#app/learn/course/placement-status.ts';
import type { Lab } from '#app/lab.ts';
import { LessonPlayer } from '#app/learn/course/lesson-player.ts';
import { stopsOf } from '#app/learn/guide/guide-display.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { signature } from '#app/share/signature.ts';

/** The run and the reader's position, in the form of `testdata/guide-links.txt`. */
export function describePosition(lab: Lab): object {
  const placement = placementLesson.getState();
  if (placement !== null) return { lesson: placement.lesson.id, step: placement.step, answer: placement.answer };
  const { branch, cursor, scenarioId } = lab.store.getState();
  const run = { event: cursor, checksum: signature(branch.moments[cursor]!.world) };
  const player = controllerOf(lab).guide;
  if (player === null) return run;
  const { answer, truth, task, acted, done, on, left, next } = player.standing;
  const { tasks } = player.guide;
  return {
    ...run,
    ...(player instanceof LessonPlayer
      ? { lesson: player.lesson.id, rightOption: player.played.key.right }
      : { scenario: scenarioId, rightOption: truth?.option ?? null }),
    answer,
    part: task < 0 ? 'run' : task >= tasks.length ? 'end' : acted ? 'solved task' : 'open task',
    solution: tasks[task]?.solution ?? null,
    done,
    on,
    stop: stopsOf(player.guide, task, on)[next - 1]?.key ?? null,
    hasLeft: left !== null,
  };
}
