/** The history checker. It asks for a history, and then shows the verdict and the operations. */
import { ClipboardPaste, FileUp } from 'lucide-react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { closeHistory, historyOf, showHistory } from '#app/tool-pages/histories/history-store.ts';
import { HISTORY_SAMPLES } from '#app/tool-pages/histories/samples.ts';
import { spaceAfter } from '#base/prose.ts';
import { openFile } from '#ui/shared/files.ts';
import { TextEntry } from '#ui/shared/page/TextEntry.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import diagram from '#ui/shared/page/diagram.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './histories.module.css';
import { CheckedHistory } from './CheckedHistory.tsx';
import { CheckingProgress } from './Verdict.tsx';
import { historyStrings } from './strings/en.ts';

export function HistoryView({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const { name, opened, progress, problem } = useStore(historyOf(lab));
  const processes = useMemo(() => new Set(opened?.checkResult.operations.map(({ process }) => process)).size, [opened]);
  const text =
    opened === null
      ? strings.text
      : strings.about(name, strings.formats[opened.format], opened.checkResult.operations.length, processes);
  return (
    <ViewFrame
      title={title}
      text={text}
      fill
      actions={
        opened !== null && (
          <>
            <button
              type="button"
              className={controls.button}
              aria-label={strings.paste}
              onClick={() => closeHistory(lab)}
            >
              <ClipboardPaste size={15} aria-hidden />
              <span className={page.wideOnly}>{strings.paste}</span>
            </button>
            <button type="button" className={controls.button} aria-label={strings.open} onClick={() => openFile(lab)}>
              <FileUp size={15} aria-hidden />
              <span className={page.wideOnly}>{strings.open}</span>
            </button>
          </>
        )
      }
    >
      {problem !== null && opened !== null && (
        <p className={`${page.problem} ${styles.problem}`} role="alert">
          <strong>{strings.failed(name)}</strong>
          {spaceAfter(strings.failed(name))}
          {problem}
        </p>
      )}
      {opened !== null ? (
        <CheckedHistory key={name} opened={opened} />
      ) : progress !== null ? (
        <div className={`${diagram.empty} ${styles.empty}`}>
          <CheckingProgress progress={progress} />
        </div>
      ) : (
        <TextEntry
          strings={strings.entry}
          samples={HISTORY_SAMPLES}
          problem={problem === null ? null : { name, title: strings.failed(name), detail: problem }}
          open={(pasted, label) => void showHistory(lab, pasted, label)}
        />
      )}
    </ViewFrame>
  );
}
