/** The form that repeats a stretch of steps. */
import { repeatSteps, type FieldError } from '#app/play/steps/edit.ts';
import type { Row } from '#app/play/steps/rows.ts';
import { stepStrings } from '#app/play/steps/strings/en.ts';
import { joinPhrases } from '#base/prose.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Form } from './Form.tsx';
import styles from './steps.module.css';
import type { Editor } from './use-editor.ts';

const DEFAULT_COUNT = 3;
const DEFAULT_INTERVAL_MS = 500;

interface Props {
  readonly editor: Editor;
  readonly rows: readonly Row[];
  readonly first: number;
  readonly last: number;
}

/** It suggests a pause after the steps that is as long as they are. */
export function RepeatForm({ editor, rows, first, last }: Props) {
  const { form: strings, list } = useStrings(stepStrings);
  const steps = rows.map(({ step }) => step);
  const interval = `${2 * (steps[last]!.at - steps[first]!.at) || DEFAULT_INTERVAL_MS} ms`;
  const submit = (valueOf: (name: string) => string): FieldError | null => {
    const result = repeatSteps(steps, first, last, { count: valueOf('count'), interval: valueOf('interval') });
    if ('field' in result) return result;
    editor.apply(result.steps, result.step);
    return null;
  };
  const options = rows.slice(first).map(({ step, label }, offset) => (
    <option key={offset} value={first + offset}>
      {offset === 0 ? strings.onlyThis : joinPhrases([list.time(step.at), label])}
    </option>
  ));
  return (
    <Form
      editor={editor}
      label={rows[first]!.label}
      submitLabel={strings.repeat}
      autoFocus="last"
      submit={submit}
      fields={(inputProps) => (
        <div className={styles.fields} data-repeat>
          <label>
            {strings.last}
            <select
              name="last"
              className={controls.field}
              value={last}
              onChange={({ target }) => editor.type({ last: Number(target.value) })}
            >
              {options}
            </select>
          </label>
          <label>
            {strings.count}
            <input {...inputProps('count', String(DEFAULT_COUNT))} inputMode="numeric" />
          </label>
          <label>
            {strings.interval}
            <input {...inputProps('interval', interval)} />
          </label>
        </div>
      )}
    />
  );
}
