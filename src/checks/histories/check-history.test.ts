/** Small histories from text to verdict: wrong ones must not pass, correct ones must not fail, and unclear ones are refused. */
import { describe, expect, test } from 'vitest';
import type { Plain } from '#model/protocol.ts';
import { assumed, checkText as run, porcupine, serial, suggested } from '#testing/histories/histories.ts';
import { readHistory } from './read.ts';

const transfer = (from: Plain, to: Plain, amount: number): string =>
  `transfer {:from ${String(from)} :to ${String(to)} :amount ${amount}}`;

test.each<readonly [string, ...string[]]>([
  ['counter false', 'add 1', 'read nil -> 999'],
  ['counter true', 'add 5', 'add -7', 'read nil -> -2'],
  ['counter true', 'info add 2', 'fail add 4', 'read nil -> 0', 'read nil -> 2'],
  ['counter false', 'info add 2', 'read nil -> 1'],
  ['counter false', 'info add 2', 'read nil -> 2', 'read nil -> 0'],
  ['counter false', 'add 1', 'read nil -> 1', 'read nil -> "1"'],
  ['counter true', 'add [:a 1]', 'add [:b 2]', 'read [:a nil] -> [:a 1]'],
  ['set true', 'add 2', 'info add 3', 'add 1', 'read nil -> #{1 2}', 'read nil -> [3 2 1]'],
  ['set false', 'add 1', 'read nil -> nil'],
  ['set false', 'add 1', 'read nil -> [1 1]'],
  ['set false', 'fail add 1', 'read nil -> [1]'],
  ['bank true', 'read nil -> {0 10, 1 0}', transfer(0, 1, 3), 'read nil -> {1 3, 0 7}'],
  [
    'bank true',
    transfer(':a', ':b', 3),
    'read nil -> {:a 7, :b 3}',
    `info ${transfer(':b', ':a', 1)}`,
    'read nil -> {:a 8, :b 2}',
  ],
  ['bank true', transfer(0, 1, 3), 'read nil -> [7 13]'],
  ['bank false', 'read nil -> {0 10, 1 0}', transfer(0, 1, 3), 'read nil -> {0 7, 1 0}'],
  ['bank false', 'read nil -> {0 10, 1 0}', transfer(0, 1, 3), 'read nil -> {0 10, 1 0}'],
  ['bank false', transfer(0, 1, 3), 'read nil -> {0 10, 1 0}'],
  ['bank false', transfer(0, 1, 3), 'read nil -> {0 nil, 1 3}'],
  ['bank false', transfer(0, 1, 3), 'read nil -> 10'],
  ['unordered-queue false', 'enqueue 4', 'enqueue 5', 'drain nil -> [4]'],
  ['unordered-queue true', 'enqueue 4', 'enqueue 5', 'info dequeue nil', 'drain nil -> [4]'],
  ['unordered-queue true', 'enqueue 4', 'info enqueue 5', 'drain nil -> [4]'],
  ['unordered-queue true', 'dequeue nil -> nil', 'enqueue 4', 'dequeue nil -> 4'],
  ['unordered-queue false', 'enqueue 4', 'dequeue nil -> nil'],
  ['cas-register true', 'write #{1 2}', 'read nil -> #{2 1}'],
  ['cas-register true', 'write {:a #{"x" #{2 1}}}', 'read nil -> {:a #{#{1 2} "x"}}'],
  ['cas-register false', 'write [1 2]', 'read nil -> [2 1]'],
  ['cas-register true', 'write nil -> 3', 'read nil -> 3'],
  ['cas-register true', 'write 1', 'cas [2 3] -> false', 'read nil -> 1'],
  ['cas-register false', 'write 1', 'cas [1 3] -> false', 'read nil -> 3'],
  ['cas-register true', 'write [1 5]', 'write [2 6]', 'info write [2 7] -> nil', 'read [1 nil] -> [1 5]'],
  ['cas-register true', 'write ["k" 1]', 'cas ["k" 1 2]', 'read ["k" nil] -> ["k" 2]'],
  ['cas-register false', 'write ["k" 1]', 'cas ["k" 7 2]'],
  ['cas-register true', 'write [1 5]', 'write [2 6] -> nil', 'cas [1 [5 7]]', 'read nil -> [2 6]'],
  ['key-value true', 'put [1 5]', 'put [2 6]', 'get [1 nil] -> 5'],
  ['mutex true', 'acquire [1 nil]', 'acquire [2 nil]'],
  ['rw-register true', 'write [[:w 9 1]]', 'read [[:r 9 nil]] -> [[:r 9 1]]'],
  ['rw-register false', 'txn [[:w :x 1]]', 'txn [[:r :x nil]] -> [[:r :x 2]]'],
  ['transactional-store true', 'txn [1 [[:w :x 1] [:w :x 1]]]', 'txn [2 [[:r :x nil]]]'],
])('%s: %s, %s', (summary, ...operations) => {
  expect(run(serial(...operations)).summary).toBe(summary);
});

test.each<readonly [string, ...string[]]>([
  ['no model for the kafka workload', 'send [[:send 1 2]]', 'poll [[:poll]]'],
  ['no model for the unique-ids workload', 'generate nil -> 7'],
  ['no model for the long-fork workload', 'write [[:w 0 1]]', 'read [[:r 0 nil] [:r 1 nil]]'],
  ['no model has all operations of this history (write, juggle)', 'write 1', 'juggle 2'],
  ['unclear whether this is a counter or a set', 'add 1', 'read nil -> 1', 'read nil -> [1]'],
  ['unclear whether this is a counter or a set', 'add 1', 'read nil -> "1"'],
  ['the value of add is "x", but it must be an integer', 'add "x"', 'read nil -> 1'],
  ['the value of cas is 5, but it must be a pair', 'cas 5'],
  ['the value of transfer is [0,1,3]', 'transfer [0 1 3]'],
  ['the value of txn is 5', 'txn 5'],
  ['the result of txn is [["r","y",1]]', 'txn [[:r :x nil]] -> [[:r :y 1]]'],
  ['the result of drain is 2', 'enqueue 1', 'drain nil -> 2'],
  ['append concatenates strings', 'append 1', 'read nil -> [1]'],
  ['acquire is ok but returned false', 'acquire nil -> false'],
  ['event 0: the value 5 is not a pair [key value]', 'write 5', 'read [1 nil] -> [1 5]'],
  ['has a result for the key 2, but invoked the operation on 1', 'read [1 nil] -> [2 5]'],
  ["'2' follows the end of the value", 'write 1 2'],
])('refused: %s', (message, ...operations) => {
  expect(() => run(serial(...operations))).toThrow(message);
});

describe('what the verdict rests on', () => {
  test('the register of Knossos counts the reads of nil that it skips, and names the model that checks them', () => {
    const lost = serial('write 1', 'read nil -> nil', 'fail write 2', 'info write 3');
    const outcome = run(lost, { model: 'knossos-register' });
    expect(outcome.coverage).toMatchObject({
      operations: 4,
      unchecked: 3,
      isEmpty: false,
      reason: { en: 'it was requested' },
    });
    expect(outcome.coverage.causes.map(({ kind }) => kind)).toEqual(['nil-read', 'failed', 'indeterminate']);
    expect([outcome.summary, suggested(outcome), assumed(outcome)]).toEqual([
      'knossos-register unknown',
      ['model cas-register'],
      'the initial value is nil',
    ]);
    expect(run(lost).summary).toBe('cas-register false');
  });

  test('there is nothing to check if no operation succeeded', () => {
    expect(run(serial('info write 1', 'fail read nil')).coverage.isEmpty).toBe(true);
    expect(run(serial('info txn [[:append 1 1]]', 'fail txn [[:r 1 nil]]')).coverage.isEmpty).toBe(true);
  });

  test('a value that no operation wrote may be the initial one', () => {
    for (const text of [
      serial('read nil -> 0', 'write 1'),
      serial('txn [[:r :x nil] [:w :x 1]] -> [[:r :x 0] [:w :x 1]]', 'txn [[:r :x nil]] -> [[:r :x 1]]'),
    ]) {
      expect(suggested(run(text))).toEqual(['initial 0']);
      expect(run(text, { initial: 0 }).checkResult.verdict).toBe(true);
    }
    expect(suggested(run(serial('write 1', 'write 2', 'read nil -> 1')))).toEqual([]);
  });

  test('every key that fails is listed', () => {
    const text = serial('write [1 5]', 'read [1 nil] -> [1 0]', 'read [2 nil] -> [2 nil]', 'read [3 nil] -> [3 4]');
    expect(run(text).checkResult.keys).toEqual({ failed: [1, 3], undecided: 0, total: 3 });
  });

  test('a cas that could not connect has seen nothing, even for the strict model', () => {
    const verdict = (error: string) =>
      run(serial('write 1', `fail cas [1 2] -> [1 2] ${error}`, 'read nil -> 1'), { model: 'cas-register-strict' })
        .checkResult.verdict;
    expect([verdict(':connection-refused'), verdict('[:precondition-failed "no"]'), verdict('')]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('the checks of Jepsen and Maelstrom', () => {
  const event = (process: number, type: string, f: string, value: Plain, more = ''): string =>
    `{:process ${process} :type :${type} :f :${f} :value ${String(value ?? 'nil')} ${more}}`;
  const operation = (process: number, type: string, f: string, value: number, more = ''): string =>
    event(process, 'invoke', f, f === 'add' ? value : null, more) + event(process, type, f, value, more);
  const maelstrom = (stale: number, final: number): string =>
    operation(0, 'ok', 'add', 5) +
    operation(1, 'info', 'add', -3) +
    operation(0, 'ok', 'read', stale) +
    operation(0, 'ok', 'read', final, ':final? true');

  test('a counter with final reads has to converge, and may be stale before', () => {
    const verdicts = [maelstrom(0, 5), maelstrom(0, 2), maelstrom(0, 3), maelstrom(99, 5)].map(
      (text) => run(text).checkResult.verdict,
    );
    expect(verdicts).toEqual([true, true, false, false]);
    expect(run(maelstrom(0, 5), { consistency: 'linearizable' }).checkResult.verdict).toBe(false);
    expect(run(maelstrom(0, 5)).coverage.causes.map(({ kind }) => kind)).toEqual(['indeterminate', 'non-final-read']);
  });

  test('without a final read, convergence is unknown', () => {
    expect(run(serial('read nil -> 0', 'add 1'), { consistency: 'convergent' }).checkResult).toMatchObject({
      verdict: 'unknown',
      lacksFinalRead: true,
    });
  });

  test('a set converges if the last read of each process has every acknowledged element', () => {
    const verdict = (...last: readonly string[]) =>
      run(serial('add 1', 'read nil -> []', 'info add 2', ...last), { consistency: 'convergent' }).checkResult.verdict;
    expect([
      verdict('read nil -> [1]'),
      verdict('read nil -> [2]'),
      verdict('read nil -> [1]', 'read nil -> [1 2]'),
    ]).toEqual([true, false, false]);
  });

  test('an element that was read must not vanish, even if its add has no result', () => {
    const text =
      '0 :invoke :add 1\n0 :info :add 1\n1 :invoke :read nil\n1 :ok :read #{1}\n1 :invoke :read nil\n1 :ok :read #{}';
    expect(run(text, { consistency: 'convergent' }).checkResult.firstBad!.why!.en).toBe(
      'the result lacks 1, which the read of event 3 had returned',
    );
    expect(suggested(run(text))).toEqual([]);
  });

  test('a broadcast history is a set that has to converge', () => {
    const history = (last: string) =>
      `${serial('broadcast 1', 'read nil -> []', 'broadcast 2')}1 :invoke :read nil\n1 :ok :read ${last}`;
    expect([run(history('[2 1]')).summary, run(history('[2]')).summary]).toEqual(['set true', 'set false']);
  });

  test('a weaker check that the history passes is suggested', () => {
    const stale = serial('read nil -> {0 10}', transfer(0, 1, 3), 'read nil -> {0 10}');
    expect(suggested(run(stale))).toEqual(['consistency constant-total']);
    expect(run(stale, { consistency: 'constant-total' }).summary).toBe('bank true');
    expect(run(stale, { consistency: 'constant-total', initial: 100 }).checkResult.firstBad!.why!.en).toBe(
      'the balances add up to 10 instead of 100',
    );
    const overdrawn = serial(transfer(0, 1, 3), 'read nil -> {0 -1, 1 3}');
    expect(suggested(run(overdrawn))).toEqual(['model bank-with-overdrafts']);
    expect(run(overdrawn, { model: 'bank-with-overdrafts' }).checkResult.verdict).toBe(true);
    expect(suggested(run(serial('info add 2', 'read nil -> 1', 'add 1')))).toEqual(['consistency read-bounds']);
  });
});

describe('events as maps', () => {
  const joined = (time: (at: number) => string, result = 'value'): string =>
    (
      [
        [0, 'write', 1, 10],
        [0, 'write', 2, 50],
        [1, 'read', 1, 30],
      ] as const
    )
      .map(([process, f, value, at]) => {
        const head = `{:process ${process} :f :${f}`;
        return `${head} :type :invoke :time ${time(at)} :value ${f === 'read' ? 'nil' : value}}\n${head} :type :ok :time ${time(at + 5)} :${f === 'read' ? result : 'value'} ${value}}\n`;
      })
      .join('');

  test.each<readonly [string, (at: number) => string]>([
    ['numbers', String],
    ['nanoseconds since 1970', (at) => `17000000000000000${at}`],
    ['dates', (at) => `#inst "2024-01-02T03:04:${at}.5Z"`],
  ])('joined logs are ordered by their times: %s', (_, time) => {
    const outcome = run(joined(time));
    expect(outcome.summary).toBe('cas-register true');
    expect(assumed(outcome)).toContain('sorted by their time');
  });

  test('an index takes precedence over the time', () => {
    let index = 0;
    expect(run(joined(String).replaceAll('{', () => `{:index ${(index += 1)} `)).summary).toBe('cas-register false');
  });

  test('a history whose results are outside the value field is refused instead of read as nil', () => {
    expect(() => run(joined(String, 'result'))).toThrow('the reads also have the fields result');
  });

  test('a transaction needs no f', () => {
    const text = '{:process 0 :type :invoke :value [[:append 1 1]]}{:process 0 :type :ok :value [[:append 1 1]]}';
    expect(run(text + text.replaceAll(':append 1 1', ':r 1 [1]')).summary).toBe('list-append true');
  });

  test('operations with and without a key are not mixed', () => {
    const text =
      '{:process 0 :type :invoke :f :put :key 1 :value 1}{:process 1 :type :invoke :f :get}{:process 1 :type :ok :f :get}';
    expect(() => run(text)).toThrow('event 1 has no key, but event 0 has one');
  });
});

describe('Porcupine', () => {
  const [put, get] = [
    { Op: 'put', Key: 'x', Value: 'b' },
    { Op: 'get', Key: 'x' },
  ];
  const verdicts = (output: Plain) =>
    ['', 'b'].map((Value) => run(porcupine([put, output], [get, { Value }])).checkResult.verdict);

  test.each<readonly [Plain, boolean, boolean]>([
    [{}, false, true],
    [{ Err: 'OK' }, false, true],
    [{ Err: 'ErrVersion' }, true, false],
    ['ErrWrongLeader', true, false],
    [{ Status: 'failed' }, true, false],
    [{ Err: 'ErrMaybe' }, true, true],
    [{ Error: {} }, true, true],
    [{ Ok: false }, true, true],
  ])('after a put with the output %j, the old value fits: %s; the new one: %s', (output, old, next) => {
    expect(verdicts(output)).toEqual([old, next]);
  });

  test('a read of nothing is checked, and a read that failed is not', () => {
    const after = (output: Plain) =>
      run(porcupine([{ Op: 'write', Value: 1 }, {}], [{ Op: 'read' }, output], [{ Op: 'read' }, 1])).summary;
    expect(after({ Exists: false, Value: 0 })).toBe('cas-register-strict false');
    expect(after({ Err: 'ErrWrongLeader', Value: 0 })).toBe('cas-register-strict true');
    expect(after([7])).toBe('cas-register-strict false');
  });

  test.each<readonly [Plain, Plain, string]>([
    [{ Op: 'read' }, { Got: 7 }, 'the output of read has the fields Got'],
    [{ Op: 'write', Payload: 7 }, {}, 'the input of write has the fields Op, Payload'],
    [{ Op: 'cas', Old: 1, New: 2 }, { Applied: true }, 'the output of cas has the fields Applied'],
    [put, { Applied: false }, 'the output of put has the fields Applied'],
    [put, { Status: 'later' }, 'it is unclear whether put succeeded'],
  ])('%j with %j is refused', (input, output, message) => {
    expect(() => run(porcupine([input, output]))).toThrow(message);
  });

  test('130,000 operations are read', { tags: 'slow' }, () => {
    const all = Array.from(
      { length: 130_000 },
      (_, at) => `{"ClientId":0,"Input":{"Op":"r"},"Call":${2 * at},"Return":${2 * at + 1}}`,
    );
    expect(readHistory(`[${all.join()}]`).events).toHaveLength(260_000);
  });
});

test('the first digits of a process are not a line number', () => {
  const { events } = readHistory('10 :invoke :write 1\n20 :invoke :read nil\n');
  expect(events.map(({ process }) => process)).toEqual([10, 20]);
  expect(() => readHistory('1.0 :invoke :read nil\n')).toThrow('this is not a history');
});
