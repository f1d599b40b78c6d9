/**
 * Refuses a table if the text that would be left out holds part of the disks, or says what their numbers mean. The words
 * here only ever lead to a refusal, so they are looser than those that name a column.
 */
import { isNoValue, readRow } from '#app/play/start/row-text.ts';
import { refuse } from '#app/share/strings/en-table.ts';
import type { StartKind } from '#model/start.ts';
import type { Heading } from './heading.ts';
import { delimiterOf, isBlank, splitCells, type Line } from './lines.ts';
import type { TableRow } from './table-row.ts';
import { columnOf, STATED_ID } from './words.ts';

/** No disk holds any of this. */
const ASIDE = /lead|note|comment|time|latency|\b(?:port|ip|address|rack|zone|priority|weight)\b|\?|备注/i;
/** No disk holds this either, but it shows that there are entries. */
const PROGRESS = /commit|applied|(?:match|next).?ind|learn|chosen/i;
/** Describes a log without listing its entries. */
const SUMMARY = /last|latest|index|idx|len\b|length|size|count|number of|最后|最新|索引|长度/i;
const PROMISE = /promis|prepar|seen|承诺/i;
/** Titles that suggest a field of the disk. */
const FIELD_HINTS: Record<StartKind, Readonly<Record<string, RegExp>>> = {
  logs: {
    currentTerm: /^(?!.*(?:last|log|最后)).*(?:term|任期)/i,
    votedFor: /voted/i,
    snapshot: /snapshot|included|快照/i,
  },
  histories: { currentEpoch: /^(?!election).*epoch|纪元/i },
  votes: { promised: new RegExp(`${PROMISE.source}|highest|max|min`, 'i') },
};
/** The title of one entry among several. */
const PLACE = /\d|^(?:(?:entry|slot|term) ?)?[a-h]$|^$|^(?:first|second|third|\w+[^g]th|oldest|newest)\b|^第|^[….]+$/i;
const IDENTIFIER = /[a-z][A-Z_]|^[A-Z]{2,3}$/;
/** Unlike in “Last entry (term, index)”, the order of its two numbers is unknown. */
const LAST_ENTRY = /^(?:last|latest|最后)(?!.*(?:entries|terms|\())/i;
const LATER_INDEX = /^(?:last|log|at|[ _])*(?:index|idx|length)\W+(?!1$)\d+$/i;
/** A line with nothing but the words of titles, unlike a sentence. */
const ONLY_TITLES =
  /^(?:server|node|id|name|current|last|latest|log|entry|term|index|idx|length|len|size|节点|最后|日志|任期|索引|长度|[\s_,:/()])+$/i;
/** A label that has ended up in a vote's value, as in `last accepted (3, tea)`. */
const LABEL_IN_VALUE = /^(?:last|latest|highest|max|prev)[\w ]*(?:[=:(,]|accept|vote)/i;

export function refuseHalfRead(
  kind: StartKind,
  servers: readonly TableRow[],
  heading: Heading | null,
  body: readonly TableRow[],
): void {
  const top = body.findIndex((row) => servers.includes(row));
  const line = heading?.line ?? body.slice(0, top).findLast((row) => !isBlank(row.line.text))?.line;
  if (line !== undefined) {
    const titles = heading === null ? findUnreadTitles(kind, servers, line) : findUnreadColumns(kind, servers, heading);
    if (titles.length > 0) refuse('unreadColumns', line.number, [...new Set(titles)], kind);
  }
  for (const row of servers) {
    const text = findUnreadPart(kind, row, heading !== null);
    if (text !== undefined) refuse('unreadPart', row.line.number, text, kind);
  }
}

function findUnreadColumns(
  kind: StartKind,
  servers: readonly TableRow[],
  { titles, columns }: Heading,
): readonly string[] {
  const hasEntries =
    columns.some((column) => column === 'cells' || typeof column === 'number') ||
    (columns.includes('ballot') && columns.includes('value'));
  // In Paxos, a column called “Accepted” may hold only the ballot.
  const lacksValue = ({ cells }: TableRow): boolean => kind === 'votes' && readRow(kind, cells)[0]?.value === '';
  const isNeeded = (row: TableRow, title: string, value: string): boolean => {
    if (ASIDE.test(title) || columnOf(kind, title) === 'name' || isNoValue(value)) return false;
    if (hasEntries && PROGRESS.test(title)) return false;
    if ((!hasEntries || lacksValue(row)) && /val|accept|vote|command|cmd|data|decree|值/i.test(title)) return true;
    const isField = Object.entries(FIELD_HINTS[kind]).some(
      ([field, hint]) => hint.test(title) && !(field in row.fields),
    );
    return /[1-9]/.test(value) && (!hasEntries || isField);
  };
  const isSummary = (title: string, at: number): boolean =>
    columns[at] === 'index' || (kind === 'logs' && columns[at] === 'cells' && /\((?:last|len|size|count)/i.test(title));
  return [
    ...titles.filter(isSummary),
    ...servers.flatMap((row) => (row.unread ?? []).filter((cell) => isNeeded(row, ...cell)).map(([title]) => title)),
  ];
}

/** Returns null if the line is a caption or a sentence. */
function splitTitles(kind: StartKind, servers: readonly TableRow[], { text }: Line): readonly string[] | null {
  const delimiter = delimiterOf(text);
  const split = (line: string) => (delimiter === ' ' ? line.trim().split(/ {2,}/) : splitCells(line, delimiter));
  const titles = split(text);
  const linesUp = servers.some(({ line, name }) => {
    const cells = split(line.text);
    return cells.length === titles.length && (name === '' || !/: *\S/.test(cells[0]!));
  });
  if (titles.length > 1 && linesUp) return titles;
  const words = splitCells(text, delimiter);
  const isTitle = (word: string): boolean => columnOf(kind, word) !== null || IDENTIFIER.test(word);
  return columnOf(kind, words[0]!) === 'name' && words.every(isTitle) ? words : null;
}

/** `above` was not recognised as a heading, so every cell below it would be read as an entry. */
function findUnreadTitles(kind: StartKind, servers: readonly TableRow[], above: Line): readonly string[] {
  const all = splitTitles(kind, servers, above);
  if (all === null) {
    const isSummary =
      kind === 'logs' && ONLY_TITLES.test(above.text) && /last|latest|len|size|最后|长度/i.test(above.text);
    return isSummary ? [above.text.trim()] : [];
  }
  const hasNames = servers[0]!.name !== '' || columnOf(kind, all[0]!) === 'name';
  const titles = [...new Set(all.slice(hasNames ? 1 : 0))].filter((title) => !PLACE.test(title));
  const unknown = titles.filter((title) => [null, 'index'].includes(columnOf(kind, title) as string | null));
  if (kind === 'votes') return titles.length > 1 && titles.some((title) => PROMISE.test(title)) ? unknown : [];
  const counts = servers.map(({ cells }) => readRow(kind, cells).length);
  if (titles.length > 1) return counts.some((count) => count > 1) ? unknown : [];
  if (counts.some((count) => count > 1))
    return kind === 'logs' ? unknown.filter((title) => LAST_ENTRY.test(title)) : [];
  if (kind === 'logs') return unknown.filter((title) => SUMMARY.test(title));
  return servers.some(({ cells }) => /^\d+$/.test(cells)) ? unknown.filter((title) => !/zxid/i.test(title)) : [];
}

/** Finds the remark that stands in for a row's entries, as in `S1 (term 2, index 9)`. */
function findUnreadPart(
  kind: StartKind,
  { cells, remarks, unread, line }: TableRow,
  hasHeading: boolean,
): string | undefined {
  if (unread !== undefined) return undefined;
  if (kind === 'votes')
    return !cells.includes('"') && LABEL_IN_VALUE.test(readRow(kind, cells)[0]?.value ?? '') ? cells : undefined;
  // In `S1: 2 (index 9)`, the entry would be read as the first.
  if (cells !== '')
    return !hasHeading && /^\s*\d+$/.test(cells) ? remarks.find((one) => LATER_INDEX.test(one)) : undefined;
  // After `S1 (…):`, the user has left the entries empty on purpose.
  const isLeftEmpty = !/\)[\s,;.]*$/.test(line.text);
  return remarks
    .flatMap((remark) => remark.split(/[,;] /))
    .filter((part) => !isLeftEmpty || SUMMARY.test(part))
    .find((part) => /\b(?:0x|[1-9])/.test(part) && !STATED_ID.test(part) && !ASIDE.test(part));
}
