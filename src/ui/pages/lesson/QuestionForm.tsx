/** The options of a question: arrow keys choose, Enter answers. */
import { useId } from 'react';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './lesson.module.css';
import { lessonStrings } from './strings/strings.ts';

interface Props {
  readonly ask: string;
  readonly options: readonly string[];
  readonly chosen: number | null;
  readonly choose: (option: number) => void;
  /** null: "I don't know". */
  readonly answer: (option: number | null) => void;
}

export function QuestionForm({ ask, options, chosen, choose, answer }: Props) {
  const strings = useStrings(lessonStrings);
  const name = useId();
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        answer(chosen);
      }}
    >
      <div className={styles.options} role="radiogroup" aria-label={ask}>
        {options.map((option, i) => (
          <label key={option}>
            <input
              type="radio"
              name={name}
              checked={chosen === i}
              data-first={i === (chosen ?? 0) || undefined}
              onChange={() => choose(i)}
            />
            {option}
          </label>
        ))}
      </div>
      <div className={styles.buttons}>
        <button type="button" className={controls.button} onClick={() => answer(null)}>
          {strings.unsure}
        </button>
        <button type="submit" className={controls.primary} disabled={chosen === null}>
          {strings.answer}
        </button>
      </div>
    </form>
  );
}
