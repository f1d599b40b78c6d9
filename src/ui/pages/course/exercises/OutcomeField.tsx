/** A condition of an exercise. It is chosen from a list, or typed in the goal language under "Advanced". */
import { useId, useState } from 'react';
import type { Remark } from '#app/learn/exercises/check-form.ts';
import { OTHERWISE } from '#app/learn/exercises/exercise.ts';
import type { Outcome } from '#app/learn/exercises/outcomes.ts';
import dialog from '#ui/shared/dialog/dialogs.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { CheckedField, RemarkLine } from './CheckedField.tsx';
import styles from './exercises.module.css';
import { exercisePageStrings } from './strings/en.ts';

interface Props {
  readonly label: string;
  readonly outcomes: readonly Outcome[];
  /** Adds the entry "None of the other options". */
  readonly isOption?: boolean;
  readonly goal: string;
  /** The text that students read. It follows the chosen outcome until the teacher edits it. */
  readonly text: string;
  readonly textFor: (outcome: string) => string;
  readonly example: string;
  readonly remark: Remark | null;
  readonly change: (goal: string, text: string) => void;
}

/** Not a valid goal, so it cannot clash with an outcome. */
const ADVANCED = '*';

export function OutcomeField({ label, outcomes, isOption, goal, text, textFor, example, remark, change }: Props) {
  const strings = useStrings(exercisePageStrings).outcomes;
  const id = useId();
  const [typing, setTyping] = useState(false);
  const listed = new Map(outcomes.map((outcome) => [outcome.goal, outcome.text]));
  if (isOption === true) listed.set(OTHERWISE, strings.otherwise);
  const isAdvanced = typing || (goal !== '' && !listed.has(goal));
  const suggestedText = (of: string): string => (listed.has(of) ? textFor(listed.get(of)!) : '');
  const choose = (chosen: string): void => {
    setTyping(chosen === ADVANCED);
    if (chosen !== ADVANCED) change(chosen, text === '' || text === suggestedText(goal) ? suggestedText(chosen) : text);
  };
  const type = (typed: string): void => {
    setTyping(true);
    change(typed, text);
  };
  return (
    <div className={dialog.field}>
      <label className={dialog.label} htmlFor={id}>
        {label}
      </label>
      <select
        id={id}
        className={`${controls.field} ${styles.outcome}`}
        value={isAdvanced ? ADVANCED : goal}
        aria-describedby={isAdvanced ? undefined : `${id}-remark`}
        onChange={({ target }) => choose(target.value)}
      >
        <option value="">{strings.choose}</option>
        {[...new Set(outcomes.map(({ group }) => group))].map((group) => (
          <optgroup key={group} label={strings.groups[group]}>
            {outcomes
              .filter((outcome) => outcome.group === group)
              .map((outcome) => (
                <option key={outcome.goal} value={outcome.goal}>
                  {outcome.text}
                </option>
              ))}
          </optgroup>
        ))}
        {isOption === true && <option value={OTHERWISE}>{strings.otherwise}</option>}
        <option value={ADVANCED}>{strings.advanced}</option>
      </select>
      {isAdvanced ? (
        <CheckedField
          label={strings.typed(label)}
          value={goal}
          change={type}
          example={example}
          remark={remark}
          isGoal
        />
      ) : (
        <RemarkLine id={`${id}-remark`} remark={remark} />
      )}
    </div>
  );
}
