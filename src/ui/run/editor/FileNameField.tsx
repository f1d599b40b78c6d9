/** Renames the open file on Enter or when the focus leaves. Escape cancels. */
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { MAX_NAME_LENGTH, type Editor } from '#app/own/editor/editor.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './editor.module.css';

interface Props {
  readonly editor: Editor;
  readonly close: (byKey: boolean) => void;
}

export function FileNameField({ editor, close }: Props) {
  const strings = useStrings(editorStrings);
  const field = useRef<HTMLInputElement>(null);
  const isClosed = useRef(false);
  const [isTaken, setTaken] = useState(false);
  useEffect(() => {
    field.current!.focus();
    field.current!.setSelectionRange(0, field.current!.value.lastIndexOf('.'));
  }, []);
  const end = (byKey: boolean): void => {
    isClosed.current = true;
    close(byKey);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, currentTarget: input } = event;
    if (key !== 'Enter' && key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    if (key === 'Escape' || editor.rename(input.value)) return end(true);
    setTaken(true);
  };
  const onBlur = (): void => {
    if (isClosed.current) return;
    if (editor.rename(field.current!.value)) end(false);
    else setTaken(true);
  };
  return (
    <div className={styles.rename}>
      <input
        ref={field}
        className={controls.field}
        aria-label={strings.fileName}
        defaultValue={editor.document.fileName}
        maxLength={MAX_NAME_LENGTH}
        spellCheck={false}
        autoCapitalize="off"
        onChange={() => setTaken(false)}
        aria-invalid={isTaken}
        onKeyDown={onKeyDown}
        onBlur={onBlur}
      />
      {isTaken && <small role="alert">{strings.nameTaken}</small>}
    </div>
  );
}
