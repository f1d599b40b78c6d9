/** Chooses the product that a protocol imitates. Choosing one runs the scenario again with it. */
import { SlidersHorizontal } from 'lucide-react';
import { presetIn, type Presets } from '#model/presets.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { useLab, useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import styles from './PresetPicker.module.css';
import { changeSetting } from './rerun.ts';

interface Props {
  readonly presets: Presets;
}

/** The bar above the main picture. */
export function PresetBar({ presets }: Props) {
  const lab = useLab();
  const strings = useStrings(drawerStrings).rules;
  return (
    <div className={styles.bar}>
      <PresetSelect presets={presets} />

      <button
        type="button"
        className={controls.plain}
        onClick={() => lab.screen.drawers.setState({ tab: 'settings', item: null })}
      >
        <SlidersHorizontal size={14} aria-hidden />
        {strings.options}
      </button>
    </div>
  );
}

/** The head of the settings form. It says what the preset's behaviour is based on. */
export function PresetCard({ presets }: Props) {
  const strings = useStrings(drawerStrings).rules;
  const config = useLabState(({ branch }) => branch.scenario.config);
  const evidence = useProtocolStrings().presets?.[presetIn(presets, config)];
  return (
    <div className={styles.card}>
      <PresetSelect presets={presets} />
      {evidence !== undefined && (
        <dl>
          {(['measured', 'documented'] as const).map((kind) => (
            <div key={kind}>
              <dt>{strings[kind]}</dt>
              <dd>{evidence[kind]}</dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}

function PresetSelect({ presets }: Props) {
  const lab = useLab();
  const protocolStrings = useProtocolStrings();
  const config = useLabState(({ branch }) => branch.scenario.config);
  const { key, options } = presets.setting;
  return (
    <label className={styles.select}>
      {protocolStrings.settings[key]?.title ?? key}
      <Select
        value={presetIn(presets, config)}
        options={options.map((option) => [option, valueText(protocolStrings, option)])}
        onChange={(chosen) => void changeSetting(lab, presets.setting, chosen)}
      />
    </label>
  );
}
