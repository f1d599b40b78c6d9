/**
 * A text input that commits on Enter or blur. Escape restores the previous text, and a second Escape closes the
 * surrounding dialog.
 */
import { useState } from 'react';
import { withDecimalPoint } from '#base/decimal-comma.ts';
import { toHalfWidth } from '#base/half-width.ts';
import controls from '#ui/shared/theme/controls.module.css';

/**
 * If `valid` returns false, the text is marked as invalid and the form rejects it. `entered` is called after Enter. If
 * `commit` returns a promise, the field shows `initial` again once that resolves, so that a refused text does not stay.
 */
export function TextInput({
  initial,
  commit,
  entered,
  valid = () => true,
  ...rest
}: {
  readonly initial: string;
  readonly commit: (typed: string) => unknown;
  readonly entered?: () => void;
  readonly valid?: (typed: string) => boolean;
} & Omit<React.ComponentProps<'input'>, 'value' | 'onChange' | 'onBlur' | 'onKeyDown' | 'className'>) {
  const [typed, setTyped] = useState(initial);
  const [known, setKnown] = useState<string | null>(initial);
  if (known !== initial) {
    setKnown(initial);
    setTyped(initial);
  }
  // The field itself is never rewritten, because that would interrupt an input method.
  const text = rest.inputMode === 'decimal' ? withDecimalPoint(toHalfWidth(typed)) : typed;
  const take = (): void => {
    const committing = typed === initial ? null : commit(text);
    if (committing instanceof Promise) void committing.then(() => setKnown(null));
  };
  return (
    <input
      {...rest}
      className={controls.field}
      value={typed}
      aria-invalid={!valid(text)}
      onChange={(event) => setTyped(event.target.value)}
      onBlur={take}
      onKeyDown={(event) => {
        if (event.key === 'Enter') {
          event.preventDefault();
          take();
          entered?.();
        } else if (event.key === 'Escape' && typed !== initial) {
          event.stopPropagation();
          setTyped(initial);
        }
      }}
    />
  );
}
