/** The fields of "Your own cluster". Each shows its own problem. */
import { useId } from 'react';
import {
  READY_LAYOUTS,
  withoutSites,
  withReadyLayout,
  withText,
  type ClusterForm,
  type ReadyLayout,
} from '#app/play/cluster/form.ts';
import type { Distance } from '#app/play/cluster/read-form.ts';
import { clusterStrings } from '#app/play/cluster/strings/en.ts';
import { appStrings } from '#app/strings/en.ts';
import type { Sentence } from '#model/sentence.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './cluster.module.css';

interface FormProps {
  readonly form: ClusterForm;
  readonly change: (form: ClusterForm) => void;
  readonly sites: readonly string[];
}

const ROWS = { least: 3, most: 6 } as const;

function useProblemText(): (problem: Sentence) => string {
  const { plugin, language } = useLabState(({ plugin, language }) => ({ plugin, language }));
  return (problem) => appStrings[language].sentence(sentenceOnPage(problem, language, plugin));
}

export function ReadyLayouts({ form, change, sites }: FormProps) {
  const strings = useStrings(clusterStrings);
  const className = `${controls.button} ${styles.layout}`;
  return (
    <div className={`${dialogs.chips} ${styles.layouts}`} role="group" aria-label={strings.readyLayouts}>
      {(Object.keys(READY_LAYOUTS) as ReadyLayout[]).map((id) => (
        <button
          key={id}
          type="button"
          className={className}
          aria-pressed={form.text === READY_LAYOUTS[id].text}
          // The text field would bring up a phone's keyboard over the dialog.
          data-first={form.text === READY_LAYOUTS[id].text || undefined}
          onClick={() => change(withReadyLayout(form, id))}
        >
          {strings.layouts[id]}
        </button>
      ))}
      <button
        type="button"
        className={className}
        aria-pressed={sites.length === 0}
        onClick={() => change(withoutSites(form))}
      >
        {strings.noSites}
      </button>
    </div>
  );
}

interface SitesProps extends FormProps {
  readonly problem: Sentence | null;
  readonly hasSpares: boolean;
}

export function SitesField({ form, change, sites, problem, hasSpares }: SitesProps) {
  const strings = useStrings(clusterStrings);
  const textOf = useProblemText();
  const id = useId();
  const hint = sites.length === 0 ? strings.siteHint : hasSpares && strings.spareHint;
  return (
    <div className={dialogs.field}>
      <Field label={strings.sites}>
        <textarea
          className={`${controls.field} ${styles.text}`}
          rows={Math.min(ROWS.most, Math.max(ROWS.least, form.text.split('\n').length))}
          value={form.text}
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          aria-invalid={problem !== null}
          aria-describedby={id}
          onChange={({ target }) => change(withText(form, target.value))}
        />
      </Field>
      <span id={id} className={`${styles.message} ${problem ? dialogs.wrong : dialogs.hint}`} aria-live="polite">
        {problem === null ? hint : textOf(problem)}
      </span>
    </div>
  );
}

export function DistanceFields({ form, change, sites, distances }: FormProps & { distances: readonly Distance[] }) {
  const strings = useStrings(clusterStrings);
  const textOf = useProblemText();
  const id = useId();
  if (distances.length === 0) return null;
  return (
    <fieldset className={styles.distances}>
      <legend className={dialogs.label}>{strings.roundTrips}</legend>
      {distances.map(({ key, lines: [a, b], problem }) => (
        <div key={key} className={styles.distance}>
          <label htmlFor={`${id}-${key}`}>{`${sites[a]} – ${sites[b]}`}</label>
          <input
            id={`${id}-${key}`}
            className={controls.field}
            inputMode="decimal"
            autoComplete="off"
            value={form.roundTrips[key] ?? ''}
            aria-invalid={problem !== null}
            aria-describedby={`${id}-${key}-problem`}
            onChange={({ target }) => change({ ...form, roundTrips: { ...form.roundTrips, [key]: target.value } })}
          />
          <span id={`${id}-${key}-problem`} className={dialogs.wrong}>
            {problem && textOf(problem)}
          </span>
        </div>
      ))}
    </fieldset>
  );
}

export function ClientFields({ form, change, sites }: FormProps) {
  const strings = useStrings(clusterStrings);
  if (sites.length === 0) return null;
  return form.clients.map(({ id, line }, index) => (
    <div key={id} className={styles.client}>
      <Field label={strings.client(id)}>
        <select
          className={controls.field}
          value={line ?? ''}
          onChange={({ target: { value } }) =>
            change({ ...form, clients: form.clients.with(index, { id, line: value === '' ? null : Number(value) }) })
          }
        >
          {(index > 0 || line === null) && <option value="">{strings.noClient}</option>}
          {sites.map((site, place) => (
            <option key={place} value={place}>
              {site}
            </option>
          ))}
        </select>
      </Field>
    </div>
  ));
}
