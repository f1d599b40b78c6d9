/** The headings and the rows of the log grid. Folded or not, they are drawn from one list of index ranges. */
import { joinPhrases } from '#base/prose.ts';
import { textWidth } from '#base/text-width.ts';
import { RowName } from '#ui/run/panels/kinds/parts/RowName.tsx';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { useUnrelated } from '#ui/run/use-explained.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import { describeCell, describeSnapshot, type CellContext } from './cell-content.ts';
import { countCovered, isWithin, type Mark } from './columns.ts';
import { CoveredCells } from './CoveredCells.tsx';
import { labelColumn } from './labels.ts';
import { Cell, Marks } from './LogCells.tsx';
import styles from './LogGrid.module.css';
import type { MarkedRow } from './marked-rows.ts';
import frame from './scrolling-grid.module.css';
import type { Layout } from './use-layout.ts';
import type { Pin } from './use-pins.ts';

/** The font sizes with which the widths of texts are estimated. The small text in cells is condensed. */
const FONT_PX = { cell: 10, compactHeading: 11, heading: 13, presentedHeading: 18 } as const;

interface HeaderProps {
  readonly layout: Layout;
  readonly firstIndex: number;
}

export function Header({ layout: { columns, places, cell, isCompact }, firstIndex }: HeaderProps) {
  const { logs } = useStrings(panelStrings);
  const font = useLabState(({ presenting }) => (presenting ? FONT_PX.presentedHeading : FONT_PX.heading));
  const fits = (text: string): boolean => textWidth(text, isCompact ? FONT_PX.compactHeading : font) <= cell;
  return (
    <div className={styles.header} role="row" aria-rowindex={1}>
      <div className={styles.corner} role="columnheader" aria-colindex={1}>
        <span className={controls.hidden}>{logs.nodes}</span>
      </div>
      <div className={frame.places} role="presentation">
        {places.map((place) => (
          <div
            key={place}
            className={styles.index}
            role="columnheader"
            aria-colindex={place + 2}
            style={{ left: place * cell }}
          >
            {labelColumn(columns[place]!, firstIndex, fits)}
          </div>
        ))}
      </div>
    </div>
  );
}

interface RowProps extends HeaderProps {
  readonly row: MarkedRow;
  readonly number: number;
  readonly marks: readonly Mark[];
  readonly pins: readonly Pin[];
  /** The column of the tab stop, if it is in this row. */
  readonly active: number | null;
  readonly isDetailed: boolean;
  readonly isAtRest: boolean;
}

export function Row(props: RowProps) {
  const { row, number, marks, layout, isDetailed } = props;
  const { logs, epochOf } = useStrings(panelStrings);
  const protocolStrings = useProtocolStrings();
  const epochText = (one: number): string => protocolStrings.epochText(one);
  const { node, tone, epoch } = row;
  const nameEpoch = (one: number): string => epochOf(protocolStrings.epoch, epochText(one));
  const beliefs = marks.map(({ kind, leader, index }) => logs[kind](leader, node, index));
  const unrelated = useUnrelated(node);
  return (
    <div className={styles.row} role="row" aria-rowindex={number + 2} data-unrelated={unrelated}>
      <div role="rowheader" aria-colindex={1} className={styles.rowHeader}>
        <RowName node={node} tone={tone} epoch={epoch} details={beliefs}>
          {epoch !== null && <span data-words={protocolStrings.epoch}>{nameEpoch(epoch)}</span>}
        </RowName>
      </div>
      <div className={frame.places} role="presentation">
        <Cells {...props} wording={{ strings: logs, epochText, nameEpoch }} />
        {isDetailed &&
          layout.places.map((place) => (
            <Marks key={place} marks={marks} column={layout.columns[place]!} place={place} />
          ))}
      </div>
    </div>
  );
}

interface CellsProps extends RowProps {
  readonly wording: Pick<CellContext, 'strings' | 'epochText' | 'nameEpoch'>;
}

function Cells({ row, number, pins, active, layout, firstIndex, isAtRest, wording }: CellsProps) {
  const { columns, places, cell, isLow, isCompact, hasTwoLines } = layout;
  const margin = isCompact ? 2 : isLow ? 8 : 12;
  const contextFor = (width: number): CellContext => ({
    ...{ ...wording, firstIndex, isLow, isCompact, hasTwoLines, isAtRest },
    fits: (text) => textWidth(text, FONT_PX.cell) <= width - margin,
  });
  const context = contextFor(cell);
  const covered = countCovered(row, columns);
  const spanned = places.filter((place) => place < covered);
  const locate = (place: number) => ({ place, row: number, index: columns[place]!.from, isDown: row.tone === 'down' });
  return (
    <>
      {spanned.length > 0 && (
        <>
          <Cell
            {...describeSnapshot(row, contextFor(spanned.length * cell))}
            {...locate(spanned[0]!)}
            span={spanned.length}
            isActive={active !== null && active < covered}
          />
          <CoveredCells
            columns={spanned.slice(1).map((place) => place + 2)}
            text={wording.strings.inSnapshot(row.snapshot!.index)}
          />
        </>
      )}
      {places.slice(spanned.length).map((place) => {
        const column = columns[place]!;
        const content = describeCell(row, column, context);
        const isPinned = (reason: Pin['reason']): boolean =>
          pins.some((pin) => pin.reason === reason && pin.node === row.node && isWithin(pin.index, column));
        return (
          <Cell
            key={column.from < column.to ? `fold ${column.from}` : column.from}
            {...content}
            {...locate(place)}
            name={isPinned('compared') ? joinPhrases([content.name, wording.strings.compared]) : content.name}
            isActive={place === active}
            isOutlined={isPinned('compared') || (content.kind === 'pile' && isPinned('asked'))}
            isExplained={isPinned('explained')}
          />
        );
      })}
    </>
  );
}
