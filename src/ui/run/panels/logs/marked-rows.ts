/** Marks the entries of the logs with their fates, and with what the current round added, committed or removed. */
import { fateOf, type CellFate } from '#app/play/ask/fate.ts';
import type { Inquiry } from '#app/play/ask/inquiry.ts';
import type { LogCell, LogRow } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { cellAt, isFinal, isNewlyFinal } from './columns.ts';

export type Emphasis = 'committed' | 'appended';

export interface MarkedEntry {
  readonly cell: LogCell;
  readonly state: LogCell['state'];
  readonly fate: CellFate | undefined;
  readonly emphasis?: Emphasis | undefined;
  /** The entry that it overwrote in this round. */
  readonly overwritten?: LogCell | undefined;
}

export interface MarkedRow extends LogRow {
  readonly entries: readonly MarkedEntry[];
  /** The entries that this round removed without replacing them. They are no longer part of the log. */
  readonly deleted: readonly LogCell[];
  /** The conflicting entries that another server's snapshot replaced in this round. */
  readonly superseded?: readonly LogCell[];
}

interface Context {
  /** The rows before this round. */
  readonly before?: readonly LogRow[] | undefined;
  /** The rows before the round whose sentence is on screen. A removal stays marked for as long as that sentence. */
  readonly beforeNarrated?: readonly LogRow[] | undefined;
  /** Only the servers whose steps the round describes get emphasis. Removals are marked on every server. */
  readonly actors?: readonly NodeId[];
  readonly inquiry?: Inquiry | null;
  /** Without this, an applied entry counts as committed. */
  readonly isDetailed?: boolean;
}

/** Compares two entries at the same index. Those of users' protocols have no `subject`. */
export function isConflict(one: LogCell, other: LogCell): boolean {
  if (one.content === null || other.content === null) return false;
  const isSameContent = (one.content ?? one.label) === (other.content ?? other.label);
  return !isSameContent || one.epoch !== other.epoch || one.subject !== other.subject;
}

/** Whether removing this entry destroys a stored copy of a committed one, which no ordinary repair does. */
export function isCommittedCopy(cell: LogCell): boolean {
  return cell.subject === undefined ? isFinal(cell) : cell.decision !== undefined && cell.state !== 'unsynced';
}

function findRemoved(row: LogRow, before: LogRow | undefined): readonly LogCell[] {
  const compacted = row.snapshot?.index ?? 0;
  return (before?.cells ?? []).filter((old) => {
    // A user's server that is down shows its disk, which may hold the log in another form.
    if (old.index <= compacted || (row.tone === 'down' && old.subject === undefined)) return false;
    const cell = cellAt(row, old.index);
    return cell === null ? old.content !== null : isConflict(cell, old);
  });
}

function findSuperseded({ snapshot }: LogRow, before: LogRow | undefined): readonly LogCell[] {
  if (snapshot === null || before === undefined) return [];
  const isOwn = cellAt(before, snapshot.index)?.epoch === snapshot.epoch;
  return isOwn ? [] : before.cells.filter(({ index, state }) => index <= snapshot.index && state === 'doomed');
}

function compareRow(row: LogRow, before: readonly LogRow[]) {
  const earlier = before.find(({ node }) => node === row.node);
  return { earlier, removed: findRemoved(row, earlier), superseded: findSuperseded(row, earlier) };
}

function chooseEmphasis(row: LogRow, before: LogRow, hasRemoved: boolean): (cell: LogCell) => Emphasis | undefined {
  const isNew = (cell: LogCell): boolean => {
    const old = cellAt(before, cell.index);
    return old === null
      ? cell.index > (before.snapshot?.index ?? 0)
      : old.epoch !== cell.epoch || isConflict(cell, old);
  };
  // A server whose log changes learns of earlier commits only in passing.
  if (hasRemoved || row.cells.some(isNew)) return (cell) => (isNew(cell) ? 'appended' : undefined);
  return (cell) => (isNewlyFinal(cell, row, before) ? 'committed' : undefined);
}

export function markRows(
  rows: readonly LogRow[],
  { before = [], beforeNarrated = before, actors = [], inquiry = null, isDetailed = false }: Context,
): readonly MarkedRow[] {
  return rows.map((row) => {
    const narrated = compareRow(row, beforeNarrated);
    const isKept = beforeNarrated === before || narrated.removed.length + narrated.superseded.length > 0;
    const { earlier, removed, superseded } = isKept ? narrated : compareRow(row, before);
    const removedAt = new Map(removed.map((cell) => [cell.index, cell]));
    const emphasisOf = earlier && actors.includes(row.node) ? chooseEmphasis(row, earlier, removed.length > 0) : null;
    return {
      ...row,
      entries: row.cells.map((cell) => ({
        cell,
        state: cell.state === 'applied' && !isDetailed ? 'committed' : cell.state,
        fate: fateOf(inquiry, cell),
        emphasis: emphasisOf?.(cell),
        overwritten: removedAt.get(cell.index),
      })),
      deleted: removed.filter(({ index }) => cellAt(row, index) === null),
      superseded,
    };
  });
}

/** The newest epoch that is drawn with a fate, with a state, or as `fresh`. A legend's sample takes its colour. */
export function epochOfMark(rows: readonly MarkedRow[], mark: string): number | undefined {
  const hasMark = ({ emphasis, fate, state }: MarkedEntry): boolean =>
    mark === 'fresh' ? emphasis === 'committed' : mark === fate || mark === state;
  // The cells of a server that is down are grey.
  const coloured = rows.filter(({ tone }) => tone !== 'down');
  const epochs = coloured.flatMap(({ entries }) => entries.findLast(hasMark)?.cell.epoch ?? []);
  return epochs.length === 0 ? undefined : Math.max(...epochs);
}
