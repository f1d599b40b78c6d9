/** The options of an exercise's question. */
import type { Remark } from '#app/learn/exercises/check-form.ts';
import { BLANK_OPTION } from '#app/learn/open/exercise-draft.ts';
import { FORM_LIMITS, type Option } from '#app/learn/exercises/exercise.ts';
import type { Outcome } from '#app/learn/exercises/outcomes.ts';
import dialog from '#ui/shared/dialog/dialogs.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { CheckedField } from './CheckedField.tsx';
import styles from './exercises.module.css';
import { OutcomeField } from './OutcomeField.tsx';
import { exercisePageStrings } from './strings/en.ts';

/** Empty options are left out of the exercise. */
export function OptionFields({
  options,
  outcomes,
  remarks,
  change,
}: {
  readonly options: readonly Option[];
  readonly outcomes: readonly Outcome[];
  readonly remarks: readonly (Remark | null)[];
  readonly change: (options: readonly Option[]) => void;
}) {
  const strings = useStrings(exercisePageStrings).form;
  return (
    <>
      {[...options.entries()].map(([place, option]) => (
        <div key={place} className={styles.option}>
          <CheckedField
            label={strings.option(place + 1)}
            value={option.say}
            most={FORM_LIMITS.option}
            example={`n${place + 1}`}
            change={(say) => change(options.with(place, { ...option, say }))}
          />
          <OutcomeField
            label={strings.condition(place + 1)}
            outcomes={outcomes}
            isOption
            goal={option.comes}
            text={option.say}
            textFor={(outcome) => outcome.slice(0, FORM_LIMITS.option)}
            example={`leads n${place + 1}`}
            remark={remarks[place] ?? null}
            change={(comes, say) => change(options.with(place, { say, comes }))}
          />
        </div>
      ))}
      <button
        type="button"
        className={`${controls.button} ${dialog.first}`}
        disabled={options.length >= FORM_LIMITS.options}
        onClick={() => change([...options, BLANK_OPTION])}
      >
        {strings.addOption}
      </button>
    </>
  );
}
