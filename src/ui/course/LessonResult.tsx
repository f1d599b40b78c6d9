/** After the run: which option came true, why, and where to go from here. */
import { Check, X } from 'lucide-react';
import { useId, type MouseEvent } from 'react';
import type { AnsweredQuestion } from '#app/course/prepare.ts';
import { courseWords } from '#app/course/strings/strings.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import controls from '#ui/theme/controls.module.css';
import { useWords } from '#ui/use-lab.ts';
import styles from './lesson.module.css';
import { useNextLesson, type ShownLesson } from './LessonFrame.tsx';
import { learnWords } from './strings/strings.ts';

interface Props {
  readonly lesson: ShownLesson;
  readonly question: AnsweredQuestion;
  readonly answer: number | null;
  /** By option: shows the run in which it is right, if there is one. */
  readonly alternatives: readonly ((() => void) | undefined)[];
  readonly again: () => void;
  readonly close: () => void;
}

export function LessonResult(props: Props) {
  const { lesson, question, answer, again, close } = props;
  const words = useWords(learnWords).lesson;
  const { why } = useWords(courseWords).lessons[lesson.id];
  const next = useNextLesson(lesson);
  const id = useId();
  return (
    <div className={styles.result} onClickCapture={ignoreRepeated}>
      <div>
        <h3 className={styles.say} tabIndex={-1} aria-describedby={id} data-first>
          {(answer === question.right ? words.right : words.outcome)(question.options[question.right]!)}
        </h3>
        <p className={styles.hint}>{question.ask}</p>
        <Outcomes {...props} />
      </div>
      <p id={id} className={styles.why}>
        {lesson.hideWhy ? words.explainYourself : lesson.opens === null ? why : <GlossaryText text={why} />}
      </p>
      <div className={styles.buttons}>
        {next !== null && (
          <button type="button" className={controls.primary} onClick={next}>
            {words.next}
          </button>
        )}
        <button type="button" className={controls.button} onClick={again}>
          {words.again}
        </button>
        <button type="button" className={controls.button} onClick={close}>
          {words.explore}
        </button>
      </div>
    </div>
  );
}

/** Whoever clicks Next quickly must not leave the explanation by a button that has taken its place. */
function ignoreRepeated(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation();
}

function Outcomes({ question: { options, right }, answer, alternatives }: Props) {
  const words = useWords(learnWords).lesson;
  return (
    <ul className={styles.outcomes}>
      {options.map((option, i) => (
        <li key={option} data-right={i === right}>
          {i === right ? (
            <Check size={16} role="img" aria-label={words.cameTrue} />
          ) : (
            <X size={16} role="img" aria-label={words.cameNot} />
          )}
          {option}
          {i === answer && <span className={styles.chip}>{words.yours}</span>}
          {i !== right && alternatives[i] !== undefined && (
            <button
              type="button"
              className={styles.link}
              aria-label={words.alternativeOf(option)}
              onClick={alternatives[i]}
            >
              {words.alternative}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
