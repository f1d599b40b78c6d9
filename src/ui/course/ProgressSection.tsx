/** Export, import and forget what the reader has done. */
import { useRef, useState } from 'react';
import { progressOf } from '#app/course/progress.ts';
import { admitFile, textOfFile } from '#app/files/file-text.ts';
import { TextError } from '#model/sentence.ts';
import { download } from '#ui/shell/files.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useWords } from '#ui/use-lab.ts';
import styles from './learn.module.css';
import { LearnSection } from './LearnSection.tsx';
import { learnWords } from './strings/strings.ts';

type Report = (text: string, failed?: boolean) => void;

export function ProgressSection() {
  const progress = progressOf(useLab());
  const words = useWords(learnWords).progress;
  const [{ text, failed }, setStatus] = useState({ text: '', failed: false });
  const report: Report = (news, bad = false) => setStatus({ text: news, failed: bad });
  const toggle = useRef<HTMLButtonElement>(null);
  const confirming = text === words.confirm;
  const forget = (): void => {
    progress.forget();
    report(words.forgotten);
    toggle.current?.focus();
  };
  return (
    <LearnSection title={words.title} text={progress.lasts ? words.text : words.notStored}>
      <div className={styles.tools}>
        <button
          type="button"
          className={controls.button}
          onClick={() => download(progress.export(), 'consensus-lab-progress.json', 'application/json')}
        >
          {words.export}
        </button>
        <ImportButton report={report} />
        <button
          ref={toggle}
          type="button"
          className={controls.button}
          onClick={() => report(confirming ? '' : words.confirm)}
        >
          {confirming ? words.keep : words.forget}
        </button>
        {confirming && (
          <button type="button" className={controls.primary} onClick={forget}>
            {words.forgetAll}
          </button>
        )}
      </div>
      <p role="status" className={styles.status} data-failed={failed}>
        {text}
      </p>
    </LearnSection>
  );
}

function ImportButton({ report }: { readonly report: Report }) {
  const lab = useLab();
  const words = useWords(learnWords).progress;
  const input = useRef<HTMLInputElement>(null);
  const read = async (file: File): Promise<void> => {
    try {
      admitFile(file.size);
      const { lessons, challenges } = progressOf(lab).import(textOfFile(new Uint8Array(await file.arrayBuffer())));
      report(words.imported(Object.keys(lessons).length, Object.keys(challenges).length));
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      report(words.notImported(file.name, error.said[lab.store.getState().language]), true);
    }
  };
  return (
    <>
      <button type="button" className={controls.button} onClick={() => input.current?.click()}>
        {words.import}
      </button>
      <input
        ref={input}
        type="file"
        accept=".json,application/json"
        hidden
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) void read(file);
          target.value = ''; // The same file may be chosen again.
        }}
      />
    </>
  );
}
