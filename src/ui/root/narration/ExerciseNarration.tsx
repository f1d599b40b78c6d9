/** The narration of an exercise or a challenge. It has the same question and task as a lesson. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ExercisePlayer, ExerciseState } from '#app/learn/exercises/exercise-player.ts';
import { lastSeq, type Exercise } from '#app/learn/exercises/exercise.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';
import { exercisePageStrings } from '#ui/pages/course/exercises/strings/en.ts';
import { useStepFocus } from '#ui/pages/lesson/LessonFrame.tsx';
import { useControl } from '#ui/run/use-controller.ts';
import { useRound } from '#ui/run/use-round.ts';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { QuestionOptions, QuestionText, SkipQuestion } from './Question.tsx';
import { RoundNarration, Say } from './RoundNarration.tsx';
import { TaskButtons } from './Task.tsx';
import { exerciseButtons } from './exercise-buttons.ts';

/** The sentence and the second line of the current part. A general second line is the same in every exercise. */
function textsOf(
  exercise: Exercise,
  state: ExerciseState,
  language: Language,
): readonly [say: string, more: string, isGeneral?: boolean] {
  const strings = exercisePageStrings[language].bar;
  const { question, options, key, task, goal, best } = exercise;
  const { part, answer, reached, actions, changed, obstacle } = state;
  if (part !== 'task') {
    const yours = answer === null ? '' : strings.yourAnswer(options[answer]!.say);
    if (part !== 'result') return [question, yours];
    const right = options[key!.option]!.say;
    return answer === key!.option
      ? [strings.right(right), question]
      : [strings.shows(right), joinSentences([question, yours])];
  }
  const { changes, obstacles } = exerciseStrings[language];
  const wanted = task || strings.reach(goal);
  if (changed !== null) return [strings.doesNotCount(changes[changed]), wanted];
  if (obstacle !== null) return [strings.outOfReach(obstacles[obstacle]), wanted];
  if (reached === null) {
    const help = advice(exercise, state, language);
    return [wanted, help ?? strings.how, help === null];
  }
  const rank = best === null || actions > best ? [] : [actions < best ? strings.beatsBest : strings.equalsBest];
  return [joinSentences([strings.solved(actions), ...rank]), explanation(exercise, language)];
}

function advice(exercise: Exercise, { help }: ExerciseState, language: Language): string | null {
  const strings = exercisePageStrings[language].bar;
  if (help !== 'solution') return help === 'hint' ? exercise.hint : null;
  const solution = exercise.challenge?.solution ?? null;
  if (solution === null) return explanation(exercise, language);
  return strings.solutionIs(parsePlan(solution.join('\n')).map((line) => printPlan([line])));
}

function explanation({ challenge, task }: Exercise, language: Language): string {
  return challenge === null ? task : exerciseStrings[language].challenges[challenge.id].why;
}

/** Whether the exercise's own sentence takes the place of the round's. Otherwise it is repeated beside the round. */
function useCaption({ start, key }: Exercise, { part, reached, changed, obstacle }: ExerciseState): boolean {
  const { current, ending } = useRound();
  const seq = useControl(({ toldEvent }) => toldEvent);
  if (ending !== null || part === 'question' || part === 'watching') return false;
  const event = part === 'result' ? key!.seq : reached;
  if (event === null) return seq === lastSeq(start) || (changed ?? obstacle) !== null;
  return seq >= event && (current?.round.from ?? 0) <= event;
}

export function ExerciseNarration({ player }: { readonly player: ExercisePlayer }) {
  const lab = useLab();
  const strings = useStrings(exercisePageStrings).bar;
  const { language, presenting } = useLabState(({ language, presenting }) => ({ language, presenting }));
  const state = useStore(player.store);
  const { ending } = useRound();
  const { exercise } = player;
  const { challenge, question: ask } = exercise;
  const { part, answer, actions } = state;
  const isCaption = useCaption(exercise, state);
  const isAsking = part === 'question';
  const isSolved = part === 'task' && state.reached !== null;
  const step = isSolved ? 'result' : part === 'watching' ? 'run' : part;
  const name = challenge === null ? strings.exercise : strings.challenge(challenge.number);
  const [say, more, isGeneral] = textsOf(exercise, state, language);
  const hint = isGeneral ? (isCaption ? (presenting ? strings.howPresented : more) : '') : more;
  // An exercise stays in the words of its author.
  const inWords = (text: string): ReactNode => (challenge === null ? text : <GlossaryText text={text} />);
  const note = ending === null ? '' : isGeneral ? strings.howToGoOn : hint;
  const buttons = (
    <TaskButtons text={isCaption ? '' : say} note={note} buttons={exerciseButtons(lab, player, strings)} />
  );
  return (
    <section
      ref={useStepFocus(step, step === 'task')}
      className={styles.exercise}
      aria-label={name}
      data-phase={isSolved ? 'ended' : part}
    >
      <RoundNarration
        frame={{ 'data-step': step, 'data-asking': isAsking, 'data-task': !isAsking || undefined }}
        name={isAsking || (isCaption && part === 'task') ? name : undefined}
        caption={isCaption && <Say text={say}>{inWords(say)}</Say>}
        hint={isAsking ? <QuestionText ask={ask} /> : hint !== '' && <p data-line="hint">{inWords(hint)}</p>}
        hidesFailure={isAsking}
        hidesOutlook={isAsking || isCaption || (part !== 'result' && actions === 0)}
        choices={
          isAsking && <QuestionOptions ask={ask} options={exercise.options.map((one) => one.say)} chosen={answer} />
        }
        task={
          ending === null ? (
            buttons
          ) : (
            <Standing player={player} name={name}>
              {buttons}
            </Standing>
          )
        }
        tools={<Tools player={player} />}
      />
    </section>
  );
}

interface StandingProps {
  readonly player: ExercisePlayer;
  readonly name: string;
  readonly children: ReactNode;
}

/** Goes beside the run's conclusion, which knows nothing of the exercise. */
function Standing({ player, name, children }: StandingProps) {
  const strings = useStrings(exercisePageStrings).bar;
  const { part, reached, changed, obstacle } = useStore(player.store);
  const time = useLabState((state) => Math.floor(state.time));
  const isOpen = part === 'task' && (reached ?? changed ?? obstacle) === null;
  return (
    <div className={styles.standing}>
      <div className={styles.head}>
        <h2 data-spoken>{isOpen ? strings.notSolved(time) : name}</h2>
        <Tools player={player} />
      </div>
      {children}
    </div>
  );
}

function Tools({ player }: { readonly player: ExercisePlayer }) {
  const strings = useStrings(exercisePageStrings).bar;
  const { part, answer, actions } = useStore(player.store);
  const { challenge, best } = player.exercise;
  return (
    <span className={styles.tools}>
      {part === 'task' && <span aria-live="polite">{strings.actions(actions)}</span>}
      {part === 'task' && best !== null && <span>{`\u00a0· ${strings.best(best)}`}</span>}
      {part === 'question' && answer === null && <SkipQuestion />}
      <IconButton label={challenge === null ? strings.leave : strings.leaveChallenge} onClick={() => player.end()}>
        <X size={15} aria-hidden />
      </IconButton>
    </span>
  );
}
