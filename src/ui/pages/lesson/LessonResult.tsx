/** The result of a lesson: the correct option, the explanation and what to do next. */
import { Check, X } from 'lucide-react';
import { useId, type MouseEvent } from 'react';
import type { AnsweredQuestion } from '#app/learn/course/prepare.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { resultHeadline } from './headings.ts';
import styles from './lesson.module.css';
import { useNextLesson, type ShownLesson } from './LessonFrame.tsx';
import { lessonStrings } from './strings/en.ts';

interface Props {
  readonly lesson: ShownLesson;
  readonly question: AnsweredQuestion;
  readonly answer: number | null;
  /** For each option, a function that shows a run in which it is correct, if there is such a run. */
  readonly alternatives: readonly ((() => void) | undefined)[];
  /** The run on screen is no longer the one that the question was about. */
  readonly showsOtherRun?: boolean;
  readonly again: () => void;
  readonly close: () => void;
}

export function LessonResult(props: Props) {
  const { lesson, question, answer, showsOtherRun = false, again, close } = props;
  const strings = useStrings(lessonStrings);
  const { why } = useStrings(courseStrings).lessons[lesson.id];
  const next = useNextLesson(lesson);
  const isAlone = useLabState(({ embedded }) => embedded) || isSavedPage;
  const id = useId();
  return (
    <div className={styles.result} onClickCapture={ignoreRepeated}>
      <div>
        <h3 className={styles.say} data-line="say" tabIndex={-1} aria-describedby={id} data-first>
          {resultHeadline(strings, question, answer, showsOtherRun)}
        </h3>
        <p className={styles.hint}>{question.ask}</p>
        <Outcomes {...props} />
      </div>
      <p id={id} className={styles.why} data-line="why">
        {lesson.hideWhy ? strings.explainYourself : lesson.opens === null ? why : <GlossaryText text={why} />}
      </p>
      <div className={styles.buttons}>
        {next !== null && (
          <button type="button" className={controls.primary} onClick={next}>
            {strings.next}
          </button>
        )}
        {next === null && !isAlone && (
          <a className={controls.primary} href="#/learn/challenges">
            {strings.toChallenges}
          </a>
        )}
        <button type="button" className={controls.button} onClick={again}>
          {strings.again}
        </button>
        <button type="button" className={controls.button} onClick={close}>
          {strings.explore}
        </button>
      </div>
    </div>
  );
}

/**
 * Ignores repeated clicks, so that double-clicking Next does not press the button that replaces it and skip the
 * explanation.
 */
function ignoreRepeated(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation();
}

function Outcomes({ question: { options, right }, answer, alternatives }: Props) {
  const strings = useStrings(lessonStrings);
  return (
    <ul className={styles.outcomes}>
      {options.map((option, i) => (
        <li key={option} data-right={i === right}>
          {i === right ? (
            <Check size={16} role="img" aria-label={strings.cameTrue} />
          ) : (
            <X size={16} role="img" aria-label={strings.cameNot} />
          )}
          {option}
          {i === answer && <span className={styles.chip}>{strings.yours}</span>}
          {i !== right && alternatives[i] !== undefined && (
            <button
              type="button"
              className={styles.link}
              aria-label={strings.alternativeOf(option)}
              onClick={alternatives[i]}
            >
              {strings.alternative}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
