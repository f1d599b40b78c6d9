/** Lets the user choose and configure a scheme. */
import { setPane } from '#app/tool-pages/placement/placement-store.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import type { Pane } from '#placement/lab/plan.ts';
import { SCHEMES, schemeNamed } from '#placement/schemes/schemes.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { ValidNumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { SettingInput, titleWithUnit } from '#ui/shared/dialog/SettingInput.tsx';
import { valueText } from '#ui/shared/format/value-text.ts';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

/** The settings that count virtual nodes or partitions. They are in the short form, and have a slider with these stops. */
const MAIN_SETTINGS = ['points', 'tokens', 'partitions'];
const STOPS = [1, 2, 3, 4, 8, 16, 20, 32, 60, 100, 160, 256, 512, 1024];

interface Props {
  readonly index: 0 | 1;
  readonly pane: Pane | undefined;
  readonly showsAll: boolean;
}

export function SchemeChoice({ index, pane, showsAll }: Props) {
  const { schemes } = useStrings(placementStrings);
  const strings = useStrings(placementViewStrings);
  const options = SCHEMES.map(({ id }) => [id, schemes[id]!.name] as const);
  return (
    <div className={styles.fields}>
      <Field label={index === 0 ? strings.first : strings.second}>
        <Select<string>
          value={pane?.scheme ?? ''}
          options={index === 0 ? options : [['', strings.nobody], ...options]}
          onChange={(scheme) => setPane(index, scheme === '' ? null : { scheme, settings: {} })}
        />
      </Field>
      {pane &&
        schemeNamed(pane.scheme)!
          .settings.filter(({ key }) => showsAll || MAIN_SETTINGS.includes(key))
          .map((setting) => (
            <SettingField
              key={`${pane.scheme} ${setting.key}`}
              setting={setting}
              value={pane.settings[setting.key] ?? setting.value}
              set={(value) => setPane(index, { ...pane, settings: { ...pane.settings, [setting.key]: value } })}
            />
          ))}
    </div>
  );
}

interface SettingProps {
  readonly setting: Setting;
  readonly value: Plain;
  readonly set: (value: Plain) => void;
}

function SettingField({ setting, value, set }: SettingProps) {
  const strings = useStrings(placementStrings);
  const { title, text } = strings.settings[setting.key]!;
  const inWords = (word: string): string => valueText(strings, word);
  return (
    <Field label={titleWithUnit(setting, title, inWords)} hint={text}>
      {setting.kind === 'switch' ? (
        <input type="checkbox" checked={value === true} onChange={({ target }) => set(target.checked)} />
      ) : setting.kind === 'number' && MAIN_SETTINGS.includes(setting.key) ? (
        <span className={styles.slider}>
          <input
            type="range"
            max={STOPS.length - 1}
            value={STOPS.findLastIndex((stop) => stop <= Number(value))}
            aria-label={title}
            aria-valuetext={String(value)}
            onChange={({ target }) => set(STOPS[target.valueAsNumber]!)}
          />
          <ValidNumberInput label={title} value={Number(value)} min={setting.min} max={setting.max} onChange={set} />
        </span>
      ) : (
        <SettingInput setting={setting} value={value} change={set} inWords={inWords} reports="valid" />
      )}
    </Field>
  );
}
