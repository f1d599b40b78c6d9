/**
 * Reads the descriptions on a Porcupine page. They are free text that each test words as it likes, so whatever is read
 * here is a guess, which `porcupine-result.ts` compares with the result in the page.
 */
import type { Plain } from '#model/protocol.ts';
import { READS } from './event.ts';
import {
  answerToError,
  answerToUpdate,
  ERROR,
  INDETERMINATE,
  isSuccess,
  nameOf,
  NOTHING,
  NUMBERED,
  UNKNOWN,
  type Answer,
  type PorcupineOperation,
} from './porcupine-operation.ts';
import { historyError } from './strings/strings.ts';
import { printableText } from './values.ts';

/** An operation's name, its key and arguments, and its result as it was written. */
type Parts = readonly [f: string, values: readonly Plain[], result: string | undefined];

const QUOTED = String.raw`'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"`;
const WORD = String.raw`(?:${QUOTED}|(?:(?!->)[^\s'"=(),→⇒])+)`;
const ARROW = '->|=>|→|⇒';
const ASSIGN = ':=|<-|←';

/** `get(k) -> 1`, `get()=1`, `cas(1, 2) true` or `put(k) <- 1` */
const CALL = new RegExp(
  String.raw`^([\w.-]+)\s*\(((?:${QUOTED}|[^()'"])*)\)(?:\s*(?:(${ASSIGN})|${ARROW}|==?|:|\s)\s*(.*))?$`,
  's',
);
/** A call whose arguments contain brackets or quotation marks that are not escaped. */
const LOOSE_CALL = new RegExp(String.raw`^([\w.-]+)\s*\((.*?)\)()(?:\s*(?:${ARROW}|:)\s*(.*))?$`, 's');
/** `put k 1`, `put k=1` or `get k -> 1` */
const COMMAND = new RegExp(
  String.raw`^(get|read|put|set|write|append|del|delete|cas)((?:(?: ?= ?|,? )${WORD}){0,6})(?: ?(?:${ARROW})\s*(.*))?$`,
  'is',
);
/** `k := 1` or `k == 1` */
const STATEMENT = new RegExp(String.raw`^(${QUOTED}|[\w./-]+) ?(${ASSIGN}|==) ?(${WORD})$`);
const KEY_AND_VALUE = new RegExp(String.raw`^(${WORD}) ?= ?(${WORD})$`);
const OLD_AND_NEW = new RegExp(String.raw`^((?:${WORD}, ?)?${WORD}) ?(?:${ARROW}) ?(${WORD})$`);
const ARGUMENT_NAME = new RegExp(String.raw`(?<!\\)(${QUOTED})|(?<=^|[, ])(?:key|val|value|old|new)(?:=|: )`, 'gi');
const WORDS = new RegExp(WORD, 'g');

/** Parses a description such as `put('x', '1')` or `get x -> 1`. Throws a TextError if its style is not known. */
export function described(text: string): PorcupineOperation {
  const refuse = (): Error => historyError(null, (strings) => strings.otherDescription(printableText(text)));
  const trimmed = text.trim();
  const parts = isDefaultDescription(text) ? splitDefault(text) : (splitCall(trimmed) ?? splitCommand(trimmed));
  if (parts === null) throw refuse();
  const [f, values, result] = parts;
  const own = f === 'cas' ? 2 : READS.has(f) || f === 'delete' ? 0 : 1;
  const key = values.length > own ? values[0] : undefined;
  const rest = key === undefined ? values : values.slice(1);
  if (rest.length > own || (f === 'cas' && rest.length < own)) throw refuse();
  // It is not known which part of a tuple is the value.
  if (/^\([^,]*,.*\)$/s.test(result ?? '')) throw refuse();
  const asked = f === 'cas' ? rest : (rest[0] ?? null);
  return { f, ...(key === undefined ? {} : { key }), asked, ...answerOf(f, asked, result) };
}

function splitCall(text: string): Parts | null {
  const [, name, written = '', assigns, result] = CALL.exec(text) ?? LOOSE_CALL.exec(text) ?? [];
  if (name === undefined) return null;
  const f = nameOf(name);
  const inside = written.replace(ARGUMENT_NAME, '$1');
  const pair = f === 'cas' ? OLD_AND_NEW : f === 'put' ? KEY_AND_VALUE : null;
  const values = argumentsIn(pair === null ? inside : inside.replace(pair, '$1, $2'));
  return assigns ? [f, [...values, valueIn(result!)], undefined] : [f, values, result];
}

function splitCommand(text: string): Parts | null {
  const [, key, operator, value = ''] = STATEMENT.exec(text) ?? [];
  if (key !== undefined)
    return operator === '==' ? ['get', [valueIn(key)], value] : ['put', [valueIn(key), valueIn(value)], undefined];
  const [, name, written = '', result] = COMMAND.exec(text) ?? [];
  if (name === undefined) return null;
  const f = nameOf(name);
  const inside = written.replace(ARGUMENT_NAME, '$1');
  const words = inside.match(WORDS) ?? [];
  const endsInResult = READS.has(f) && result === undefined && inside.replace(WORDS, '').includes('=');
  return endsInResult ? [f, words.slice(0, -1).map(valueIn), words.at(-1)] : [f, words.map(valueIn), result];
}

/** Without `DescribeOperation`, Porcupine prints the input and the output with `%v -> %v`, which omits field names. */
export function isDefaultDescription(text: string): boolean {
  return /^&?\{/.test(text);
}

/** Reads `{operation key value}`, and the register of Porcupine's README, in which true stands for get. */
function splitDefault(text: string): Parts | null {
  const [, isGet, number = '', returned] = /^\{(true|false) (-?\d+)\} -> (-?\d+)$/.exec(text) ?? [];
  if (isGet === 'true') return number === '0' ? ['get', [], returned] : null;
  if (isGet === 'false') return ['put', [valueIn(number)], returned];
  const [, name, key = '', value = '', struct, scalar = ''] =
    /^&?\{([0-2]|get|put|set|append|delete) (\S+) ([^{}]*)\} -> (?:&?\{([^{}]*)\}|([^{}]*))$/i.exec(text) ?? [];
  if (name === undefined) return null;
  const f = NUMBERED[Number(name)] ?? nameOf(name);
  const [, output = '', flag] = /^(.*?)(?: (true|false))?$/s.exec(struct ?? scalar)!;
  const takesValue = f !== 'get' && f !== 'delete';
  if ((!takesValue && value !== '' && value !== '0') || /\b(?:true|false) /.test(output)) return null;
  if (f === 'get') return [f, [key], flag === 'false' || output === '<nil>' ? 'nil' : JSON.stringify(output)];
  return [f, takesValue ? [key, value] : [key], output];
}

/** Values are not escaped, so a quotation mark ends a string only before a comma or at the end. */
function argumentsIn(text: string): readonly Plain[] {
  const parts = text.match(/\s*(?:'.*?'(?=\s*(?:,|$))|"(?:[^"\\]|\\.)*"|[^,]+)/gs) ?? [];
  return parts.filter((part) => part.trim() !== '').map(valueIn);
}

function isAbsent(text: string): boolean {
  const word = text.replace(/^[<(](.*)[>)]$/, '$1');
  return (
    NOTHING.test(word) ||
    /^(?:(?:err_?)?not[_-]?found|no key|∅|⊥)$/i.test(word) ||
    /^[<(](?:empty|unset)[>)]$/.test(text)
  );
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
  return isAbsent(text) ? null : text;
}

/** A named field at the end of a result, as in `"a" found=true`, or `"a", rev: 3` in etcd's tests. */
const LAST_FIELD = /(?:^|, ?| )\(?(found|exists|present|ok|success|err|error|rev|revision)(?:=|: ?)([\w<>-]+|"")\)?$/i;
const MAX_FIELDS = 4;

function answerOf(f: string, asked: Plain, result: string | undefined, fieldsLeft = MAX_FIELDS): Answer {
  if (result === undefined) return READS.has(f) ? INDETERMINATE : { type: 'ok', answered: asked };
  const text = result.replace(/ \((not )?found\)$/, (_, not?: string) => ` found=${not === undefined}`).trim();
  const field = fieldsLeft === 0 ? null : LAST_FIELD.exec(text);
  if (field === null) return plainAnswerOf(f, asked, text.replace(/^val(?:ue)?=/i, ''));
  const [, name = '', word = ''] = field;
  const answer = answerOf(f, asked, text.slice(0, field.index), fieldsLeft - 1);
  if (/^err/i.test(name)) return word === '""' || isSuccess(word) ? answer : answerToError(f, word);
  const flag = word === 'true' ? true : word === 'false' ? false : null;
  if (flag !== null && READS.has(f) && !/^success/i.test(name)) return flag ? answer : { ...answer, answered: null };
  if (flag !== null && /^(?:ok|success)/i.test(name)) return flag ? answer : answerToError(f, word);
  return { ...answer, otherOutput: { ...answer.otherOutput, [name]: flag ?? valueIn(word) } };
}

function plainAnswerOf(f: string, asked: Plain, text: string): Answer {
  if (UNKNOWN.test(text.replace(/^[<(](.*)[>)]$/, '$1'))) return INDETERMINATE;
  // A quoted result is always a value.
  if (READS.has(f))
    return ERROR.test(text) && !isAbsent(text) ? answerToError(f, text) : { type: 'ok', answered: valueIn(text) };
  if (text === '') return { type: 'ok', answered: asked };
  const bare = text.replace(/^\(?['"]?(.*?)['"]?\)?$/s, '$1');
  return answerToUpdate(f, asked, /^-?\d{1,15}$/.test(text) ? Number(text) : bare);
}
