/**
 * Splits a typed list or a file of nodes into entries, for the command line, the library and the page. Headings, list
 * markers, comments and quotes are removed. A line that has no reading, or several, throws a PlacementError.
 */
import { toHalfWidth } from '#base/half-width.ts';
import { splitLines } from '#base/lines.ts';
import { guardPieces } from '#base/memory-guard.ts';
import { hasPort, isAddress, isPort, MIN_PORT } from './addresses.ts';
import { LIST_MARKER } from './list-marker.ts';
import { PlacementError } from './placement.ts';

/** A piece of a list, and where it was written. */
export type NodeEntry = {
  readonly text: string;
  /** The flag or file, or '' if there is only one list. */
  readonly source: string;
  /** The 1-based line number, or null in a list that was typed on one line. */
  readonly line: number | null;
};

type Column = 'name' | 'port' | 'weight';

const ENTRY_BYTES = 2_000;
const MAX_EXCERPT_LENGTH = 60;

const SKIPPED_LINE = /^(?:#|\/\/|```|sep=.$|[-=+|:,;[\]\s]*$)/;
/** Neither `rack #2` nor a spreadsheet's `#DIV/0!` ends in a comment. */
const TRAILING_COMMENT = /("[^"]*")|\s(?:#(?![A-Z\d])|\/\/).*/g;
/** Matches `cache:` and `[cache]`, but no IPv6 address. */
const HEADING = /^(?:[^:]+:|\[[^:,"'\s]+\])$/;
/** Matches the label in `cache: a, b`. The number in `a: 2` is not a list. */
const LABEL = /^[^:,;]+:\s+(?![\d.]+(?:$|[\s,;]))/;
const COLUMNS: readonly (readonly [Column, RegExp])[] = [
  ['name', /^(?:(?:(?:host|node|server|ip)[ _]?)?(?:name|address(?:es)?|id)|host|node|server|ip|名称|节点|地址)s?$/i],
  ['port', /^(?:port|端口)$/i],
  ['weight', /^(?:weight|权重)$/i],
];
const TOTAL = /^(?:total|sum|合计|总计)=/i;
const CELL = /(?:"[^"]*"|[^,;|\t])+/g;
const WORD = /(?:"[^"]*"|\S)+/g;
const NUMBER = /^\d+(?:\.\d+)?$/;
/** Outside quotes, these belong to some other syntax, as in `{a}`, `a(2)`, `a:50%`, `host:` or `weight=2`. */
const OTHER_SYNTAX = /[{}()<>"“”`\p{C}]|^['#*•-]|%$|[^:]:$|:[-+.]\d|^weight=/iu;

export function splitNodeList(text: string, source = ''): readonly NodeEntry[] {
  guardPieces(text, '\r\n,', ENTRY_BYTES);
  const rows = removeMarkers(removeHeadings(readRows(text, source)));
  const [first, ...others] = rows;
  if (first === undefined) return [];
  const columns = others.length > 0 ? readColumns(first) : null;
  const entries = columns
    ? others.map((row) => readTableRow(row, columns))
    : others.length > 0
      ? rows.flatMap(readRow)
      : readOnlyRow(first);
  const title = entries.find((entry) => entry.line !== null && findColumn(entry.text) !== undefined);
  if (title) throw refuseEntry('misplaced-heading', title);
  const last = entries.at(-1);
  if (last && others.length > 0 && TOTAL.test(last.text)) throw refuseEntry('total-row', others.at(-1)!);
  // Numbers may be names, but one among other names is probably a weight, or comes from a decimal comma.
  const number = entries.find((entry) => NUMBER.test(entry.text));
  if (number && entries.some((entry) => !NUMBER.test(entry.text.split(/[:=]/)[0]!)))
    throw refuseEntry('number-among-names', number);
  return entries;
}

export function refuseEntry(id: string, entry: NodeEntry, details: PlacementError['params'] = {}): PlacementError {
  const { text } = entry;
  const excerpt = text.length > MAX_EXCERPT_LENGTH ? `${text.slice(0, MAX_EXCERPT_LENGTH)}…` : text;
  return new PlacementError(id, { ...entry, text: excerpt, ...details });
}

function readRows(text: string, source: string): readonly NodeEntry[] {
  const lines = splitLines(text);
  if (lines.length === 1) return text.trim() === '' ? [] : [{ text: normalise(text), source, line: null }];
  return lines
    .map((line, index) => ({ text: normalise(line.replace(TRAILING_COMMENT, '$1')), source, line: index + 1 }))
    .filter((row) => !SKIPPED_LINE.test(row.text));
}

/** Only punctuation is changed, because every other character of a name is hashed. */
function normalise(line: string): string {
  return line
    .trim()
    .replaceAll(/[，；、：＝]/g, toHalfWidth)
    .replaceAll(/(?<=^|[\s,;[])['“‘]([^'"“”‘’]*)['”’]/g, '"$1"')
    .replaceAll(/("[^"]*")| ?(=) ?/g, '$1$2');
}

/** There may be headings above the list. A later one starts a second list, and it is not known which one is wanted. */
function removeHeadings(rows: readonly NodeEntry[]): readonly NodeEntry[] {
  if (rows.length === 1) return rows;
  const isHeading = ({ text }: NodeEntry): boolean => HEADING.test(text.replace(/(?<=:) \[$/, ''));
  const start = rows.findIndex((row) => !isHeading(row));
  if (start < 0 && rows.length > 0) throw refuseEntry('not-a-node', rows[0]!);
  const list = rows.slice(start);
  const second = list.find(isHeading);
  if (second) throw refuseEntry('second-list', second);
  return list;
}

function removeMarkers(rows: readonly NodeEntry[]): readonly NodeEntry[] {
  const unmarked = rows.filter(({ text }) => !LIST_MARKER.test(text));
  if (unmarked.length > 0 && unmarked.length < rows.length) throw refuseEntry('outside-the-list', unmarked[0]!);
  return rows.map((row) => ({ ...row, text: row.text.replace(LIST_MARKER, '') }));
}

/** The brackets of `[a, b]` are removed, but those of `[::1]:6379` are kept. */
function splitCells(text: string): readonly string[] {
  const list = text.replaceAll(/("[^"]*"|\[[\da-f.]*:[\da-f.]*:[\w:.%]*\])|^\[|\]$/gi, '$1');
  return (list.match(CELL) ?? []).map((cell) => cell.trim()).filter((cell) => cell !== '');
}

const splitWords = (cell: string): readonly string[] => cell.match(WORD) ?? [];
const unquote = (word: string): string => word.replaceAll('"', '').trim();
const isNumber = (word: string | undefined): boolean => word !== undefined && NUMBER.test(unquote(word));

/** Splits at spaces only if the row has no other separator. */
function splitFields(text: string): readonly string[] {
  const cells = splitCells(text);
  return cells.length === 1 ? splitWords(cells[0]!) : cells;
}

function findColumn(title: string): Column | undefined {
  return COLUMNS.find(([, pattern]) => pattern.test(unquote(title)))?.[0];
}

/** Returns null if the row is not the heading of a table. */
function readColumns(row: NodeEntry): readonly Column[] | null {
  if (findColumn(row.text) === 'name') return ['name'];
  const columns = splitFields(row.text).map(findColumn);
  const known = columns.filter((column) => column !== undefined);
  if (known.length === 0) return null;
  if (new Set(known).size < columns.length || !known.includes('name')) throw refuseEntry('other-columns', row);
  return known;
}

function readTableRow(row: NodeEntry, columns: readonly Column[]): NodeEntry {
  const fields = splitFields(row.text);
  const [name, port, weight] = (['name', 'port', 'weight'] as const).map((column) => fields[columns.indexOf(column)]);
  const hasOtherText = [port, weight].some((field) => field !== undefined && !isNumber(field));
  if (fields.length !== columns.length || hasOtherText) throw refuseEntry('unlike-the-heading', row);
  const { text } = readName(row, name!);
  if (columns.length === 1) return { ...row, text };
  return { ...row, text: `${port === undefined ? text : `${text}:${unquote(port)}`}=${unquote(weight ?? '1')}` };
}

/** One of several rows has a node and its weight, or nodes with commas between them. */
function readRow(row: NodeEntry): readonly NodeEntry[] {
  const cells = splitCells(row.text);
  const isPair = cells.length === 2 && isNumber(cells[1]);
  if (isPair && isNumber(cells[0]) && !row.text.includes('\t')) throw refuseEntry('not-a-node', row);
  if (isPair) return [readWeighted(row, cells[0]!, cells[1]!)];
  if (cells.length > 1 && /^[^,;]+\t/.test(row.text)) throw refuseEntry('not-a-node', row);
  return cells.map((cell) => readCell(row, cell));
}

/** A list on one line may also have a label, and only spaces between its nodes. */
function readOnlyRow(row: NodeEntry): readonly NodeEntry[] {
  const list = row.text.replace(LABEL, '');
  const cells = splitCells(list.replaceAll('\t', ' '));
  if (cells.length !== 1) return cells.map((cell) => readCell(row, cell));
  const words = splitWords(cells[0]!);
  const hasWeight = (index: number): boolean => index >= 0 && !isNumber(words[index]) && isNumber(words[index + 1]);
  return words.flatMap((word, index) => {
    if (hasWeight(index - 1)) return [];
    return hasWeight(index) ? readWeighted(row, word, words[index + 1]!) : readName(row, word);
  });
}

function readCell(row: NodeEntry, cell: string): NodeEntry {
  const [name, weight, ...rest] = splitWords(cell);
  return isNumber(weight) && rest.length === 0 ? readWeighted(row, name!, weight!) : readName(row, cell);
}

/** Reads `NAME NUMBER`, as in libketama's file of servers. */
function readWeighted(row: NodeEntry, word: string, digits: string): NodeEntry {
  const name = readName(row, word).text;
  const number = Number(unquote(digits));
  // Typed on one line, `cache 6` may just as well be a name.
  const mayBeName = row.line === null && !hasPort(name) && !isAddress(name);
  if (mayBeName || name.includes('=')) throw refuseEntry('not-a-node', row);
  if (!hasPort(name) && isPort(number) && (number >= MIN_PORT || isAddress(name)))
    throw refuseEntry('port-or-weight', row, { name, number });
  return { ...row, text: `${name}=${number}` };
}

function readName(row: NodeEntry, word: string): NodeEntry {
  const bare = word.replaceAll(/"[^"]*"/g, '_');
  if (/\s/.test(bare) || OTHER_SYNTAX.test(bare) || !/[\p{L}\p{N}\p{So}]/u.test(word))
    throw refuseEntry('not-a-node', row.line === null ? { ...row, text: word } : row);
  return { ...row, text: unquote(word) };
}
