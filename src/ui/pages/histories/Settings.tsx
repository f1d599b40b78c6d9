/** The panel, for choosing what to check and how to display the history. */
import { useMemo } from 'react';
import { checkAgain, dismissInitialProblem } from '#app/tool-pages/histories/history-store.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { hasTimes, keysOf, type Axis } from './chart/chart-model.ts';
import { verdictStringsOf } from './verdict-strings.ts';
import { historyStrings } from './strings/en.ts';

export interface ChartOptions {
  readonly axis: Axis;
  /** The key to show, or null for all keys. */
  readonly key: string | null;
  readonly showsOrder: boolean;
  readonly query: string;
}

interface Props {
  readonly opened: OpenedHistory;
  readonly look: ChartOptions;
  readonly change: (change: Partial<ChartOptions>) => void;
}

export function Settings({ opened, look: { axis, key }, change }: Props) {
  const strings = useStrings(historyStrings);
  const keys = useMemo(() => keysOf(opened.checkResult), [opened]);
  const timed = useMemo(() => hasTimes(opened.events), [opened]);
  return (
    <div className={tool.fields}>
      <QuestionPickers opened={opened} />
      {keys.length > 1 && (
        <Picker
          label={strings.key}
          value={key === null ? '' : `=${key}`}
          options={[['', strings.allKeys], ...keys.map((one) => [`=${one}`, one] as const)]}
          choose={(one) => change({ key: one === '' ? null : one.slice(1) })}
        />
      )}
      {timed && (
        <Picker
          label={strings.axis}
          value={axis}
          options={[
            ['order', strings.axes.order],
            ['time', strings.axes.time],
          ]}
          choose={(one) => change({ axis: one === 'time' ? 'time' : 'order' })}
        />
      )}
    </div>
  );
}

/** Lets the user choose the model and the guarantee to check. */
function QuestionPickers({ opened }: Pick<Props, 'opened'>) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  return (
    <>
      <Picker
        label={strings.model}
        value={opened.model}
        options={opened.models.map((name) => [name, strings.models[name] ?? name])}
        choose={(model) => void checkAgain(lab, { model })}
      />
      <Picker
        label={strings.promise}
        value={opened.consistency}
        options={opened.promises.map((name) => [name, verdictStringsOf(strings, name).name])}
        choose={(name) => void checkAgain(lab, { consistency: opened.promises.find((one) => one === name)! })}
      />
      {opened.model !== 'list-append' && (
        <InitialField key={[opened.initial, opened.model, opened.consistency].join()} given={opened.initial} />
      )}
    </>
  );
}

/** The field for the object's initial value. The history is checked again on Enter or blur. */
function InitialField({ given }: { readonly given: string }) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const check = (text: string): void => {
    if (text.trim() !== given.trim()) void checkAgain(lab, { initial: text });
  };
  return (
    <Field label={strings.initial}>
      <input
        type="text"
        className={controls.field}
        defaultValue={given}
        placeholder={strings.initialHint}
        spellCheck={false}
        autoCapitalize="off"
        onChange={() => dismissInitialProblem(lab)}
        onBlur={(event) => check(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') check(event.currentTarget.value);
        }}
      />
    </Field>
  );
}

function Picker({
  label,
  value,
  options,
  choose,
}: {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly choose: (value: string) => void;
}) {
  return (
    <Field label={label}>
      <Select value={value} options={options} onChange={choose} />
    </Field>
  );
}
