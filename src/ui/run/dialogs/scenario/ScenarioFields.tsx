/**
 * The scenario dialog's fields for a plugin's settings and rules. They are collapsed because most runs use the
 * defaults.
 */
import type { ReactNode } from 'react';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { formSettings, presetIn } from '#model/presets.ts';
import type { Plain, RuleId, Setting } from '#model/protocol.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { withSetting } from '#ui/run/panels/rules/rerun.ts';
import { SettingInput, titleWithUnit } from '#ui/shared/dialog/SettingInput.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';

type Config = { readonly [key: string]: Plain };

export function SettingFields({
  plugin,
  config,
  change,
}: {
  readonly plugin: ProtocolPlugin;
  readonly config: Config;
  readonly change: (config: Config) => void;
}) {
  const strings = useStrings(dialogStrings).scenario;
  const protocolStrings = useLabState(({ language }) => plugin.strings[language]);
  const said = protocolStrings.settings;
  const { presets } = plugin;
  const settings = formSettings(plugin, config);
  if (settings.length === 0) return null;
  const changed = settings.filter(({ setting, value }) => value !== setting.value).length;
  const field = (setting: Setting, value: Plain) => (
    <SettingField
      key={setting.key}
      setting={setting}
      title={said[setting.key]?.title ?? setting.key}
      text={said[setting.key]?.text}
      inWords={(option) => valueText(protocolStrings, option)}
      value={value}
      change={(next) => change(withSetting(plugin, config, setting, next))}
    />
  );
  return (
    <>
      {presets !== undefined && field(presets.setting, presetIn(presets, config))}
      <Fold title={strings.settings} state={strings.changed(changed)}>
        <div className={styles.pairs}>{settings.map(({ setting, value }) => field(setting, value))}</div>
      </Fold>
    </>
  );
}

export function SettingField({
  setting,
  title,
  text,
  inWords,
  value,
  change,
}: {
  readonly setting: Setting;
  readonly title: string;
  readonly text: string | undefined;
  readonly inWords: (value: string) => string;
  readonly value: Plain;
  readonly change: (value: Plain) => void;
}) {
  if (setting.kind === 'switch') return <Check title={title} text={text} on={value === true} change={change} />;
  return (
    <Field label={titleWithUnit(setting, title, inWords)}>
      <SettingInput setting={setting} value={value} change={change} inWords={inWords} reports="always" />
    </Field>
  );
}

export function RuleFields({
  plugin,
  off,
  change,
}: {
  readonly plugin: ProtocolPlugin;
  readonly off: readonly RuleId[];
  readonly change: (off: readonly RuleId[]) => void;
}) {
  const strings = useStrings(dialogStrings).scenario;
  const said = useLabState(({ language }) => plugin.strings[language].rules);
  if (plugin.rules.length === 0) return null;
  return (
    <Fold title={strings.rules} state={strings.off(off.length)}>
      {plugin.rules.map(({ id }) => (
        <Check
          key={id}
          title={said[id]?.title ?? id}
          text={said[id]?.text}
          on={!off.includes(id)}
          change={(on) => change(on ? off.filter((other) => other !== id) : [...off, id])}
        />
      ))}
    </Fold>
  );
}

function Check({
  title,
  text,
  on,
  change,
}: {
  readonly title: string;
  readonly text: string | undefined;
  readonly on: boolean;
  readonly change: (on: boolean) => void;
}) {
  return (
    <label className={styles.check} title={text}>
      <input type="checkbox" checked={on} onChange={(event) => change(event.target.checked)} />
      {title}
    </label>
  );
}

function Fold({
  title,
  state,
  children,
}: {
  readonly title: string;
  readonly state: string;
  readonly children: ReactNode;
}) {
  return (
    <details className={styles.fold}>
      <summary>
        {title}
        <span className={styles.hint}>{state}</span>
      </summary>
      {children}
    </details>
  );
}
