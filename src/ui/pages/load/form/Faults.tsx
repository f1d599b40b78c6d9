/** The faults of a load test, as a list that can be added to by clicking, and as the text of the plan. */
import { Plus, X } from 'lucide-react';
import { useState, type SubmitEvent } from 'react';
import { useStore } from 'zustand';
import { describeChoice, withFault } from '#app/tool-pages/load/fault-plan.ts';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import { parseSeconds, type LoadTest } from '#app/tool-pages/load/load-test.ts';
import { changePlan } from '#app/tool-pages/load/playhead.ts';
import { withDecimalPoint } from '#base/decimal-comma.ts';
import { toHalfWidth } from '#base/half-width.ts';
import { withRemark } from '#base/prose.ts';
import type { LoadForm } from '#model/load/load-form.ts';
import { translateIfClear } from '#model/plan-words.ts';
import { readPlanned } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { PlanWarnings } from '#ui/run/dialogs/scenario/PlanWarnings.tsx';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { Select } from '#ui/shared/theme/Select.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './form.module.css';

interface Props {
  readonly test: LoadTest;
  readonly isWrong: boolean;
  /** Otherwise, faults can only be removed. */
  readonly isEditable: boolean;
}

export function Faults({ test, isWrong, isEditable }: Props) {
  const strings = useStrings(loadPageStrings).faults;
  const { seconds } = useStrings(chartStrings);
  const form = test.plugin.loadForm?.[useLabState((state) => state.language)];
  const scenario = useStore(loadPage, ({ measured }) => measured?.runs[0]!.spec.scenario);
  const { plan } = test.setup;
  const lines = plan.split('\n');
  const entries = lines.flatMap((line, index) => {
    const [at, choice] = readPlanned(translateIfClear(line, scenario ?? test.base)) ?? [];
    return choice === undefined ? [] : [{ index, at: at!, ...describeChoice(choice, form, scenario ?? test.base) }];
  });
  return (
    <section className={styles.group} aria-label={strings.title}>
      <h3>{strings.title}</h3>
      {entries.length > 0 && (
        <ul className={styles.faults}>
          {entries.map(({ index, at, label }) => (
            <li key={index}>
              <b>{seconds(String(at / 1000))}</b>
              <span>
                {label} {at >= parseSeconds(test.duration) && <small>{strings.tooLate}</small>}
              </span>
              <IconButton
                label={strings.remove(label)}
                onClick={() => changePlan(lines.toSpliced(index, 1).join('\n'))}
              >
                <X size={14} aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      {isEditable && form && scenario && <NewFault test={test} form={form} scenario={scenario} />}
      {isEditable && (
        <details>
          <summary>{strings.asText}</summary>
          <PlanText key={plan} plan={plan} isWrong={isWrong} />
        </details>
      )}
      {scenario?.protocol === test.plugin.protocol.name && <PlanWarnings plugin={test.plugin} scenario={scenario} />}
    </section>
  );
}

function PlanText({ plan, isWrong }: { readonly plan: string; readonly isWrong: boolean }) {
  const strings = useStrings(loadPageStrings).faults;
  return (
    <textarea
      className={`${controls.field} ${styles.plan}`}
      aria-label={strings.plan}
      aria-invalid={isWrong}
      placeholder={strings.planHint}
      spellCheck={false}
      autoCapitalize="off"
      rows={4}
      defaultValue={plan}
      onBlur={({ target }) => target.value !== plan && changePlan(target.value)}
    />
  );
}

interface NewFaultProps {
  readonly test: LoadTest;
  readonly form: LoadForm;
  readonly scenario: Scenario;
}

function TimeField({ name, label }: { readonly name: 'at' | 'for'; readonly label: string }) {
  const {
    faults: strings,
    form: { seconds },
  } = useStrings(loadPageStrings);
  return (
    <label>
      {strings[name]}
      <span className={styles.input} data-unit={seconds}>
        <input
          className={controls.field}
          name={name}
          defaultValue="5"
          inputMode="decimal"
          autoComplete="off"
          aria-label={label}
          title={label}
        />
      </span>
    </label>
  );
}

function NewFault({ test, form, scenario }: NewFaultProps) {
  const strings = useStrings(loadPageStrings).faults;
  const [isWrong, setWrong] = useState(false);
  const [kind, setKind] = useState(0);
  const fault = form.faults[kind]!;
  const add = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const read = (name: string) => withDecimalPoint(toHalfWidth(String(new FormData(event.currentTarget).get(name))));
    const at = parseSeconds(read('at'), 1);
    const length = fault.end === undefined || read('for').trim() === '' ? null : parseSeconds(read('for'), 1);
    const isValid = at < parseSeconds(test.duration) && (length === null || length > 0);
    setWrong(!isValid);
    if (isValid) changePlan(withFault(test.setup.plan, scenario, { fault, node: read('node'), at, length }));
  };
  return (
    <form className={styles.newFault} onSubmit={add}>
      <div>
        <Select
          aria-label={strings.kind}
          value={kind}
          options={form.faults.map(({ start }, index) => [index, start.label('').trim()])}
          onChange={setKind}
        />
        <select className={controls.field} name="node" aria-label={strings.node}>
          {form
            .targets(scenario)
            .filter(({ node }) => fault.accepts?.(node) ?? true)
            .map(({ node, name, label = node }) => (
              <option key={node} value={node}>
                {name === null ? label : withRemark(node, name)}
              </option>
            ))}
        </select>
      </div>
      <div>
        <TimeField name="at" label={strings.atLabel} />
        {fault.end !== undefined && <TimeField name="for" label={strings.forLabel} />}
        <button type="submit" className={controls.button}>
          <Plus size={14} aria-hidden />
          {strings.add}
        </button>
      </div>
      {isWrong && <p role="alert">{strings.badTime}</p>}
    </form>
  );
}
