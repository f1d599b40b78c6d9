/** The control for a setting's value. Each form supplies its own label, and draws a switch in its own way. */
import type { ComponentProps } from 'react';
import { withRemark } from '#base/prose.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { allowsFractions } from '#model/setting-value.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { withoutThousands } from '#base/decimal-comma.ts';
import { NumberInput, ValidNumberInput } from './NumberInput.tsx';
import { TextInput } from './TextInput.tsx';

type Names = Pick<ComponentProps<'input'>, 'aria-label' | 'aria-labelledby' | 'aria-describedby'>;

interface Props extends Names {
  readonly setting: Exclude<Setting, { kind: 'switch' }>;
  readonly value: Plain;
  readonly change: (value: Plain) => unknown;
  readonly inWords: (option: string) => string;
  /**
   * When typing is reported. `always` reports every edit, and `valid` only numbers that the setting allows. `enter`
   * reports the text as typed, on Enter or blur, for forms in which a change starts a run.
   */
  readonly reports: 'always' | 'valid' | 'enter';
  /** Further properties of the text input that `enter` uses. */
  readonly textProps?: Pick<ComponentProps<typeof TextInput>, 'valid' | 'size' | 'title'>;
}

export function SettingInput({ setting, value, change, inWords, reports, textProps, ...names }: Props) {
  const text = String(value);
  if (setting.kind === 'choice')
    return (
      <Select
        {...names}
        value={text}
        options={setting.options.map((option) => [option, inWords(option)])}
        onChange={change}
      />
    );
  if (reports === 'enter') {
    const inputMode = setting.kind === 'number' ? 'decimal' : 'text';
    const isWhole = setting.kind === 'number' && !allowsFractions(setting);
    return (
      <TextInput
        {...names}
        {...textProps}
        initial={text}
        commit={(typed) => change(isWhole ? withoutThousands(typed) : typed)}
        inputMode={inputMode}
        spellCheck={false}
        autoCapitalize="off"
      />
    );
  }
  if (setting.kind === 'text')
    return <input {...names} className={controls.field} value={text} onChange={({ target }) => change(target.value)} />;
  const Input = reports === 'valid' ? ValidNumberInput : NumberInput;
  const { min, max } = setting;
  return (
    <Input value={Number(value)} onChange={change} min={min} max={max} step={allowsFractions(setting) ? 'any' : 1} />
  );
}

/** The title of a setting, followed by its unit if it has one. */
export function titleWithUnit(setting: Setting, title: string, inWords: (unit: string) => string): string {
  return setting.kind === 'number' && setting.unit !== '' ? withRemark(title, inWords(setting.unit)) : title;
}
