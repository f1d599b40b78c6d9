/** A panel that shows a plugin's table, for example of votes, pending reads or sessions. */
import type { TableCell, TablePanel } from '#model/panels/panels.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { epochColour, epochInk } from '#app/plugins/epoch-colours.ts';
import { Empty, SeverityIcon } from '#ui/run/panels/kinds/parts/Lines.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { valueInPageNotation } from '#app/plugins/page-notation.ts';
import styles from './TableView.module.css';

/** A table with more columns than this scrolls instead of narrowing them. */
const MANY = 7;
/** A Chinese text with at most this many characters stays on one line. */
const LABEL_LENGTH = 6;

const isLabel = (cell: string | TableCell): boolean =>
  (typeof cell === 'string' ? cell : cell.text).length <= LABEL_LENGTH;

export function TableView({ panel: { title, columns, rows, empty } }: { readonly panel: TablePanel }) {
  if (rows.length === 0) return <Empty text={empty} />;
  return (
    <div className={styles.scroller}>
      <table className={styles.table} data-wide={columns.length > MANY || undefined} aria-label={title}>
        <thead>
          <tr>
            {columns.map((column, index) => (
              <th key={index} scope="col">
                <GlossaryLabel label={column} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ node, cells }, number) => (
            <tr key={`${node ?? ''}:${number}`}>
              {cells.map((cell, index) =>
                index === 0 ? (
                  <th key={index} scope="row">
                    <Cell cell={cell} />
                  </th>
                ) : (
                  <td key={index} data-short={isLabel(cell) || undefined}>
                    <Cell cell={cell} />
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A severity is shown as an icon and a colour. An epoch is shown as a coloured square beside the text. */
function Cell({ cell }: { readonly cell: string | TableCell }) {
  const { moods } = useStrings(kindStrings);
  if (typeof cell === 'string') return valueInPageNotation(cell);
  if (cell.code === true) return <code>{cell.text}</code>;
  const { text, mood = 'plain', epoch = null } = cell;
  return (
    <span className={styles.toned} data-mood={mood}>
      {(mood === 'good' || mood === 'warn' || mood === 'bad') && <SeverityIcon mood={mood} size={13} />}
      {epoch !== null && text !== '' && (
        <span className={styles.swatch} style={{ background: epochColour(epoch) }} aria-hidden />
      )}
      <span style={epoch === null ? undefined : { color: epochInk(epoch) }}>
        {moods[mood] !== '' && <span className={controls.hidden}>{moods[mood]} </span>}
        {text}
      </span>
    </span>
  );
}
