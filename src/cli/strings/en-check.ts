import { quantity } from '#base/english.ts';
import { TIME_LIMIT_SECONDS } from '#checks/histories/limits.ts';
import type { Promised } from '#checks/histories/question.ts';

function adverb(consistency: string): string {
  const known = {
    causal: 'causally consistent',
    pram: 'PRAM consistent',
    convergent: 'convergent',
    'read-bounds': 'within the read bounds',
    'constant-total': 'consistent with a constant total',
    sequential: 'sequentially consistent',
    'per-key-sequential': 'sequentially consistent per key',
  }[consistency];
  return known ?? (consistency.endsWith('izable') ? consistency : `consistent with ${consistency}`);
}

export const checkEnglish = {
  what: 'a history (a file, a link, or - for stdin)',
  verdict: (verdict: boolean, consistency: Promised) => `${verdict ? '' : 'NOT '}${adverb(consistency)}`,
  unknown: (consistency: Promised, why: string) => `unknown whether it is ${adverb(consistency)}: ${why}`,
  undecided: {
    budget: 'the search budget ran out',
    time: `the time limit of ${TIME_LIMIT_SECONDS} s was reached; use --budget N to limit the number of configurations instead`,
    memory: 'the memory ran out; raise Node’s limit with NODE_OPTIONS=--max-old-space-size=8000',
    cycles: 'the search for cycles reached its limit',
    unrelated: 'no transaction read or overwrote a value that another one wrote',
    'no-final-read': 'no final read succeeded',
    'other-operations': 'it is defined only for plain reads and writes; try --consistency sequential',
    'nil-reads': 'it passes only because this model does not check reads of nil',
    differs: 'the replay differs from the run that was saved',
    'porcupine-disagrees': 'the lab and Porcupine disagree',
    'unused-fields': 'the history has fields that the model does not use',
  },
  unknownReturn: (name: string) => `--returns: '${name}' is neither old nor new`,
  about: (format: string, model: string, operations: number, milliseconds: number) =>
    `${format}, checked as ${model}: ${quantity(operations, 'operation')} in ${milliseconds} ms`,
  nothingAsked: 'nothing to check, because the history has no client requests',
  characters: (number: number) => quantity(number, 'character'),
  nothingAnswered: 'nothing to check, because no operation has a result that can be checked',
  nothingRead: 'nothing to check, because no read succeeded',
  firstBad: (index: number, operation: string, key: string | null, isFirst: boolean) =>
    `${isFirst ? 'first' : 'an'} inconsistent operation, event ${index}${key === null ? '' : `, key ${key}`}: ${operation}`,
  failedKeys: (keys: string, failed: number, total: number, undecided: number) =>
    `keys that fail (${failed} of ${total}${undecided === 0 ? '' : `; ${undecided} undecided`}): ${keys}`,
  modelReason: (model: string, reason: string) => `model: ${model}, because ${reason}`,
  assumed: (assumption: string) => `assumed: ${assumption}`,
  unchecked: (unchecked: number, operations: number) =>
    `not checked: ${unchecked} of ${quantity(operations, 'operation')}`,
  states: (states: readonly string[], hasMore: boolean) =>
    `possible states before it: ${states.join(' or ')}${hasMore ? ' or others' : ''}`,
  anomaly: (name: string, found: number) => `${name}${found === 1 ? '' : `, found ${found} times; first example`}:`,
  transaction: (name: string, event: number, line: number | null, text: string) =>
    `${name} is event ${event}${line === null ? '' : ` (line ${line})`}: ${text}`,
  ruledOut: (not: readonly string[]) => `not ${not.join(', not ')}, nor any stronger model`,
  noPromise: (protocol: string) => `${protocol} gives clients no guarantee that can be checked`,
  needsModel: (protocol: string) =>
    `use consensus-lab replay to check the properties of ${protocol}, or --model key-value to check its history`,
  promisesLess: (protocol: string) =>
    `the guarantee of ${protocol} is too weak to check from a history; use consensus-lab replay to check it, or --model to check the history anyway`,
  knownBeginning: '--initial requires --model here, because the initial state of a saved run comes from its scenario',
  unknownBeginning: 'the run starts from existing disks, so its initial state is unknown; specify --model',
};
