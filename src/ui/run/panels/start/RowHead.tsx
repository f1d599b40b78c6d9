/** A row's server, its power button and its term, promise or epochs. */
import { Power } from 'lucide-react';
import { withField, type Row } from '#app/play/start/draft.ts';
import { startStrings } from '#app/play/start/strings/en.ts';
import type { Plain } from '#model/protocol.ts';
import type { DiskFields, StartModel } from '#model/start.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './StartEditor.module.css';

interface Props {
  readonly id: string;
  readonly row: Row;
  readonly fields: StartModel['fields'];
  readonly filled: DiskFields | undefined;
  readonly onChange: (row: Row) => void;
  readonly onApply: (row: Row) => void;
}

const textOf = (value: Plain): string =>
  value === null ? '–' : typeof value === 'string' ? value : JSON.stringify(value);

export function RowHead({ id, row, fields, filled, onChange, onApply }: Props) {
  const strings = useStrings(startStrings);
  return (
    <div className={styles.head}>
      <button
        type="button"
        aria-label={strings.stop(id)}
        title={strings.stop(id)}
        aria-pressed={row.isStopped}
        onClick={() => onApply({ ...row, isStopped: !row.isStopped })}
      >
        <b>{id}</b>
        <Power size={14} aria-hidden />
      </button>
      {fields.map((name) => (
        <input
          key={name}
          data-field={name}
          aria-label={`${id} ${strings.fields[name]}`}
          autoCapitalize="off"
          value={row.fields[name] === undefined ? '' : textOf(row.fields[name])}
          placeholder={textOf(filled?.[name] ?? null)}
          onChange={({ target }) => onChange(withField(row, name, target.value))}
        />
      ))}
    </div>
  );
}
