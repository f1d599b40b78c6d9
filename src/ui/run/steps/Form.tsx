/** What the forms of the list have in common: their buttons, Escape, and an error that belongs to one field. */
import {
  useEffect,
  useId,
  useRef,
  useState,
  type ComponentProps,
  type FormEvent,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import type { FieldError } from '#app/play/steps/edit.ts';
import { stepStrings } from '#app/play/steps/strings/en.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './steps.module.css';
import type { Editor } from './use-editor.ts';

interface Props {
  readonly editor: Editor;
  readonly label: string;
  readonly submitLabel: string;
  /** The name of the field that gets the focus. Without one, the form itself gets it. */
  readonly autoFocus: string | null;
  readonly submit: (valueOf: (name: string) => string) => FieldError | null;
  readonly fields: (inputProps: (name: FieldError['field'], initial: string) => ComponentProps<'input'>) => ReactNode;
  readonly otherButtons?: ReactNode;
}

export function Form({ editor, label, submitLabel, autoFocus, submit, fields, otherButtons }: Props) {
  const strings = useStrings(stepStrings).form;
  const language = useLabState((state) => state.language);
  const plugin = useLabState((state) => state.plugin);
  const [error, setError] = useState<FieldError | null>(null);
  const form = useRef<HTMLFormElement>(null);
  const messageId = useId();
  useEffect(() => {
    const element = form.current!;
    const name = error?.field ?? (element.contains(document.activeElement) ? undefined : autoFocus);
    if (name !== undefined) (name === null ? element : fieldIn(element, name)).focus();
    element.scrollIntoView({ block: 'nearest' });
  }, [autoFocus, error]);
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    setError(submit((name) => fieldIn(form.current!, name).value));
  };
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.nativeEvent.isComposing) return;
    event.stopPropagation();
    editor.close();
  };
  return (
    <form
      ref={form}
      className={styles.form}
      tabIndex={-1}
      aria-label={label}
      aria-busy={editor.isBusy}
      onSubmit={onSubmit}
      onChange={() => setError(null)}
      onKeyDown={closeOnEscape}
    >
      {fields((name, initial) => ({
        name,
        value: editor.typed[name] ?? initial,
        onChange: ({ target }) => editor.type({ [name]: target.value }),
        className: controls.field,
        autoComplete: 'off',
        autoCapitalize: 'off',
        spellCheck: false,
        'aria-invalid': error?.field === name,
        'aria-describedby': error?.field === name ? messageId : undefined,
      }))}
      {error !== null && (
        <p id={messageId} className={styles.error} role="alert">
          {sentenceOnPage(error.message, language, plugin)}
        </p>
      )}
      <div className={styles.buttons}>
        <button type="submit" className={controls.primary}>
          {submitLabel}
        </button>
        <button type="button" className={controls.plain} onClick={editor.close}>
          {strings.cancel}
        </button>
        {otherButtons}
      </div>
    </form>
  );
}

function fieldIn(form: HTMLFormElement, name: string): HTMLInputElement {
  return form.elements.namedItem(name) as HTMLInputElement;
}
