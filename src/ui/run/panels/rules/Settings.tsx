/** The settings of the scenario on screen; changing one runs the scenario again with it. */
import { useId, useState } from 'react';
import { settingsInUse } from '#app/play/start/settings-in-use.ts';
import { joinSentences } from '#base/prose.ts';
import { formSettings } from '#model/presets.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { allowsFractions, settingValue } from '#model/setting-value.ts';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { SettingInput } from '#ui/shared/dialog/SettingInput.tsx';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { valueText } from '#ui/shared/format/value-text.ts';
import { useFound } from '#ui/run/panels/use-found.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { defaultRemark } from './default-remark.ts';
import { PresetCard } from './PresetPicker.tsx';
import { changeSetting } from './rerun.ts';
import styles from './Rules.module.css';
import { Toggle } from './Toggle.tsx';

export function Settings() {
  const { plugin, scenario } = useLabState(({ branch }) => ({ plugin: branch.plugin, scenario: branch.scenario }));
  const { rules: strings } = useStrings(drawerStrings);
  return (
    <div className={styles.rules}>
      <h2 className={styles.heading}>{strings.settings}</h2>
      {plugin.protocol.settings.length === 0 && <p className={styles.soft}>{strings.noSettings}</p>}
      {plugin.presets !== undefined && <PresetCard presets={plugin.presets} />}
      <ul className={styles.list}>
        {formSettings(plugin, { ...scenario.config, ...settingsInUse(plugin, scenario) }).map(({ setting, value }) => (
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
  const { rules: strings } = useStrings(drawerStrings);
  const [refused, setRefused] = useState<string | null>(null);
  const [label, text] = [useId(), useId()];
  const said = protocolStrings.settings[setting.key];
  const change = async (entered: Plain): Promise<void> => {
    const next = parse(setting, entered);
    setRefused(next === undefined ? String(entered).trim() : null);
    if (next !== undefined && next !== value) await changeSetting(lab, setting, next);
  };
  const allowed =
    setting.kind === 'number'
      ? strings.allowed(setting.min, setting.max, valueText(protocolStrings, setting.unit), !allowsFractions(setting))
      : '';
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
      <Control setting={setting} value={value} label={label} text={text} allowed={allowed} change={change} />
      {refused !== null && (
        <p className={styles.refusal} role="alert">
          {refused === '' ? allowed : joinSentences([strings.notAllowed(refused), allowed])}
        </p>
      )}
    </li>
  );
}

/** Returns undefined for a number that the setting does not allow. `Number` also reads forms such as .5 and 1e3. */
function parse(setting: Setting, entered: Plain): Plain | undefined {
  return setting.kind === 'number' ? settingValue(setting, Number(entered) || entered) : entered;
}

interface ControlProps {
  readonly setting: Setting;
  readonly value: Plain;
  readonly label: string;
  readonly text: string;
  /** Says which numbers the setting allows. */
  readonly allowed: string;
  readonly change: (entered: Plain) => Promise<void>;
}

function Control({ setting, value, label, text, allowed, change }: ControlProps) {
  const protocolStrings = useProtocolStrings();
  if (setting.kind === 'switch')
    return <Toggle on={value === true} label={label} text={text} onChange={() => void change(value !== true)} />;
  const inWords = (option: string): string => valueText(protocolStrings, option);
  const shared = {
    setting,
    value,
    change,
    inWords,
    reports: 'enter',
    'aria-labelledby': label,
    'aria-describedby': text,
  } as const;
  if (setting.kind !== 'number') return <SettingInput {...shared} />;
  return (
    <span className={styles.number}>
      <SettingInput
        {...shared}
        textProps={{ valid: (typed) => parse(setting, typed) !== undefined, size: 6, title: allowed }}
      />
      <span className={styles.unit}>{inWords(setting.unit)}</span>
    </span>
  );
}
