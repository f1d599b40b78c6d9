/** The buttons for each stage of an exercise. */
import { ArrowRight, Eye, Hourglass, Lightbulb, Link, RotateCcw, Search } from 'lucide-react';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import type { ExercisePlayer } from '#app/learn/exercises/exercise-player.ts';
import { WAIT_MS, waitBriefly } from '#app/play/stepping/wait.ts';
import { openExercise } from '#app/learn/open/exercise.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { hasSubject, isSavedPage } from '#ui/shared/saved-page.ts';
import type { ExercisePageStrings } from '#ui/pages/course/exercises/strings/en.ts';
import type { TaskButton } from './Task.tsx';

type Strings = ExercisePageStrings['bar'];

export function exerciseButtons(lab: Lab, player: ExercisePlayer, strings: Strings): readonly TaskButton[] {
  const { goal, challenge } = player.exercise;
  const { part, reached, changed, obstacle } = player.store.getState();
  const share: TaskButton = [
    'share',
    Link,
    challenge === null ? strings.handIn : strings.link,
    () => lab.openDialog({ type: 'share', isHandIn: challenge === null }),
  ];
  const startOver: TaskButton = ['again', RotateCcw, strings.startOver, () => player.restart()];
  if (part === 'result')
    return [goal === '' ? share : ['task', ArrowRight, strings.toTask, () => player.restart('task')]];
  if (part !== 'task') return [];
  if (changed !== null) return [startOver];
  const handIn = challenge === null ? [share] : [];
  // The answer to the question counts even if the goal is out of reach.
  if (obstacle !== null) return [startOver, ...handIn];
  const wait: TaskButton = ['wait', Hourglass, strings.wait(WAIT_MS), () => waitBriefly(lab)];
  if (reached === null)
    return [
      ...(controllerOf(lab).isConcluded ? [wait] : []),
      ...helpButtons(lab, player, strings),
      ...handIn,
      startOver,
    ];
  const next =
    challenge === null || lab.store.getState().embedded
      ? undefined
      : CHALLENGES.slice(challenge.number).find(({ protocol }) => hasSubject(protocol));
  if (next === undefined) return [share, startOver];
  return [
    ['next', ArrowRight, strings.next, () => openExercise(lab, plugins(), `#challenge=${next.id}`)],
    share,
    startOver,
  ];
}

function helpButtons(lab: Lab, player: ExercisePlayer, strings: Strings): readonly TaskButton[] {
  const { hint, challenge } = player.exercise;
  const { help } = player.store.getState();
  if (help === 'none' && hint !== '') return [['help', Lightbulb, strings.hint, () => player.showHelp()]];
  if (help === 'hint' && challenge !== null) return [['help', Eye, strings.solution, () => player.showHelp()]];
  const isUnsolvable = help === 'solution' && challenge?.solution === null;
  return isUnsolvable && !isSavedPage ? [['help', Search, strings.explore, () => explore(lab, player)]] : [];
}

/** Ends a challenge that has no solution by opening the model checker. */
export async function explore(lab: Lab, player: ExercisePlayer): Promise<void> {
  const { exploration } = await import('#app/tool-pages/explore/explore.ts');
  exploration.turnTo(player.exercise.start.scenario.protocol);
  exploration.change({ kind: 'explore' });
  player.record();
  lab.pause();
  lab.openDialog({ type: 'search' });
}
