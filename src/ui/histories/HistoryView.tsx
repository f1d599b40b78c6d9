/** A history from a file, over the whole page: its verdict, its operations as bars and as a list. */
import { FileUp } from 'lucide-react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { historyOf } from '#app/histories/history-store.ts';
import { openFile } from '#ui/shell/files.ts';
import { ViewFrame } from '#ui/shell/ViewFrame.tsx';
import controls from '#ui/theme/controls.module.css';
import { useLab, useWords } from '#ui/use-lab.ts';
import styles from './histories.module.css';
import { JudgedHistory } from './CheckedHistory.tsx';
import { JudgingProgress } from './Verdict.tsx';
import { historyWords } from './strings/strings.ts';

export function HistoryView() {
  const lab = useLab();
  const words = useWords(historyWords);
  const { name, opened, progress, problem } = useStore(historyOf(lab));
  const processes = useMemo(() => new Set(opened?.judgement.operations.map(({ process }) => process)).size, [opened]);
  const text =
    opened === null
      ? words.text
      : words.about(name, words.formats[opened.format], opened.judgement.operations.length, processes);
  return (
    <ViewFrame
      title={words.title}
      text={text}
      close={words.close}
      fill
      actions={
        <button type="button" className={controls.button} onClick={() => openFile(lab)}>
          <FileUp size={15} aria-hidden />
          {words.open}
        </button>
      }
    >
      {problem !== null && (
        <p className={styles.problem} role="alert">
          <strong>{words.failed(name)}</strong> {problem}
        </p>
      )}
      {opened !== null ? (
        <JudgedHistory key={name} opened={opened} />
      ) : progress !== null ? (
        <div className={styles.empty}>
          <JudgingProgress progress={progress} />
        </div>
      ) : (
        <div className={styles.empty}>
          <h3>{words.none}</h3>
          <p>{words.formatsKnown}</p>
        </div>
      )}
    </ViewFrame>
  );
}
