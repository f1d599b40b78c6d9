/** A number field of the search form. An invalid value stays as typed and prevents the form from being submitted. */
import { ValidNumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';

export function CountField({
  label,
  value,
  min,
  max,
  change,
}: {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly change: (value: number) => void;
}) {
  return (
    <Field label={label}>
      <ValidNumberInput value={value} min={min} max={max} onChange={change} />
    </Field>
  );
}
