/** Reads Porcupine's inputs and outputs, whose fields each test names as it likes. Names that could change the verdict are never guessed. */
import { firstItems } from '#base/cut-list.ts';
import { stringOrJson } from '#base/value-text.ts';
import { sameValue } from '#checks/linearizability/model.ts';
import { PUT_ERRORS } from '#checks/linearizability/models/versioned.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { fieldName, isMap, isZero, READS, type Fields } from './event.ts';
import {
  answerToError,
  answerToUpdate,
  INDETERMINATE,
  isFailure,
  isSuccess,
  nameOf,
  NUMBERED,
  type Answer,
  type PorcupineOperation,
} from './porcupine-operation.ts';
import { historyError, historyNote } from './strings/strings.ts';
import { printableText } from './values.ts';

const FIELDS = {
  name: ['op', 'type', 'kind', 'operation', 'method', 'command', 'name', 'f'],
  key: ['key', 'k'],
  value: ['value', 'val', 'v', 'data', 'result', 'values', 'arg', 'delta', 'arg1'],
  from: ['old', 'from', 'expected', 'expect', 'oldvalue', 'arg1'],
  to: ['new', 'to', 'next', 'newvalue', 'arg2'],
  flag: ['ok', 'success', 'succeeded', 'swapped'],
  found: ['found', 'exists', 'present'],
  unknown: ['unknown', 'timeout', 'timedout'],
  error: ['err', 'error'],
  status: ['status'],
  version: ['version', 'ver', 'expectedversion'],
} as const;
type Role = keyof typeof FIELDS;
const KNOWN: ReadonlySet<string> = new Set(Object.values(FIELDS).flat());

const LISTED_FIELDS = 8;

type Request = Pick<PorcupineOperation, 'f' | 'key' | 'asked' | 'otherInput'>;

/** An input and its output. `output` is undefined if the operation never returned. */
export interface Exchange {
  readonly input: Plain;
  readonly output: Plain | undefined;
  /** Set if the model of MIT 6.5840 checked it. That model takes every error of a put for a result. */
  readonly isFromCourse?: true;
}

/** An input or an output. It remembers which fields were taken, so that none is dropped unnoticed. */
class Struct {
  private readonly fields: Fields;
  /** The names as they were written, by `fieldName`. */
  private readonly names: ReadonlyMap<string, string>;
  private readonly taken = new Set<string>();

  constructor(value: Plain | undefined) {
    this.fields = value !== undefined && isMap(value) ? value : {};
    this.names = new Map(Object.keys(this.fields).map((name) => [fieldName(name), name]));
  }

  nameOf(role: Role): string | undefined {
    return this.names.get(FIELDS[role].find((name) => this.names.has(name)) ?? ' ');
  }

  peek(role: Role): Plain | undefined {
    const name = this.nameOf(role);
    return name === undefined ? undefined : this.fields[name];
  }

  take(role: Role): Plain | undefined {
    const name = this.nameOf(role);
    if (name !== undefined) this.taken.add(name);
    return this.peek(role);
  }

  has(name: string): boolean {
    return this.names.has(name);
  }

  /** The values of the fields that have no known meaning. */
  strangers(): readonly Plain[] {
    return [...this.names].flatMap(([plain, name]) => (KNOWN.has(plain) ? [] : [this.fields[name]!]));
  }

  /** The fields that were not taken. A zero in a field of the `used` roles is left out, since other operations use that field. */
  rest(used: readonly Role[]): Fields {
    const unset = used.filter((role) => isZero(this.peek(role) ?? null)).map((role) => this.nameOf(role));
    return Object.fromEntries(
      Object.entries(this.fields).filter(([name]) => !this.taken.has(name) && !unset.includes(name)),
    );
  }

  listed(): readonly string[] {
    return firstItems(Object.keys(this.fields), LISTED_FIELDS).map(printableText);
  }
}

/**
 * Finds the field in which the inputs of a key-value store have a version. `areConditions` is true if they look as in MIT
 * 6.5840: gets leave the version at 0, and results have a word such as OK.
 */
export function findVersions(
  exchanges: readonly Exchange[],
): { readonly field: string; readonly areConditions: boolean } | null {
  const isVersion = (name: string): boolean => FIELDS.version.some((one) => one === fieldName(name));
  const first = exchanges.find(({ input }) => isMap(input) && Object.keys(input).some(isVersion));
  if (first === undefined) return null;
  let [areConditions, hasWord] = [true, false];
  for (const { input, output } of exchanges) {
    const fields = new Struct(input);
    const [f, version = 0] = [operationIn(fields), fields.peek('version')];
    if ((f !== 'get' && f !== 'put') || !Number.isSafeInteger(version)) return null;
    const word = typeof output === 'string' ? output : new Struct(output).peek('error');
    areConditions &&= f === 'put' || version === 0;
    hasWord ||= typeof word === 'string' && word !== '';
  }
  return { field: new Struct(first.input).nameOf('version')!, areConditions: areConditions && hasWord };
}

function operationIn(input: Struct): string | undefined {
  const name = input.take('name');
  if (typeof name === 'string') return nameOf(name);
  return typeof name === 'number' && input.peek('key') !== undefined ? NUMBERED[name] : undefined;
}

export interface ReadOperations {
  readonly operations: readonly PorcupineOperation[];
  readonly notes: readonly Sentence[];
  readonly resultField: string;
  readonly sharedFields: readonly string[];
}

/** Throws a TextError that names the fields it found, if an argument, a result or an outcome is not among them. */
export function operationsFromFields(exchanges: readonly Exchange[], withVersions: boolean): ReadOperations {
  const reader = new FieldReader(withVersions);
  const requests = exchanges.map(({ input }) => reader.request(input));
  for (const [at, { f }] of requests.entries()) reader.survey(f, exchanges[at]!);
  reader.checkNumbering();
  const operations = requests.map((request, at) => ({ ...request, ...reader.answer(request, exchanges[at]!) }));
  return { operations, notes: reader.notes(), resultField: reader.resultField, sharedFields: reader.sharedFields() };
}

class FieldReader {
  resultField = 'Output';
  private readonly withVersions: boolean;
  private readonly usedRoles: readonly Role[];
  private readonly assumed = new Set<'numberedOperations' | 'unusedFlag' | 'flagMeansFound'>();
  /** The operations whose output has a flag that is true at least once. A Go struct has the field even where it is unused. */
  private readonly flagged = new Set<string>();
  /** For each numbered operation, whether it ever carries or returns a value that is not zero. */
  private readonly numbered = new Map<string, { carries: boolean; returns: boolean }>();
  private readonly otherPutErrors = new Set<string>();
  /** For each operation that ever returned, the fields of its outputs. */
  private readonly outputFields = new Map<string, Set<string>>();
  /** The operations that return a value other than zero at least once. */
  private readonly returning = new Set<string>();
  private hasCas = false;

  constructor(withVersions: boolean) {
    this.withVersions = withVersions;
    this.usedRoles = withVersions ? ['value', 'version'] : ['value'];
  }

  notes(): readonly Sentence[] {
    const errors = firstItems([...this.otherPutErrors], LISTED_FIELDS).map(printableText);
    return [
      ...[...this.assumed].map((name) => historyNote(({ read }) => read[name])),
      ...(errors.length === 0 ? [] : [historyNote(({ read }) => read.otherPutErrors(errors))]),
    ];
  }

  sharedFields(): readonly string[] {
    const [first = [], ...others] = this.outputFields.values();
    return [...first].filter((name) => others.every((fields) => fields.has(name)));
  }

  /** An update that always returns zero has a result all the same, if other updates lack that field. */
  private zeroResult(f: string, output: Struct): Fields {
    const name = output.nameOf('value');
    if (name === undefined || READS.has(f) || f === 'cas' || this.returning.has(f)) return {};
    const isOwn = [...this.outputFields].some(([other, fields]) => !READS.has(other) && !fields.has(name));
    return isOwn ? { [name]: output.peek('value')! } : {};
  }

  request(written: Plain): Request {
    const input = new Struct(written);
    const [f, key] = [operationIn(input), input.take('key')];
    if (f === undefined)
      throw historyError(null, (strings) => strings.unknownInput(printableText(JSON.stringify(written))));
    const asked = this.argument(f, input);
    return { f, ...(key === undefined ? {} : { key }), asked, otherInput: input.rest(this.usedRoles) };
  }

  private argument(f: string, input: Struct): Plain {
    const version = this.withVersions && f === 'put' ? (input.take('version') ?? 0) : undefined;
    if (READS.has(f) || f === 'delete') return null;
    if (f === 'acquire' || f === 'release') return input.take('value') || null;
    const hasOthers = input.strangers().length > 0;
    const refuse = (expected: string): Error =>
      historyError(null, (strings) => strings.unknownArgument(f, input.listed(), expected));
    if (f !== 'cas') {
      const value = input.take('value');
      if (value === undefined && hasOthers) throw refuse('Value');
      return version === undefined ? (value ?? null) : { value: value ?? '', version };
    }
    const [from, to = input.take('value')] = [input.take('from'), input.take('to')];
    if (to === undefined || (from === undefined && hasOthers)) throw refuse('Old, New');
    return [from ?? null, to];
  }

  survey(f: string, exchange: Exchange): void {
    const [input, output] = [new Struct(exchange.input), new Struct(exchange.output)];
    this.hasCas ||= f === 'cas';
    if (exchange.output !== undefined) {
      const fields = this.outputFields.get(f) ?? new Set<string>();
      if (isMap(exchange.output)) for (const name in exchange.output) fields.add(name);
      this.outputFields.set(f, fields);
    }
    if (!isZero(output.peek('value') ?? null)) this.returning.add(f);
    if ((output.peek('flag') ?? exchange.output) === true) this.flagged.add(f);
    if (typeof input.peek('name') !== 'number') return;
    this.assumed.add('numberedOperations');
    const seen = this.numbered.get(f) ?? { carries: false, returns: false };
    const result = isMap(exchange.output ?? null) ? (output.peek('value') ?? null) : (exchange.output ?? null);
    seen.carries ||= !isZero(input.peek('value') ?? null);
    seen.returns ||= !isZero(result) && !isSuccess(stringOrJson(result)) && !isFailure(stringOrJson(result));
    this.numbered.set(f, seen);
  }

  /** Other tests number their operations differently, which shows in what the operations carry and return. */
  checkNumbering(): void {
    const isPutEmpty = this.numbered.get('put')?.carries === false;
    for (const [f, { carries, returns }] of this.numbered) {
      const isOdd = f === 'get' ? carries && (!returns || isPutEmpty) : !carries && (returns || f === 'append');
      const why = f === 'get' ? 'has-value' : 'no-value';
      if (isOdd) throw historyError(null, (strings) => strings.otherNumbering(NUMBERED.indexOf(f), f, why));
    }
  }

  answer(request: Request, { input, output: written, isFromCourse }: Exchange): Answer {
    const { f, asked } = request;
    if (written === undefined) return INDETERMINATE;
    if (!isMap(written)) {
      if (READS.has(f)) return { type: 'ok', answered: this.withVersions ? { value: written } : written };
      if (written === false && f !== 'cas') return this.unflaggedUpdate(f, asked);
      if (this.withVersions && isFailure(stringOrJson(written)))
        return this.errorAnswer(request, stringOrJson(written));
      return answerToUpdate(f, asked, written);
    }
    const output = new Struct(written);
    if (output.take('unknown') === true) return INDETERMINATE;
    if (this.withVersions && isFromCourse === true && f === 'put' && output.peek('error') !== 'OK')
      return { type: 'ok', answered: { ...(asked as Fields), error: output.peek('error')! } };
    const error = errorIn(f, output);
    if (error !== null && !(this.withVersions && f === 'get' && error === 'ErrNoKey'))
      return this.errorAnswer(request, error);
    const answer = READS.has(f) ? this.readAnswer(f, output, error !== null) : this.updateAnswer(request, output);
    const unread = { ...output.rest(this.usedRoles), ...this.zeroResult(f, output) };
    // An output may repeat fields of its input, such as the key.
    const isRepeated = ([name, value]: readonly [string, Plain]): boolean =>
      Object.hasOwn(input as Fields, name) && sameValue((input as Fields)[name]!, value);
    return {
      ...answer,
      otherOutput: Object.fromEntries(Object.entries(unread).filter((one) => !isRepeated(one))),
    };
  }

  /** With versions, an error is a result that the model checks. */
  private errorAnswer({ f, asked }: Request, error: string): Answer {
    if (!this.withVersions || f !== 'put') return answerToError(f, error);
    if ([...PUT_ERRORS, 'ErrNoKey'].includes(error)) return { type: 'ok', answered: { ...(asked as Fields), error } };
    this.otherPutErrors.add(error);
    return answerToError(f, error);
  }

  private updateAnswer({ f, asked }: Request, output: Struct): Answer {
    const refuse = (): Error => historyError(null, (strings) => strings.unknownOutput(f, output.listed()));
    const result = output.peek('value');
    const isFlag = typeof result === 'boolean' && result !== asked && output.peek('flag') === undefined;
    const flag = isFlag ? output.take('value') : output.take('flag');
    const hasOutcome = flag !== undefined || (output.peek('error') ?? output.peek('status')) !== undefined;
    if (flag !== undefined && typeof flag !== 'boolean') throw refuse();
    if (!hasOutcome && output.strangers().some((value) => f === 'cas' || value === false)) throw refuse();
    if (flag === false) return f === 'cas' ? { type: 'fail', answered: null } : this.unflaggedUpdate(f, asked);
    // Go omits a false flag if the field is tagged omitempty.
    if (f === 'cas' && !hasOutcome && this.flagged.has(f)) return { type: 'fail', answered: null };
    // A put may return the version that it created.
    if (this.withVersions && output.peek('version') === Number((asked as Fields)['version']) + 1)
      output.take('version');
    if (result === undefined || isFlag || this.withVersions) return { type: 'ok', answered: asked };
    output.take('value');
    if (!isZero(result)) this.resultField = output.nameOf('value')!;
    const isOutcome = !hasOutcome && output.has('result') && result !== asked;
    return isOutcome ? answerToUpdate(f, asked, result) : { type: 'ok', answered: result };
  }

  private readAnswer(f: string, output: Struct, isMissing: boolean): Answer {
    const found = output.take('found');
    if (output.peek('value') === undefined && found !== false && !isMissing && output.strangers().length > 0)
      throw historyError(null, (strings) => strings.unknownOutput(f, output.listed()));
    const value = found === false ? null : (output.take('value') ?? null);
    if (this.withVersions) {
      const written = output.take('version');
      const version = isMissing || found === false ? 0 : written;
      return { type: 'ok', answered: { value: value ?? '', ...(version === undefined ? {} : { version }) } };
    }
    const isEmpty = value === null || value === '' || value === 0;
    if (output.take('flag') !== false || !isEmpty || !this.flagged.has(f)) return { type: 'ok', answered: value };
    if (!output.has('ok') || found !== undefined) return { type: 'fail', answered: null };
    this.assumed.add('flagMeansFound');
    return { type: 'ok', answered: null };
  }

  /** An update other than cas whose flag is false. */
  private unflaggedUpdate(f: string, asked: Plain): Answer {
    if (this.flagged.has(f)) return { type: 'fail', answered: null };
    if (!this.hasCas) return INDETERMINATE;
    this.assumed.add('unusedFlag');
    return { type: 'ok', answered: asked };
  }
}

/** The error that an output reports, or null. */
function errorIn(f: string, output: Struct): string | null {
  const error = output.take('error') ?? null;
  // An unfamiliar error leaves the outcome open, so a padded "OK" must not be taken for one.
  const word = stringOrJson(error)
    .normalize('NFKC')
    .trim()
    .replace(/(?<=\w)[.!]$/, '');
  if (error !== false && error !== 0 && (error === true || !isSuccess(word))) return word;
  const status = output.take('status') ?? null;
  if (status === 200 || isSuccess(stringOrJson(status))) return null;
  if (isFailure(stringOrJson(status))) return stringOrJson(status);
  throw historyError(null, (strings) => strings.unknownOutcome(f, printableText(stringOrJson(status))));
}
