import type { HistoryErrorStrings } from './types.ts';

/** 1,000,000 */
const grouped = (count: number): string => String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
const EVENT = '{:process 0, :type :invoke, :f :read, :value nil}';

export const historyErrorsEnglish: HistoryErrorStrings = {
  line: (line, why) => `line ${line}: ${why}`,
  empty: 'the history is empty; it needs one event per line, or a list of events',
  notAHistory: (formats) => `this is not a history in one of the known formats: ${formats.join(', ')}`,
  unknownFormat: (name, known) => `there is no format '${name}'; one of: ${known.join(', ')}`,
  unknownModel: (name, known) => `there is no model '${name}'; one of: ${known.join(', ')}`,
  noUsualModel: (asked, known) =>
    `no model has all operations of this history (${asked.join(', ')}); the models are: ${known.join(', ')}`,
  strangeWords: (model, known, strange) =>
    `the model ${model} has the operations ${known.join(', ')}, but not ${strange.join(', ')}`,
  unknownConsistency: (name, known) => `there is no consistency '${name}'; one of: ${known.join(', ')}`,
  otherConsistency: (model, name, known) =>
    `the model ${model} cannot be checked for '${name}'; one of: ${known.join(', ')}`,
  notAnEvent: `an event is a map, such as ${EVENT}`,
  noType: (found, fields) =>
    found === null
      ? `the type is missing (there is ${fields.join(', ')}); it is one of: invoke, ok, fail, info`
      : `${found} is not a type; one of: invoke, ok, fail, info`,
  noValues: (fields) =>
    `no event has a field 'value', so there is nothing to check; the fields are ${fields.join(', ')}`,
  noProcess: (found) =>
    `${found === null ? 'the process is missing' : `${found} is not a process`}; write a whole number, or nemesis`,
  noFunction: `the operation (f) is missing; an event is ${EVENT}`,
  notALogLine: (text) => `'${text}' is not an event; write process, :type, :f and value, as in 0 :invoke :read nil`,
  trailing: (text) => `'${text}' follows the end of the value; only one value is expected`,
  unclosed: (bracket) => `this '${bracket}' is never closed`,
  wrongClose: (bracket, opened, line) => `'${bracket}' cannot close the '${opened}' of line ${line}`,
  unopened: (bracket) => `'${bracket}' closes nothing`,
  endlessString: 'this string does not end',
  lonelyKey: (key) => `the map has a key ${key} without a value`,
  badEscape: (escape) => `'${escape}' is not an escape sequence`,
  notAValue: (text) => `'${text}' is not a value`,
  noValue: 'a value is missing',
  noPorcupineData: 'this page has no history of Porcupine in it',
  notOfPorcupine: (text) => `${text} is not an operation of Porcupine`,
  notATime: (text) => `'${text}' is not a time; write a whole number`,
  otherDescription: (text) =>
    `the description '${text}' cannot be read; write operations as put('x', '1'), get('x') -> '1' or cas(1, 2) -> ok`,
  unknownInput: (text) =>
    `the input ${text} names no operation; give it a field op, such as "get" or "put", and a key and a value where it has them`,
  tooMany: (count, most) =>
    `the history has ${grouped(count)} operations, and at most ${grouped(most)} are read; check a part of it, or each key by itself`,
  noStart: (model) => `${model} always starts with nothing`,
  badStart: (model, text, example) => `${model} cannot start with '${text}'; write for example ${example}`,
  deep: (limit) => `values are nested deeper than ${limit}`,
};
