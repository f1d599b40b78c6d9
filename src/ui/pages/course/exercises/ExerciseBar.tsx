/** The bar of an exercise or a challenge. It replaces the guide bar and looks like it. */
import { CircleCheck, X } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { ExercisePlayer, ExerciseState } from '#app/learn/exercises/exercise-player.ts';
import type { Exercise } from '#app/learn/exercises/exercise.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import bar from '#ui/run/guide/GuideBar.module.css';
import { useHiddenAnswers } from '#ui/run/guide/use-hidden-answers.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { ExerciseButtons } from './ExerciseButtons.tsx';
import styles from './exercises.module.css';
import { exercisePageStrings } from './strings/en.ts';

/** The two lines of text in the exercise bar. */
function barTexts(
  exercise: Exercise,
  state: ExerciseState,
  answer: number | null,
  language: Language,
): readonly [say: string, more: string] {
  const strings = exercisePageStrings[language].bar;
  const { question, options, key, task, goal, best } = exercise;
  const { part, reached, actions } = state;
  if (part !== 'task') {
    const yours = answer === null ? '' : strings.yourAnswer(options[answer]!.say);
    if (part !== 'result') return [question, yours];
    const right = options[key!.option]!.say;
    return answer === key!.option
      ? [strings.right(right), question]
      : [strings.shows(right), joinSentences([question, yours])];
  }
  if (reached === null) return [task || strings.reach(goal), advice(exercise, state, language)];
  const rank = best === null || actions > best ? [] : [actions < best ? strings.beatsBest : strings.equalsBest];
  return [joinSentences([strings.solved(actions), ...rank]), explanation(exercise, language)];
}

function advice(exercise: Exercise, { changed, obstacle, help }: ExerciseState, language: Language): string {
  const strings = exercisePageStrings[language].bar;
  const { changes, obstacles } = exerciseStrings[language];
  if (changed !== null) return strings.doesNotCount(changes[changed]);
  if (obstacle !== null) return strings.outOfReach(obstacles[obstacle]);
  if (help !== 'solution') return help === 'hint' ? exercise.hint : strings.how;
  const solution = exercise.challenge?.solution ?? null;
  if (solution === null) return explanation(exercise, language);
  return strings.solutionIs(parsePlan(solution.join('\n')).map((line) => printPlan([line])));
}

function explanation({ challenge, task }: Exercise, language: Language): string {
  return challenge === null ? task : exerciseStrings[language].challenges[challenge.id].why;
}

export function ExerciseBar({ player }: { readonly player: ExercisePlayer }) {
  const strings = useStrings(exercisePageStrings).bar;
  const language = useLabState((lab) => lab.language);
  const hasSelection = useLabState(({ selection }) => selection !== null);
  const presenting = useLabState((lab) => lab.presenting);
  const [asked, state] = [useStore(player.store), useStore(player.state)];
  const reduced = useReducedMotion();
  useEffect(() => player.setReduced(reduced), [player, reduced]);
  useHiddenAnswers({ ...asked, answer: null, question: state.part === 'question' ? asked.question : null });
  const keepsFocus = useKeptFocus();
  const { title, challenge, best } = player.exercise;
  const name = challenge === null ? strings.exercise : strings.challenge(challenge.number);
  const leave = challenge === null ? strings.leave : strings.leaveChallenge;
  const isTask = state.part === 'task';
  const isSolved = isTask && state.reached !== null;
  const isOffCourse = isTask && (state.changed ?? state.obstacle) !== null;
  const [say, more] = barTexts(player.exercise, state, asked.answer, language);
  const advice = presenting && more === strings.how ? strings.howPresented : more;
  return (
    <section
      className={`${bar.bar} ${styles.bar}`}
      aria-label={name}
      data-phase={isSolved ? 'ended' : state.part}
      data-presented={presenting}
      data-compact={hasSelection && isTask && !isSolved}
    >
      <div className={bar.text}>
        <p className={styles.figures}>
          <strong>{title === '' ? name : `${name} · ${title}`}</strong>{' '}
          {isTask && <span aria-live="polite">{strings.actions(state.actions)}</span>}{' '}
          {isTask && best !== null && <span>{strings.best(best)}</span>}
        </p>
        <div aria-live="polite">
          <p className={bar.say}>
            {isSolved && <CircleCheck size="1em" className={styles.solved} aria-hidden />}
            {isTask && challenge !== null ? <GlossaryText text={say} /> : say}
          </p>
          <p className={bar.hint} data-warning={isOffCourse} data-general={more === strings.how}>
            {isSolved && challenge !== null ? <GlossaryText text={more} /> : advice}
          </p>
        </div>
      </div>
      <div className={`${bar.controls} ${styles.buttons}`} {...keepsFocus}>
        <ExerciseButtons player={player} state={state} />
      </div>
      <button
        type="button"
        className={`${controls.icon} ${bar.close}`}
        aria-label={leave}
        title={leave}
        onClick={() => player.end()}
      >
        <X size={16} aria-hidden />
      </button>
    </section>
  );
}

/** When the focused button disappears, moves the focus to the last button in the row instead of the top of the page. */
function useKeptFocus() {
  const ref = useRef<HTMLDivElement>(null);
  const focused = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (focused.current?.isConnected !== false) return;
    focused.current = null;
    if (document.activeElement === document.body)
      ref.current?.querySelector<HTMLElement>('button:last-of-type')?.focus();
  });
  const onFocus = ({ target }: React.FocusEvent): void => {
    focused.current = target;
  };
  return { ref, onFocus };
}
