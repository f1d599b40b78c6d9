/** A list of links as people save it: one a line, with or without names, or a table from a spreadsheet. */

export interface Submission {
  /** From 1. */
  readonly line: number;
  readonly name: string;
  /** Its fragment; null: the row has no link to the lab. */
  readonly link: string | null;
}

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

/** What stands around a link in a mail or in Markdown is no part of it, nor is the full stop of a sentence. */
const LINK =
  /[<([]?(?:(?:https?|file):[^\s#]{0,2000}#|#|(?<!\S))((?:s|exercise|challenge|lesson)=(?:[\w.=&%-]*[\w-])?)[>)\]]?\.?/g;
const CELL = /[ ]*"((?:[^"]|"")*)"[ ]*([,;\t\n]|$)|([^,;\t\n]*)([,;\t\n]|$)/g;
const LINK_HEADING = /\b(?:links?|urls?|submissions?|solutions?)\b/i;
const NAME_HEADING = /name|student|mail/i;

export function readList(text: string): readonly Submission[] {
  const rows = rowsOf(text.replace(/\r\n?/g, '\n').replaceAll('&amp;', '&')).filter(
    ({ cells }) => cells.some((cell) => cell !== '') && !/^(?:#(?:\s|$)|sep=$)/.test(cells[0]!),
  );
  const first = rows[0]?.cells ?? [];
  const hasHeadings = linksIn(first).length === 0 && isHeading(first);
  const nameColumns = hasHeadings ? [...first.keys()].filter((column) => NAME_HEADING.test(first[column]!)) : [];
  const submissions = rows.slice(hasHeadings ? 1 : 0).flatMap(({ line, cells }) => {
    const name = nameIn(nameColumns.length === 0 ? cells : nameColumns.map((column) => cells[column] ?? ''));
    const links = linksIn(cells);
    return (links.length === 0 ? [null] : links).map((link) => ({ line, name, link }));
  });
  return rows.some(({ cells }) => cells.length > 1 && linksIn(cells).length > 0)
    ? submissions
    : withNamesAbove(submissions);
}

/** A student may be called Link: one such word is not enough. */
function isHeading(cells: readonly string[]): boolean {
  const text = cells.join(' ');
  return (
    LINK_HEADING.test(text) &&
    (/name|student|e-?mail|\bid\b/i.test(text) ||
      cells.some((cell) => cell !== '' && cell.replace(LINK_HEADING, '') === ''))
  );
}

function rowsOf(text: string): readonly Row[] {
  const rows: Row[] = [];
  let row = { line: 1, cells: [] as string[] };
  let line = 1;
  for (const [whole, quoted, afterQuoted, plain = '', afterPlain] of text.matchAll(CELL)) {
    row.cells.push(unwrapped(quoted?.replaceAll('""', '"') ?? plain).trim());
    line += whole.split('\n').length - 1;
    if (!['\n', ''].includes(afterQuoted ?? afterPlain!)) continue;
    rows.push(row);
    row = { line, cells: [] };
  }
  return rows;
}

/** Mail services put a link into one of their own, percent-encoded. */
function unwrapped(cell: string): string {
  return cell.replace(/%(?:23|26|3D)/gi, decodeURIComponent);
}

function linksIn(cells: readonly string[]): readonly string[] {
  return [...new Set(cells.flatMap((cell) => [...cell.matchAll(LINK)].map(([, fragment]) => fragment!)))];
}

function nameIn(cells: readonly string[]): string {
  return cells
    .join(' ')
    .replace(LINK, ' ')
    .replace(/https?:\S*/g, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^[ *|[-]+|[ :|\]–-]+$/g, '');
}

/** Outside a table, a name alone on a line belongs to a link alone on the next. */
function withNamesAbove(submissions: readonly Submission[]): readonly Submission[] {
  const joined: Submission[] = [];
  for (const one of submissions) {
    const above = joined.at(-1);
    const isPair = above?.link === null && above.line === one.line - 1 && one.name === '';
    joined.push(isPair ? { ...one, name: joined.pop()!.name } : one);
  }
  return joined;
}
