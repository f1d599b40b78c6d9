/** Reads positions on a ring as exercises write them: `0, 16`, `A=0, B at 16`, `N8 N14`, or a table with two columns. */
import { toHalfWidth } from '#base/half-width.ts';
import { splitLines } from '#base/lines.ts';
import { LIST_MARKER } from './list-marker.ts';
import { PlacementError } from './placement.ts';

export interface Entry {
  readonly name: string;
  readonly positions: readonly number[];
  /** The number is part of the name, as in `16`, `N8` or `node 3`. */
  readonly isImplied?: boolean;
  /** Only a space separates the name from the number, as it would in a title such as `Exercise 3`. */
  readonly isLoose?: boolean;
}

interface Row {
  readonly line: string;
  readonly cells: readonly string[];
}

export const MAX_RING_SIZE = 2 ** 48;
const MAX_CELL_LENGTH = 200;

/** Longer numbers with a leading zero are refused, because they may be binary. */
const NUMBER = /^[+-]?(?:0x[\da-f]+|0b[01]+|(?:[1-9]\d*|0\d?)(?:\.\d+)?(?:e[+-]\d+)?|\.\d+)$/i;
const COMMENT_OR_RULE = /^(?:#(?!\d)|\/\/|```|sep=.$|[-=+|:\s]*$)/;
const LABEL = /^(?:(?:keys|nodes|servers|positions|ids|are|at)[:= ]+)+(?=\S)/i;
const HEADING =
  /^(?:[\s_()°:]|(?:key|node|server|name|id|item|object|value|ring|position|hash|token|angle)s?|键|节点|名称|位置)+$/i;
const POSITION_HEADING = /position|hash|token|angle|位置/i;
const POSITION_WORD = /(?:^| )(?:position|hash|token|angle)(?:e?s)?(?:$|[ (])|位置/i;
const CELL = /(?:"(?:[^"]|"")*"|[^,;|\t])+/g;
/** The space after a complete entry, as in `A=1 B=2` or `N8 N14`. */
const BETWEEN_ENTRIES = / (?:and|&) |(?<=[=@:] ?[\d.]+°?) (?=\p{L}\S* ?[=@:])|(?<=\b[NK]\d+) (?=[NK]\d)/u;
const BINDER = /^(.+)(?:[=:@→(]|[-=]>| at )(?: ?position )?([^=:@>(]+?)\)?$/;
const POSITION_FIRST = /^([\d.]+°?)(?: | ?(?:[=:→]|->) ?)(\p{L}[\p{L}\d]*)$/u;
/** These are not names: `a node at 0, a node at 16` lists two nodes. */
const NOUN = /^(?:an? |one )?(?:key|node|server|hash|id|position|token)$/i;
const IMPLIED = /^(?:[NK]|(?:[Kk]ey|[Nn]ode|[Ss]erver) )(\d+)$/;

export function readNumber(text: string): number | undefined {
  const digits = text.trim().replace(/°$/, '');
  return NUMBER.test(digits) ? Number(digits) : undefined;
}

/** Reads `64` or `2^6`. */
export function readRingSize(text: string): number {
  const plain = toHalfWidth(text).trim();
  const [, base, power] = /^(\d+) ?(?:\^|\*\*) ?(\d+)$/.exec(plain) ?? [];
  const size = (base === undefined ? readNumber(plain) : Number(base) ** Number(power)) ?? 0;
  if (!Number.isInteger(size) || size < 1 || size > MAX_RING_SIZE) throw new PlacementError('no-ring-size', { text });
  return size;
}

/** Throws a PlacementError for text that has no reading, or several. A name without a number gets no positions. */
export function readEntries(text: string, size: number): readonly Entry[] {
  const rows = splitLines(text)
    .map((line) =>
      toHalfWidth(line)
        .replaceAll(/[^\S\t]+/g, ' ')
        .trim(),
    )
    .filter((line) => !COMMENT_OR_RULE.test(line))
    .map((line) => ({ line, cells: splitCells(line) }))
    .filter(({ cells }) => cells.length > 0);
  const heading = rows.length > 0 && isHeading(rows[0]!) ? rows.shift()! : null;
  if (rows.length === 0) throw new PlacementError('no-entries');
  if (heading !== null && heading.cells.length > 1) return rows.map((row) => readTableRow(row, heading));
  if (isSideways(rows)) throw new PlacementError('two-columns', { text: excerpt(rows[0]!.line) });
  const entries = rows.map(({ line, cells }) => {
    if (hasCommaInNumber(line, size)) throw new PlacementError('comma-in-number', { text: excerpt(line) });
    return readLine(line, cells);
  });
  if (rows.length > 1 && entries.every((row) => row.length === 2 && row.every(({ isImplied }) => isImplied)))
    throw new PlacementError('two-columns', { text: excerpt(rows[0]!.line) });
  const loose = entries.findIndex((row) => row.some(({ isLoose }) => isLoose));
  if (loose >= 0 && !entries.flat().every(({ isLoose }) => isLoose)) throw unreadable(rows[loose]!.line);
  return entries
    .flat()
    .flatMap((entry) => (NOUN.test(entry.name) && entry.positions.length > 0 ? entry.positions.map(unnamedAt) : entry));
}

const unnamedAt = (position: number): Entry => ({ name: String(position), positions: [position], isImplied: true });
const excerpt = (text: string): string => (text.length > 60 ? `${text.slice(0, 60)}…` : text);
const unreadable = (text: string): PlacementError => new PlacementError('not-a-position', { text: excerpt(text) });
const unquote = (text: string): string =>
  text
    .trim()
    .replace(/^["'“‘`](.*)["'”’`]$/, '$1')
    .replaceAll('""', '"');

function splitCells(line: string): readonly string[] {
  const list = line.replace(LIST_MARKER, '').replace(LABEL, '').replace(/\.$/, '');
  return (list.replaceAll(/("[^"]*")|[[\]{}]/g, '$1').match(CELL) ?? [])
    .flatMap((cell) => (cell.includes('"') ? cell : cell.split(BETWEEN_ENTRIES)))
    .map((cell) => cell.trim())
    .filter((cell) => cell !== '');
}

/** Whether a comma may be a decimal comma, as in `A;58,8`, or may group thousands, as in `1,500`. */
function hasCommaInNumber(line: string, size: number): boolean {
  return (line.match(/[\d,]*\d/g) ?? []).some(
    (run) =>
      (/^\d+,\d+$/.test(run) && /[;\t]\d|\d, \d/.test(line)) ||
      (/^[1-9]\d{0,2}(?:,\d{3})+$/.test(run) && Number(run.replaceAll(',', '')) < size),
  );
}

function readNumbers(text: string): readonly number[] | undefined {
  const numbers = unquote(text).split(/,? /).map(readNumber);
  return numbers.every((number) => number !== undefined) ? numbers : undefined;
}

function isHeading({ line, cells }: Row): boolean {
  const titles = cells.filter((cell) => HEADING.test(unquote(cell)));
  const namesPositions =
    cells.length > 1 && !/\d/.test(line) && cells.some((cell) => POSITION_WORD.test(unquote(cell)));
  return namesPositions || titles.length > 1 || titles.length === cells.length;
}

/** Whether one row has numbered names and another their positions, which would all be read as positions. */
function isSideways(rows: readonly Row[]): boolean {
  const labels = rows.flatMap(
    ({ line }) => /^[|\s"]*(\p{L}[\p{L} ]*)[^\p{L}\d]+\d[\w.°]*[\s,;|"]+\d/u.exec(line)?.[1] ?? [],
  );
  const positions = labels.filter((label) => HEADING.test(label) && POSITION_HEADING.test(label));
  return positions.length > 0 && positions.length < labels.length;
}

function readTableRow({ line, cells: parts }: Row, { line: headingLine, cells: heading }: Row): Entry {
  // A comma inside a cell separates positions, unless it is the table's own separator.
  const separator = parts.length > 2 ? /[|\t;]/.exec(headingLine)?.[0] : undefined;
  const cells =
    separator && line.includes(separator) ? line.split(separator).filter((cell) => cell.trim() !== '') : parts;
  if (cells !== parts && /\d,\d/.test(line)) throw new PlacementError('comma-in-number', { text: excerpt(line) });
  const [name, numbers = ''] = POSITION_HEADING.test(heading[0]!) ? cells.toReversed() : cells;
  const positions = readNumbers(numbers);
  if (cells.length > 2 || heading.length > 2) throw new PlacementError('two-columns', { text: excerpt(line) });
  if (positions === undefined) throw new PlacementError('no-position-in-row', { text: excerpt(line) });
  return { name: unquote(name!), positions };
}

/** Numbers after a name are its positions. On a line with several names, `A=0, B=16, 24` could mean two things. */
function readLine(line: string, cells: readonly string[]): readonly Entry[] {
  const numbers = cells.map(readNumbers);
  if (numbers.every((some) => some !== undefined)) return numbers.flat().map(unnamedAt);
  if (numbers.every((some) => some === undefined)) return cells.map(readCell);
  const rest = numbers.slice(1);
  if (!rest.every((some) => some !== undefined)) {
    if (!line.includes(';') || !/[=:@→]|->/.test(line)) throw unreadable(line);
    return line.split(';').flatMap((part) => readLine(part, splitCells(part)));
  }
  const { name, positions, isImplied, isLoose } = readCell(cells[0]!);
  if (!isImplied && !isLoose) return [{ name, positions: [...positions, ...rest.flat()] }];
  if (cells.length > 2 || line.includes(', ')) throw unreadable(line);
  return [{ name: unquote(cells[0]!), positions: rest.flat() }];
}

/** Whether a name has an unclosed bracket or contains another entry. `binder` is the character that follows it. */
function isGarbled(name: string, binder: string): boolean {
  const inner = /([:@(])([^\s:@()]+)(?: |\) ?)\p{L}/u.exec(name);
  const hasEntry = inner?.[1] === binder && readNumber(inner[2]!) !== undefined;
  return hasEntry || /[=→]|: |->| at |\d°?\) |\([^)]*$/.test(name);
}

function readCell(cell: string): Entry {
  if (cell.length > MAX_CELL_LENGTH) throw unreadable(cell);
  const [, before = '', after = ''] = BINDER.exec(cell) ?? [];
  const positions = readNumbers(after);
  if (positions !== undefined) {
    const name = unquote(before.trim().replace(/^(?:h|hash)\((.+)\)$| is$/i, '$1'));
    if (name === '' || (!cell.startsWith('"') && isGarbled(name, cell[before.length]!))) throw unreadable(cell);
    return { name, positions };
  }
  const [, implied] = IMPLIED.exec(unquote(cell)) ?? [];
  if (implied !== undefined) return { name: unquote(cell), positions: [Number(implied)], isImplied: true };
  const [, word = '', rest = ''] = /^((?:(?:key|node|server) )?\S+) (?:[-–] )?(.+)$/i.exec(cell) ?? [];
  const loose = readNumbers(rest);
  if (loose !== undefined) return { name: unquote(word), positions: loose, isLoose: true };
  const [, first, owner] = POSITION_FIRST.exec(cell) ?? [];
  if (owner !== undefined) return { name: owner, positions: readNumbers(first!) ?? [], isLoose: true };
  if (/[=@]|^[\d-]| \d/.test(cell)) throw unreadable(cell);
  return { name: unquote(cell), positions: [] };
}

/** Writes entries so that `readEntries` reads them again. */
export function writeEntries(entries: readonly Entry[]): string {
  if (entries.every(({ name, positions }) => name === positions.join(' ')))
    return entries.map(({ name }) => name).join(', ');
  const quote = (name: string): string =>
    /^[\p{L}\d]+$/u.test(name) && !LABEL.test(`${name}=0`) ? name : `"${name.replaceAll('"', '""')}"`;
  return entries.flatMap(({ name, positions }) => positions.map((at) => `${quote(name)}=${at}`)).join(', ');
}
