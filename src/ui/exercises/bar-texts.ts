/** The two lines of the bar of an exercise. */
import type { ExerciseState } from '#app/exercises/exercise-player.ts';
import type { Exercise } from '#app/exercises/exercise.ts';
import { exerciseWords } from '#app/exercises/strings/strings.ts';
import type { Language } from '#model/language.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import { exercisePageWords } from './strings/strings.ts';

export function barTexts(
  exercise: Exercise,
  state: ExerciseState,
  answer: number | null,
  language: Language,
): readonly [say: string, more: string] {
  const words = exercisePageWords[language].bar;
  const { question, options, key, task, goal, best } = exercise;
  const { part, reached, actions } = state;
  if (part !== 'task') {
    const yours = answer === null ? '' : words.yourAnswer(options[answer]!.say);
    if (part !== 'result') return [question, yours];
    const right = options[key!.option]!.say;
    return answer === key!.option ? [words.right(right), question] : [words.shows(right), `${question} ${yours}`];
  }
  if (reached === null) return [task || words.reach(goal), advice(exercise, state, language)];
  const rank = best === null || actions > best ? [] : [actions < best ? words.beatsBest : words.equalsBest];
  return [[words.solved(actions), ...rank].join(' '), explanation(exercise, language)];
}

function advice(exercise: Exercise, { changed, obstacle, help }: ExerciseState, language: Language): string {
  const words = exercisePageWords[language].bar;
  const { changes, obstacles } = exerciseWords[language];
  if (changed !== null) return words.doesNotCount(changes[changed]);
  if (obstacle !== null) return words.outOfReach(obstacles[obstacle]);
  if (help !== 'solution') return help === 'hint' ? exercise.hint : words.how;
  const solution = exercise.challenge?.solution ?? null;
  if (solution === null) return explanation(exercise, language);
  return words.solutionIs(parsePlan(solution.join('\n')).map((line) => printPlan([line])));
}

function explanation({ challenge, task }: Exercise, language: Language): string {
  return challenge === null ? task : exerciseWords[language].challenges[challenge.id].why;
}
