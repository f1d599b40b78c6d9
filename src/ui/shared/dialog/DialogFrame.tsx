/** The frame shared by all dialogs: a title, a description, a form, and a way to cancel. */
import { Dialog } from '@base-ui/react/dialog';
import { X } from 'lucide-react';
import { useRef, type ReactNode, type SubmitEvent } from 'react';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { commonStrings } from '#ui/shared/strings/en.ts';
import styles from './dialogs.module.css';
import { discardDraft } from './drafts.ts';
import { useReturnFocus } from './use-return-focus.ts';

interface FrameProps {
  readonly title: string;
  readonly text?: string;
  readonly children: ReactNode;
  readonly submit?: () => void;
  readonly submitLabel?: string;
  /** An extra button beside the submit button. */
  readonly alternative?: ReactNode;
  /** What follows from the input. It stays in view above the buttons. */
  readonly status?: ReactNode;
  readonly wide?: boolean;
  /** Defaults to closing the lab's current dialog. */
  readonly close?: (() => void) | undefined;
  readonly invalid?: boolean;
}

function firstFieldIn(popup: HTMLElement): HTMLElement {
  return (
    popup.querySelector<HTMLElement>('[data-first]') ??
    popup.querySelector<HTMLElement>('form input:not([type=radio]:not(:checked)), form select, form textarea') ??
    popup
  );
}

export function DialogFrame({
  title,
  text,
  children,
  submit,
  submitLabel,
  alternative,
  status,
  wide = false,
  close,
  invalid = false,
}: FrameProps) {
  const lab = useLab();
  const strings = useStrings(commonStrings);
  const popup = useRef<HTMLDivElement>(null);
  useReturnFocus();
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (invalid || submit === undefined) return;
    discardDraft(lab);
    submit();
  };
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => {
        if (open) return;
        if (close === undefined) lab.openDialog(null);
        else close();
      }}
    >
      <Dialog.Portal>
        <Dialog.Backdrop className={styles.backdrop} />
        <Dialog.Popup
          ref={popup}
          className={`${styles.popup} ${wide ? styles.wide : ''}`}
          finalFocus={false}
          initialFocus={() => popup.current && firstFieldIn(popup.current)}
        >
          <div className={styles.head}>
            <Dialog.Title className={styles.title}>{title}</Dialog.Title>
            <Dialog.Close className={controls.icon} aria-label={strings.close}>
              <X size={16} aria-hidden />
            </Dialog.Close>
          </div>
          {text !== undefined && <Dialog.Description className={styles.text}>{text}</Dialog.Description>}
          <form className={styles.form} noValidate onSubmit={onSubmit}>
            {children}
            {submit !== undefined && (
              <div className={`${styles.actions} ${styles.pinned}`}>
                {status !== undefined && (
                  <div className={styles.status} role="status">
                    {status}
                  </div>
                )}
                <Dialog.Close className={controls.button} onClick={() => discardDraft(lab)}>
                  {strings.cancel}
                </Dialog.Close>
                {alternative}
                <button type="submit" className={controls.primary} disabled={invalid}>
                  {submitLabel ?? strings.apply}
                </button>
              </div>
            )}
          </form>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** A labelled field with `hint` below it, shown as an error if `wrong`. */
export function Field({
  label,
  children,
  hint,
  wrong = false,
}: {
  readonly label: string;
  readonly children: ReactNode;
  readonly hint?: string | undefined;
  readonly wrong?: boolean;
}) {
  return (
    <label className={styles.field}>
      <span className={styles.label}>{label}</span>
      {children}
      {hint !== undefined && (
        <span className={wrong ? styles.wrong : styles.hint} role={wrong ? 'alert' : undefined}>
          {hint}
        </span>
      )}
    </label>
  );
}
