/** A history cannot pass while the model leaves out a part of it, and every suggested option does what it says. */
import { describe, expect, test } from 'vitest';
import type { Plain } from '#model/protocol.ts';
import { assumed, checkText, porcupine, serial, suggested } from '#testing/histories/histories.ts';
import type { Fields } from './event.ts';
import type { Question } from './question.ts';

const verdictOf = (text: string, question?: Question) => checkText(text, question).checkResult.verdict;
const unusedIn = (text: string) => checkText(text).unusedFields.map(({ name }) => name);

type Line = readonly [f: string, value: Plain, call?: Fields, end?: Fields];

/** One operation after another as JSON lines. `end` is the same as `call` unless it is given. */
function lines(...operations: readonly Line[]): string {
  return operations
    .flatMap(([f, value, call = {}, end = call], process) => [
      { process, type: 'invoke', f, value: f === 'get' ? null : value, ...call },
      { process, type: 'ok', f, value, ...end },
    ])
    .map((event) => JSON.stringify(event))
    .join('\n');
}

describe('fields beside the value', () => {
  const inFormats = (put: Fields, get: Fields, seen = 'a'): readonly string[] => [
    lines(['put', 'a', put], ['get', seen, get]),
    lines(['put', 'a', {}, put], ['get', seen, {}, get]),
    porcupine([{ Op: 'put', Value: 'a', ...put }, {}], [{ Op: 'get', ...get }, { Value: seen }]),
    porcupine([{ Op: 'put', Value: 'a' }, put], [{ Op: 'get' }, { Value: seen, ...get }]),
  ];

  test.each<readonly [string, Plain, Plain]>([
    ['Revision', 7, 3],
    ['table', 'x', 'y'],
    ['shard', 1, 0],
    ['meta', { a: 1 }, { a: 2 }],
  ])('%s varies, so the history passes only if it is ignored', (name, one, other) => {
    for (const text of inFormats({ [name]: one }, { [name]: other })) {
      expect([verdictOf(text), unusedIn(text)]).toEqual(['unknown', [name]]);
      expect(suggested(checkText(text))).toContain(`ignore ${name}`);
      const ignored = checkText(text, { ignore: name.toLowerCase() });
      expect([ignored.checkResult.verdict, assumed(ignored)]).toEqual([true, expect.stringContaining(name)]);
    }
  });

  test.each<readonly [Fields, Fields]>([
    [
      { Term: 0, Tags: [] },
      { Term: 0, Tags: null },
    ],
    [{ table: 't' }, { table: 't' }],
    [
      { host: 'a', node: 'n1', client_id: 1, latency_ms: 3 },
      { host: 'b', node: 'n2', client_id: 2, latency_ms: 9 },
    ],
  ])('%j and %j are harmless', (put, get) => {
    expect(inFormats(put, get).map((text) => verdictOf(text))).toEqual([true, true, true, true]);
    expect(inFormats(put, get, 'b').map((text) => verdictOf(text))).toEqual([false, false, false, false]);
  });

  test('a field that only some puts have varies, and a condition counts even if it is constant', () => {
    expect(unusedIn(lines(['put', 'a'], ['put', 'b', { ttl: 5 }], ['get', 'b']))).toEqual(['ttl']);
    expect(unusedIn(lines(['put', 'a', { ifAbsent: true }], ['put', 'b', { ifAbsent: true }]))).toEqual(['ifAbsent']);
  });

  test.each<readonly [string, Fields, Fields]>([
    ['version', { version: 0 }, {}],
    ['expectedRevision', { expectedRevision: 4 }, {}],
    ['previous', {}, { previous: 'z' }],
    ['success', {}, { success: false }],
    ['status', {}, { status: 503 }],
  ])('%s counts even if it is constant, because its name says what it is', (name, call, end) => {
    expect(unusedIn(lines(['put', 'a', call, end], ['put', 'b', call, end], ['get', 'b']))).toEqual([name]);
  });

  test.each<readonly [Fields, Fields]>([
    [{ version: 0 }, { version: 0 }],
    [{ version: '3.5' }, { version: '3.5' }],
    [
      { success: false, status: 0 },
      { success: true, status: 200 },
    ],
  ])('%j in every invocation and %j in every completion are harmless', (call, end) => {
    expect(verdictOf(lines(['put', 'a', call, end], ['put', 'b', call, end], ['get', 'b', call, end]))).toBe(true);
  });

  test.each<readonly [string, Plain, Plain, boolean | 'unknown']>([
    ['addr', '10.0.0.1:2379', 'localhost:2380', true],
    ['addr', 1, 2, 'unknown'],
    ['level', 'info', 'debug', true],
    ['level', 'quorum', 'one', 'unknown'],
  ])('%s with the values %s and %s: %s', (name, one, other, verdict) => {
    expect(verdictOf(lines(['put', 'a', { [name]: one }], ['get', 'a', { [name]: other }]))).toBe(verdict);
  });

  test('Key is not the usual key, but can be named as the key', () => {
    const text = lines(['put', 'a', { Key: 'x' }], ['put', 'b', { Key: 'y' }], ['get', 'a', { Key: 'x' }]);
    expect([verdictOf(text), verdictOf(text, { key: 'Key' })]).toEqual(['unknown', true]);
  });

  test('a field with a familiar name is unused where the operation has no use for it', () => {
    const put = (Value: string, Old: string) => [{ Op: 'put', Value, Old }, {}] as const;
    expect(unusedIn(porcupine(put('a', ''), put('b', 'z')))).toEqual(['Old']);
    expect(unusedIn(porcupine([{ Op: 'acquire', Name: 'a' }, {}], [{ Op: 'acquire', Name: 'b' }, {}]))).toEqual([
      'Name',
    ]);
  });

  test('a violation stands unless the field may explain it', () => {
    const stale = (name: string, values: readonly Plain[]) =>
      lines(
        ['put', 'a', { [name]: values[0]! }],
        ['put', 'b', { [name]: values[1]! }],
        ['get', 'a', { [name]: values[2]! }],
      );
    expect(verdictOf(stale('size', [1, 2, 3]))).toBe(false);
    expect(verdictOf(stale('dry', [false, true, false]))).toBe('unknown');
    expect(verdictOf(stale('table', ['x', 'y', 'x']))).toBe('unknown');
    expect(verdictOf(stale('table', ['x', 'y', 'x']), { key: 'table' })).toBe(true);
  });

  test('a key in another field is combined with the usual one, and also separates transactions', () => {
    const text = lines(['put', 'a', { key: 1, table: 'x' }], ['get', 'a', { key: 1, table: 'y' }]);
    expect(checkText(text).suggestions.map(({ reason }) => reason.en)).toEqual([
      'if the field table holds the key, the history fails',
      'if the unused field table does not matter, the history passes',
    ]);
    const transactions = lines(['txn', [['append', 1, 1]], { db: 'x' }], ['txn', [['r', 1, [1]]], { db: 'y' }]);
    expect([{}, { key: 'db' }, { ignore: 'db' }].map((one) => verdictOf(transactions, one))).toEqual([
      'unknown',
      false,
      true,
    ]);
    expect(() => checkText(text, { key: 'tabel' })).toThrow("no unused field 'tabel' was found; use one of: table");
  });
});

describe('times', () => {
  /** Process 1 writes 1 and later reads; below it, process 0 writes 2 in between. */
  const joined = (name: string, seen: number, time: (at: number) => Plain = (at) => at): string =>
    (
      [
        [1, 'write', 1, 11, 12],
        [1, 'read', seen, 50, 59],
        [0, 'write', 2, 20, 30],
      ] as const
    )
      .flatMap(([process, f, value, call, end]) => [
        { process, type: 'invoke', f, value: f === 'read' ? null : value, [name]: time(call) },
        { process, type: 'ok', f, value, [name]: time(end) },
      ])
      .map((event) => JSON.stringify(event))
      .join('\n');

  test.each(['timestamp', 'ts', 'Time', 'wall', 'seq'])(
    'joined logs get a verdict once %s is named as the time',
    (name) => {
      for (const seen of [1, 2]) {
        const answer = checkText(joined(name, seen));
        expect([answer.checkResult.verdict, suggested(answer)[0]]).toEqual(['unknown', `time ${name}`]);
        expect(verdictOf(joined(name, seen), { time: name })).toBe(seen === 2);
      }
    },
  );

  test('the index comes before the time, unless the time is named', () => {
    const text = joined('time', 1)
      .split('\n')
      .map((line, index) => line.replace('{', `{"index":${index},`))
      .join('\n');
    expect([verdictOf(text), verdictOf(text, { time: 'time' })]).toEqual([true, false]);
    expect(assumed(checkText(text))).toContain('although the field time contradicts it');
  });

  test('a time that agrees with the lines is harmless', () => {
    expect(verdictOf(lines(['put', 'a', { ts: 1 }, { ts: 2 }], ['get', 'a', { ts: 3 }, { ts: 4 }]))).toBe(true);
  });

  test('times that cannot be sorted leave the order open', () => {
    for (const seen of [1, 2])
      for (const text of [joined('time', seen).replace(',"time":59', ''), joined('time', seen, (at) => `10:00:${at}`)])
        expect([verdictOf(text), unusedIn(text), verdictOf(text, { ignore: 'time' })]).toEqual([
          'unknown',
          ['time'],
          seen === 1,
        ]);
    const incomplete = joined('ts', 2).replace(',"ts":59', '');
    expect([verdictOf(incomplete), suggested(checkText(incomplete))]).toEqual(['unknown', ['ignore ts']]);
    expect(() => checkText(incomplete, { time: 'ts' })).toThrow('the field ts cannot be the time');
  });
});

describe('what updates return', () => {
  const append = (Value: string, result: string) => [{ Op: 'append', Key: 'k', Value }, { Value: result }] as const;
  const get = (Value: string) => [{ Op: 'get', Key: 'k' }, { Value }] as const;

  test.each<readonly [string, string, boolean, boolean]>([
    ['a text that the key never had', porcupine(append('a', 'zzz'), get('a')), false, false],
    ['the old text', porcupine(append('a', ''), append('b', 'a'), get('ab')), true, false],
    ['5 twice', serial('add 1 -> 5', 'add 1 -> 5', 'read nil -> 2'), false, false],
    ['0 twice', serial('add 1 -> 0', 'add 1 -> 0', 'read nil -> 2'), false, false],
    ['the new count', serial('add 1 -> 1', 'add 1 -> 2', 'read nil -> 2'), false, true],
    ['an old count twice', serial('add 1 -> 0', 'add 1 -> 1', 'add 1 -> 1', 'read nil -> 3'), false, false],
    ['the old value', serial('write 1 -> nil', 'write 2 -> 1', 'read nil -> 2'), true, false],
  ])('%s', (_, text, asOld, asNew) => {
    const model = text.includes(':add') ? 'counter' : undefined;
    const answer = checkText(text, { model });
    expect([answer.checkResult.verdict, suggested(answer).join().toLowerCase()]).toEqual([
      'unknown',
      'returns old,returns new,ignore value',
    ]);
    expect([verdictOf(text, { model, returns: 'old' }), verdictOf(text, { model, returns: 'new' })]).toEqual([
      asOld,
      asNew,
    ]);
    expect(verdictOf(text, { model, ignore: 'value' })).toBe(true);
  });

  test('acknowledgements and zero values are harmless', () => {
    expect(verdictOf(serial('write 1 -> :ok', 'write 2 -> "OK"', 'write 3 -> true', 'read nil -> 3'))).toBe(true);
    expect(verdictOf(porcupine(append('a', ''), append('b', ''), get('ab')))).toBe(true);
  });

  test('a second result in a text log and a fourth part of a step are unused', () => {
    expect(unusedIn(serial('write 1 -> 1 7', 'read nil -> 1 2'))).toEqual(['result']);
    expect(unusedIn(serial('txn [[:w :x 1 :a]]', 'txn [[:r :x nil :b]] -> [[:r :x 1 :b]]'))).toEqual(['value']);
  });

  test('a transaction may not return another write than it asked for', () => {
    expect(() => checkText(serial('txn [[:write :x 1]] -> [[:write :x 2]]'))).toThrow(
      'written values of its invocation',
    );
  });
});

describe('keys in the value', () => {
  test('the values of acquire and release name the locks', () => {
    expect(verdictOf(serial('acquire :a', 'acquire :b'))).toBe(true);
    expect(verdictOf(serial('acquire :a', 'release :b', 'acquire :a'))).toBe(false);
    expect(verdictOf(serial('acquire "a"', 'acquire "b"', 'release "a"', 'acquire "a"'))).toBe(true);
  });

  test.each([
    [':n1', ':n2'],
    ['0', '1'],
    ['"9f2c"', '"07ab"'],
  ])('%s and %s may be owners or tokens', (one, other) => {
    const text = serial(`acquire ${one}`, `acquire ${other}`);
    expect([{}, { key: 'value' }, { ignore: 'value' }].map((question) => verdictOf(text, question))).toEqual([
      'unknown',
      true,
      false,
    ]);
  });

  test('the argument of a read may be its key', () => {
    const text = serial('write [:x 1]', 'write [:y 2]', 'read :x -> 1');
    expect([verdictOf(text), verdictOf(text, { key: 'value' })]).toEqual(['unknown', true]);
  });

  test('a transfer with another field that varies cannot pass', () => {
    const transfer = (unit: string) => `transfer {:from 0 :to 1 :amount 1 :unit :${unit}}`;
    expect(unusedIn(serial(transfer('eur'), transfer('usd'), 'read nil -> {0 1, 1 2}'))).toEqual(['value']);
  });
});

describe('numbered operations', () => {
  test.each<readonly [string, string]>([
    [
      'Op 0 does not seem to be get',
      porcupine([{ Op: 0, Key: 'k', Value: 'a' }, {}], [{ Op: 1, Key: 'k' }, { Value: 'old' }]),
    ],
    ['Op 1 does not seem to be put', porcupine([{ Op: 1, Key: 'k', Value: '' }, { Value: 'old' }])],
    [
      'Op 2 does not seem to be append',
      porcupine([{ Op: 1, Key: 'k', Value: 'a' }, {}], [{ Op: 2, Key: 'k', Value: '' }, {}]),
    ],
  ])('%s', (message, text) => {
    expect(() => checkText(text)).toThrow(message);
  });
});

describe('suggestions', () => {
  test('an initial value is suggested only if the history passes with it', () => {
    expect(suggested(checkText(serial('write 1', 'read nil -> 7')))).toEqual([]);
    expect(suggested(checkText(serial('read nil -> 7', 'read nil -> 8')))).toEqual([]);
    expect(suggested(checkText(serial('read nil -> 7', 'write 1')))).toEqual(['initial 7']);
  });

  test('a stricter check says what it found', () => {
    const { suggestions } = checkText(serial('enqueue 1', 'enqueue 2', 'dequeue nil -> 2'));
    expect(suggestions.map(({ reason }) => reason.en)).toEqual([
      'to check the order of the elements too (the history then fails)',
    ]);
  });
});

describe('a constant field in a result', () => {
  const deleting = (put: Plain, deleted: Fields): string =>
    porcupine(
      [{ Op: 'put', Key: 'k', Value: 'a' }, put],
      [{ Op: 'delete', Key: 'k' }, deleted],
      [
        { Op: 'get', Key: 'k' },
        { Value: '', Exists: false },
      ],
    );

  test.each<readonly [string, Plain]>([
    ['Exists', false],
    ['Count', 0],
    ['Removed', 2],
    ['Previous', ''],
    ['Value', 0],
  ])('%s: %j makes the verdict unknown if only deletes return it', (name, value) => {
    for (const text of [deleting({}, { [name]: value }), deleting(null, { [name]: value })])
      expect([verdictOf(text), unusedIn(text), verdictOf(text, { ignore: name })]).toEqual(['unknown', [name], true]);
  });

  test('counts in JSON lines too, unless it only reports success', () => {
    const history = (end: Fields): string => lines(['put', 'a'], ['delete', null, {}, end], ['get', null]);
    expect([history({ existed: false }), history({ status: 204 })].map(unusedIn)).toEqual([['existed'], []]);
  });

  test('is harmless if all operations return the same struct', () => {
    expect(verdictOf(deleting({ Value: '', Exists: false }, { Value: '', Exists: false }))).toBe(true);
  });
});
