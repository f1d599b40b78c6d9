/** The rows of the form, each with a label on the left and its control on the right. */
import { useId, type ReactNode } from 'react';
import { changeSetup } from '#app/tool-pages/load/load-store.ts';
import type { SettingPresets } from '#model/load/load-form.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { Toggle } from '#ui/run/panels/rules/Toggle.tsx';
import { SettingInput } from '#ui/shared/dialog/SettingInput.tsx';
import { TextInput } from '#ui/shared/dialog/TextInput.tsx';
import { valueText } from '#ui/shared/format/value-text.ts';
import controls from '#ui/shared/theme/controls.module.css';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './form.module.css';

interface Titled {
  readonly title: string;
  readonly text: string;
}

/** `control` receives the ids of the label and of the description. */
function Row({
  title,
  text,
  kind,
  control,
}: Titled & { readonly kind: string; readonly control: (label: string, description: string) => ReactNode }) {
  const [label, description] = [useId(), useId()];
  return (
    <div className={`${tool.field} ${styles.row}`} data-kind={kind} title={text}>
      <span id={label}>{title}</span>
      <span id={description} hidden>
        {text}
      </span>
      {control(label, description)}
    </div>
  );
}

interface TextProps extends Titled {
  readonly unit: string;
  readonly value: string;
  readonly isWrong: boolean;
  readonly commit: (text: string) => void;
}

export function TextField({ unit, value, isWrong, commit, ...titled }: TextProps) {
  return (
    <Row
      {...titled}
      kind="number"
      control={(_, description) => (
        <span className={styles.input} data-unit={unit}>
          <TextInput
            initial={value}
            commit={commit}
            valid={() => !isWrong}
            inputMode="decimal"
            spellCheck={false}
            aria-label={titled.title}
            aria-describedby={description}
          />
        </span>
      )}
    />
  );
}

export function SwitchField({ on, toggle, ...titled }: Titled & { readonly on: boolean; readonly toggle: () => void }) {
  return (
    <Row
      {...titled}
      kind="switch"
      control={(label, text) => <Toggle on={on} label={label} text={text} onChange={toggle} />}
    />
  );
}

/** Sets several settings at once, and shows the preset that they match. */
export function PresetField({
  presets,
  values,
}: {
  readonly presets: SettingPresets;
  readonly values: ReadonlyMap<string, Plain>;
}) {
  const { noPreset } = useStrings(loadPageStrings).form;
  const { title, text, options } = presets;
  const current = options.findIndex(({ settings }) =>
    Object.entries(settings).every(([key, value]) => values.get(key) === value),
  );
  return (
    <Row
      title={title}
      text={text}
      kind="choice"
      control={(label, description) => (
        <select
          className={controls.field}
          aria-labelledby={label}
          aria-describedby={description}
          value={current}
          onChange={({ target }) => changeSetup({ settings: options[Number(target.value)]!.settings })}
        >
          {current < 0 && <option value={-1}>{noPreset}</option>}
          {options.map((option, index) => (
            <option key={index} value={index}>
              {option.title}
            </option>
          ))}
        </select>
      )}
    />
  );
}

interface SettingProps {
  readonly plugin: ProtocolPlugin;
  readonly setting: Setting;
  readonly value: Plain;
  readonly isWrong: boolean;
}

export function SettingField({ plugin, setting, value, isWrong }: SettingProps) {
  const strings = useStrings(plugin.strings);
  const titled = strings.settings[setting.key] ?? { title: setting.key, text: '' };
  const change = (next: Plain): void => changeSetup({ settings: { [setting.key]: next } });
  if (setting.kind === 'switch')
    return <SwitchField {...titled} on={value === true} toggle={() => change(value !== true)} />;
  const isNumber = setting.kind === 'number';
  const input = (description: string) => (
    <SettingInput
      setting={setting}
      value={value}
      change={(typed) => change(isNumber ? String(typed).replaceAll(' ', '') : typed)}
      inWords={(option) => valueText(strings, option)}
      reports="enter"
      textProps={{ valid: () => !isWrong }}
      aria-label={titled.title}
      aria-describedby={description}
    />
  );
  return (
    <Row
      {...titled}
      kind={setting.kind}
      control={(_, description) =>
        setting.kind === 'choice' ? (
          input(description)
        ) : (
          <span className={styles.input} data-unit={isNumber ? valueText(strings, setting.unit) : null}>
            {input(description)}
          </span>
        )
      }
    />
  );
}
