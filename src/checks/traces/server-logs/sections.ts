/** Splits a text that has several servers' logs: behind the file names of `grep`, or under headings such as those of `tail`. */
import { withoutMarkdown } from '#checks/traces/trace-file.ts';
import { findCollector } from './collectors.ts';
import { splitRecords } from './json-records.ts';
import { parseMessage } from './messages.ts';
import { LEVEL } from './timestamps.ts';

export interface Section {
  /** The path or server that the text gives, or null for the lines that have none. */
  readonly name: string | null;
  /** Set if a person typed the headings. One of them may then be missing, or may not have been recognised. */
  readonly isPasted?: boolean;
  readonly texts: readonly string[];
  /** The number of each line in the whole text. */
  readonly lines: readonly number[];
}

/** Null for a line that only separates others. */
type Labelled = readonly [name: string | null, text: string] | null;

const LOG_PATH = /\.(?:log|out|err|txt|json|jsonl|ndjson|INFO)(?:[._-][\w.-]*)?$|\/(?:syslog|messages|log)[.\d]*$/;
const GREP_PATH = /^((?:[A-Z]:\\)?[\p{L}\d_./~][\p{L}\d_./\\@+() -]{0,250}):/u;
const RECORD_START = /^(?:\d+:)? {0,8}(?:\{"|\[?\d{4}[-/]\d\d[-/])/;
const TAIL_HEADING = /^==> (.+) <==\s*$/;
const NAME = String.raw`((?:node|server|member) \w{1,3}|[\w./@-]+)`;
const HEADINGS: readonly RegExp[] = [
  new RegExp(String.raw`^(?:\w+ )?logs? (?:from|of|for|on) ${NAME}$`, 'i'),
  new RegExp(`^${NAME}(?:['’]s)? logs?$`, 'i'),
  /^(?:\S*[$#] )?(?:sudo )?(?:cat|(?:docker|kubectl)(?: -n \S+)? logs)(?: -n \S+)? ([\w./][\w./-]*)(?: [-|].*)?$/,
  /^(?!(?:test|run|round|step|phase)[-_]?\d)((?:node|server|member) \w{1,3}|[a-z][\w.-]*\d|[\w./-]+\.log|\d+(?:\.\d+){3})$/i,
];
const LONGEST_HEADING = 120;
/** A server may print a banner before its first record. */
const BANNER_LINES = 20;

export function splitSections(all: readonly string[]): readonly Section[] {
  const texts = withoutMarkdown(all);
  const records = splitRecords(texts);
  if (records !== null) return [{ name: null, ...records }];
  const printed =
    labelByPrefix(texts) ??
    labelByHeading(
      texts,
      texts.map((text) => TAIL_HEADING.exec(text)?.[1]),
    );
  const labelled = printed ?? labelByHeading(texts, findTypedHeadings(texts));
  if (labelled === null) return [{ name: null, texts: withoutLineNumbers(texts), lines: texts.map((_, at) => at + 1) }];
  const sections = new Map<string | null, { texts: string[]; lines: number[] }>();
  for (const [index, label] of labelled.entries()) {
    if (label === null || label[1].trim() === '') continue;
    const [name, text] = label;
    if (!sections.has(name)) sections.set(name, { texts: [], lines: [] });
    sections.get(name)!.texts.push(text);
    sections.get(name)!.lines.push(index + 1);
  }
  return [...sections].map(([name, own]) => ({
    ...own,
    name,
    isPasted: printed === null,
    texts: withoutLineNumbers(own.texts),
  }));
}

function grepPathOf(text: string): string | null {
  const [prefix = '', path] = GREP_PATH.exec(text) ?? [];
  if (path === undefined || /^[\d/-]+[T ]/.test(path)) return null;
  const isBare =
    text[prefix.length] !== ' ' &&
    /^[a-z]\S*$/i.test(path) &&
    !LEVEL.test(path) &&
    RECORD_START.test(text.slice(prefix.length));
  return isBare || LOG_PATH.test(path) ? path : null;
}

/** `grep` writes `path:` before a match, and `path-` before a line of context. */
function labelByPrefix(texts: readonly string[]): readonly Labelled[] | null {
  const paths = new Set(texts.flatMap((text) => grepPathOf(text) ?? []));
  if (paths.size === 0) return null;
  const labelled = texts.map((text): Labelled => {
    if (text === '--' || text.trim() === '') return null;
    const ends = [...text.slice(0, 256).matchAll(/:|-(?![\d.]{1,10}(?:gz)?:\D)/g)].map(({ index }) => index);
    const end = ends.find((index) => paths.has(text.slice(0, index)));
    return end === undefined ? [null, text] : [text.slice(0, end), text.slice(end + 1)];
  });
  const lines = labelled.filter((label) => label !== null);
  return 2 * lines.filter(([name]) => name !== null).length > lines.length ? labelled : null;
}

/** `names` has the name in each line that is a heading. */
function labelByHeading(texts: readonly string[], names: readonly (string | undefined)[]): readonly Labelled[] | null {
  if (names.every((name) => name === undefined)) return null;
  let current: string | null = null;
  return texts.map((text, index) => {
    current = names[index] ?? current;
    return names[index] === undefined ? [current, text] : null;
  });
}

/** A word on its own may be a server's output. It counts as a heading only if it is new and numbered like another heading. */
function findTypedHeadings(texts: readonly string[]): readonly (string | undefined)[] {
  const found = texts.map((_, index) => typedHeadingAt(texts, index));
  const certain = new Set(found.flatMap((heading) => (heading?.isSetApart === true ? heading.name : [])));
  const stemOf = (name: string): string => name.replace(/\d+/g, '0');
  const stems = new Set([...certain].map(stemOf));
  const names = found.map((heading, index) => {
    if (heading === undefined || heading.isSetApart) return heading?.name;
    const isInList = found[index - 1] !== undefined || found[index + 1] !== undefined;
    return !isInList && !certain.has(heading.name) && stems.has(stemOf(heading.name)) ? heading.name : undefined;
  });
  if (new Set(names.filter((name) => name !== undefined)).size < 2) return [];
  // If the lines name their servers, headings separate something else. A bare number is that of the line.
  const collector = findCollector(texts);
  const hosts = new Set(texts.flatMap((text) => collector?.(text)?.host ?? []).filter((host) => /\D/.test(host)));
  return hosts.size > 1 ? [] : names;
}

/** A heading that a person may have written, such as `logs from etcd-1:`, `### node 2` or `zk3`. */
function typedHeadingAt(
  texts: readonly string[],
  index: number,
): { readonly name: string; readonly isSetApart: boolean } | undefined {
  const text = texts[index]!.trimEnd();
  if (text.length > LONGEST_HEADING || !/^\S/.test(text)) return undefined;
  const bare = text.replace(/^[-=#*[` ]+|[-=#*\]`:： ]+$/g, '').replace(/ \([\w ]+\)$/, '');
  const isSetApart = bare !== text || bare.includes('log') || (texts[index - 1] ?? '').trim() === '';
  const name = HEADINGS.map((pattern) => pattern.exec(bare)?.[1]).find(Boolean);
  if (name === undefined) return undefined;
  const below = texts.slice(index + 1, index + BANNER_LINES);
  return below.some((line) => RECORD_START.test(line) || parseMessage(line).isRecord)
    ? { name, isSetApart }
    : undefined;
}

/** Removes the numbers of `grep -n`. Unlike hours, years and process ids, they rise with every line. */
function withoutLineNumbers(texts: readonly string[]): readonly string[] {
  const stripped: string[] = [];
  let previous = 0;
  for (const text of texts) {
    const [prefix = '', number] = /^(?!\d\d?:\d\d:\d\d(?!:)|\d{4}-\d\d-|\d+:[MSCX] )(\d{1,9})[:-]/.exec(text) ?? [];
    const isSeparator = text === '' || text === '--';
    if (!isSeparator && !(Number(number) > previous)) return texts;
    previous = Number(number ?? previous);
    stripped.push(isSeparator ? '' : text.slice(prefix.length));
  }
  return stripped.some((text) => parseMessage(text).isRecord) ? stripped : texts;
}
