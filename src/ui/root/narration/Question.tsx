/** The question of a guide, a lesson or an exercise. */
import type { GuideDisplay } from '#app/learn/guide/guide-state.ts';
import { Choices } from '#ui/run/guide/Choices.tsx';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useController } from '#ui/run/use-controller.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Sentence } from './Sentence.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import styles from './narration.module.css';

type Props = NonNullable<GuideDisplay['question']> & { readonly chosen: number | null };

export function QuestionText({ ask }: Pick<Props, 'ask'>) {
  return (
    <p data-line="question">
      <Sentence text={ask} />
    </p>
  );
}

export function QuestionOptions(question: Props) {
  const controller = useController();
  return (
    <div className={styles.actions} data-actions>
      <Choices {...question} choose={(option) => void controller.answer(option)} />
    </div>
  );
}

export function SkipQuestion() {
  const controller = useController();
  return (
    <button type="button" className={controls.plain} onClick={() => void controller.closeQuestion()}>
      {useStrings(guideStrings).skipQuestion}
    </button>
  );
}
