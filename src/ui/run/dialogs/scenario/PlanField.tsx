/** The text field for a scenario's plan. Lines that do not fit the chosen protocol are reported but kept. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { misfitsOf, withoutMisfits } from './misfits.ts';
import { PlanWarnings } from './PlanWarnings.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';

/** `wrong` is the reason why the run cannot start with this plan. */
export function PlanField({
  plugin,
  scenario,
  plan,
  edit,
  wrong,
}: {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly plan: string;
  readonly edit: (change: { readonly plan: string }) => void;
  readonly wrong: string | undefined;
}) {
  const strings = useStrings(dialogStrings).scenario;
  const language = useLabState((state) => state.language);
  const misfits = misfitsOf(plugin, scenario, plan, language, strings.noTimer);
  // The field already shows the error that prevents the run from starting.
  const said = misfits.find(({ blocks }) => blocks);
  const others = misfits.filter((misfit) => misfit !== said);
  return (
    <>
      <Field label={strings.plan} hint={wrong} wrong={wrong !== undefined}>
        <textarea
          className={`${controls.field} ${styles.plan}`}
          value={plan}
          onChange={(event) => edit({ plan: event.target.value })}
          placeholder={strings.planHint(plugin.commands.examples[0] ?? '')}
          spellCheck={false}
          autoCapitalize="off"
          aria-invalid={wrong !== undefined}
        />
      </Field>
      <PlanWarnings plugin={plugin} scenario={scenario} />
      {others.length > 0 && (
        <div role="status">
          <ul className={styles.misfits}>
            {others.map(({ line, why }) => (
              <li key={line}>{strings.misfit(line, why)}</li>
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
            {strings.setAside(misfits.length)}
          </button>
        </div>
      )}
    </>
  );
}
