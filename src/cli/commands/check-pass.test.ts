/** `check` exits with 0, and `judge` returns `ok`, only for a history that passes. */
import { describe, expect, test } from 'vitest';
import { judge } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { serial } from '#testing/histories/histories.ts';

const check = (text: string, flags = '') =>
  commandLine(`check history ${flags}`, { plugins, files: { history: text } });

async function documentOf(text: string, flags = ''): Promise<object> {
  const { code, out } = await check(text, `${flags} --json`);
  return { code, ...(JSON.parse(out) as object) };
}

const operation = (f: string, value: unknown, type = 'ok') =>
  ['invoke', type].map((one) => JSON.stringify({ process: 0, type: one, f, value }));
const [WRITE, READ] = [operation('write', 5), operation('read', null)];
const LOST_WRITE = serial('write 5', 'read nil');
const LOST_TRANSACTION = serial('txn [[:write :x 5]]', 'txn [[:read :x nil]]');

describe('a read of nil after an acknowledged write', () => {
  const asEdn = (line: string): string =>
    line
      .replaceAll(/"(\w+)":/g, ':$1 ')
      .replaceAll(/"(\w+)"/g, ':$1')
      .replace('null', 'nil');

  test.each([
    ['jepsen-text', LOST_WRITE],
    ['edn', [...WRITE, ...READ].map(asEdn).join('\n')],
    ['jsonl', [...WRITE, ...READ].join('\n')],
    ['json', `[${[...WRITE, ...READ].join()}]`],
  ])('is a violation in %s, with or without a model', async (format, text) => {
    for (const model of [undefined, 'register', 'cas-register', 'cas-register-strict']) {
      const found = await documentOf(text, model === undefined ? '' : `--model ${model}`);
      expect(found).toMatchObject({ code: 1, verdict: false, format, firstBad: { index: 3 }, unchecked: 0 });
      expect(judge(text, { model })).toMatchObject({ ok: false, reason: 'violation' });
    }
  });

  test.each([
    ['one of several keys', serial('write [1 5]', 'read [2 nil]', 'read [1 nil]'), ''],
    ['a transaction', LOST_TRANSACTION, ''],
    ['a transaction whose model is named', LOST_TRANSACTION, '--model multi-register'],
    ['a transaction after a write of 0', serial('txn [[:write :x 0]]', 'txn [[:read :x nil]]'), ''],
    ['a register that starts with 0', serial('read nil', 'write 1'), '--initial 0'],
    ['a transaction on a register that starts with 0', serial('txn [[:read :x nil]]'), '--initial {"x":0}'],
  ])('is a violation in %s', async (_, text, flags) => {
    expect(await documentOf(text, flags)).toMatchObject({ code: 1, verdict: false });
  });

  test.each([
    ['knossos-register', 'cas-register', LOST_WRITE],
    ['knossos-multi-register', 'multi-register', LOST_TRANSACTION + serial('txn [[:read :x nil]] -> [[:read :x 5]]')],
  ])('leaves the verdict of %s unknown, and names %s', async (model, stricter, text) => {
    expect(await documentOf(text, `--model ${model}`)).toMatchObject({
      code: 4,
      verdict: 'unknown',
      undecided: 'nil-reads',
      suggestions: [{ option: 'model', value: stricter }],
    });
    expect(judge(text, { model })).toMatchObject({ ok: false, reason: 'nil-reads', complete: false });
  });
});

test.each([
  ['a read before the first write', serial('read nil', 'write 5')],
  ['a read after a failed write', serial('fail write 5', 'read nil')],
  ['a read that timed out', serial('write 5', 'info read nil', 'read nil -> 5')],
  ['a failed cas that expected the current value', serial('write 5', 'fail cas [5 6]', 'read nil -> 5')],
  ['a transaction that reads nil before the first write', serial('txn [[:read :x nil]]', 'txn [[:write :x 5]]')],
  ['a transaction that reads 0 before the first write', serial('txn [[:read :x nil]] -> [[:read :x 0]]')],
])('%s passes', async (_, text) => {
  expect(await documentOf(text)).toMatchObject({ code: 0, verdict: true });
});

test('the register of Knossos decides a history whose verdict does not depend on its reads of nil', async () => {
  const flags = '--model knossos-register';
  expect(await documentOf(serial('read nil', 'write 1'), flags)).toMatchObject({ code: 0, verdict: true });
  expect(await documentOf(serial('write 1', 'read nil', 'read nil -> 2'), flags)).toMatchObject({
    code: 1,
    firstBad: { index: 5 },
  });
});

test.each([
  ['no read succeeded', serial('add 1', 'fail read nil')],
  ['no operation has a result', serial('info write 1', 'fail read nil')],
  ['the history has no client requests', '[]'],
])('the verdict is unknown if %s', async (why, text) => {
  const { code, out } = await check(text);
  expect([code, out]).toEqual([
    4,
    expect.stringMatching(`^history: unknown whether .*: nothing to check, because ${why}`),
  ]);
  expect(await documentOf(text)).toMatchObject({
    verdict: 'unknown',
    undecided: 'nothing-to-judge',
  });
  expect(judge(text)).toMatchObject({ ok: false, reason: 'nothing-to-judge' });
});

describe('a saved run', () => {
  async function save(plan: string): Promise<string> {
    const files: { [path: string]: string } = { plan };
    await commandLine('run raft --servers 3 --until 1s --plan plan --save run.json', { plugins, files });
    return files['run.json']!;
  }

  test('without requests has no verdict', { tags: 'slow' }, async () => {
    expect(await documentOf(await save('500ms crash n1'))).toMatchObject({ code: 4, undecided: 'nothing-to-judge' });
  });

  test('may read the values on its starting disks', { tags: 'slow' }, async () => {
    const disk = { store: { x: '7' } };
    const [servers, disks] = [['n1', 'n2', 'n3'], { n1: disk, n2: disk, n3: disk }];
    const files: { [path: string]: string } = {
      'start.json': JSON.stringify({
        consensusLab: 12,
        protocol: 'ring',
        servers,
        disks,
        plan: ['100ms request c1 get x'],
      }),
    };
    await commandLine('run start.json --until 1s --save run.json', { plugins, files });
    const exported = await commandLine('trace run.json --format edn', { plugins, files });
    expect(exported.err).not.toContain('data on disk');
    expect(await documentOf(exported.out)).toMatchObject({ code: 0, operations: 2 });
    expect(await documentOf(files['run.json']!, '--model key-value')).toMatchObject({ code: 0, operations: 2 });
  });

  test('that replays differently has no verdict', { tags: 'slow' }, async () => {
    const saved = await save('500ms write x = 1\n700ms read x');
    expect(await documentOf(saved)).toMatchObject({ code: 0 });
    expect(await documentOf(saved.replace(/"checksum": "\w+"/, '"checksum": "00000000"'))).toMatchObject({
      code: 4,
      undecided: 'differs',
    });
  });
});

describe('a transaction whose result has other steps than its request', () => {
  const APPEND = 'txn [[:append :x 1]]';
  const WRITE_X = 'txn [[:w :x 1]]';

  test.each([
    ['an append for a read', APPEND, 'txn [[:r :x nil]] -> [[:append :x [1]]]'],
    ['no read', APPEND, 'txn [[:r :x nil] [:append :y 1]] -> [[:append :y 1]]'],
    ['no append', APPEND, 'txn [[:r :x nil] [:append :x 2]] -> [[:r :x [1]]]'],
    ['an extra step', APPEND, 'txn [[:r :x nil]] -> [[:r :x [1]] [:append :x 2]]'],
    ['another key', APPEND, 'txn [[:r :x nil]] -> [[:r :y []]]'],
    ['another element', APPEND, 'txn [[:r :x nil] [:append :x 2]] -> [[:r :x [1]] [:append :x 3]]'],
    ['another value', WRITE_X, 'txn [[:r :x nil] [:w :x 2]] -> [[:r :x 1] [:w :x 3]]'],
    ['another order', WRITE_X, 'txn [[:w :x 2] [:r :x nil]] -> [[:r :x 1] [:w :x 2]]'],
  ])('is refused: %s', async (_, ...operations) => {
    const { code, err } = await check(serial(...operations));
    expect([code, err]).toEqual([
      2,
      expect.stringMatching(/event 3: the result has .*, but its invocation \(event 2\) has/),
    ]);
    expect(() => judge(serial(...operations))).toThrow('event 3');
  });

  test('is read if the invocation leaves the steps or a written value open', async () => {
    for (const asked of ['nil', '[[:r :x nil] [:append :x nil]]']) {
      const text = serial(APPEND, `txn ${asked} -> [[:r :x [1]] [:append :x 2]]`);
      expect(await documentOf(text, '--model list-append')).toMatchObject({ code: 0 });
    }
  });
});
