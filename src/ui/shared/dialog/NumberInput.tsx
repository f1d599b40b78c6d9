/** A number input that accepts any text and is validated when its value is used. */
import { useMemo, useRef, useState, type ComponentProps } from 'react';
import controls from '#ui/shared/theme/controls.module.css';
import { useRefusedInput } from './refused-input.ts';

/** With `required`, the form cannot be submitted while the input is empty. */
export function NumberInput({
  value,
  onChange,
  onFocus,
  onBlur,
  min,
  max,
  step = 1,
  label,
  required = false,
}: {
  readonly value: number;
  readonly onChange: (value: number) => void;
  readonly onFocus?: () => void;
  readonly onBlur?: () => void;
  readonly min: number;
  readonly max: number;
  readonly step?: number | 'any';
  readonly label?: string;
  readonly required?: boolean;
}) {
  const wrong = !(value >= min && value <= max);
  return (
    <input
      type="number"
      required={required}
      className={controls.field}
      min={min}
      max={max}
      step={step}
      aria-label={label}
      aria-invalid={wrong}
      value={Number.isNaN(value) ? '' : value}
      onFocus={onFocus}
      onBlur={onBlur}
      onChange={(event) => onChange(event.target.valueAsNumber)}
    />
  );
}

/**
 * Reports only valid values. An invalid one stays as typed and blocks its form. If the last valid value was only its
 * first digits, the value from before the edit applies again.
 */
export function ValidNumberInput({ value, onChange, ...rest }: ComponentProps<typeof NumberInput>) {
  const { min, max, step = 1 } = rest;
  const [typed, setTyped] = useState(value);
  const [known, setKnown] = useState(value);
  if (known !== value) {
    setKnown(value);
    setTyped(value);
  }
  const range = useMemo(() => ({ min, max, isWhole: step === 1 }), [min, max, step]);
  const isValid = (next: number): boolean => next >= min && next <= max && (!range.isWhole || Number.isInteger(next));
  useRefusedInput(typed === value || isValid(typed) ? null : range);
  const beforeEdit = useRef(value);
  const accept = (next: number): void => {
    setTyped(next);
    if (isValid(next)) onChange(next);
    else if (value !== beforeEdit.current && String(next).startsWith(String(value))) {
      setKnown(beforeEdit.current);
      onChange(beforeEdit.current);
    }
  };
  // The owner may have adjusted a valid number, for example to the smallest cluster that its protocol allows.
  const showAccepted = (): void => setTyped(isValid(typed) ? value : typed);
  return (
    <NumberInput
      {...rest}
      required
      value={typed}
      onChange={accept}
      onFocus={() => (beforeEdit.current = value)}
      onBlur={showAccepted}
    />
  );
}
