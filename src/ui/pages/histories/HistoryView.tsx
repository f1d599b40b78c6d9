/** The history checker. It asks for a history, and then shows the verdict and the operations. */
import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { historyOf, restoreHistory, showHistory } from '#app/tool-pages/histories/history-store.ts';
import { HISTORY_SAMPLES } from '#app/tool-pages/histories/samples.ts';
import { useLocalContent } from '#ui/shared/copy/local-content.ts';
import { TextEntry } from '#ui/shared/page/TextEntry.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { CheckedHistory } from './CheckedHistory.tsx';
import { CheckingProgress } from './Verdict.tsx';
import { historyStrings } from './strings/en.ts';

export function HistoryView({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const { name, opened, progress, problem } = useStore(historyOf(lab));
  useLayoutEffect(() => void restoreHistory(lab), [lab]);
  useLocalContent(opened === null ? null : 'input');
  if (opened !== null) return <CheckedHistory key={name} title={title} opened={opened} />;
  return (
    <ViewFrame title={title} text={strings.text}>
      {progress !== null ? (
        <CheckingProgress progress={progress} />
      ) : (
        <TextEntry
          draftName="history box"
          strings={strings.entry}
          samples={HISTORY_SAMPLES}
          problem={problem === null ? null : { name, title: strings.failed(name), detail: problem }}
          open={(pasted, label) => void showHistory(lab, pasted, label)}
        />
      )}
    </ViewFrame>
  );
}
