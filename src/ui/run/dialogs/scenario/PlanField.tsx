/** The text field for a scenario's plan. Lines that do not fit the chosen protocol are reported but kept. */
import { useEffect, useRef, useState } from 'react';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { misfitsOf, withoutMisfits } from './misfits.ts';
import { PlanWarnings } from './PlanWarnings.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';

/** `wrong` is the reason why the run cannot start with this plan. The field opens with `selectedLine` selected. */
export function PlanField({
  plugin,
  scenario,
  plan,
  edit,
  wrong,
  selectedLine,
}: {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly plan: string;
  readonly edit: (change: { readonly plan: string }) => void;
  readonly wrong: string | undefined;
  readonly selectedLine: number | undefined;
}) {
  const strings = useStrings(dialogStrings).scenario;
  const language = useLabState((state) => state.language);
  const field = useRef<HTMLTextAreaElement>(null);
  const [firstSelected] = useState(selectedLine);
  useEffect(() => {
    if (firstSelected === undefined) return undefined;
    // The dialog moves the focus when it opens.
    const frame = requestAnimationFrame(() => field.current && selectLine(field.current, firstSelected));
    return () => cancelAnimationFrame(frame);
  }, [firstSelected]);
  const misfits = misfitsOf(plugin, scenario, plan, language, strings.noTimer);
  // The field already shows the error that prevents the run from starting.
  const said = misfits.find(({ blocks }) => blocks);
  const others = misfits.filter((misfit) => misfit !== said);
  return (
    <>
      <Field label={strings.plan} hint={wrong} wrong={wrong !== undefined}>
        <textarea
          ref={field}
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

function selectLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n');
  const end = lines.slice(0, line).join('\n').length;
  field.focus();
  field.setSelectionRange(end - lines[line - 1]!.length, end);
  field.scrollTop = (field.scrollHeight * (line - 0.5)) / lines.length - field.clientHeight / 2;
}
