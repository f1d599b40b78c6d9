/** Decides which lines of a table are servers. A line that could be either is refused. */
import { isEmptyRow, readRow } from '#app/play/start/row-text.ts';
import { refuse, type TableText } from '#app/share/strings/en-table.ts';
import type { StartKind } from '#model/start.ts';
import { countsUp, type Heading } from './heading.ts';
import { isBlank } from './lines.ts';
import { hasCells, type TableRow } from './table-row.ts';
import { CAPTION, isServerName, STATED_ID } from './words.ts';

export interface Servers {
  readonly servers: readonly TableRow[];
  /** A line of indexes without a label. */
  readonly indexRow: TableRow | undefined;
  /** Whether the ids beside the names have decided the order. */
  readonly usesIds?: boolean;
  readonly notes: readonly TableText[];
}

export const numbersIn = ({ cells }: TableRow): readonly number[] =>
  readRow('logs', cells.replace(/^[\s-]+/, '')).map(({ id }) => (/^\d+$/.test(id) ? Number(id) : NaN));

const couldBeIndexes = (row: TableRow): boolean => numbersIn(row).length > 1 && countsUp(numbersIn(row));
const stemOf = ({ name }: TableRow): string => name.toLowerCase().replace(/\d+/g, '0');

/** In a column of names that no blank line interrupts, a word on its own is an empty server. */
export function withLoneNames(rows: readonly TableRow[], heading: Heading | null): readonly TableRow[] {
  if (heading?.columns[0] !== 'name' || rows.every(({ name }) => name === '')) return rows;
  const below = rows.filter(({ line }) => line.number > heading.line.number);
  const gap = below.findIndex(({ line }) => isBlank(line.text));
  const lone = below
    .slice(0, gap < 0 ? undefined : gap)
    .filter(({ name, cells }) => name === '' && /^\p{L}+$/u.test(cells));
  return rows.map((row) => (lone.includes(row) ? { ...row, name: row.cells, cells: '' } : row));
}

export function findServers(kind: StartKind, all: readonly TableRow[], heading: Heading | null): Servers {
  const hasHeading = heading?.columns.some((column) => typeof column === 'number') === true;
  const isProse = ({ cells }: TableRow): boolean =>
    /(?:^| )\p{L}{2,} \p{L}{2,}|^[\d-]{10}/u.test(cells.replace(/\(.*\)/, ''));
  const isCaption = ({ cells }: TableRow): boolean => CAPTION.test(cells) && !/^[a-z]/.test(cells);
  const unnamed = all.filter(
    (row) => row.name === '' && hasCells(kind, row.cells) && !(kind === 'votes' ? isCaption(row) : isProse(row)),
  );
  const named = withHeadedRows(kind, all, heading, findNamed(kind, all, unnamed.length));
  if (named.length === 0) return findUnnamed(kind, all, unnamed, hasHeading);
  const indexRow = hasHeading
    ? undefined
    : all.slice(0, all.indexOf(named[0]!)).findLast((row) => couldBeIndexes(row) && !CAPTION.test(row.name));
  const stray = unnamed.find((row) => row !== indexRow);
  if (stray !== undefined) refuse('unnamed', stray.line.number, stray.line.text.trim());
  const again = named.find(
    ({ name }, at) => !/^follower$/i.test(name) && named.findIndex((other) => other.name === name) < at,
  );
  if (again !== undefined) refuse('namedTwice', again.line.number, again.name);
  return { ...orderById(kind, named), indexRow };
}

/** Consecutive numbers are sorted so that S1 becomes n1. In ZAB all ids are, because they decide elections. */
function orderById(kind: StartKind, rows: readonly TableRow[]): Omit<Servers, 'indexRow'> {
  const breaksTies = kind === 'histories';
  const numbersOf = (text: string): readonly string[] => text.match(/\d+/g) ?? [];
  const idOf = ({ name, remarks }: TableRow): number => {
    const stated = remarks.find((remark) => breaksTies && STATED_ID.test(remark));
    // In `dc1-zk5`, a number that every name has in the same place is not the id.
    const own = numbersOf(name).find((number, at) => rows.some((row) => numbersOf(row.name)[at] !== number));
    return Number(breaksTies && stated === undefined ? own : numbersOf(stated ?? name)[0]);
  };
  const sorted = rows.toSorted((one, other) => idOf(one) - idOf(other));
  const ids = sorted.map(idOf);
  if (!(breaksTies ? ids.every(Number.isFinite) : countsUp(ids))) return { servers: rows, notes: [] };
  return {
    servers: sorted,
    usesIds: breaksTies,
    notes: breaksTies && sorted.some((row, at) => row !== rows[at]) ? [['orderedById']] : [],
  };
}

/** Below a heading, an empty row or one with an unusual name is a server too, and not a title. */
function withHeadedRows(
  kind: StartKind,
  all: readonly TableRow[],
  heading: Heading | null,
  named: readonly TableRow[],
): readonly TableRow[] {
  if (heading === null || named.length === 0) return named;
  const hasPlainNames = named.some(({ name }) => !isServerName(name));
  const end = all.indexOf(named.at(-1)!);
  return all.filter((row, at) => {
    if (named.includes(row)) return true;
    if (row.line.number < heading.line.number || row.name === '' || CAPTION.test(row.name)) return false;
    // Below numbered columns, a last row of numbers may be a summary.
    if (at > end && !heading.columns.includes('cells')) return false;
    return hasCells(kind, row.cells) || (row.cells === '' && hasPlainNames);
  });
}

function findNamed(kind: StartKind, all: readonly TableRow[], unnamedCount: number): readonly TableRow[] {
  const isData = ({ cells }: TableRow): boolean => cells === '' || hasCells(kind, cells);
  const labelled = all.filter(({ name }) => name !== '' && !CAPTION.test(name));
  const hasSibling = (row: TableRow): boolean =>
    labelled.some((other) => other.name !== row.name && stemOf(other) === stemOf(row));
  // A server's unreadable row must be reported, but a sentence such as "S1 is the leader" is not a row.
  const isSentence = (row: TableRow): boolean =>
    !isData(row) &&
    (labelled.some((other) => other.name === row.name && isData(other)) ||
      /^\s*\p{L}+:? \p{L}+ \p{L}/u.test(row.line.text));
  const certain = labelled.filter((row) => (isServerName(row.name) || hasSibling(row)) && !isSentence(row));
  const numbered = certain.filter(({ name }) => /\d/.test(name));
  // Beside S1 and S2, `i: 1 2 3` is a heading, and `leader: S1` is a remark.
  const isAside = (row: TableRow): boolean => !numbered.includes(row) && (!isData(row) || /^[^l]$/i.test(row.name));
  if (certain.length > 1) return numbered.length > 1 ? certain.filter((row) => !isAside(row)) : certain;
  // Unlike a title, an empty server has a field, or a mark such as a dash.
  const isMarked = ({ line, fields }: TableRow): boolean =>
    Object.keys(fields).length > 0 || /: *\S|[\s,;|](?:[-–—∅⊥]|\[\]|\(?(?:empty|none)\)?)[\s,;|]*$/i.test(line.text);
  const first = labelled.findIndex((row) => hasCells(kind, row.cells) || (isData(row) && isMarked(row)));
  const likely = labelled.filter((row, at) => certain.includes(row) || (first >= 0 && at >= first && isData(row)));
  return certain.length === 0 && likely.length === 1 && unnamedCount > 1 ? [] : likely;
}

function findUnnamed(
  kind: StartKind,
  all: readonly TableRow[],
  filled: readonly TableRow[],
  hasHeading: boolean,
): Servers {
  const [top, ...below] = filled;
  const notes: TableText[] = [];
  let indexRow: TableRow | undefined;
  if (!hasHeading && top !== undefined && below.length > 0 && couldBeIndexes(top)) {
    const numbers = numbersIn(top);
    const isWidest = below.every((row) => numbersIn(row).length <= numbers.length);
    if (top.line.isUnderlined || numbers[0] === 0) indexRow = top;
    else if (isWidest && below.length > 1 && below.every((row) => numbersIn(row).at(-1)! < numbers[0]! - 1))
      refuse('indexesOrLog', top.line.number);
    else if (isWidest && numbers.length > 2) notes.push(['readAsLog', top.line.number]);
  }
  const isGap = ({ line }: TableRow): boolean => isBlank(line.text) && line.comment === '';
  const isRow = (row: TableRow): boolean =>
    row !== indexRow && (filled.includes(row) || (row.name === '' && isEmptyRow(row.cells) && !isBlank(row.line.text)));
  const span = all.slice(all.findIndex(isRow), all.findLastIndex(isRow) + 1);
  const isDoubleSpaced =
    span.filter(isRow).length > 2 && !span.some((row, at) => at > 0 && isRow(row) && isRow(span[at - 1]!));
  const gaps = isDoubleSpaced ? [] : span.filter(isGap);
  const unread = span.find((row) => !isRow(row) && !isBlank(row.line.text));
  if (unread !== undefined) refuse('notARow', unread.line.number, unread.line.text.trim(), kind);
  return {
    servers: span.filter((row) => isRow(row) || gaps.includes(row)),
    indexRow,
    notes: [...notes, ...gaps.map(({ line }): TableText => ['blankRow', line.number])],
  };
}
