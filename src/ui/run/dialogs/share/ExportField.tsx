/** Exports the run in the formats that other programs read. */
import { useEffect, useState } from 'react';
import { LETTERS, type Side } from '#app/play/compare/pair.ts';
import { runTitles } from '#app/play/compare/titles.ts';
import type { Lab } from '#app/lab.ts';
import { joinSentences } from '#base/prose.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { download } from '#ui/shared/files.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';

const exporting = () => import('#app/site/exports/export-run.ts');

/** No format can hold two runs, so in a comparison the user chooses one. */
export function ExportField() {
  const lab = useLab();
  const strings = useStrings(dialogStrings).share.exports;
  const comparison = useComparison();
  const [side, setSide] = useDraftField<Side>('side', 0);
  if (comparison === null) return <Formats lab={lab} prefix="" />;
  return (
    <>
      <Field label={strings.run} hint={strings.oneRun}>
        <Select
          value={side}
          options={runTitles(comparison.branches, lab.store.getState().language).map((title, index) => [
            index,
            strings.runNamed(LETTERS[index]!, title),
          ])}
          onChange={(chosen) => setSide(chosen as Side)}
        />
      </Field>
      <Formats lab={comparison.labs[side]} prefix={`${LETTERS[side]}-`} />
    </>
  );
}

/** `prefix` is prepended to the file name. */
function Formats({ lab, prefix }: { readonly lab: Lab; readonly prefix: string }) {
  const strings = useStrings(dialogStrings).share.exports;
  const [names, setNames] = useState<readonly string[]>([]);
  const [chosen, setFormat] = useDraftField('format', 'ndjson');
  const format = names.includes(chosen) ? chosen : 'ndjson'; // The other run's protocol may not support the format.
  const [failed, setFailed] = useState(false);
  const [expression, setExpression] = useState('');
  const [lacks, setLacks] = useState<readonly string[]>([]);
  useEffect(() => {
    let current = true;
    const { branch } = lab.store.getState();
    exporting().then(
      ({ exportNames, SHIVIZ_EXPRESSION }) => {
        if (!current) return;
        setNames(exportNames(plugins(), branch.scenario.protocol));
        setExpression(SHIVIZ_EXPRESSION);
        setLacks([]);
      },
      () => {
        if (current) setFailed(true);
      },
    );
    return () => {
      current = false;
    };
  }, [lab]);
  const save = async (): Promise<void> => {
    try {
      const { branch, language } = lab.store.getState();
      const file = await (await exporting()).exportRun(plugins(), branch, format, language);
      if (file !== null) download(file.text, prefix + file.name, 'text/plain');
      setFailed(file === null);
      setLacks(file?.lacks ?? []);
    } catch {
      setFailed(true);
    }
  };
  return (
    <div className={styles.export}>
      <Field
        label={strings.label}
        hint={failed ? strings.failed : lacks.length > 0 ? joinSentences(lacks) : undefined}
        wrong={failed}
      >
        <Select
          value={format}
          options={names.map((name) => [name, strings.formats[name] ?? name])}
          onChange={(chosen) => {
            setFormat(chosen);
            setLacks([]);
          }}
        />
      </Field>
      <button type="button" className={controls.button} disabled={names.length === 0} onClick={() => void save()}>
        {strings.save}
      </button>
      {format === 'shiviz' && <Expression text={expression} />}
    </div>
  );
}

/** The regular expression that must be pasted into ShiViz along with the log. */
function Expression({ text }: { readonly text: string }) {
  const { exports: strings, copy, copied } = useStrings(dialogStrings).share;
  const copier = useCopy();
  return (
    <>
      <Field label={strings.expression}>
        <input
          type="text"
          className={`${controls.field} ${styles.chip}`}
          readOnly
          value={text}
          onFocus={(event) => event.target.select()}
        />
      </Field>
      <button
        type="button"
        className={controls.button}
        aria-label={copier.isCopied ? undefined : strings.copyExpression}
        onClick={() => void copier.copy(text)}
      >
        {copier.isCopied ? copied : copy}
      </button>
      {copier.notice}
    </>
  );
}
