/** Opens an exercise or a challenge from a link. */
import type { Lab } from '#app/lab.ts';
import { explain } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import type { PluginSource } from '#model/plugin.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import { ExercisePlayer, showStart } from '#app/learn/exercises/exercise-player.ts';
import { exerciseIn } from '#app/learn/exercises/link.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';

/**
 * `openRun` opens the student's run, if the link has a readable one. If only the run or only the exercise is damaged,
 * the other still opens. Returns false, after showing an error, if nothing was opened.
 */
export async function openExercise(
  lab: Lab,
  plugins: readonly PluginSource[],
  link: string,
  openRun?: () => Promise<boolean>,
): Promise<boolean> {
  const { language } = lab.store.getState();
  const exercise = await lab.fetched('', exerciseIn(plugins, link, language).catch(errorSentence));
  if (exercise === null) return true;
  lab.showProblem(null);
  const isReadable = 'start' in exercise;
  const controller = controllerOf(lab);
  if (isReadable) {
    controller.enter();
    controller.dismissWayBack();
  }
  // The student's run has the same code, so the user is not asked about it a second time.
  const isDeclined = !isReadable && sentenceIn(exercise, language) === explain({ kind: 'declined' }, language);
  const hasRun = !isDeclined && ((await openRun?.()) ?? false);
  if (!isReadable) {
    lab.showProblem((shown) => ({
      kind: 'link',
      title: exerciseStrings[shown].notOpened,
      detail: appStrings[shown].sentence(sentenceIn(exercise, shown)),
    }));
    return hasRun;
  }
  const { problem } = lab.store.getState();
  if (!hasRun) await showStart(lab, exercise);
  if (problem !== null) lab.showProblem(problem);
  const player: ExercisePlayer = new ExercisePlayer(lab, exercise, link, (run) => controller.ended(player, run));
  controller.enter({ kind: 'exercise', player, translate: () => player.translate() });
  return true;
}
