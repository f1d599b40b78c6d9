/** What a link into a guide or a lesson means, without the wording of its captions or the state of its playback. */
import { isLessonPlayer } from '#app/learn/course/lesson-status.ts';
import { placementLesson } from '#app/learn/course/placement-status.ts';
import { guideOf, isGuidePlayer } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { signature } from '#app/share/signature.ts';

/** The run and the reader's position, in the form of `testdata/guide-links.txt`. */
export function describePosition(lab: Lab): object {
  const placement = placementLesson.getState();
  if (placement !== null) return { lesson: placement.lesson.id, step: placement.step, answer: placement.answer };
  const { branch, cursor, scenarioId } = lab.store.getState();
  const run = { event: cursor, checksum: signature(branch.moments[cursor]!.world) };
  const player = guideOf(lab).getState();
  if (!isGuidePlayer(player)) return run;
  const { answer, truth, task, acted, done, on, left, stops, next } = player.standing;
  const { tasks } = player.guide;
  return {
    ...run,
    ...(isLessonPlayer(player)
      ? { lesson: player.lesson.id, rightOption: player.played.key.right }
      : { scenario: scenarioId, rightOption: truth?.option ?? null }),
    answer,
    part: task < 0 ? 'run' : task >= tasks.length ? 'end' : acted ? 'solved task' : 'open task',
    solution: tasks[task]?.solution ?? null,
    done,
    on,
    stop: stops[next - 1]?.key ?? null,
    hasLeft: left !== null,
  };
}
