/** The form that repeats a stretch of steps. */
import { useState } from 'react';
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
}

/** It suggests this step and the next, such as a cut and its repair, with an equally long pause after them. */
export function RepeatForm({ editor, rows, first }: Props) {
  const { form: strings, list } = useStrings(stepStrings);
  const [last, setLast] = useState(Math.min(first + 1, rows.length - 1));
  const [typedInterval, setTypedInterval] = useState<string | null>(null);
  const steps = rows.map(({ step }) => step);
  const interval = typedInterval ?? `${2 * (steps[last]!.at - steps[first]!.at) || DEFAULT_INTERVAL_MS} ms`;
  const submit = (valueOf: (name: string) => string): FieldError | null => {
    const result = repeatSteps(steps, first, last, { count: valueOf('count'), interval });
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
              onChange={({ target }) => setLast(Number(target.value))}
            >
              {options}
            </select>
          </label>
          <label>
            {strings.count}
            <input {...inputProps('count')} inputMode="numeric" defaultValue={DEFAULT_COUNT} />
          </label>
          <label>
            {strings.interval}
            <input
              {...inputProps('interval')}
              value={interval}
              onChange={({ target }) => setTypedInterval(target.value)}
            />
          </label>
        </div>
      )}
    />
  );
}
