/** Lets the user export, import or delete their progress. */
import { useRef, useState } from 'react';
import { countCompleted, progressOf } from '#app/learn/course/progress.ts';
import { admitFile, textOfFile } from '#app/site/files/file-text.ts';
import { sentenceIn, TextError } from '#model/sentence.ts';
import { download } from '#ui/shared/files.ts';
import { Section } from '#ui/shared/page/Section.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './learn.module.css';
import { learnStrings } from './strings/en.ts';

type Report = (text: string, failed?: boolean) => void;

export function ProgressSection() {
  const progress = progressOf(useLab());
  const strings = useStrings(learnStrings).progress;
  const [{ text, failed }, setStatus] = useState({ text: '', failed: false });
  const report: Report = (news, bad = false) => setStatus({ text: news, failed: bad });
  const toggle = useRef<HTMLButtonElement>(null);
  const confirming = text === strings.confirm;
  const forget = (): void => {
    progress.forget();
    report(strings.forgotten);
    toggle.current?.focus();
  };
  return (
    <Section title={strings.title} text={progress.lasts ? strings.text : strings.notStored}>
      <div className={styles.tools}>
        <button
          type="button"
          className={controls.button}
          onClick={() => download(progress.export(), 'consensus-lab-progress.json', 'application/json')}
        >
          {strings.export}
        </button>
        <ImportButton report={report} />
        <button
          ref={toggle}
          type="button"
          className={controls.button}
          onClick={() => report(confirming ? '' : strings.confirm)}
        >
          {confirming ? strings.keep : strings.forget}
        </button>
        {confirming && (
          <button type="button" className={controls.primary} onClick={forget}>
            {strings.forgetAll}
          </button>
        )}
      </div>
      <p role="status" className={styles.status} data-failed={failed}>
        {text}
      </p>
    </Section>
  );
}

function ImportButton({ report }: { readonly report: Report }) {
  const lab = useLab();
  const strings = useStrings(learnStrings).progress;
  const input = useRef<HTMLInputElement>(null);
  const read = async (file: File): Promise<void> => {
    try {
      admitFile(file.size);
      const text = textOfFile(new Uint8Array(await file.arrayBuffer()));
      const { lessons, challenges, steps } = countCompleted(progressOf(lab).import(text));
      report(strings.imported(lessons, challenges, steps));
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      report(strings.notImported(file.name, sentenceIn(error.said, lab.store.getState().language)), true);
    }
  };
  return (
    <>
      <button type="button" className={controls.button} onClick={() => input.current?.click()}>
        {strings.import}
      </button>
      <input
        ref={input}
        type="file"
        accept=".json,application/json"
        hidden
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) void read(file);
          target.value = ''; // Allows the same file to be chosen again.
        }}
      />
    </>
  );
}
