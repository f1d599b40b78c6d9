/** A lesson, where other scenarios have the bar of their guide. It covers nothing of the lab. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '#app/course/lesson-player.ts';
import { openAlternative, openLesson } from '#app/course/open.ts';
import type { GuideState } from '#app/guide/guide-state.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { NextButton, useHiddenAnswers } from '#ui/run/guide/GuideBar.tsx';
import { Steps } from '#ui/run/guide/Steps.tsx';
import { guideStrings } from '#ui/run/guide/strings/strings.ts';
import { openPartOf } from '#ui/run/open-part.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './lesson.module.css';
import { LessonFrame, type LessonStep } from './LessonFrame.tsx';
import { LessonResult } from './LessonResult.tsx';
import { QuestionForm } from './QuestionForm.tsx';
import { useNamedNodes } from './use-named-nodes.ts';
import { lessonStrings } from './strings/strings.ts';

interface Props {
  readonly player: LessonPlayer;
}
type StepProps = Props & { readonly step: LessonStep };

export function LessonBar({ player }: Props) {
  const strings = useStrings(lessonStrings);
  const state = useStore(player.store);
  const reduced = useReducedMotion();
  const begun = useLabState(({ status }) => status === 'playing');
  const step = stepOf(player, state, begun);
  const { lesson } = player;
  useEffect(() => player.setReduced(reduced), [player, reduced]);
  useHiddenAnswers({ ...state, answer: null, question: step === 'question' ? state.question : null });
  useOpenPart(lesson, step);
  const status = (
    <>
      {!player.isAlternative && <Steps player={player} step={state.step} />}
      {state.answer !== null && step !== 'result' && (
        <span className={styles.chip}>{strings.yourAnswer(lesson.key.options[state.answer]!)}</span>
      )}
    </>
  );
  return (
    <LessonFrame key={lesson.id} lesson={lesson} step={step} status={status} close={() => player.end()}>
      {step === 'result' ? (
        <Result player={player} />
      ) : (
        <div className={styles.row}>
          <Sentence player={player} step={step} />
          {step === 'question' ? <Question player={player} /> : <StepButton key={step} player={player} step={step} />}
        </div>
      )}
    </LessonFrame>
  );
}

/** A phone has room for one part: the cluster, or from the question on the logs if it is about them. */
function useOpenPart({ id, logs }: LessonPlayer['lesson'], step: LessonStep): void {
  const lab = useLab();
  useEffect(() => {
    if (step === 'before' || step === 'question')
      openPartOf(lab).setState({ part: logs && step === 'question' ? 'panels' : 'stage', tab: null });
  }, [lab, id, logs, step]);
}

function stepOf(player: LessonPlayer, state: GuideState, begun: boolean): LessonStep {
  if (state.phase === 'ended') return 'result';
  if (state.phase === 'task' || state.phase === 'elsewhere') return state.phase;
  if (player.isAsking(state)) return 'question';
  return state.step === 0 && !begun && !player.isAlternative ? 'before' : 'run';
}

function Sentence({ player, step }: StepProps) {
  const strings = useStrings(lessonStrings);
  const { elsewhere } = useStrings(guideStrings);
  const { say, hint, right, answer } = useStore(player.store);
  const { aim, key, logs } = player.lesson;
  const text = step === 'elsewhere' ? elsewhere : say || (player.isAlternative ? strings.alternativeBegins : aim);
  const verdict = right === null ? hint : (answer === right ? strings.right : strings.outcome)(key.options[right]!);
  const asks = step === 'question';
  return (
    <div className={styles.text} aria-live="polite" {...useNamedNodes(asks ? `${text} ${key.ask}` : text)}>
      {/* The meaning of a word may be the answer. */}
      <p className={styles.say}>{asks ? text : <GlossaryText text={text} />}</p>
      {asks && <p className={styles.ask}>{key.ask}</p>}
      {asks && logs && <p className={`${styles.hint} ${styles.narrow}`}>{strings.logsOpened}</p>}
      {step === 'run' && verdict !== '' && <p className={styles.hint}>{verdict}</p>}
    </div>
  );
}

function Question({ player }: Props) {
  const lab = useLab();
  const { key, guide } = player.lesson;
  const [chosen, choose] = useState(player.store.getState().answer);
  // An option that is a server can be chosen on the stage too.
  useEffect(
    () =>
      lab.store.subscribe(({ selection }) => {
        if (selection?.type !== 'node') return;
        const option = guide.question.options.findIndex((one) => 'on' in one && one.on === selection.node);
        if (option < 0) return;
        choose(option);
        lab.select(null);
      }),
    [lab, guide],
  );
  // A presenter goes on by key, not by this form.
  useEffect(() => {
    if (lab.store.getState().presenting) player.answer(chosen);
  }, [lab, player, chosen]);
  const answer = (option: number | null): void => {
    player.answer(option);
    if (player.isAsking(player.store.getState())) player.goOn(); // In a presentation an answer alone does not go on.
  };
  return <QuestionForm ask={key.ask} options={key.options} chosen={chosen} choose={choose} answer={answer} />;
}

function StepButton({ player, step }: StepProps) {
  const lab = useLab();
  const strings = useStrings(lessonStrings);
  const state = useStore(player.store);
  if (step === 'run') return <NextButton player={player} state={state} />;
  const [text, press] =
    step === 'task'
      ? [state.offers[0]?.text, () => void player.showHow()]
      : step === 'before'
        ? [strings.begin, () => lab.play()]
        : [strings.back, () => player.back()];
  return (
    <button type="button" className={controls.primary} data-first onClick={press}>
      {text}
    </button>
  );
}

function Result({ player }: Props) {
  const lab = useLab();
  const lesson = player.played;
  const { key, guide, hideWhy } = lesson;
  return (
    <LessonResult
      lesson={lesson}
      question={key}
      answer={player.store.getState().answer}
      alternatives={guide.question.options.map(
        ({ rightWith }, i) => rightWith && (() => void openAlternative(lab, player, i)),
      )}
      again={() => void openLesson(lab, plugins(), lesson, { hideWhy, atQuestion: true })}
      close={() => player.end()}
    />
  );
}
