/**
 * The options for random tests: which faults occur and how often, fixed settings, and the plan that starts every run.
 */
import { ChevronDown, X } from 'lucide-react';
import { useId } from 'react';
import { exploration, type ExploreDraft, type FaultKind, type ShapeDraft } from '#app/tool-pages/explore/explore.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { SettingField } from '#ui/run/dialogs/scenario/ScenarioFields.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';

interface Props {
  readonly draft: ExploreDraft;
  readonly plugin: ProtocolPlugin;
  readonly error: string | null;
}

export function ShapeFields({ draft: { shape }, plugin, error }: Props) {
  const strings = useStrings(exploreStrings).shape;
  const change = (part: Partial<ShapeDraft>): void => exploration.change({ shape: { ...shape, ...part } });
  const chosen =
    shape.faults.length +
    Object.keys(shape.settings).length +
    (shape.every === null ? 0 : 1) +
    (shape.plan.trim() === '' ? 0 : 1);
  return (
    <details className={styles.fold}>
      <summary>
        <ChevronDown size={14} aria-hidden />
        {strings.title}
        <span className={styles.state}>{strings.state(chosen)}</span>
      </summary>
      <div className={styles.shape}>
        <FaultChoices faults={shape.faults} change={(faults) => change({ faults })} />
        <label className={page.field}>
          {strings.every}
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
        </label>
        <FixedSettings plugin={plugin} settings={shape.settings} change={(settings) => change({ settings })} />
        <PlanField plan={shape.plan} error={error} change={(plan) => change({ plan })} />
      </div>
    </details>
  );
}

function FaultChoices({
  faults,
  change,
}: {
  readonly faults: readonly FaultKind[];
  readonly change: (faults: readonly FaultKind[]) => void;
}) {
  const { faults: title, kinds } = useStrings(exploreStrings).shape;
  return (
    <fieldset className={styles.bounds}>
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
    <fieldset className={styles.bounds}>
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
        {all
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

function PlanField({
  plan,
  error,
  change,
}: {
  readonly plan: string;
  readonly error: string | null;
  readonly change: (plan: string) => void;
}) {
  const strings = useStrings(exploreStrings).shape;
  const hint = useId();
  return (
    <label className={page.field}>
      {strings.plan}
      <textarea
        className={controls.field}
        rows={3}
        value={plan}
        placeholder={strings.planHint}
        spellCheck={false}
        aria-invalid={error !== null}
        aria-describedby={hint}
        onChange={(event) => change(event.target.value)}
      />
      <small id={hint} className={styles.error} role="status">
        {error}
      </small>
    </label>
  );
}
