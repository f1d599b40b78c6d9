/** Reads a list of links in the common formats: one per line, with or without names, or a table from a spreadsheet. */
import { repairLink } from '#app/share/link-repair.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';
import { repairList } from './repair-list.ts';
import { splitTable, type Row } from './table.ts';

export interface Submission {
  /** The 1-based line number. */
  readonly line: number;
  readonly name: string;
  /** The link's fragment, or null if the row has no link to the lab. */
  readonly link: string | null;
}

/**
 * Matches a link. The captured part excludes the brackets that email or Markdown put around it, and a final full stop.
 */
const LINK =
  /[<([]?(?:(?:https?|file):[^\s#]{0,2000}#|#|(?<!\S))((?:s|exercise|challenge|lesson)=(?:[\w.=&%-]*[\w-])?)[>)\]]?\.?/g;
const SEPARATORS = ['\t', ';', ',', '|'];
const LINK_HEADING = /^(?:links?|urls?|submissions?|solutions?|lien|enlace|链接)$/i;
const NAME_HEADING = /name|student|mail|^(?:nom|prénom|nombre|nome|naam|correo|姓名)$/i;
const OTHER_HEADING = /^(?:id|timestamp|time|date|team|group)$/i;
/** Stands in for a link while the markup around it is removed. */
const LINK_MARK = '\ufffc';
const AROUND_LINK = /([`*]+) ?\ufffc ?\1|（\ufffc）/g;
/** A longer name is cut, because it is pasted text and not a name. */
const MAX_NAME_LENGTH = 1_000;

export function readList(text: string): readonly Submission[] {
  const all = rowsOf(repairList(text));
  const heading = findHeading(all);
  const titles = heading?.cells ?? [];
  // Rows above the heading are titles, and joined exports repeat the heading.
  const rows = all.filter(({ line, cells }) => line > (heading?.line ?? 0) && cells.join('\n') !== titles.join('\n'));
  const nameColumns = [...titles.keys()].filter((column) => NAME_HEADING.test(titles[column]!));
  const submissions = rows.flatMap(({ line, cells }) => {
    const name = nameIn(nameColumns.length === 0 ? cells : nameColumns.map((column) => cells[column] ?? ''));
    const links = linksIn(cells);
    return (links.length === 0 ? [null] : links).map((link) => ({ line, name, link }));
  });
  return rows.some(({ cells }) => cells.length > 1 && linksIn(cells).length > 0)
    ? submissions
    : withNamesAbove(submissions);
}

/** A file has one separator: the one that its `sep=` line names, or the one that makes the most regular table. */
function rowsOf(text: string): readonly Row[] {
  const [declaration = '', declared] = /^"?sep=(.)"?(?=\n)/.exec(text) ?? [];
  const named = SEPARATORS.filter((separator) => separator === declared);
  const tables = (named.length > 0 ? named : SEPARATORS).map((separator) => {
    const table = splitTable(text.slice(declaration.length), separator);
    const rows = table.rows.filter(
      ({ cells }) => cells.some((cell) => /[^-:]/.test(cell)) && !/^#(?:\s|$)/.test(cells[0]!),
    );
    // An open quote hides the rows after it, which must not make the file pass for free text.
    return { ...table, rows, score: regularity(rows) + (table.unclosedLine === null ? 0 : 0.5) };
  });
  const { rows, unclosedLine } = tables.toSorted((a, b) => b.score - a.score)[0]!;
  if (unclosedLine !== null) throw new BadInput(cli.grade.unclosedQuote(unclosedLine));
  return rows;
}

/** Rows score for having as many cells as the first row with a link, and for having a link in a cell of its own. */
function regularity(rows: readonly Row[]): number {
  const width = rows.find(({ cells }) => linksIn(cells).length > 0)?.cells.length ?? 0;
  const isLinkAlone = (cell: string): boolean => cell !== '' && cell.replace(LINK, '') === '';
  return rows.reduce(
    (score, { cells }) =>
      cells.length < 2 ? score : score + (cells.length === width ? 1 : 0) + (cells.some(isLinkAlone) ? 2 : 0),
    0,
  );
}

/** The heading is above the first link. Of several candidates it is the one with the most cells, because titles are short. */
function findHeading(rows: readonly Row[]): Row | undefined {
  const first = rows.findIndex(({ cells }) => linksIn(cells).length > 0);
  const filled = ({ cells }: Row): number => cells.filter((cell) => cell !== '').length;
  return rows
    .slice(0, Math.max(0, first))
    .filter(({ cells }) => isHeading(cells, rows[first]!.cells))
    .toSorted((a, b) => filled(b) - filled(a))[0];
}

/** `sample` is a row with a link. A student who handed in nothing, or only an excuse, must not be taken for the heading. */
function isHeading(cells: readonly string[], sample: readonly string[]): boolean {
  if (cells.some((cell) => /@|https?:/.test(cell))) return false;
  if (cells.some((cell) => LINK_HEADING.test(cell))) return true;
  if (sample.length === 1) return /\b(?:links?|urls?)\b/i.test(cells[0]!) && NAME_HEADING.test(cells[0]!);
  const linkColumn = sample.findIndex((cell) => linksIn([cell]).length > 0);
  if ((cells[linkColumn] ?? '') === '') return false;
  // In any language, the heading of a column of times, numbers or addresses is a word.
  const isLabel = (cell: string, column: number): boolean =>
    NAME_HEADING.test(cell) || OTHER_HEADING.test(cell) || (/^\D+$/.test(cell) && /@|^\d/.test(sample[column] ?? ''));
  return cells.some((cell, column) => column !== linkColumn && isLabel(cell, column));
}

function linksIn(cells: readonly string[]): readonly string[] {
  return [
    ...new Set(cells.flatMap((cell) => [...cell.matchAll(LINK)].map(([, fragment]) => repairLink(fragment!).slice(1)))),
  ];
}

function nameIn(cells: readonly string[]): string {
  const text = cells
    .join(' ')
    .replace(LINK, LINK_MARK)
    .replace(/https?:[^\s`*]*/g, LINK_MARK)
    .replace(/\s+/g, ' ')
    .slice(0, MAX_NAME_LENGTH);
  return withoutMarkup(text.replace(AROUND_LINK, ' ').replaceAll(LINK_MARK, ' ').replace(/ +/g, ' '));
}

/** Backticks, asterisks and brackets are markup only as a pair. A lone one is part of the name. */
function withoutMarkup(text: string): string {
  const name = text.replace(/^(?:[ |,;，。；）】」》”-]|\* )+|[ :|,;–：，。；！（【「《“”》」】-]+$/g, '');
  const [, , marked, bracketed] = /^([`*])(.*)\1$|^\[([^\]]*)\]$/.exec(name) ?? [];
  const inside = marked ?? bracketed;
  return inside === undefined ? name : withoutMarkup(inside);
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
