/** A text field of the exercise form, with the result of checking it against the run. */
import { useId } from 'react';
import type { Remark } from '#app/learn/exercises/check-form.ts';
import { appStrings } from '#app/strings/en.ts';
import { sentenceIn } from '#model/sentence.ts';
import dialog from '#ui/shared/dialog/dialogs.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState } from '#ui/shared/use-lab.ts';
import styles from './exercises.module.css';

interface CheckedFieldProps {
  readonly label: string;
  readonly value: string;
  readonly change: (value: string) => void;
  /** The maximum length in characters. */
  readonly most?: number;
  readonly isGoal?: boolean;
  readonly example?: string;
  readonly remark?: Remark | null;
}

/** The remark changes on every keystroke, so it is a polite description instead of an alert. */
export function CheckedField({ label, value, change, most, isGoal = false, example, remark }: CheckedFieldProps) {
  const id = useId();
  const isWrong = remark?.wrong === true;
  return (
    <div className={dialog.field}>
      <label className={dialog.field}>
        <span className={dialog.label}>{label}</span>
        <input
          className={`${controls.field} ${isGoal ? styles.code : ''}`}
          value={value}
          maxLength={most}
          placeholder={example}
          spellCheck={!isGoal}
          autoCapitalize={isGoal ? 'off' : undefined}
          autoComplete="off"
          aria-invalid={isWrong}
          aria-describedby={remark === undefined ? undefined : id}
          onChange={({ target }) => change(target.value)}
        />
      </label>
      {remark !== undefined && <RemarkLine id={id} remark={remark} />}
    </div>
  );
}

export function RemarkLine({ id, remark }: { readonly id: string; readonly remark: Remark | null }) {
  const language = useLabState((state) => state.language);
  return (
    <span
      id={id}
      className={`${remark?.wrong === true ? dialog.wrong : dialog.hint} ${styles.remark}`}
      aria-live="polite"
    >
      {remark !== null && appStrings[language].sentence(sentenceIn(remark.text, language))}
    </span>
  );
}
