/** What the reader of tables read, assumed and left out, and why it refuses a table. */
import { firstItems } from '#base/cut-list.ts';
import { joinList, plural, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { sentence, TextError, type Sentence } from '#model/sentence.ts';
import type { StartKind } from '#model/start.ts';
import { resolveText, type TextRef } from '#model/text-ref.ts';

const EXAMPLES = { logs: 'S1: 1 1 2', votes: 'A1: tea 2', histories: 'S1: 1.1 1.2' };

const ADVICE = {
  logs: `Give the term of every entry in rows such as “${EXAMPLES.logs}” or “S1 (term 3): 1 1 2”.`,
  votes: 'Give each acceptor’s promise and vote in a row such as “A1: promised 3, accepted (2, tea)”.',
  histories: `Give each server’s zxids in a row such as “${EXAMPLES.histories}” or “S1 (epoch 2): 0x100000009”.`,
};

const quote = (text: string): string => `“${text.length > 40 ? `${text.slice(0, 40)}…` : text}”`;

const en = {
  read(names: readonly string[], heading: number | null) {
    const renamed = names.flatMap((name, at) =>
      name === '' || name === `n${at + 1}` ? [] : [`${name} as n${at + 1}`],
    );
    return `Read ${quantity(names.length, 'server')}${renamed.length === 0 ? '' : `: ${joinList(renamed)}`}.${heading === null ? '' : ` Line ${heading} is the heading.`}`;
  },
  leftOut: (texts: readonly string[]) =>
    `Left out ${joinList([...texts.slice(0, 5).map(quote), ...(texts.length > 5 ? [`${texts.length - 5} more`] : [])])}.`,
  readAsLog: (line: number) => `Line ${line} is read as a log. If it is a heading, begin it with “index”.`,
  blankRow: (line: number) => `The blank line ${line} is read as an empty server.`,
  pairs: (isIndexFirst: boolean) => `Pairs are read as ${isIndexFirst ? '(index, term)' : '(term, index)'}.`,
  fromZero: 'The table counts from 0 and Raft counts from 1, so your entry 0 is entry 1 here.',
  prefix: (index: number, term: number) =>
    `Every server is assumed to have the same committed log up to entry ${index}, ending in term ${term}.`,
  history: (zxid: string) => `Every server is assumed to have the same committed history up to ${zxid}.`,
  lowered: (typed: string, shown: string) => `The lab’s counters end at 99,999, so ${typed} appears as ${shown}.`,
  extended: (node: string, first: string) => `${node}’s entries before ${first} were filled in.`,
  laterTerm: (term: number) => `These logs need a later election, so the servers start in term ${term}.`,
  joinedTerms: (typed: string, spaced: string) =>
    `${typed} is read as one entry of term ${typed}. For several entries, add spaces: ${spaced}.`,
  promises: (nodes: readonly string[]) => `A ballot without a value is read as a promise, on ${joinList(nodes)}.`,
  orderedById: 'The servers are ordered by id, because the highest id wins a tie.',
  plainZxids: (typed: string, zxid: string) =>
    `A plain number is read as the last counter of its row’s epoch, or else of epoch 1, so ${typed} appears as ${zxid}.`,
  plainBallots: (example: number) =>
    `Plain proposal numbers are assigned to n1, so ${example} appears as ${example}:n1.`,
  emptyServers: (nodes: readonly string[], servers: number) =>
    `The file has no "servers", so the cluster has ${servers}, and ${joinList(nodes)} ${plural(nodes.length, 'has', 'have')} no disk in it. Add "servers" to choose the size.`,
  unplaced: (node: string, first: string) =>
    `No row shows what ${node} has before entry ${first}. Begin its row with an entry that another server has too.`,
  noRows: (kind: StartKind) => `No server was found. Write one line per server, such as “${EXAMPLES[kind]}”.`,
  notARow: (line: number, text: string, kind: StartKind) =>
    `Line ${line}, ${quote(text)}, is not a row like “${EXAMPLES[kind]}”. Correct it or remove it.`,
  noLogColumn: (line: number, kind: StartKind) =>
    `The heading in line ${line} has no column for the entries. ${ADVICE[kind]}`,
  unreadColumns: (line: number, titles: readonly string[], kind: StartKind) =>
    `The ${plural(titles.length, 'column')} ${joinList(firstItems(titles.map(quote), 5))} in line ${line} cannot be read. ${ADVICE[kind]}`,
  unreadPart: (line: number, text: string, kind: StartKind) =>
    `${quote(text)} in line ${line} cannot be read. ${ADVICE[kind]}`,
  tooManyLines: (limit: number) => `The text has more than ${limit} lines. Write one line per server.`,
  tooManyRows: (count: number, limit: number) =>
    `The text has ${count} rows, and a cluster has at most ${limit} servers.`,
  unnamed: (line: number, text: string) =>
    `Line ${line}, ${quote(text)}, has no name, but other rows do. Name its server, or begin it with “index” if it is a heading.`,
  namedTwice: (line: number, name: string) =>
    `Line ${line} names ${name} again. Give one state, with one line per server.`,
  indexesOrLog: (line: number) =>
    `Line ${line} could be a heading or a log. Begin it with “index”, or name the servers.`,
  indexesSkip: (line: number) => `The indexes in line ${line} do not count up by one. Give every entry a column.`,
  needsIndexes: (line: number) => `Line ${line} omits earlier entries. Add a heading such as “index 10 11 12”.`,
  beginsLate: (line: number) => `Line ${line} begins below a later index than other rows. Add its earlier entries.`,
  unevenColumns: (line: number) => `Line ${line} does not have one cell per server. Write - for an empty cell.`,
  nearestValue: (key: string, typed: string, nearest: string) =>
    `${key}=${typed} is not modelled, and is read as ${key}=${nearest}.`,
  pairOrder: 'The pairs could be (index, term) or (term, index). Add one of these two as a line above the rows.',
  pairsSkip: 'The pairs do not give consecutive indexes. Write every entry as (index, term), or write only the terms.',
};

export type TableText = TextRef<typeof en>;

export const tableStrings = defineStrings('start-table', en);

export const tableSentence = (text: TableText): Sentence =>
  sentence((language) => resolveText(tableStrings[language], text));

export function refuse(...text: TableText): never {
  throw new TextError(tableSentence(text));
}
