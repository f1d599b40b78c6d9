/**
 * Parses EDN (github.com/edn-format/edn) and JSON (RFC 8259) into plain data. Keywords, symbols and characters become
 * strings, sets and lists become arrays, and tags such as `#inst` are skipped. JSON uses the same parser with colons as
 * white space, so that errors in both have line numbers. The library `edn-data` 1.2.2 reads `[1 }` as `[1]` and reports
 * no line numbers. Integers too large for a double stay text, because rounding would make different values equal.
 */
import { canonical } from '#base/fingerprint.ts';
import { guardMemory } from '#base/memory-guard.ts';
import { getOwn } from '#base/own.ts';
import { stringOrJson } from '#base/value-text.ts';
import type { Plain } from '#model/protocol.ts';
import { historyError } from './strings/strings.ts';

const DEEPEST = 500;
const VALUES_PER_GUARD = 1_024;
const CLOSER: { readonly [opener: string]: string } = { '[': ']', '(': ')', '{': '}' };
const ESCAPES: { readonly [letter: string]: string } = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
  '"': '"',
  '\\': '\\',
  '/': '/',
};
const CHARACTERS = { newline: '\n', space: ' ', tab: '\t', return: '\r', formfeed: '\f', backspace: '\b' };
const SHOWN = 40;

/** Reads a text one value at a time. Errors are TextErrors with a line number. */
export class ValueReader {
  private readonly text: string;
  private readonly json: boolean;
  private readonly firstLine: number;
  private at = 0;
  private count = 0;
  private depth = 0;
  /** True while reading an operation's data, where `:a` differs from `"a"` and 1.0 differs from 1. */
  private isData = false;

  /** `line` is the number of the text's first line, if it is part of a longer text. */
  constructor(text: string, json = false, line = 1) {
    this.text = text;
    this.json = json;
    this.firstLine = line;
  }

  /** The next character, or '' at the end. */
  peek(): string {
    this.skip();
    return this.text.charAt(this.at);
  }

  /** The line number at this offset, counted from 1. */
  line(at = this.at): number {
    let line = this.firstLine;
    for (let i = this.text.indexOf('\n'); i >= 0 && i < at; i = this.text.indexOf('\n', i + 1)) line += 1;
    return line;
  }

  /** The line numbers of ascending offsets. */
  lines(places: readonly number[]): readonly number[] {
    let [line, next] = [this.firstLine, this.text.indexOf('\n')];
    return places.map((at) => {
      for (; next >= 0 && next < at; next = this.text.indexOf('\n', next + 1)) line += 1;
      return line;
    });
  }

  /** An excerpt of the upcoming text, for error messages. */
  rest(): string {
    return printableText(this.text.slice(this.at, this.at + 4 * SHOWN));
  }

  /** The rest of the text. */
  remaining(): string {
    return this.text.slice(this.at);
  }

  /** Yields the values between two brackets or, without brackets, up to the end of the text. */
  *all(): Generator<{ readonly value: Plain; readonly at: number }> {
    const opener = this.peek();
    const bracketed = opener === '[' || opener === '(';
    const opened = this.at;
    if (bracketed) this.at += 1;
    for (let next = this.peek(); next !== (bracketed ? CLOSER[opener] : ''); next = this.peek()) {
      if (next === '') throw historyError(this.line(opened), (strings) => strings.unclosed(opener));
      const at = this.at;
      yield { value: this.value(bracketed ? opened : null), at };
    }
    if (!bracketed) return;
    this.at += 1;
    if (this.peek() !== '') throw historyError(this.line(), (strings) => strings.trailing(this.rest()));
  }

  /** Reads one required value. `within` is the offset of the innermost open bracket. */
  value(within: number | null = null): Plain {
    if (this.count++ % VALUES_PER_GUARD === 0) guardMemory();
    this.depth += 1;
    if (this.depth > DEEPEST) throw historyError(this.line(), (strings) => strings.deep(DEEPEST));
    const value = this.next(within);
    this.depth -= 1;
    return value;
  }

  /** Reads a value as data, so that a keyword keeps its colon and 1.0 its decimal point. */
  data(within: number | null = null): Plain {
    const before = this.isData;
    this.isData = !this.json;
    const value = this.value(within);
    this.isData = before;
    return value;
  }

  private next(within: number | null): Plain {
    const next = this.peek();
    switch (next) {
      case '':
        throw within === null ? historyError(this.line(), (strings) => strings.noValue) : this.unclosed(within);
      case '[':
      case '(':
        return this.items();
      case '{':
        return this.map();
      case '"':
        return this.string();
      case ']':
      case ')':
      case '}':
        throw this.wrongClose(next, within);
      case '#':
      case '^':
        if (!this.json) return this.tagged(within);
        break;
      case '\\':
        if (!this.json) return this.character();
        break;
    }
    return this.atom();
  }

  private items(): readonly Plain[] {
    const opened = this.at;
    const closer = CLOSER[this.text[opened]!]!;
    const items: Plain[] = [];
    this.at += 1;
    while (this.peek() !== closer) items.push(this.value(opened));
    this.at += 1;
    return items;
  }

  private map(): Plain {
    const opened = this.at;
    const entries: [string, Plain][] = [];
    this.at += 1;
    while (this.peek() !== '}') {
      const key = this.key(opened);
      if (this.peek() === '}') throw historyError(this.line(), (strings) => strings.lonelyKey(key));
      entries.push([key, key === 'value' ? this.data(opened) : this.value(opened)]);
    }
    this.at += 1;
    return Object.fromEntries(entries);
  }

  /** Reads a map key, which is always treated as a name. */
  private key(within: number): string {
    const before = this.isData;
    this.isData = false;
    const key = stringOrJson(this.value(within));
    this.isData = before;
    return key;
  }

  /** Reads a set `#{…}`, a discarded value `#_x`, a name such as `##NaN`, `#tag value` or `^meta value`. */
  private tagged(within: number | null): Plain {
    const mark = this.text.slice(this.at, this.at + 2);
    if (mark === '#{') {
      this.at += 1;
      return this.isData ? sortedMembers(this.items()) : this.items();
    }
    if (mark === '##') {
      this.at += 2;
      return this.token();
    }
    this.at += 1;
    if (mark.startsWith('^')) this.value(within);
    else this.token();
    return this.value(within);
  }

  private string(): string {
    const { text } = this;
    const opened = this.at;
    let read = '';
    let from = opened + 1;
    for (let i = from; i < text.length; i += 1) {
      const character = text[i];
      if (character === '"') {
        this.at = i + 1;
        return read + text.slice(from, i);
      }
      if (character !== '\\') continue;
      const letter = text.charAt(i + 1);
      const code = letter === 'u' ? /^[\da-f]{4}/i.exec(text.slice(i + 2, i + 6))?.[0] : undefined;
      const plain = code === undefined ? ESCAPES[letter] : String.fromCharCode(Number.parseInt(code, 16));
      if (plain === undefined)
        throw historyError(this.line(i), (strings) => strings.badEscape(printableText(text.slice(i, i + 2))));
      read += text.slice(from, i) + plain;
      i += code === undefined ? 1 : 5;
      from = i + 1;
    }
    throw historyError(this.line(opened), (strings) => strings.endlessString);
  }

  /** Reads a character such as `\a`, `\space` or `\u0041`. */
  private character(): string {
    const first = this.text.charAt(this.at + 1);
    this.at += 2;
    const name = first + this.token();
    const named = getOwn(CHARACTERS, name);
    return named ?? (/^u[\da-f]{4}$/i.test(name) ? String.fromCharCode(Number.parseInt(name.slice(1), 16)) : name);
  }

  private atom(): Plain {
    const began = this.at;
    const token = this.token();
    if (token === (this.json ? 'null' : 'nil')) return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (/^[+-]?\d/.test(token)) return this.isData && /^[^.]+\.0+$/.test(token) ? token : number(token);
    if (!this.json && token !== '' && token !== ':')
      return token.startsWith(':') && !this.isData ? token.slice(1) : token;
    this.at = began;
    throw historyError(this.line(), (strings) => strings.notAValue(this.rest()));
  }

  /** Reads up to the next bracket, quote or white space. The result may be empty. */
  private token(): string {
    const from = this.at;
    while (this.at < this.text.length && !ends(this.text.charCodeAt(this.at), this.json)) this.at += 1;
    return this.text.slice(from, this.at);
  }

  /** Skips white space, commas, comments and values discarded by `#_`. */
  private skip(): void {
    const { text, json } = this;
    for (;;) {
      const code = text.charCodeAt(this.at);
      if (isSpace(code) || (json && code === COLON)) this.at += 1;
      else if (code === SEMICOLON && !json) this.at = endOfLine(text, this.at);
      else if (code === HASH && !json && text.startsWith('#_', this.at)) {
        this.at += 2;
        this.value();
      } else return;
    }
  }

  private unclosed(within: number): Error {
    return historyError(this.line(within), (strings) => strings.unclosed(this.text[within]!));
  }

  private wrongClose(bracket: string, within: number | null): Error {
    if (within === null) return historyError(this.line(), (strings) => strings.unopened(bracket));
    return historyError(this.line(), (strings) => strings.wrongClose(bracket, this.text[within]!, this.line(within)));
  }
}

const [COLON, SEMICOLON, HASH] = [58, 59, 35];
const DELIMITERS = Array.from('";()[]{}', (character) => character.charCodeAt(0));

/** True for white space, commas and the byte order mark. */
function isSpace(code: number): boolean {
  return code === 32 || code === 44 || (code >= 9 && code <= 13) || code === 0xfeff;
}

/** True if this character ends a token. An EDN name may contain a colon. */
function ends(code: number, json: boolean): boolean {
  return isSpace(code) || DELIMITERS.includes(code) || (json && code === COLON);
}

function endOfLine(text: string, at: number): number {
  let end = at;
  while (end < text.length && text[end] !== '\n' && text[end] !== '\r') end += 1;
  return end;
}

/** Whole numbers that a double cannot hold, and ratios, stay text: rounding would make different values equal. */
function number(token: string): Plain {
  const plain = token.replace(/[NM]$/, '');
  const value = Number(plain);
  const exact = /^[+-]?\d+$/.test(plain)
    ? Number.isSafeInteger(value) || String(value) === plain
    : Number.isFinite(value);
  return exact ? value + 0 : plain;
}

/** Equal sets must become equal lists, in whatever order their members were written. Numbers come first. */
function sortedMembers(members: readonly Plain[]): readonly Plain[] {
  const numbers = members.filter((member) => typeof member === 'number').sort((a, b) => a - b);
  const others = members
    .filter((member) => typeof member !== 'number')
    .map((member) => ({ member, text: canonical(member) }));
  return [...numbers, ...others.sort((a, b) => (a.text < b.text ? -1 : 1)).map(({ member }) => member)];
}

/** Removes the colons from keywords that are used as names. */
export function withoutColons(value: Plain): Plain {
  if (typeof value === 'string') return value.startsWith(':') ? value.slice(1) : value;
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return (value as readonly Plain[]).map(withoutColons);
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withoutColons(part as Plain)]));
}

/** In `[[:r :x nil] [:w :y :a]]`, the operations and keys are names. */
export function transactionOf(value: Plain): Plain {
  if (!Array.isArray(value)) return value;
  // The pair of jepsen.independent has a key before the transaction.
  if (value.length === 2 && isTransaction(value[1] as Plain))
    return [value[0] as Plain, transactionOf(value[1] as Plain)];
  return (value as readonly Plain[]).map((step) =>
    Array.isArray(step) ? (step as readonly Plain[]).map((part, at) => (at < 2 ? withoutColons(part) : part)) : step,
  );
}

const STEP_NAMES: readonly Plain[] = ['r', 'w', 'append', 'read', 'write'];

/** True for a list of micro-operations such as `[[:r x nil] [:w y 1]]`. */
export function isTransaction(value: Plain): boolean {
  const isStep = (step: Plain): boolean =>
    Array.isArray(step) &&
    step.length === 3 &&
    typeof step[0] === 'string' &&
    STEP_NAMES.includes(withoutColons(step[0]));
  return Array.isArray(value) && value.length > 0 && (value as readonly Plain[]).every(isStep);
}

export function printableText(text: string): string {
  // Do not send binary data or control characters to a terminal.
  const line = text
    .trim()
    .split('\n')[0]!
    .trim()
    .replaceAll(/[^\P{C}\s]/gu, '\ufffd');
  return line.length <= SHOWN ? line : `${line.slice(0, SHOWN)}…`;
}
