/**
 * The options for random tests: which faults occur and how often, fixed settings, and the plan that starts every run.
 */
import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import {
  exploration,
  shapeOf,
  type ExploreDraft,
  type FaultKind,
  type ShapeDraft,
} from '#app/tool-pages/explore/explore.ts';
import { offeredSettings } from '#model/presets.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { PlanWarnings } from '#ui/run/dialogs/scenario/PlanWarnings.tsx';
import { SettingField } from '#ui/run/dialogs/scenario/ScenarioFields.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import { CountField } from './CountField.tsx';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';
import { WorkersField } from './WorkersField.tsx';

interface Props {
  readonly draft: ExploreDraft;
  readonly plugin: ProtocolPlugin;
  readonly showsAll: boolean;
  /** The id of the message about an invalid option, if there is one. */
  readonly errorId: string | undefined;
}

/** Whatever the user has chosen is shown among the main settings too. */
export function ShapeFields({ draft: { shape, seed, workers }, plugin, showsAll, errorId }: Props) {
  const { shape: strings, seed: seedLabel } = useStrings(exploreStrings);
  const [hasHadPlan, setHadPlan] = useState(false);
  if (shape.plan !== '' && !hasHadPlan) setHadPlan(true);
  const change = (part: Partial<ShapeDraft>): void => exploration.change({ shape: { ...shape, ...part } });
  return (
    <>
      <CountField
        label={seedLabel}
        value={seed}
        min={0}
        max={1_000_000_000}
        change={(value) => exploration.change({ seed: value })}
      />
      {showsAll && <WorkersField workers={workers} />}
      <Field label={strings.every}>
        <input
          type="number"
          className={controls.field}
          min={1}
          value={shape.every ?? ''}
          placeholder={strings.bySeed}
          onChange={({ target: { valueAsNumber: every } }) =>
            change({ every: Number.isInteger(every) && every > 0 ? every : null })
          }
        />
      </Field>
      <FaultChoices faults={shape.faults} change={(faults) => change({ faults })} />
      {(showsAll || Object.keys(shape.settings).length > 0) && (
        <FixedSettings plugin={plugin} settings={shape.settings} change={(settings) => change({ settings })} />
      )}
      {(showsAll || hasHadPlan) && (
        <label className={`${page.field} ${styles.choices}`}>
          {strings.plan}
          <textarea
            className={controls.field}
            rows={3}
            value={shape.plan}
            placeholder={strings.planHint}
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={errorId !== undefined}
            aria-describedby={errorId}
            onChange={({ target }) => change({ plan: target.value })}
          />
        </label>
      )}
      {shape.plan !== '' && <ShapeWarnings plugin={plugin} shape={shape} />}
    </>
  );
}

function ShapeWarnings({ plugin, shape }: { readonly plugin: ProtocolPlugin; readonly shape: ShapeDraft }) {
  const [example, setExample] = useState<{ readonly plugin: ProtocolPlugin; readonly scenario: Scenario }>();
  useEffect(() => {
    void shapeOf(plugin, shape).then(({ example: scenario }) => setExample({ plugin, scenario }));
  }, [plugin, shape]);
  return example?.plugin === plugin && <PlanWarnings {...example} />;
}

function FaultChoices({
  faults,
  change,
}: {
  readonly faults: readonly FaultKind[];
  readonly change: (faults: readonly FaultKind[]) => void;
}) {
  const { faults: title, kinds, anyFault } = useStrings(exploreStrings).shape;
  return (
    <fieldset className={styles.choices}>
      <legend>{title}</legend>
      <div className={styles.pairs}>
        {(Object.keys(kinds) as readonly FaultKind[]).map((kind) => (
          <label key={kind} className={styles.check}>
            <input
              type="checkbox"
              checked={faults.includes(kind)}
              onChange={({ target: { checked } }) =>
                change(checked ? [...faults, kind] : faults.filter((other) => other !== kind))
              }
            />
            {kinds[kind]}
          </label>
        ))}
      </div>
      <p className={tool.note}>{anyFault}</p>
    </fieldset>
  );
}

/** Lets the user fix settings that would otherwise vary with the seed. */
function FixedSettings({
  plugin,
  settings,
  change,
}: {
  readonly plugin: ProtocolPlugin;
  readonly settings: ShapeDraft['settings'];
  readonly change: (settings: ShapeDraft['settings']) => void;
}) {
  const strings = useStrings(exploreStrings).shape;
  const protocolStrings = useLabState(({ language }) => plugin.strings[language]);
  const all = plugin.protocol.settings;
  const titleOf = (key: string): string => protocolStrings.settings[key]?.title ?? key;
  return (
    <fieldset className={styles.choices}>
      <legend>{strings.settings}</legend>
      {all
        .filter(({ key }) => key in settings)
        .map((setting) => (
          <div key={setting.key} className={styles.fixed}>
            <SettingField
              setting={setting}
              title={titleOf(setting.key)}
              text={protocolStrings.settings[setting.key]?.text}
              inWords={(value) => valueText(protocolStrings, value)}
              value={settings[setting.key]!}
              change={(value) => change({ ...settings, [setting.key]: value })}
            />
            <button
              type="button"
              className={controls.icon}
              aria-label={strings.release(titleOf(setting.key))}
              onClick={() => {
                const { [setting.key]: _, ...others } = settings;
                change(others);
              }}
            >
              <X size={14} aria-hidden />
            </button>
          </div>
        ))}
      <select
        className={controls.field}
        aria-label={strings.fix}
        value=""
        onChange={({ target: { value: key } }) =>
          change({ ...settings, [key]: all.find((setting) => setting.key === key)!.value })
        }
      >
        <option value="">{strings.fix}</option>
        {offeredSettings(all)
          .filter(({ key }) => !(key in settings))
          .map(({ key }) => (
            <option key={key} value={key}>
              {titleOf(key)}
            </option>
          ))}
      </select>
    </fieldset>
  );
}
