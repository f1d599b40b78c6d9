/** Opens an exercise or a challenge from a link. */
import { guideOf } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { explain } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import type { PluginSource } from '#model/plugin.ts';
import { errorSentence, sentenceIn } from '#model/sentence.ts';
import { ExercisePlayer, showStart } from './exercise-player.ts';
import { answerIn, exerciseIn } from './link.ts';
import { exerciseStrings } from './strings/en.ts';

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
  const leader = guideOf(lab).getState();
  if (isReadable && typeof leader === 'object') leader?.end();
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
  new ExercisePlayer(lab, exercise, answerIn(link, exercise)).begin();
  return true;
}
