/**
 * The text alternative to the diagram, with one row per event. Only the visible rows are rendered, and arrow keys step
 * as usual.
 */
import { useEffect, useMemo, useRef } from 'react';
import type { Branch } from '#app/run/branch.ts';
import type { View } from '#model/view.ts';
import { useFocus } from '#ui/run/focus.ts';
import { WordTips } from '#ui/shared/glossary/WordTips.tsx';
import { RowList, type RowListHandle } from '#ui/shared/page/RowList.tsx';
import { useProtocolStrings, useLab, useLabState, useTimeline, useView, useStrings } from '#ui/shared/use-lab.ts';
import { eventRow, matchingEvents, type RowContext } from './events.ts';
import styles from './Timeline.module.css';
import { timelineStrings } from './strings/en.ts';

const ROW_HEIGHT = 30;

export function EventTable() {
  const lab = useLab();
  const strings = useStrings(timelineStrings);
  const view = useView();
  const protocolStrings = useProtocolStrings();
  const { branch, length, cursor } = useLabState((state) => ({
    branch: state.branch,
    length: state.length,
    cursor: state.cursor,
  }));
  const rows = useRows(branch, length, view);
  const root = useRef<HTMLDivElement>(null);
  const list = useRef<RowListHandle>(null);
  const place =
    rows.seqs === null
      ? cursor
      : Math.max(
          0,
          rows.seqs.findLastIndex((seq) => seq <= cursor),
        );
  useEffect(() => {
    list.current?.reveal(place);
  }, [place]);
  const context = useMemo(() => ({ view, protocolStrings, strings }), [view, protocolStrings, strings]);
  const { table } = strings;
  return (
    <div ref={root} className={styles.table} role="table" aria-label={table.caption} aria-rowcount={rows.count + 1}>
      <div role="rowgroup">
        <div className={`${styles.row} ${styles.header}`} role="row" aria-rowindex={1}>
          {[table.event, table.time, table.node, table.happened, table.came].map((name) => (
            <span key={name} role="columnheader">
              {name}
            </span>
          ))}
        </div>
      </div>
      {rows.count === 0 ? (
        <p className={styles.none}>{table.none}</p>
      ) : (
        <RowList
          ref={list}
          role="rowgroup"
          className={styles.rows}
          rowHeight={ROW_HEIGHT}
          data={rows}
          tabIndex={0}
          aria-label={table.caption}
        >
          {(_, index) => {
            const seq = rows.seqs === null ? index : rows.seqs[index]!;
            return (
              <Row
                key={seq}
                branch={branch}
                seq={seq}
                place={index}
                current={seq === cursor}
                context={context}
                onGo={() => go(lab, branch, seq)}
              />
            );
          }}
        </RowList>
      )}
      <WordTips area={root} focusable="[role=rowgroup]" />
    </div>
  );
}

interface RowProps {
  readonly branch: Branch;
  readonly seq: number;
  readonly place: number;
  readonly current: boolean;
  readonly context: RowContext;
  readonly onGo: () => void;
}

function Row({ branch, seq, place, current, context, onGo }: RowProps) {
  const { strings } = context;
  const { at, node, what, came, flagged } = useMemo(() => eventRow(branch, seq, context), [branch, seq, context]);
  return (
    <div
      className={styles.row}
      role="row"
      aria-rowindex={place + 2}
      aria-current={current}
      data-flagged={flagged}
      onClick={onGo}
    >
      <span role="cell">
        <button type="button" className={styles.goTo} tabIndex={-1} aria-label={strings.table.goTo(seq)} onClick={onGo}>
          {seq}
        </button>
      </span>
      <span role="cell">{strings.ms(at)}</span>
      <span role="cell">{node ?? ''}</span>
      <span role="cell" title={what}>
        {what}
      </span>
      <span role="cell" title={came}>
        {came}
      </span>
    </div>
  );
}

/** An ArrayLike of `count` rows, as the virtual list requires. `seqs` is null if all events are listed. */
interface Rows extends ArrayLike<undefined> {
  readonly count: number;
  readonly seqs: readonly number[] | null;
}

function useRows(branch: Branch, length: number, view: View): Rows {
  const query = useTimeline((state) => state.query);
  const focus = useFocus();
  return useMemo(() => {
    if (query.trim() === '' && focus === null) return { length, count: length, seqs: null };
    const matching = matchingEvents(branch, length, view, query);
    const seqs = focus === null ? matching : matching.filter((seq) => focus.hasEvent(branch.moments[seq]!));
    return { length: seqs.length, count: seqs.length, seqs };
  }, [query, focus, branch, length, view]);
}

function go(lab: ReturnType<typeof useLab>, branch: Branch, seq: number): void {
  const { packet, node } = branch.moments[seq]!;
  if (packet !== null) lab.select({ type: 'packet', packet: packet.id, seq: packet.seq });
  else if (node !== null) lab.select({ type: 'node', node });
  lab.seek(seq);
}
