/** The plan of a scenario as text; lines that the chosen protocol has no use for are named, and stay. */
import type { Exhibit } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import controls from '#ui/theme/controls.module.css';
import { useLabState, useWords } from '#ui/use-lab.ts';
import { Field } from './DialogFrame.tsx';
import styles from './dialogs.module.css';
import { misfitsOf, withoutMisfits } from './misfits.ts';
import { dialogWords } from './strings/strings.ts';

/** `wrong`: why it cannot start with the plan. */
export function PlanField({
  exhibit,
  scenario,
  plan,
  edit,
  wrong,
}: {
  readonly exhibit: Exhibit;
  readonly scenario: Scenario;
  readonly plan: string;
  readonly edit: (change: { readonly plan: string }) => void;
  readonly wrong: string | undefined;
}) {
  const words = useWords(dialogWords).scenario;
  const language = useLabState((state) => state.language);
  const misfits = misfitsOf(exhibit, scenario, plan, language, words.noTimer);
  // The field itself says what keeps the run from starting.
  const said = misfits.find(({ blocks }) => blocks);
  const others = misfits.filter((misfit) => misfit !== said);
  return (
    <>
      <Field label={words.plan} hint={wrong} wrong={wrong !== undefined}>
        <textarea
          className={`${controls.field} ${styles.plan}`}
          value={plan}
          onChange={(event) => edit({ plan: event.target.value })}
          placeholder={words.planHint(exhibit.commands.examples[0] ?? '')}
          spellCheck={false}
          aria-invalid={wrong !== undefined}
        />
      </Field>
      {others.length > 0 && (
        <div role="status">
          <ul className={styles.misfits}>
            {others.map(({ line, why }) => (
              <li key={line}>{words.misfit(line, why)}</li>
            ))}
          </ul>
        </div>
      )}
      {misfits.length > 0 && (
        <div>
          <button
            type="button"
            className={controls.button}
            onClick={() => edit({ plan: withoutMisfits(plan, misfits) })}
          >
            {words.setAside(misfits.length)}
          </button>
        </div>
      )}
    </>
  );
}
