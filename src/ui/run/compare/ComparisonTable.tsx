/** A table of both runs' verdicts, costs, results and node differences at the current time. */
import { nodeDifferences } from '#app/play/compare/node-differences.ts';
import { LETTERS, mapPair, SIDES } from '#app/play/compare/pair.ts';
import { summaryAt } from '#app/play/compare/summary.ts';
import { tableOf, type Row, type Section } from '#app/play/compare/table.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import styles from './compare.module.css';
import { useBoth } from './use-both.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { compareStrings } from './strings/en.ts';

export function ComparisonTable({ comparison }: ComparisonProps) {
  const strings = useStrings(compareStrings);
  const { clock } = useStrings(measureStrings);
  const language = useLabState((state) => state.language);
  const { positions, time } = useBoth(comparison);
  const summaries = mapPair(positions, (position) => summaryAt(position, time));
  const nodes = nodeDifferences(...positions, language).map(({ node, field, here, there }): Row => ({
    title: strings.field(node, field),
    cells: [here, there],
  }));
  return (
    <table className={styles.table} aria-label={strings.both}>
      <thead>
        <tr>
          <th scope="col">{strings.at(clock(time))}</th>
          {LETTERS.map((letter) => (
            <th key={letter} scope="col">
              {letter}
            </th>
          ))}
        </tr>
      </thead>
      {tableOf(summaries, language).map((section, index) => (
        <Rows key={index} {...section} />
      ))}
      {nodes.length > 0 && <Rows title={strings.nodes} rows={nodes} isClamped />}
    </table>
  );
}

/** `isClamped` limits a value to a few lines, because a node's field can hold its whole state machine. */
function Rows({ title, rows, isClamped = false }: Section & { readonly isClamped?: boolean }) {
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={3}>
          {title}
        </th>
      </tr>
      {rows.map((row) => (
        <tr key={row.title} data-differs={row.cells[0] !== row.cells[1] || undefined}>
          <th scope="row">
            <GlossaryText text={row.title} /> {row.hint !== undefined && <small>{row.hint}</small>}
          </th>
          {SIDES.map((side) => (
            <td
              key={side}
              data-bad={row.bad?.[side] === true || undefined}
              data-warns={row.warns?.[side] === true || undefined}
            >
              {isClamped ? (
                <span className={styles.clamped} title={row.cells[side]}>
                  {row.cells[side]}
                </span>
              ) : (
                row.cells[side]
              )}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  );
}
