/** Reads and writes a server's row: `1 1 4(x = 3)`, `1.1 0x100000002` or `tea 2:n1`. */
import type { StartModel, TypedCell } from '#model/start.ts';

type Kind = StartModel['kind'];

/** A cell, and its place in the row's text. */
export interface Token extends TypedCell {
  readonly from: number;
  readonly to: number;
}

/** Unlike Unicode normalisation, this keeps every character's position. */
export function toHalfWidth(text: string): string {
  return text.replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0)).replaceAll('。', '.');
}

const EMPTY = /^[\s,;|[\]()"]*(?:[-–—∅]|empty|none)?[\s,;|[\]()"]*$/i;
const ENTRY =
  /(\d[\w.]*)(?:\(((?:\\.|[^\\)])+)\)|:(\p{L}[\p{L}\d=←-]*)| (\p{L}\w* ?[=←] ?[\w.]+|no-op))|[^\s,;、|[\](){}【】"'“”]+|(?<=[,\t] ?)[,\t](?=[,\s]{0,99}\d)/dgu;
const BALLOT = /(?<![\w.])\d+(?:\.|:n)\d+(?![\w.])/g;

/** Text that is not understood, or a spreadsheet's empty cell, becomes a cell too, so that the error can be shown there. */
export function readRow(kind: Kind, typed: string): readonly Token[] {
  const text = toHalfWidth(typed);
  if (EMPTY.test(text)) return [];
  if (kind === 'votes') {
    const ballots = [...text.matchAll(BALLOT)];
    const { 0: id, index } = ballots.findLast(([one]) => one.includes(':')) ?? ballots.at(-1) ?? { 0: '', index: 0 };
    const rest = typed.slice(0, index) + typed.slice(index + id.length);
    const value = /"(.+)"/.exec(rest)?.[1] ?? rest.replace(/^[\s,;，|@[(（]+|[\s,;，|@[\]()（）]+$/g, '');
    return [{ id, value, from: 0, to: text.length }];
  }
  return [...text.matchAll(ENTRY)].map(({ 0: whole, 1: id = whole, 3: word, 4: label, index, indices }) => {
    const value = indices![2] === undefined ? (word ?? label) : typed.slice(...indices![2]).replace(/\\(.)/g, '$1');
    return { id, ...(value !== undefined && { value }), from: index, to: index + whole.length };
  });
}

export function writeRow(kind: Kind, cells: readonly TypedCell[]): string {
  const write = ({ id, value }: TypedCell): string => {
    if (value === undefined) return id;
    if (kind === 'votes') return /^[\p{L}\d]+$/u.test(value) ? `${value} ${id}` : `"${value}" ${id}`;
    return `${id}(${value.replace(/[\\)）]/g, '\\$&')})`;
  };
  return cells.map(write).join(' ');
}

const NAME = /^[\s|"]*(?:\(?[a-z]\):?|\p{L}[\p{L}\d ]{0,30}"?:(?!n\d)|(?:[sn]|server|node) ?\d(?![\w.:])(?: ?=)?)/iu;
/** A vote begins with its value, but a log cannot begin with a word. */
const WORD = /^[\s|"]*(?:[a-z]|leader|follower)(?=[\s,;"]|$)/i;
const HEADING = /^[\s|"]*(?:(?:log )?index|索引|```|#|sep=)|^[\s|:]*---[\s|:-]*$/i;

/** Splits pasted text into rows without their names. Names that number the servers from 1 decide the order. */
export function splitRows(kind: Kind, pasted: string): readonly string[] {
  const lines = pasted
    .trim()
    .split(/\r\n?|\n|(?<=\]), *(?=\[)/)
    .filter((line) => !HEADING.test(line));
  const all = lines.map((line) => {
    const text = toHalfWidth(line);
    const name = (NAME.exec(text) ?? (kind === 'votes' ? null : WORD.exec(text)))?.[0] ?? '';
    return { name, number: Number(/\d+/.exec(name)?.[0]), text: line.slice(name.length).trim() };
  });
  const rows = all.some(({ name }) => name !== '')
    ? all.filter(({ name, text }) => name !== '' || !/^[\s,;]*$/.test(text))
    : all;
  const sorted = rows.toSorted((one, other) => one.number - other.number);
  return (sorted.every(({ number }, place) => number === place + 1) ? sorted : rows).map(({ text }) => text);
}
