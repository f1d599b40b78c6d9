/**
 * The lesson in the placement tool. It has a question and a result like the others, but uses a placement plan instead of
 * a run.
 */
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { tinykeys } from 'tinykeys';
import { useStore } from 'zustand';
import { LESSON_PLAN, movedOnScreen, PLACEMENT_OPTIONS, placementKey } from '#app/learn/course/placement-lesson.ts';
import { placementLesson, placementLessonLink, type PlacementLessonState } from '#app/learn/course/placement-status.ts';
import type { AnsweredQuestion } from '#app/learn/course/prepare.ts';
import { recordProgress } from '#app/learn/course/progress.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { replaceEntry } from '#app/site/address/history.ts';
import { Choices } from '#ui/run/guide/Choices.tsx';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useHiddenAnswers } from '#ui/run/use-controller.ts';
import { NEXT_STEP_KEYS } from '#ui/shared/keyboard/presenter-keys.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { TYPING } from '#ui/shared/keyboard/typing.ts';
import styles from './lesson.module.css';
import { LessonFrame } from './LessonFrame.tsx';
import { LessonResult } from './LessonResult.tsx';
import { lessonStrings } from './strings/en.ts';

const BEFORE_JOINING = { ...LESSON_PLAN, changes: [] };

const close = (): void => placementLesson.setState(null, true);

/** Keeps the lesson in the address, so that it survives a reload. */
function useLessonAddress({ lesson, step, answer }: PlacementLessonState): void {
  const embedded = useLabState((state) => state.embedded);
  useEffect(() => {
    if (!embedded) replaceEntry(`#${placementLessonLink({ lesson, step, answer })}`, null);
  }, [lesson, step, answer, embedded]);
}

export function PlacementLesson({ lesson, step, answer }: PlacementLessonState) {
  const lab = useLab();
  const strings = useStrings(courseStrings).placement;
  const language = useLabState((state) => state.language);
  const question = useMemo(() => placementKey(language), [language]);
  const measured = movedOnScreen(useStore(placement, (state) => state.answer));
  useLessonAddress({ lesson, step, answer });
  // A link can open the lesson at any step.
  useEffect(() => openPlan(placementLesson.getState()?.step === 'result' ? LESSON_PLAN : BEFORE_JOINING), [lesson]);
  const again = (): void => {
    openPlan(BEFORE_JOINING);
    placementLesson.setState({ step: 'question' });
  };
  const joined = useStore(placement, (state) => !state.working) && measured?.nodes === LESSON_PLAN.members.length;
  useEffect(() => {
    // The effect above may just have replaced the plan.
    if (step !== 'task' || !joined || placement.getState().working) return;
    recordProgress(lab)?.ended(lesson.id);
    placementLesson.setState({ step: 'result' });
  }, [lab, lesson, step, joined]);
  const answered = (option: number | null): void => {
    recordProgress(lab)?.answered(lesson.id, option);
    placementLesson.setState({ step: 'task', answer: option });
  };
  return (
    <LessonFrame lesson={lesson} step={step} close={close}>
      {step === 'question' && <Question question={question} answered={answered} />}
      {step === 'task' && <Task />}
      <p className={styles.ask} aria-live="polite">
        {step === 'result' && measured !== null && strings.moved(measured.nodes, ...measured.moved)}
      </p>
      {step === 'result' && (
        <LessonResult
          lesson={lesson}
          question={question}
          answer={answer}
          alternatives={PLACEMENT_OPTIONS.map(({ rightWith }) => rightWith && (() => openPlan(rightWith)))}
          again={again}
          close={close}
        />
      )}
    </LessonFrame>
  );
}

/** Handles the presenter keys here, because the lab's shortcuts are disabled while a page covers the run. */
function usePresenterKeys(next: () => void): void {
  const active = useLabState(({ presenting, preferences }) => presenting && preferences.keys);
  const press = useEffectEvent((event: KeyboardEvent): void => {
    event.preventDefault();
    next();
  });
  useEffect(() => {
    if (!active) return;
    return tinykeys(window, Object.fromEntries(NEXT_STEP_KEYS.map((key) => [key, (event) => press(event)])), {
      // By default, tinykeys would also ignore the keys while a slider or a checkbox has the focus.
      ignore: ({ target }) => (target as Element).closest(`select, ${TYPING}`) !== null,
    });
  }, [active]);
}

function Question({
  question: { before, ask, options },
  answered,
}: {
  readonly question: AnsweredQuestion;
  readonly answered: (option: number | null) => void;
}) {
  const [chosen, choose] = useState<number | null>(null);
  const { background } = useStrings(courseStrings).lessons['adding-a-node'];
  const { unsure } = useStrings(lessonStrings);
  const { next } = useStrings(guideStrings);
  // In a presentation, choosing an option only records the vote of the class.
  const presenting = useLabState((state) => state.presenting);
  usePresenterKeys(() => answered(chosen));
  useHiddenAnswers(true);
  return (
    <div className={styles.row}>
      <div className={styles.text}>
        <p className={styles.say}>{before}</p>
        <p className={styles.hint}>{background}</p>
        <p className={styles.ask}>{ask}</p>
      </div>
      <div className={styles.buttons}>
        <Choices ask={ask} options={options} chosen={chosen} choose={presenting ? choose : answered} />
        <button type="button" className={controls.button} onClick={() => answered(chosen)}>
          {chosen === null ? unsure : next}
        </button>
      </div>
    </div>
  );
}

function Task() {
  usePresenterKeys(() => openPlan(LESSON_PLAN));
  const strings = useStrings(courseStrings).placement;
  return (
    <div className={styles.row}>
      <p className={`${styles.text} ${styles.say}`}>{strings.task}</p>
      <button type="button" className={controls.primary} data-first onClick={() => openPlan(LESSON_PLAN)}>
        {strings.action}
      </button>
    </div>
  );
}
