/** Decides what a cell of the log grid says and how it looks. */
import { valueInPageNotation } from '#app/plugins/page-notation.ts';
import { joinPhrases, withLabel } from '#base/prose.ts';
import type { LogCell } from '#model/panels/panels.ts';
import { isWithin, type IndexRange } from './columns.ts';
import { pileOf, type Pile } from './folds.ts';
import { labelPile, labelSnapshot, type Fits, type LogStrings } from './labels.ts';
import { isCommittedCopy, type MarkedEntry, type MarkedRow } from './marked-rows.ts';

/** All fields are primitives, so that a cell is drawn again only if it has changed. */
export interface CellContent extends Pick<LogCell, 'subject' | 'decision'>, Pick<MarkedEntry, 'emphasis'> {
  readonly kind: 'entry' | 'pile' | 'snapshot' | 'empty';
  /** The accessible name, which is also the tooltip. */
  readonly name: string;
  readonly text: string;
  readonly secondLine?: string | undefined;
  readonly corner?: string | undefined;
  /** A remark on its lower edge, such as "was x = 2". */
  readonly tag?: string | undefined;
  /** The epoch of the overwritten entry, where there is no room for a tag. */
  readonly struck?: string | undefined;
  readonly epoch: number | undefined;
  readonly oldestEpoch?: number | undefined;
  readonly state?: LogCell['state'] | 'mixed' | 'deleted';
  readonly fate?: MarkedEntry['fate'];
  readonly isLostCommit?: true | undefined;
  readonly conflict?: LogCell['conflict'];
  /** Entries were removed here. It is a `loss` if one of them was committed. */
  readonly removal?: 'repair' | 'loss' | undefined;
}

export interface CellContext {
  readonly strings: LogStrings;
  /** Returns "2", whereas `nameEpoch` returns "term 2". */
  readonly epochText: (epoch: number) => string;
  readonly nameEpoch: (epoch: number) => string;
  readonly firstIndex: number;
  readonly isCompact: boolean;
  readonly isLow: boolean;
  readonly hasTwoLines: boolean;
  readonly isAtRest: boolean;
  readonly fits: Fits;
}

export function describeCell(row: MarkedRow, column: IndexRange, context: CellContext): CellContent {
  const own = pileOf(row, column);
  const pile = own.entries.length + own.deleted.length > 0 ? own : withSyncing(own, row, column);
  const [entry, deleted] = [pile.entries[0], pile.deleted[0]];
  if (entry === undefined)
    return deleted === undefined ? describeEmpty(row, column, context) : describeDeleted(row, pile, column, context);
  return column.from < column.to ? describePile(row, pile, context) : describeEntry(row, entry, context);
}

/** Fills an empty pile with the entries that wait for a slow disk. */
function withSyncing(pile: Pile, { syncing = [] }: MarkedRow, column: IndexRange): Pile {
  const cells = syncing.filter(({ index }) => isWithin(index, column));
  return { ...pile, entries: cells.map((cell) => ({ cell, state: cell.state, fate: undefined })) };
}

function describeEmpty({ node, incoming }: MarkedRow, { from, to }: IndexRange, context: CellContext): CellContent {
  const { strings, firstIndex } = context;
  const epoch = incoming.find(({ index }) => isWithin(index, { from, to }))?.epoch;
  const name = strings.nothing(node, from - 1 + firstIndex, to - 1 + firstIndex);
  if (epoch === undefined) return { kind: 'empty', name, text: '', epoch };
  return { kind: 'empty', name: joinPhrases([name, strings.onItsWay]), text: strings.onItsWay, epoch };
}

function classifyRemoval(entries: readonly MarkedEntry[], deleted: readonly LogCell[]): CellContent['removal'] {
  const removed = [...entries.filter(({ overwritten }) => overwritten).map((entry) => entry.overwritten!), ...deleted];
  if (removed.some(isCommittedCopy) || entries.some(({ cell }) => cell.replaced !== undefined)) return 'loss';
  return removed.length > 0 ? 'repair' : undefined;
}

const cornerOf = (cell: LogCell, { epochText }: CellContext): string => cell.corner ?? epochText(cell.epoch);
const isBare = ({ label }: LogCell, { isCompact }: CellContext): boolean => isCompact || label === '';

function describeEntry({ node, tone }: MarkedRow, entry: MarkedEntry, context: CellContext): CellContent {
  const { strings, nameEpoch, isCompact, hasTwoLines, isAtRest, fits } = context;
  const { states } = strings;
  const { cell, fate, emphasis, overwritten: old } = entry;
  const { epoch, label, state, subject, decision, isLostCommit, conflict } = cell;
  const corner = cornerOf(cell, context);
  const oldName = old && (old.label === '' || old.label === label ? (old.corner ?? nameEpoch(old.epoch)) : old.label);
  const former = cell.replaced ?? oldName;
  const was = former === undefined ? [] : [strings.was(former)];
  const lateCopy = cell.waitsForDisk && state !== 'unsynced' ? [states.unsynced] : [];
  const status = [states[state], ...lateCopy, ...(fate === 'safe' || fate === 'lost' ? [states[fate]] : []), ...was];
  if (conflict !== undefined) status.push(states.conflict);
  // During Play, this would flash at every write. A leader's counter on the stage already says it.
  const isUnsynced = state === 'unsynced' && isAtRest && tone !== 'leading';
  const unsynced = isUnsynced || cell.waitsForDisk ? strings.notOnDisk : undefined;
  const oldCorner = old && cornerOf(old, context);
  const shortTag = oldCorner ? [strings.was(oldCorner)].find(fits) : undefined;
  const tag = isCompact ? shortTag : (was[0] ?? unsynced);
  const struck = oldCorner && fits(`${oldCorner} ${corner}`) ? oldCorner : undefined;
  return {
    kind: 'entry',
    name: strings.entry(node, valueInPageNotation(cell.text), isLostCommit ? states.lostCommit : joinPhrases(status)),
    ...(isBare(cell, context) ? { text: corner } : { text: label, corner }),
    ...(hasTwoLines && tag !== undefined ? { tag } : { struck }),
    ...{ epoch, state, fate, emphasis, subject, decision, isLostCommit, conflict },
    removal: classifyRemoval([entry], []),
  };
}

function describeDeleted(row: MarkedRow, { deleted }: Pile, column: IndexRange, context: CellContext): CellContent {
  const { strings, hasTwoLines, fits } = context;
  const cell = deleted[0]!;
  const isFold = column.from < column.to;
  const removal = classifyRemoval([], deleted);
  const what = isFold ? nameRange(cell, deleted.at(-1)!, context) : valueInPageNotation(cell.text);
  const label = isBare(cell, context) ? cornerOf(cell, context) : cell.label;
  return {
    kind: isFold ? 'pile' : 'entry',
    name: strings.entry(row.node, what, strings.removedInRound(removal === 'loss')),
    text: isFold ? labelPile(deleted.length, false, strings, fits) : label,
    secondLine: hasTwoLines ? [row.tone === 'down' ? strings.notOnDisk : strings.deleted].find(fits) : undefined,
    epoch: cell.epoch,
    state: 'deleted',
    removal,
  };
}

function nameRange(first: LogCell, last: LogCell, { strings, firstIndex, nameEpoch }: CellContext): string {
  const range = strings.range(first.index - 1 + firstIndex, last.index - 1 + firstIndex);
  const [oldest, newest] = [first.corner ?? nameEpoch(first.epoch), last.corner ?? nameEpoch(last.epoch)];
  if (oldest === '' || newest === '') return range;
  return joinPhrases([range, oldest === newest ? oldest : strings.fromTo(oldest, newest)]);
}

function describePile({ node }: MarkedRow, { entries, deleted, isMixed }: Pile, context: CellContext): CellContent {
  const { strings, hasTwoLines, fits } = context;
  const [first, last] = [entries[0]!, entries.at(-1)!];
  const byStatus = Map.groupBy(entries, ({ cell, state, fate }) => {
    if (cell.isLostCommit) return 'lostCommit';
    return state === 'unsynced' && fate !== 'lost' ? state : (fate ?? state);
  });
  const replaced = entries.filter(({ cell, overwritten }) => (overwritten ?? cell.replaced) !== undefined);
  const removals = [
    ...(replaced.length > 0 ? [strings.part(replaced.length, strings.replaced)] : []),
    ...(deleted.length > 0 ? [strings.part(deleted.length, strings.deleted)] : []),
  ];
  const parts = [...byStatus].map(([status, { length }]) => strings.part(length, strings.states[status]));
  const unit = strings.pileUnit(entries.length, isMixed);
  return {
    kind: 'pile',
    name: withLabel(
      joinPhrases([node, nameRange(first.cell, last.cell, context)]),
      joinPhrases([...parts, ...removals]),
    ),
    ...(!context.isLow && !context.isCompact && removals.length === 0
      ? { text: String(entries.length), secondLine: unit }
      : { text: labelPile(entries.length, isMixed, strings, fits) }),
    tag: hasTwoLines && !context.isCompact ? removals[0] : undefined,
    epoch: last.cell.epoch,
    oldestEpoch: first.cell.epoch === last.cell.epoch ? undefined : first.cell.epoch,
    ...(isMixed ? { state: 'mixed' } : { state: last.state, fate: last.fate, isLostCommit: last.cell.isLostCommit }),
    emphasis: entries.every(({ emphasis }) => emphasis === last.emphasis) ? last.emphasis : undefined,
    removal: byStatus.has('lostCommit') ? 'loss' : classifyRemoval(replaced, deleted),
  };
}

/** `context.fits` must measure the snapshot's whole width. */
export function describeSnapshot({ node, snapshot, superseded = [] }: MarkedRow, context: CellContext): CellContent {
  const { strings, epochText, hasTwoLines, fits } = context;
  const { index, epoch, text, reach } = snapshot!;
  const replaced = superseded.length > 0 ? [strings.part(superseded.length, strings.replaced)] : [];
  const named = strings.discarded(superseded.map((cell) => cell.label || cornerOf(cell, context)));
  const hasSecondLine = hasTwoLines && replaced.length === 0 && fits(strings.snapshotWord);
  const isWide = fits(strings.inSnapshot(index));
  const shortEnd = strings.upTo(reach ?? String(index));
  const end = isWide ? reach && ([strings.snapshotReach(reach)].find(fits) ?? shortEnd) : shortEnd;
  return {
    kind: 'snapshot',
    name: joinPhrases([strings.snapshot(node, index, text), ...replaced]),
    text: labelSnapshot(index, hasSecondLine ? undefined : reach, strings, fits),
    secondLine: hasSecondLine ? end : undefined,
    corner: isWide ? epochText(epoch) : undefined,
    tag: hasTwoLines && replaced.length > 0 ? ([named].find(fits) ?? replaced[0]) : undefined,
    removal: classifyRemoval([], superseded),
    epoch,
  };
}
