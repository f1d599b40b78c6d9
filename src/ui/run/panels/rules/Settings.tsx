/** The settings of the scenario on screen; changing one runs the scenario again with it. */
import { useId } from 'react';
import { formSettings } from '#model/presets.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { settingValue } from '#model/setting-value.ts';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { SettingInput } from '#ui/shared/dialog/SettingInput.tsx';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { valueText } from '#ui/shared/format/value-text.ts';
import { useFound } from '#ui/run/panels/use-found.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { defaultRemark } from './default-remark.ts';
import { PresetCard } from './PresetPicker.tsx';
import { rerun, withSetting } from './rerun.ts';
import styles from './Rules.module.css';
import { Toggle } from './Toggle.tsx';

export function Settings() {
  const { plugin, config } = useLabState(({ branch }) => ({ plugin: branch.plugin, config: branch.scenario.config }));
  const { rules: strings } = useStrings(drawerStrings);
  return (
    <div className={styles.rules}>
      <h2 className={styles.heading}>{strings.settings}</h2>
      {plugin.protocol.settings.length === 0 && <p className={styles.soft}>{strings.noSettings}</p>}
      {plugin.presets !== undefined && <PresetCard presets={plugin.presets} />}
      <ul className={styles.list}>
        {formSettings(plugin, config).map(({ setting, value }) => (
          <SettingItem key={setting.key} setting={setting} value={value} />
        ))}
      </ul>
    </div>
  );
}

function SettingItem({ setting, value }: { readonly setting: Setting; readonly value: Plain }) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const protocolStrings = useProtocolStrings();
  const config = useLabState(({ branch }) => branch.scenario.config);
  const [label, text] = [useId(), useId()];
  const said = protocolStrings.settings[setting.key];
  const change = (next: Plain) => {
    if (next !== value) void rerun(lab, { config: withSetting(config, setting, next) });
  };
  return (
    <li
      {...useFound('setting', setting.key)}
      className={styles.setting}
      data-changed={value !== setting.value || undefined}
    >
      <div>
        <h3 id={label} className={styles.title}>
          {said?.title ?? setting.key}
        </h3>
        <p id={text}>
          <GlossaryText text={said?.text ?? ''} />
          {value !== setting.value && defaultRemark(setting.value, protocolStrings, language)}
        </p>
      </div>
      <Control setting={setting} value={value} label={label} text={text} change={change} />
    </li>
  );
}

interface ControlProps {
  readonly setting: Setting;
  readonly value: Plain;
  readonly label: string;
  readonly text: string;
  readonly change: (value: Plain) => void;
}

function Control({ setting, value, label, text, change }: ControlProps) {
  const { rules: strings } = useStrings(drawerStrings);
  const protocolStrings = useProtocolStrings();
  if (setting.kind === 'switch')
    return <Toggle on={value === true} label={label} text={text} onChange={() => change(value !== true)} />;
  const inWords = (option: string): string => valueText(protocolStrings, option);
  const shared = {
    setting,
    value,
    inWords,
    reports: 'enter',
    'aria-labelledby': label,
    'aria-describedby': text,
  } as const;
  if (setting.kind !== 'number') return <SettingInput {...shared} change={change} />;
  const unit = inWords(setting.unit);
  // `Number` also reads forms such as .5 and 1e3.
  const parse = (typed: Plain) => settingValue(setting, Number(typed) || typed);
  return (
    <span className={styles.number}>
      <SettingInput
        {...shared}
        change={(typed) => change(parse(typed) ?? value)}
        textProps={{
          valid: (typed) => parse(typed) !== undefined,
          size: 6,
          title: strings.outOfRange(setting.min, setting.max, unit),
        }}
      />
      <span className={styles.unit}>{unit}</span>
    </span>
  );
}
