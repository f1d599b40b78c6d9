/** How random tests are shaped: which faults, how often, which settings, and what every run begins with. */
import { ChevronDown, X } from 'lucide-react';
import { useId } from 'react';
import { searching, type SearchDraft, type FaultKind, type ShapeDraft } from '#app/explore/explore.ts';
import type { Exhibit } from '#model/plugin.ts';
import { SettingField } from '#ui/dialogs/ScenarioFields.tsx';
import controls from '#ui/theme/controls.module.css';
import { useLabState, useWords } from '#ui/use-lab.ts';
import { valueText } from '#ui/value-text.ts';
import styles from './explore.module.css';
import { searchWords } from './strings/strings.ts';

interface Props {
  readonly draft: SearchDraft;
  readonly exhibit: Exhibit;
  readonly flaw: string | null;
}

export function ShapeFields({ draft: { shape }, exhibit, flaw }: Props) {
  const words = useWords(searchWords).shape;
  const change = (part: Partial<ShapeDraft>): void => searching.change({ shape: { ...shape, ...part } });
  const chosen =
    shape.faults.length +
    Object.keys(shape.settings).length +
    (shape.every === null ? 0 : 1) +
    (shape.plan.trim() === '' ? 0 : 1);
  return (
    <details className={styles.fold}>
      <summary>
        <ChevronDown size={14} aria-hidden />
        {words.title}
        <span className={styles.state}>{words.state(chosen)}</span>
      </summary>
      <div className={styles.shape}>
        <FaultChoices faults={shape.faults} change={(faults) => change({ faults })} />
        <label className={styles.field}>
          {words.every}
          <input
            type="number"
            className={controls.field}
            min={1}
            value={shape.every ?? ''}
            placeholder={words.bySeed}
            onChange={({ target: { valueAsNumber: every } }) =>
              change({ every: Number.isInteger(every) && every > 0 ? every : null })
            }
          />
        </label>
        <FixedSettings exhibit={exhibit} settings={shape.settings} change={(settings) => change({ settings })} />
        <PlanField plan={shape.plan} flaw={flaw} change={(plan) => change({ plan })} />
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
  const { faults: title, kinds } = useWords(searchWords).shape;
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

/** Settings that the seeds would vary, each with the value that all runs have. */
function FixedSettings({
  exhibit,
  settings,
  change,
}: {
  readonly exhibit: Exhibit;
  readonly settings: ShapeDraft['settings'];
  readonly change: (settings: ShapeDraft['settings']) => void;
}) {
  const words = useWords(searchWords).shape;
  const catalogue = useLabState(({ language }) => exhibit.words[language]);
  const all = exhibit.protocol.settings;
  const titleOf = (key: string): string => catalogue.settings[key]?.title ?? key;
  return (
    <fieldset className={styles.bounds}>
      <legend>{words.settings}</legend>
      {all
        .filter(({ key }) => key in settings)
        .map((setting) => (
          <div key={setting.key} className={styles.fixed}>
            <SettingField
              setting={setting}
              title={titleOf(setting.key)}
              text={catalogue.settings[setting.key]?.text}
              inWords={(value) => valueText(catalogue, value)}
              value={settings[setting.key]!}
              change={(value) => change({ ...settings, [setting.key]: value })}
            />
            <button
              type="button"
              className={controls.icon}
              aria-label={words.release(titleOf(setting.key))}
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
        aria-label={words.fix}
        value=""
        onChange={({ target: { value: key } }) =>
          change({ ...settings, [key]: all.find((setting) => setting.key === key)!.value })
        }
      >
        <option value="">{words.fix}</option>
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
  flaw,
  change,
}: {
  readonly plan: string;
  readonly flaw: string | null;
  readonly change: (plan: string) => void;
}) {
  const words = useWords(searchWords).shape;
  const hint = useId();
  return (
    <label className={styles.field}>
      {words.plan}
      <textarea
        className={controls.field}
        rows={3}
        value={plan}
        placeholder={words.planHint}
        spellCheck={false}
        aria-invalid={flaw !== null}
        aria-describedby={hint}
        onChange={(event) => change(event.target.value)}
      />
      <small id={hint} className={styles.flaw} role="status">
        {flaw}
      </small>
    </label>
  );
}
