/** The text equivalent of the chart, with one row per operation in call order. */
import { useEffect, useId, useRef, type KeyboardEvent } from 'react';
import { RowList, type RowListHandle } from '#ui/shared/page/RowList.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { nameWithText } from '#ui/shared/visible-name.ts';
import { textOf, type ChartBar, type ChartModel } from './chart/chart-model.ts';
import styles from './histories.module.css';
import { historyStrings } from './strings/en.ts';

const ROW_HEIGHT = 28;

interface ListProps {
  readonly model: ChartModel;
  /** The matching operations, or null if the query is empty. */
  readonly found: ReadonlySet<number> | null;
  readonly selected: number | null;
  readonly choose: (id: number) => void;
}

export function OperationList({ model, found, selected, choose }: ListProps) {
  const strings = useStrings(historyStrings);
  const list = useRef<RowListHandle>(null);
  const id = useId();
  const bars = found === null ? model.bars : model.bars.filter(({ id }) => found.has(id));
  const place = bars.findIndex(({ id }) => id === selected);
  // Centre an operation that was selected outside the list, so that its neighbours are visible too.
  const stepped = useRef(false);
  useEffect(() => {
    if (place >= 0) list.current?.reveal(place, stepped.current ? 'nearest' : 'center');
    stepped.current = false;
  }, [place]);
  const move = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -bars.length, End: bars.length }[
      event.key
    ];
    if (step === undefined || bars.length === 0) return;
    event.preventDefault();
    stepped.current = true;
    choose(bars[Math.max(0, Math.min(bars.length - 1, place < 0 ? 0 : place + step))]!.id);
  };
  return (
    <>
      {/* Each row's label names its columns. */}
      <div className={styles.columns} aria-hidden>
        <span className={styles.event}>{strings.columns.call}</span>
        <span>{strings.columns.process}</span>
        <span>{strings.columns.operation}</span>
      </div>
      <RowList
        ref={list}
        className={styles.list}
        rowHeight={ROW_HEIGHT}
        data={bars}
        role="listbox"
        tabIndex={0}
        aria-label={strings.operations}
        aria-activedescendant={place < 0 ? undefined : `${id}${selected}`}
        onKeyDown={move}
      >
        {(bar) => (
          <Row
            key={bar.id}
            id={`${id}${bar.id}`}
            bar={bar}
            text={textOf(model, bar)}
            row={model.rows[bar.row]!}
            call={model.operations[bar.id]!.call}
            wrong={bar.id === model.wrong}
            selected={bar.id === selected}
            choose={choose}
          />
        )}
      </RowList>
    </>
  );
}

function Row({
  id,
  bar,
  text,
  row,
  call,
  wrong,
  selected,
  choose,
}: {
  readonly id: string;
  readonly bar: ChartBar;
  readonly text: string;
  readonly row: string;
  readonly call: number;
  readonly wrong: boolean;
  readonly selected: boolean;
  readonly choose: (id: number) => void;
}) {
  const strings = useStrings(historyStrings);
  return (
    // The list handles the keyboard. It keeps the focus and marks this row as active.
    <div
      id={id}
      role="option"
      aria-selected={selected}
      aria-label={nameWithText(
        [call, row, text],
        strings.row(row, bar.failed ? strings.failedOperation(text) : text, call, wrong),
      )}
      className={styles.row}
      data-wrong={wrong || undefined}
      data-open={bar.to === null || undefined}
      data-failed={bar.failed || undefined}
      onClick={() => choose(bar.id)}
    >
      <span className={styles.event}>{call}</span>
      <span className={styles.who}>{row}</span>
      <span className={styles.what}>{text}</span>
    </div>
  );
}
