/** Shows the code of a link or a file, and asks whether to run it. */
import { EditorView } from '@codemirror/view';
import { useCallback } from 'react';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import type { Dialog } from '#app/state.ts';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { readOnlyState } from './codemirror.ts';
import styles from './editor.module.css';

export function ConsentDialog({ source, wasInterrupted, answer }: Extract<Dialog, { readonly type: 'code' }>) {
  const { consent, run } = useStrings(editorStrings);
  const language = useLabState((state) => state.language);
  const showCode = useCallback(
    (parent: HTMLDivElement) => {
      const view = new EditorView({ state: readOnlyState(source, consent.code, language), parent });
      return () => view.destroy();
    },
    [source, consent, language],
  );
  return (
    <DialogFrame
      wide
      title={consent.title}
      text={wasInterrupted ? consent.interrupted : consent.text}
      submit={() => answer('run')}
      submitLabel={run}
      alternative={
        <button type="button" className={controls.button} onClick={() => answer('edit')}>
          {consent.edit}
        </button>
      }
    >
      <div ref={showCode} className={styles.preview} />
    </DialogFrame>
  );
}
