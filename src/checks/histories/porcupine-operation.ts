/** What an operation of Porcupine asked and was answered: from its description, or from its input and output. */
import type { Plain } from '#model/protocol.ts';
import type { HistoryEvent } from './event.ts';
import { printableText } from './values.ts';
import { historyError } from './strings/strings.ts';

export type Fields = { readonly [field: string]: Plain };

export interface PorcupineOperation extends Pick<HistoryEvent, 'f' | 'key'> {
  readonly asked: Plain;
  /** If `type` is ok. */
  readonly answered: Plain;
  readonly type: 'ok' | 'fail' | 'info';
}

/** The names that tests give to what the models know. */
const NAMES: { readonly [name: string]: string } = {
  set: 'put',
  r: 'read',
  w: 'write',
  del: 'delete',
  remove: 'delete',
  compareandswap: 'cas',
  compareandset: 'cas',
  push: 'enqueue',
  pop: 'dequeue',
};
const READS = ['get', 'read', 'dequeue'];
const UNKNOWN = /^(?:unknown|timeout|timed out|\?)$/i;
const NOTHING = /^(?:null|nil|<nil>|none|absent|missing|err_?no_?key|key not found|not found)$/i;

function nameOf(name: string): string {
  const plain = name.toLowerCase().replaceAll(/[_-]/g, '');
  return Object.hasOwn(NAMES, plain) ? NAMES[plain]! : plain;
}

/** `put('x', '1')`, `get('x') -> '1'`, `cas(1, 2) -> fail`. Throws a TextError where it is none of this kind. */
export function described(text: string): PorcupineOperation {
  const found = /^\s*([\w.-]+)\s*\((.*?)\)\s*(?:(?:->|=>|:)\s*(.*?))?\s*$/s.exec(text);
  if (found === null) throw historyError(null, (strings) => strings.otherDescription(printableText(text)));
  const [, name = '', inside = '', result] = found;
  const f = nameOf(name);
  const values = argumentsIn(inside);
  const own = f === 'cas' ? 2 : READS.includes(f) || f === 'delete' ? 0 : 1;
  const key = values.length > own ? values[0] : undefined;
  const rest = key === undefined ? values : values.slice(1);
  if (rest.length > own) throw historyError(null, (strings) => strings.otherDescription(printableText(text)));
  const asked = f === 'cas' ? rest : (rest[0] ?? null);
  return { f, ...(key === undefined ? {} : { key }), asked, ...answerOf(f, asked, result) };
}

/** A quotation mark ends a text only before a comma or the end: values are written as they are. */
function argumentsIn(text: string): readonly Plain[] {
  const parts = text.match(/\s*(?:'.*?'(?=\s*(?:,|$))|"(?:[^"\\]|\\.)*"|[^,]+)/gs) ?? [];
  return parts.filter((part) => part.trim() !== '').map(valueIn);
}

function valueIn(written: string): Plain {
  const text = written.trim();
  if (/^'.*'$/s.test(text)) return text.slice(1, -1);
  if (text.startsWith('"') || /^-?\d{1,15}$/.test(text)) {
    try {
      return JSON.parse(text) as Plain;
    } catch {
      return text;
    }
  }
  return NOTHING.test(text) ? null : text;
}

function answerOf(f: string, asked: Plain, result: string | undefined): Pick<PorcupineOperation, 'type' | 'answered'> {
  // etcd's tests say the revision behind the value.
  const text = (result ?? '').replace(/,\s*rev(?:ision)?:.*$/s, '').trim();
  if (UNKNOWN.test(text)) return { type: 'info', answered: null };
  if (READS.includes(f)) return { type: 'ok', answered: valueIn(text) };
  if (f === 'cas' && /^(?:fail(?:ed)?|false)$/i.test(text)) return { type: 'fail', answered: null };
  return { type: 'ok', answered: asked };
}

const FIELDS = {
  name: ['op', 'type', 'kind', 'operation', 'method', 'command', 'name', 'f'],
  key: ['key', 'k'],
  value: ['value', 'val', 'v', 'data', 'result'],
  from: ['old', 'from', 'expected', 'expect', 'arg1'],
  to: ['new', 'to', 'next', 'arg2'],
} as const;
/** Where operations are numbers: those of MIT's course on distributed systems, whose inputs have a key. */
const NUMBERED = ['get', 'put', 'append'];

function fieldOf(fields: Fields, which: keyof typeof FIELDS): Plain | undefined {
  const name = FIELDS[which].find((one) => fields[one] !== undefined);
  return name === undefined ? undefined : fields[name];
}

/** Fields by the names that tests usually give them. Throws a TextError that names those which are there. */
export function operationFromFields(input: Plain, output: Plain): PorcupineOperation {
  const [asks, says] = [fieldsOf(input) ?? {}, fieldsOf(output) ?? {}];
  const name = fieldOf(asks, 'name');
  const key = fieldOf(asks, 'key');
  const f =
    typeof name === 'string'
      ? nameOf(name)
      : typeof name === 'number' && key !== undefined
        ? NUMBERED[name]
        : undefined;
  if (f === undefined)
    throw historyError(null, (strings) => strings.unknownInput(printableText(JSON.stringify(input))));
  const asked =
    f === 'cas'
      ? [fieldOf(asks, 'from') ?? null, fieldOf(asks, 'to') ?? fieldOf(asks, 'value') ?? null]
      : READS.includes(f)
        ? null
        : (fieldOf(asks, 'value') ?? null);
  const head = { f, ...(key === undefined ? {} : { key }), asked };
  if (says['unknown'] === true || says['timeout'] === true) return { ...head, type: 'info', answered: null };
  if (READS.includes(f)) {
    const isThere = says['found'] !== false && says['exists'] !== false && says['present'] !== false;
    const value = typeof output === 'object' ? (fieldOf(says, 'value') ?? null) : output;
    return { ...head, type: 'ok', answered: isThere ? value : null };
  }
  const isDone = (says['ok'] ?? says['success'] ?? output) !== false;
  return { ...head, type: f === 'cas' && !isDone ? 'fail' : 'ok', answered: asked };
}

/** Go writes names as a program has them: `ClientId`, `clientId`. null: there are no fields. */
export function fieldsOf(value: Plain): Fields | null {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return null;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name.toLowerCase().replaceAll('_', ''), one]));
}
