/**
 * Damaged histories in every format must end in a verdict or in a one-line TextError, and never in another exception.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '#base/run-to-end.ts';
import { TextError } from '#model/sentence.ts';
import { answering } from './answer.ts';
import { faultIntervals } from './fault-intervals.ts';
import { readHistory } from './read.ts';

type Operation = readonly [f: string, asked: string, answered?: string];

const log = (...operations: readonly Operation[]): string =>
  operations
    .map(([f, asked, answered = asked], at) => `${at} :invoke :${f} ${asked}\n${at} :ok :${f} ${answered}\n`)
    .join('');
const edn = (...operations: readonly Operation[]): string =>
  log(...operations).replace(/^(\d) (\S+) (\S+) (.*)$/gm, '{:process $1, :time $1, :type $2, :f $3, :value $4}');
const drawn = JSON.stringify({
  History: [
    { ClientId: 0, Start: 0, End: 1, Description: "put('x', '1')" },
    { ClientId: 1, Start: 2, End: 3, Description: "get('x') -> '1'" },
  ],
  PartialLinearizations: [],
});

const SAMPLES = {
  text: [
    `${log(['write', '[1 5]'], ['cas', '[1 [5 6]]'], ['read', '[1 nil]', '[1 6]'])}:nemesis :info :start nil`,
    log(['enqueue', '1'], ['enqueue', '2'], ['dequeue', 'nil', '1'], ['drain', 'nil', '[2]']),
    log(['write', '[nil 3]', '[1 3]'], ['cas', '[nil [3 4]]', '[2 [3 4]]'], ['read', '[nil nil]', '[2 4]']),
    log(['acquire', ':a'], ['acquire', ':b'], ['release', ':a']),
    log(['add', '1'], ['add', '-2'], ['read', 'nil', '-1']),
    log(['txn', '[[:write :x 1]]'], ['txn', '[[:read :x nil]]', '[[:read :x 1]]']),
  ],
  EDN: [
    edn(['transfer', '{:from 0, :to 1, :amount 2}'], ['read', 'nil', '{0 3, 1 2}']),
    edn(['add', '1'], ['add', '"a"'], ['read', 'nil', '#{1 "a"}']),
    edn(['txn', '[[:append 1 2]]'], ['txn', '[[:r 1 nil]]', '[[:r 1 [2]]]']),
    edn(['txn', '[[:w 1 2]]'], ['txn', '[[:r 1 nil] [:w 1 3]]', '[[:r 1 2] [:w 1 3]]']),
  ],
  JSON: [
    '[{"index":0,"process":0,"type":"invoke","f":"append","key":"k","value":"a"},{"index":1,"process":0,"type":"ok","f":"append","key":"k","value":"a"}]',
    '{"process":0,"type":"invoke","f":"txn","value":[["w","x",1],["add","x",1]]}\n{"process":0,"type":"info","f":"txn","value":null}',
  ],
  Porcupine: [
    '[{"ClientId":0,"Input":{"Op":"cas","Old":null,"New":1},"Call":0,"Output":{"Ok":true},"Return":1},{"ClientId":1,"Input":{"Op":"read"},"Call":2,"Output":{"Value":1,"Err":""},"Return":3}]',
    '[{"ClientId":0,"Kind":0,"Value":{"Op":1,"Key":"x","Value":"a"},"Id":0},{"ClientId":0,"Kind":1,"Value":{},"Id":0}]',
    '[{"ClientId":0,"Input":{"Op":1,"Key":"k","Value":"a","Version":0},"Call":0,"Output":{"Err":"ErrMaybe"},"Return":1},{"ClientId":0,"Input":{"Op":0,"Key":"k","Ttl":3},"Call":2,"Output":{"Value":"a","Version":1,"Err":"OK"},"Return":3}]',
    `<html>\nconst data = {"Partitions":[${drawn}]}\n</html>`,
  ],
};

/** Whole values keep the syntax intact, so that the damage reaches the models. */
const VALUES = [
  'nil',
  'null',
  'false',
  '0',
  '-1',
  '1.5',
  '1e999',
  '99999999999999999999',
  '""',
  '[]',
  '[[]]',
  '[1 2 3]',
  '{}',
  '#{}',
];
const NAMES = [
  '"__proto__"',
  ':constructor',
  '\\constructor',
  '{"toString":1}',
  ':info',
  ':fail',
  '"txn"',
  ':txn',
  ':cas',
  ':drain',
];
const SYNTAX = ['', '[', ']', '{', '}', '"', '\\', '#', '#_', ';', '\n', '\r', '\u0000'];

const mutation = fc.record({
  at: fc.noBias(fc.nat(9_999)),
  put: fc.constantFrom(...VALUES, ...VALUES, ...NAMES, ...SYNTAX),
  how: fc.constantFrom('token', 'token', 'token', 'group', 'group', 'insert', 'line'),
});

function mutate(text: string, { at, put, how }: typeof mutation extends fc.Arbitrary<infer T> ? T : never): string {
  if (how === 'insert') return text.slice(0, at % (text.length + 1)) + put + text.slice(at % (text.length + 1));
  const pattern = how === 'line' ? /.*\n/g : how === 'group' ? /\[[^[\]]*\]|\{[^{}]*\}/g : /"[^"]*"|:?[\w-]+/g;
  const matches = [...text.matchAll(pattern)];
  const match = matches[at % matches.length];
  return match === undefined
    ? text
    : text.slice(0, match.index) + (how === 'line' ? '' : put) + text.slice(match.index + match[0].length);
}

function check(text: string): void {
  const read = readHistory(text);
  faultIntervals(read.events);
  runToEnd(answering(read, {}, { configurations: 1_000 }));
}

test.each(Object.entries(SAMPLES))('%s with random damage', async (_, samples) => {
  for (const sample of samples) check(sample);
  const counts = { checked: 0, refused: 0 };
  await fc.assert(
    fc.property(
      fc.constantFrom(...samples),
      fc.array(mutation, { minLength: 1, maxLength: 2 }),
      (sample, mutations) => {
        try {
          check(mutations.reduce(mutate, sample));
          counts.checked += 1;
        } catch (error) {
          if (!(error instanceof TextError)) throw error;
          expect(error.message).toMatch(/^(?!.*(?:undefined|\[object )).{10,500}$/);
          counts.refused += 1;
        }
      },
    ),
    { numRuns: 600 },
  );
  expect(Math.min(counts.checked, counts.refused)).toBeGreaterThan(30);
});
