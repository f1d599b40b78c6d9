import { formatNumber } from '#base/english.ts';

const EVENT = '{:process 0, :type :invoke, :f :read, :value nil}';

export const historyErrorsEnglish = {
  line: (line: number, why: string) => `line ${line}: ${why}`,
  empty: 'the history is empty; it needs one event per line, or a list of events',
  notAHistory: (formats: readonly string[]) =>
    `this is not a history in one of the known formats: ${formats.join(', ')}`,
  unknownFormat: (name: string, known: readonly string[]) =>
    `there is no format '${name}'; use one of: ${known.join(', ')}`,
  unknownModel: (name: string, known: readonly string[]) =>
    `there is no model '${name}'; use one of: ${known.join(', ')}`,
  /** `asked` lists the functions in the history, and `known` lists the models. */
  noUsualModel: (asked: readonly string[], known: readonly string[]) =>
    `no model has all operations of this history (${asked.join(', ')}); the models are: ${known.join(', ')}`,
  unsupportedWorkload: (workload: string) =>
    `there is no model for the ${workload} workload, so this history cannot be checked`,
  longFork:
    'there is no model for the long-fork workload; to find long forks among its transactions, choose the model rw-register and the consistency snapshot-isolation',
  counterOrSet: (event: number, value: string) =>
    `it is unclear whether this is a counter or a set, because the read of event ${event} returned ${value}; name the model`,
  /** `form` says what the value has to look like. */
  badArgument: (event: number, f: string, value: string, form: string) =>
    `event ${event}: the value of ${f} is ${value}, but it must be ${form}`,
  badResult: (event: number, f: string, value: string, form: string) =>
    `event ${event}: the result of ${f} is ${value}, but it must be ${form}`,
  forms: {
    cas: 'a pair [expected new]',
    delta: 'an integer',
    transfer: 'a map such as {:from 0, :to 1, :amount 5}',
    versioned: 'a map such as {:value "a", :version 1}',
    versionPair: 'a pair [version value], or [version [expected new]] for cas',
    scalar: 'a string or a number',
    element: 'an element other than nil, which means an empty queue',
    drained: 'a list of the dequeued elements',
    transaction: 'a list such as [[:r x nil] [:w x 1]]',
    sameSteps: 'a list with the operations, keys and written values of its invocation',
    string: 'a string, because append concatenates strings',
  },
  okButFalse: (event: number, f: string) =>
    `event ${event}: ${f} is ok but returned false; if it had no effect, record it as fail`,
  missingKey: (event: number, other: number) =>
    `event ${event} has no key, but event ${other} has one; give every operation a key`,
  notKeyed: (event: number, value: string, other: number | null) =>
    `event ${event}: the value ${value} is not a pair [key value]${other === null ? '' : `, but event ${other} shows that this history has independent keys`}`,
  /** `others` lists the fields that could be named instead. */
  noField: (name: string, others: readonly string[]) =>
    `no unused field '${name}' was found; ${others.length === 0 ? 'there is none to choose from' : `use one of: ${others.join(', ')}`}`,
  notATimeField: (name: string) =>
    `the field ${name} cannot be the time: every event needs a number or an ISO 8601 date in it, and those of each process must ascend`,
  noResults: (model: string, known: readonly string[]) =>
    `the results of updates cannot be checked with the model ${model}; use one of: ${known.join(', ')}`,
  nothingReturned: 'no update has a result that could be compared with the value of the object',
  otherNumbering: (op: number, name: string, why: 'has-value' | 'no-value') =>
    `Op ${op} does not seem to be ${name}, because ${why === 'has-value' ? 'it carries a value' : 'it never carries a value'}; write names such as "get" and "put" instead of numbers`,
  resultElsewhere: (fields: readonly string[]) =>
    `no read has a result in the field 'value'; the reads also have the fields ${fields.join(', ')}, so rename the one with the result`,
  /** `strange` lists the functions in the history that the model does not know. */
  strangeWords: (model: string, known: readonly string[], strange: readonly string[]) =>
    `the model ${model} has the operations ${known.join(', ')}, but not ${strange.join(', ')}`,
  unknownConsistency: (name: string, known: readonly string[]) =>
    `there is no consistency '${name}'; use one of: ${known.join(', ')}`,
  /** `known` lists the consistency levels that the model supports. */
  otherConsistency: (model: string, name: string, known: readonly string[]) =>
    `the model ${model} cannot be checked for '${name}'; use one of: ${known.join(', ')}`,
  notAnEvent: `an event is a map, such as ${EVENT}`,
  /** `fields` lists the fields that the event has. */
  noType: (found: string | null, fields: readonly string[]) =>
    found === null
      ? `the type is missing (there is ${fields.join(', ')}); it is one of: invoke, ok, fail, info`
      : `${found} is not a type; use one of: invoke, ok, fail, info`,
  noValues: (fields: readonly string[]) =>
    `no event has a field 'value', so there is nothing to check; the fields are ${fields.join(', ')}`,
  noProcess: (found: string | null) =>
    `${found === null ? 'the process is missing' : `${found} is not a process`}; write a whole number, or nemesis`,
  noFunction: `the operation (f) is missing; an event is ${EVENT}`,
  anotherTest: 'another test starts here; check the output of each test separately',
  notALogLine: (text: string) =>
    `'${text}' is not an event; write process, :type, :f and value, as in 0 :invoke :read nil`,
  trailing: (text: string) => `'${text}' follows the end of the value; only one value is expected`,
  /** Syntax errors in EDN and JSON. */
  unclosed: (bracket: string) => `this '${bracket}' is never closed`,
  wrongClose: (bracket: string, opened: string, line: number) =>
    `'${bracket}' cannot close the '${opened}' of line ${line}`,
  unopened: (bracket: string) => `'${bracket}' has no matching opening bracket`,
  endlessString: 'this string is never closed',
  lonelyKey: (key: string) => `the map has a key ${key} without a value`,
  badEscape: (escape: string) => `'${escape}' is not an escape sequence`,
  notAValue: (text: string) => `'${text}' is not a value`,
  noValue: 'a value is missing',
  noPorcupineData: 'this page does not contain a Porcupine history',
  notOfPorcupine: (text: string) => `${text} is not a Porcupine operation`,
  notATime: (text: string) => `'${text}' is not a time; write a whole number`,
  otherDescription: (text: string) =>
    `the description '${text}' cannot be read; write operations as put('x', '1'), get('x') -> '1' or cas(1, 2) -> ok`,
  badOrders: (partition: number) =>
    `the PartialLinearizations of partition ${partition} do not fit its History; use the page as Porcupine wrote it`,
  unknownInput: (text: string) =>
    `the input ${text} names no operation; give it a field op, such as "get" or "put", and a key and a value where it has them`,
  tooMany: (count: number, most: number) =>
    `the history has ${formatNumber(count)} operations, but the limit is ${formatNumber(most)}; check a part of it, or each key separately`,
  unknownArgument: (f: string, fields: readonly string[], expected: string) =>
    `the input of ${f} has the fields ${fields.join(', ')}; its arguments must be in ${expected}`,
  unknownOutput: (f: string, fields: readonly string[]) =>
    `the output of ${f} has the fields ${fields.join(', ')}; put the result in Value, and the outcome in Ok or Err`,
  unknownOutcome: (f: string, text: string) =>
    `it is unclear whether ${f} succeeded: its result is ${text}; write ok, fail or unknown`,
  notAClient: (text: string) => `${text} is not a ClientId; write a whole number`,
  notAKind: (text: string) => `${text} is not a Kind; write 0 for a call and 1 for a return`,
  unpairedId: (id: string) => `the Id ${id} must belong to one call, followed by at most one return`,
  noStart: (model: string) => `${model} always starts with empty lists`,
  badStart: (model: string, text: string, example: string) =>
    `${model} cannot start with '${text}'; write for example ${example}`,
  deep: (limit: number) => `values are nested deeper than ${limit}`,
};

export type HistoryErrorStrings = typeof historyErrorsEnglish;
