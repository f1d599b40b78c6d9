/** A word that says what it means when it is pointed at, tapped or reached by key. */
import { useState } from 'react';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import styles from './Explained.module.css';

interface Props extends Pick<React.ComponentProps<'button'>, 'tabIndex' | 'onKeyDown'> {
  readonly word: string;
  readonly meaning: string;
  /** Added for those who use the keyboard. */
  readonly keyHint?: string | undefined;
}

export function Explained({ word, meaning, keyHint, tabIndex, onKeyDown }: Props) {
  const [mark, setMark] = useState<Element | null>(null);
  const show = ({ currentTarget }: React.SyntheticEvent): void => setMark(currentTarget);
  const hide = (): void => setMark(null);
  const reached = (event: React.FocusEvent): void => {
    // A menu that opens gives its first word the focus, and nobody has asked yet.
    if (event.currentTarget.matches(':focus-visible')) show(event);
  };
  const pressed = (event: React.KeyboardEvent<HTMLButtonElement>): void => {
    if (event.key !== 'Escape' || mark === null) return onKeyDown?.(event);
    // The view around the word stays open.
    event.stopPropagation();
    hide();
  };
  const hinted = keyHint !== undefined && mark?.matches(':focus-visible') === true;
  return (
    <>
      <button
        type="button"
        className={styles.word}
        aria-description={meaning}
        onPointerEnter={show}
        onPointerLeave={hide}
        onFocus={reached}
        onBlur={hide}
        onClick={show}
        tabIndex={tabIndex}
        onKeyDown={pressed}
      >
        {word}
      </button>
      <LaterTip tip={{ mark, text: hinted ? `${meaning}\n${keyHint}` : meaning, hide }} />
    </>
  );
}
