/** The forms of a ring exercise: its size, servers and keys, and the position of a server that joins. */
import { Fragment, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { appStrings } from '#app/strings/en.ts';
import { currentDraft, openPanel, placement } from '#app/tool-pages/placement/placement-store.ts';
import { addTypedServers, enterExercise, writeExercise } from '#app/tool-pages/placement/typed-exercise.ts';
import { clamp } from '#base/numbers.ts';
import type { PlacementError } from '#placement/placement.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

const [MIN_ROWS, MAX_ROWS] = [2, 8];

export function ExerciseForm() {
  const { fields, virtualNodes } = useStrings(placementViewStrings).exercise;
  const plan = useStore(placement, (state) => state.plan);
  const { texts, problem } = useStore(placement, currentDraft) ?? { texts: writeExercise(plan), problem: null };
  return (
    <div className={styles.fields}>
      {(['size', 'servers', 'keys'] as const).map((field) => {
        const Input = field === 'size' ? 'input' : 'textarea';
        return (
          <Fragment key={field}>
            <Field label={fields[field]}>
              <Input
                className={controls.field}
                {...(field !== 'size' && { rows: clamp(texts[field].split('\n').length, MIN_ROWS, MAX_ROWS) })}
                spellCheck={false}
                autoCapitalize="off"
                aria-invalid={problem?.field === field}
                value={texts[field]}
                onChange={({ target }) => enterExercise({ ...texts, [field]: target.value })}
              />
            </Field>
            {problem?.field === field && <Problem error={problem.error} />}
            {field === 'servers' && problem?.field !== field && <small className={controls.soft}>{virtualNodes}</small>}
          </Fragment>
        );
      })}
    </div>
  );
}

export function JoinForm() {
  const strings = useStrings(placementViewStrings);
  const input = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<PlacementError | null>(null);
  useEffect(() => {
    const button = document.activeElement as HTMLElement | null;
    input.current!.focus();
    return () => {
      if (document.activeElement === document.body) button?.focus();
    };
  }, []);
  return (
    <>
      <form
        className={styles.line}
        onSubmit={(event) => {
          event.preventDefault();
          const found = addTypedServers(input.current!.value);
          if (found === null) openPanel(null);
          else setError(found);
        }}
      >
        <label className={page.field}>
          {strings.exercise.joinsAt}
          <input
            ref={input}
            className={controls.field}
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={error !== null}
          />
        </label>
        <button type="submit" className={controls.button}>
          {strings.exercise.add}
        </button>
      </form>
      {error && <Problem error={error} />}
    </>
  );
}

function Problem({ error: { id, params } }: { readonly error: PlacementError }) {
  const { errors } = useStrings(placementStrings);
  const { sentence } = useStrings(appStrings);
  return (
    <small className={tool.warn} role="alert">
      {sentence(errors[id]!(params))}
    </small>
  );
}
