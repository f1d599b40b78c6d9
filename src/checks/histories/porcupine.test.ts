/** Tests Porcupine's HTML page, the data in it, and its operations and events as JSON. */
import { describe, expect, test } from 'vitest';
import { check } from '#checks/linearizability/check.ts';
import { modelFor } from './model-for.ts';
import { described } from './porcupine-description.ts';
import { isHistory, readHistory } from './read.ts';

const HISTORY = [
  { ClientId: 0, Start: 0, End: 5, Description: "put('x', '200')" },
  { ClientId: 1, Start: 1, End: 2, Description: "get('x') -> '200'" },
  { ClientId: 2, Start: 3, End: 4, Description: "get('x') -> ''" },
];
const drawn = { History: HISTORY, PartialLinearizations: [[{ Index: 0, StateDescription: '200' }]], Largest: { 0: 0 } };
/** Go writes `>` as an escape. */
const json = (value: unknown): string => JSON.stringify(value).replaceAll('>', '\\u003e');
const page = (data: unknown): string =>
  `<!doctype html>\n<html>\n<script>\n${'function render(data) {}\n'.repeat(1_000)}\n      const data = ${json(data)}\n\n      render(data)\n</script></html>\n`;

const runCheck = (text: string) => {
  const { format, events } = readHistory(text);
  const { verdict, firstBad, operations } = check(events, modelFor(events, undefined));
  return { format, verdict, operations: operations.length, bad: operations[firstBad?.operation ?? -1]?.process };
};

test.each([
  ['its page', page({ Partitions: [drawn], Annotations: [] })],
  ['the page of earlier versions', page([drawn])],
  ['the data of a page', json({ Partitions: [drawn], Annotations: [] })],
  [
    'operations',
    json([
      { ClientId: 0, Input: { Op: 1, Key: 'x', Value: '200' }, Call: 0, Output: { Value: '' }, Return: 5 },
      { ClientId: 1, Input: { Op: 0, Key: 'x', Value: '' }, Call: 1, Output: { Value: '200' }, Return: 2 },
      { ClientId: 2, Input: { Op: 'get', Key: 'x' }, Call: 3, Output: { Value: '' }, Return: 4 },
    ]),
  ],
  [
    'events, one a line',
    [
      { ClientId: 0, Kind: 0, Value: { Op: 'put', Key: 'x', Value: '200' }, Id: 0 },
      { ClientId: 1, Kind: 0, Value: { Op: 'get', Key: 'x' }, Id: 1 },
      { ClientId: 1, Kind: 1, Value: { Value: '200' }, Id: 1 },
      { ClientId: 2, Kind: 0, Value: { Op: 'get', Key: 'x' }, Id: 2 },
      { ClientId: 2, Kind: 1, Value: { Value: '' }, Id: 2 },
      { ClientId: 0, Kind: 1, Value: {}, Id: 0 },
    ]
      .map(json)
      .join('\n'),
  ],
])('%s: the stale read is found', (_, text) => {
  expect(isHistory(text)).toBe(true);
  expect(runCheck(text)).toEqual({ format: 'porcupine', verdict: false, operations: 3, bad: 2 });
});

test('times are exact, calls come first, and a client with two concurrent calls becomes two processes', () => {
  const late = '1700000000000000001';
  const text = `[{"ClientId":0,"Start":1700000000000000000,"End":${late},"Description":"write(1)"},
    {"ClientId":0,"Start":${late},"End":1700000000000000002,"Description":"read() -> 1"}]`;
  const { events } = readHistory(`{"Partitions":[{"History":${text},"PartialLinearizations":[]}]}`);
  expect(events.map(({ process, type, f, value, time }) => [process, type, f, value, time])).toEqual([
    [0, 'invoke', 'write', 1, 0],
    [1, 'invoke', 'read', null, 1],
    [0, 'ok', 'write', 1, 1],
    [1, 'ok', 'read', 1, 2],
  ]);
});

test.each([
  [`get("k") -> "v", rev: 3`, { f: 'get', key: 'k', asked: null, answered: 'v', type: 'ok', otherOutput: { rev: 3 } }],
  [`append('0', 'it's, (so)')`, { f: 'append', key: '0', asked: `it's, (so)`, answered: `it's, (so)`, type: 'ok' }],
  ['read() -> null', { f: 'read', asked: null, answered: null, type: 'ok' }],
  ['cas(1, 2) -> fail', { f: 'cas', asked: [1, 2], answered: null, type: 'fail' }],
  ['cas(k, 1, 2) -> unknown', { f: 'cas', key: 'k', asked: [1, 2], answered: null, type: 'info' }],
  ['Put("k", "") -> true', { f: 'put', key: 'k', asked: '', answered: '', type: 'ok' }],
])('%s', (text, said) => {
  expect(described(text)).toEqual(said);
});

describe('unreadable input is reported', () => {
  test.each([
    [
      page([{ ...drawn, History: [{ ...HISTORY[0], Description: 'op=3' }] }]),
      /^the description 'op=3' cannot be read;/,
    ],
    [
      json([{ ClientId: 0, Input: { Op: 3 }, Call: 0, Output: null, Return: 1 }]),
      /^the input \{"Op":3\} names no operation;/,
    ],
    [json([{ ClientId: 0, Input: { Op: 'get' }, Call: 'soon', Output: null, Return: 1 }]), /^'soon' is not a time;/],
  ])('%#', (text, why) => {
    expect(() => readHistory(text)).toThrow(why);
  });
});
