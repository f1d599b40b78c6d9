/** Takes one line of a table apart: the server's name, its fields, its cells, and the remarks beside them. */
import { isEmptyRow, isNoValue, readRow } from '#app/play/start/row-text.ts';
import type { StartKind } from '#model/start.ts';
import type { Heading } from './heading.ts';
import { splitCells, type Line } from './lines.ts';
import { CELLS_LABEL, FIELD_LABELS, isServerName, ROLE, SERVER_NAME, STOPPED, VOLATILE_LABEL } from './words.ts';

export interface TableRow {
  readonly line: Line;
  /** Empty if the line has none. */
  readonly name: string;
  readonly cells: string;
  readonly fields: { readonly [field: string]: string };
  readonly remarks: readonly string[];
  /** Set if the row follows the heading's columns. These cells are among the remarks too. */
  readonly unread?: readonly (readonly [title: string, value: string])[];
}

const NAMES = [
  new RegExp(String.raw`^(${SERVER_NAME})(?:['’]s|\*)?(?=[\s,;|:=(["']|\. |$)`, 'iu'),
  /^(\p{L}[\p{L}\p{M}\d_. -]{0,30}?|\d|\d+(?:\.\d+){3})(?=["']? ?(?:\([^()]*\))?:(?:\s|$)|(?<=\p{L}\d*):(?!n\d))/u,
  /^(\d)[.)](?= )/,
  /^(\p{L}[\p{L}\p{M}\d_.-]*)(?=[\s,;|"]|$)/u,
];
const ROLE_FIRST = new RegExp(String.raw`^\s*(${ROLE}) \(?([a-z]\d)\)?`, 'i');
const ROLE_LAST = new RegExp(String.raw`(?<=[\d\]]|\d\)),? +(${ROLE})(?= *(?::|$))`, 'i');
/** A vote without a name can begin with its value, as in `a 1` and `green tea 2:n1`. */
const VALUE_FIRST = /^[\s|]*(?:"[^"]*"|[^\s,;:|]+|\p{Ll}{2,} \p{L}+(?= \d+:n))[\s,;|@"]+\d[\d.:n]*[\s,;|"]*$/u;
/** A remark in parentheses, unlike a command, stands apart from the entries. */
const REMARK = /\d\((?:\\.|[^\\)])+\)|(?<![\w)])\( ?(?!none|empty)(\p{L}[^()=←]*|[\s,;]*)\)/giu;

/** These look like commands, as in `2 commit=2` and `2(committed)`, or like a part of a vote's value. */
const CLAIM = new RegExp(
  String.raw`(?<![\p{L}_]|\d\()(?:(?:${VOLATILE_LABEL})(?: ?[=:] ?| )\d+(?:\.\d+)?|(?:role|state) ?[=:] ?(?:${ROLE}))(?!\w)[,;]?|(?<=\d)\((?:un)?committed\)|(?<=\),? )(?:chosen|learned|decided)\b.*`,
  'giu',
);

/** A ZooKeeper server's id, unless it is part of a transaction's command, as in `1.1(id=3)`. */
const SERVER_ID =
  /(?<![\p{L}_]|(?:\d\.\d+|0x\w+)(?::|\([^()]{0,99}))"?((?:my|s|server[ _]?)?id)"?(?: ?[=:] ?| )(\d+)(?!\w|\.\d)[,;]? ?/giu;
/** A row with nothing outside the brackets around its zxid, as in `(zxid=41, crashed)`. */
const BRACKETED_ZXID =
  /^[\s:=>→-]*[({[] *([^()]*?)\b(?:last[ _]?)?zxid(?: ?[=:] ?| )([\w.]+)[,;]? *([^()]*)[)}\]](\D*)$/i;

export function hasCells(kind: StartKind, text: string): boolean {
  const [first] = readRow(kind, text);
  if (kind === 'votes')
    return first !== undefined && first.id !== '' && (/^\S*$/.test(first.value!) || /"|:n/.test(text));
  return /^(?:[(<⟨]? ?\d|…|\.\.\.)/.test(first?.id ?? '');
}

function splitName(kind: StartKind, line: string): readonly [name: string, rest: string] {
  const text = line.replace(/^[\s|"']+(?=\p{L}|\([a-z]\)|\d: )/u, '');
  const found = NAMES.map((pattern) => pattern.exec(text)).find((match) => match !== null);
  if (found === undefined || isEmptyRow(text)) return ['', line];
  const rest = text.slice(found[0].length).replace(/^["']?(?:\. )?/, '');
  const isLoneWord = rest === '' && /^\p{L}{2,}$/u.test(text) && !isServerName(text);
  return isLoneWord || (kind === 'votes' && VALUE_FIRST.test(line)) ? ['', line] : [found[1]!, rest];
}

export function readTableRow(kind: StartKind, line: Line, heading: Heading | null): TableRow {
  const row =
    (heading && readColumns(kind, line, heading)) ??
    (kind === 'histories' ? readWithId(line) : readFreeText(kind, line));
  const { ballot = '', value = '', ...fields } = row.fields;
  const vote = isNoValue(value) ? ballot.replace(/^(?:0|-1)$/, '') : `"${value}" ${ballot}`;
  const hasOnlyFields = kind === 'votes' && Object.keys(row.fields).length > 0 && isNoValue(row.cells);
  const cells = `${vote} ${hasOnlyFields ? '' : row.cells}`.trim();
  return { ...row, fields, cells: isEmptyRow(cells) ? '' : cells };
}

/** The id becomes a remark, and also names a row that has no other name. */
function readWithId(line: Line): TableRow {
  const [found, again] = line.text.matchAll(SERVER_ID);
  if (found !== undefined && again === undefined) {
    const text = line.text.slice(0, found.index) + line.text.slice(found.index + found[0].length);
    const isUnnamed = /^\W*(?:(?:last[ _]?)?zxid|epoch|[\d.]+\W*$)/i.test(text);
    const row = readFreeText('histories', { ...line, text: isUnnamed ? `S: ${text}` : text });
    if (hasCells('histories', row.cells))
      return {
        ...row,
        line,
        name: isUnnamed ? found[2]! : row.name,
        remarks: [`${found[1]} ${found[2]}`, ...row.remarks],
      };
  }
  return readFreeText('histories', line);
}

function readFreeText(kind: StartKind, line: Line): TableRow {
  const fields: Record<string, string> = {};
  const remarks: string[] = [];
  const [name, afterName] = splitName(kind, line.text.replace(ROLE_FIRST, '$2 ($1)').replace(ROLE_LAST, ' ($1)'));
  // The labels may be quoted as in JSON, and an id with an equals sign would look like a command.
  let rest = afterName.replace(/(?<=[{,] ?)["'](\w+)["'](?=:)/g, '$1').replace(/(?<=^ ?\((?:my|s)?id) ?= ?/i, ' ');
  for (const [field, label] of Object.entries(FIELD_LABELS[kind])) {
    const pattern = String.raw`(?:for |in )?(?<![\p{L}_])(?:${label})(?: ?[=:] ?| |(?=\d))"?(\d+:n\d|[^\s,;:|()"{}]+)"?[,;]?`;
    const [found, again] = rest.matchAll(new RegExp(pattern, 'giu'));
    if (found === undefined || again !== undefined) continue;
    fields[field] = field === 'value' ? found[1]! : found[1]!.replace(/^#|\.$/g, '');
    rest = rest.replace(found[0], '');
  }
  if (kind === 'histories') rest = rest.replace(BRACKETED_ZXID, ' ($1$3) $2$4');
  const takeRemark = (whole: string, remark: string | undefined): string => {
    if (remark === undefined || (kind === 'votes' && /\d/.test(remark))) return whole;
    remarks.push(remark.replace(/[\s,;]+$/, ''));
    return '';
  };
  rest = rest.replace(REMARK, takeRemark).replace(CLAIM, (claim) => {
    remarks.push(claim.replace(/^\(|[,;)]$/g, ''));
    return '';
  });
  // Parentheses that held a claim can now be empty, or hold an ordinary remark.
  rest = rest.replace(REMARK, takeRemark);
  const cells = rest
    .replace(new RegExp(String.raw`(?<![\p{L}(])(?:${CELLS_LABEL})(?: ?[=:]| )`, 'iu'), '')
    .replace(/^ *(?:[:=]|->|→)?\s?[,;|]?/, '');
  return { line, name, fields, remarks, cells: kind === 'votes' ? cells : tidyEntries(cells) };
}

/** Removes empty cells from the end. Others become a dash, because the later entries must not move up. */
function tidyEntries(text: string): string {
  const marked = text
    .replace(/(?<=\d) (?=\(\w+ ?[=←])/g, '')
    .replace(/(?<=^|\|) *\||^ *[,;\t]/g, ' - ')
    .replace(/(?<![\w(:=])t(?=\d+\b)/gi, '');
  const end = marked.split('').findLastIndex((mark) => !/[\s,;|_.·∅⊥–—-]/.test(mark));
  return marked.slice(0, end + 1);
}

/** Returns null if the line does not follow the heading's columns. */
function readColumns(kind: StartKind, line: Line, { titles, columns, delimiter, line: top }: Heading): TableRow | null {
  if (delimiter === null || line.number < top.number || !line.text.includes(delimiter)) return null;
  const values = splitCells(line.text, delimiter);
  const hasExtraName = !columns.includes('name') && values.length > columns.length && /^\p{L}/u.test(values[0]!);
  const all = hasExtraName ? ['name', ...columns] : columns;
  const fields: Record<string, string> = {};
  const cells: string[] = [];
  const unread: [title: string, value: string][] = [];
  for (const [at, value] of values.entries()) {
    const column = at < all.length ? (all[at] ?? null) : 'cells';
    if (column === 'cells' || typeof column === 'number') cells.push(value || (kind === 'votes' ? '' : '-'));
    else if (column === null || column in fields) unread.push([titles[at - Number(hasExtraName)] ?? '', value]);
    else fields[column] = value;
  }
  const remarks = unread.map(([title, value]) =>
    STOPPED.test(value) || value === '' ? value : `${title} ${value}`.trim(),
  );
  const { name = '', ...others } = fields;
  const named = readFreeText(kind, { ...line, text: `${name.replace(/:$/, '')}:` });
  // In its own column, a name can be a number or contain symbols, as in `o'hare`.
  const isLiteral =
    /^\d+$/.test(name) ||
    (values.length === all.length &&
      /^\p{L}{2}[^\d:()]{0,28}$/u.test(name) &&
      (named.name === '' || named.cells !== ''));
  if (name !== '' && !isLiteral && (named.name === '' || named.cells !== '')) return null;
  return {
    line,
    name: isLiteral ? name : named.name,
    fields: { ...named.fields, ...others },
    remarks: [...named.remarks, ...remarks],
    unread,
    cells: kind === 'votes' ? cells.join(' ') : tidyEntries(cells.join(' ')),
  };
}
