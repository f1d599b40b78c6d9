/** Tests `check`: verdicts, exit codes, external histories, saved runs and error messages. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import type { CheckDocument } from './check-report.ts';

const FILES: { [path: string]: string } = {
  'good.edn':
    '[{:process 0, :type :invoke, :f :write, :value 1}\n {:process 0, :type :ok, :f :write, :value 1}\n {:process 1, :type :invoke, :f :read}\n {:process 1, :type :ok, :f :read, :value 1}]',
  'bad.log':
    'INFO jepsen.util - 0\t:invoke\t:write\t1\nINFO jepsen.util - 0\t:ok\t:write\t1\nINFO jepsen.util - 1\t:invoke\t:read\tnil\nINFO jepsen.util - 1\t:ok\t:read\t2\n',
  'stale.jsonl':
    '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n{"process":1,"type":"invoke","f":"read"}\n{"process":1,"type":"ok","f":"read","value":0}\n',
  'kv.txt':
    '{:process 0, :type :invoke, :f :append, :key "k", :value "a"}\n{:process 0, :type :ok, :f :append, :key "k", :value "a"}\n{:process 1, :type :invoke, :f :get, :key "k", :value nil}\n{:process 1, :type :ok, :f :get, :key "k", :value "b"}',
  'append.edn': '{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil] [:append 1 2]]}',
  'skew.edn': `{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:append :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:append :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x [1]] [:r :y []]]}`,
  'odd.edn': '{:process 0, :type :invoke, :f :juggle}',
  'twice.edn': '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}',
  'broken.edn': '[{:process 0,\n :type :invoke, :f :read',
  'prose.txt': 'Dear diary',
  'empty.edn': '',
  'none.edn': '[]',
  'scenario.json': '{"consensusLab": 1, "protocol": "raft"}',
};

const call = (line: string, files: { [path: string]: string } = { ...FILES }) =>
  commandLine(line, { plugins: [gossipSource, ...plugins], files });

async function documentOf(line: string): Promise<CheckDocument & { readonly code: number }> {
  const { code, out, err } = await call(`check ${line} --json`);
  expect(err).toBe('');
  return { ...(JSON.parse(out) as CheckDocument), code };
}

test('an object can have an initial value', { tags: 'slow' }, async () => {
  const files = {
    'zero.jsonl':
      '{"process":0,"type":"invoke","f":"get","key":"x"}\n{"process":0,"type":"ok","f":"get","key":"x","value":0}\n',
  };
  expect((await call('check zero.jsonl', files)).code).toBe(1);
  expect((await call('check zero.jsonl --initial 0', files)).code).toBe(0);
  expect((await call('check zero.jsonl --initial [', files)).err).toBe(
    "consensus-lab check: --initial: line 1: this '[' is never closed",
  );
});

test('a good history exits with 0, and a bad one exits with 1 and names its first inconsistent operation', async () => {
  expect(await documentOf('good.edn')).toEqual({
    code: 0,
    verdict: true,
    firstBad: null,
    operations: 2,
    milliseconds: expect.any(Number),
    format: 'edn',
    model: 'cas-register',
    consistency: 'linearizable',
    modelReason: 'the operations are write and read',
    assumptions: ['the initial value is nil'],
    unchecked: 0,
    uncheckedReasons: [],
    suggestions: [],
  });
  expect(await documentOf('bad.log')).toMatchObject({
    code: 1,
    verdict: false,
    firstBad: { index: 3, op: 'p1 read 2 ok' },
    operations: 2,
    format: 'jepsen-text',
  });
  expect(await documentOf('kv.txt')).toMatchObject({
    code: 1,
    verdict: false,
    firstBad: { index: 3, op: 'p1 get "k" "b" ok' },
    format: 'kv',
    model: 'key-value',
  });
  expect(await documentOf('none.edn')).toMatchObject({ code: 4, verdict: 'unknown', operations: 0 });
});

test('an exhausted budget gives the verdict unknown and exit code 4', async () => {
  const racing = Array.from(
    { length: 40 },
    (_, process) => `{:process ${process}, :type :invoke, :f :write, :value ${process}}\n`,
  );
  const files = {
    'racing.edn': [
      ...racing,
      ...racing.map((line) => line.replace('invoke', 'ok')),
      '{:process 0 :type :invoke :f :read}{:process 0 :type :ok :f :read :value 99}',
    ].join(''),
  };
  const { code, out } = await call('check racing.edn --budget 100 --json', files);
  expect([code, JSON.parse(out)]).toMatchObject([4, { verdict: 'unknown', firstBad: null }]);
  expect((await call('check racing.edn --budget 100', files)).out).toMatch(
    /^racing\.edn: unknown whether it is linearizable: the search budget ran out\n/,
  );
});

test('a history that is not linearizable can satisfy a weaker model', async () => {
  expect(await documentOf('stale.jsonl --model cas-register')).toMatchObject({
    code: 1,
    verdict: false,
    format: 'jsonl',
  });
  for (const consistency of ['sequential', 'per-key-sequential', 'pram', 'causal']) {
    const files = { 'stale.jsonl': FILES['stale.jsonl']!.replace('"value":0', '"value":null') };
    const { code, out } = await call(`check stale.jsonl --model register --consistency ${consistency} --json`, files);
    expect([code, JSON.parse(out)]).toMatchObject([0, { verdict: true, firstBad: null, consistency, operations: 2 }]);
  }
});

test('a transaction history lists its anomalies and the models that they rule out', async () => {
  expect(await documentOf('skew.edn')).toMatchObject({
    code: 1,
    verdict: false,
    firstBad: null,
    operations: 2,
    model: 'list-append',
    consistency: 'strict-serializable',
    anomalies: [
      {
        name: 'G-single-item',
        count: 1,
        examples: [
          {
            transactions: [
              { name: 'T1', call: 1, return: 3, line: 2, text: 'x = [1], y = []' },
              { name: 'T2', call: 0, return: 2, line: 1, text: 'x ← 1, y ← 1' },
            ],
            reasons: ["T1 read y without T2's append of 1", "T1 read T2's append of 1 to x"],
          },
        ],
      },
    ],
    not: ['consistent-view', 'repeatable-read'],
  });
  expect(await documentOf('skew.edn --consistency Read-Committed')).toMatchObject({ code: 0, verdict: true });
  const { code, out } = await call('check skew.edn append.edn --consistency snapshot-isolation');
  expect(code).toBe(1);
  expect(out.replace(/[\d.]+ ms/g, '… ms')).toBe(`skew.edn: NOT consistent with snapshot-isolation
  edn, checked as list-append: 2 operations in … ms
  G-single-item:
    T1 read y without T2's append of 1
    T1 read T2's append of 1 to x
    T1 is event 1 (line 2): x = [1], y = []
    T2 is event 0 (line 1): x ← 1, y ← 1
  not consistent-view, not repeatable-read, nor any stronger model
  model: list-append, because the transactions append to lists and read them
  assumed: every list starts empty
  not checked: 0 of 2 operations
append.edn: unknown whether it is consistent with snapshot-isolation: no transaction read or overwrote a value that another one wrote
  edn, checked as list-append: 1 operation in … ms
  model: list-append, because the transactions append to lists and read them
  assumed: every list starts empty
  not checked: 1 of 1 operation
    1 operation has no result, and may or may not have taken effect
`);
});

test('each file gets its own verdict, and the worst one sets the exit code', async () => {
  const { code, out } = await call('check good.edn bad.log --json');
  expect([code, JSON.parse(out)]).toMatchObject([
    1,
    {
      histories: [
        { file: 'good.edn', verdict: true },
        { file: 'bad.log', verdict: false },
      ],
    },
  ]);
  expect((await call('check good.edn none.edn')).code).toBe(4);
});

test('check prints a short text report without --json, and reads - from stdin', async () => {
  const { code, out } = await call('check - good.edn', { ...FILES, '-': FILES['bad.log']! });
  expect(code).toBe(1);
  expect(out).toMatch(
    /^-: NOT linearizable\n {2}jepsen-text, checked as cas-register: 2 operations in [\d.]+ ms\n {2}first inconsistent operation, event 3: p1 read 2 ok\n {2}possible states before it: 1\n {2}model: cas-register, because the operations are write and read\n {2}assumed: the initial value is nil\n {2}not checked: 0 of 2 operations\ngood\.edn: linearizable\n {2}edn, /,
  );
});

test('long values are truncated in the report', async () => {
  const history = FILES['stale.jsonl']!.replace('"value":0', `"value":"${'x'.repeat(10_000)}"`);
  const { code, out } = await call('check long.jsonl', { 'long.jsonl': history });
  expect([code, Math.max(...out.split('\n').map(({ length }) => length)) < 300]).toEqual([1, true]);
  expect(out).toMatch(/x… \(10,?\d+ characters\)\n/);
});

test('the report names the key of the wrong operation, and every key that fails', async () => {
  const read = (key: number): string => `0 :invoke :read [${key} nil]\n0 :ok :read [${key} 0]\n`;
  const { out } = await call('check keys.txt', { 'keys.txt': read(1) + read(2) });
  expect(out).toContain('first inconsistent operation, event 1, key 1: p0 read 1 0 ok\n');
  expect(out).toContain('keys that fail (2 of 2): 1, 2\n');
});

test('the time limit is named when it ends the search', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 61_000));
  onTestFinished(() => clock.mockRestore());
  expect(await call('check bad.log')).toMatchObject({
    code: 4,
    out: expect.stringContaining('the time limit of 60 s was reached'),
  });
});

test('a saved run and its exports get the same verdict on its plugin’s guarantee', { tags: 'slow' }, async () => {
  const plan =
    '400ms request c1 put x 1\n600ms request c2 get x\n700ms crash leader\n1s request c1 append x 2\n3s request c2 get x\n';
  const files: { [path: string]: string } = { 'p.txt': plan };
  const ran = await call('run raft --servers 3 --clients 2 --until 5s --plan p.txt --save run.json --json', files);
  const { link } = JSON.parse(ran.out) as { readonly link: string };
  const whole = {
    verdict: true,
    firstBad: null,
    operations: 4,
    milliseconds: expect.any(Number),
    format: 'run',
    model: 'spec',
    modelReason: 'it is the specification of the run’s protocol',
    assumptions: [],
    unchecked: 0,
    uncheckedReasons: [],
    suggestions: [],
    consistency: 'linearizable',
  };
  for (const word of [link, 'run.json', '-']) {
    const { code, out } = await call(`check ${word} --json`, { ...files, '-': files['run.json']! });
    expect([code, JSON.parse(out)]).toEqual([0, whole]);
  }
  for (const format of ['edn', 'json']) {
    const history = (await call(`trace ${link} --format ${format}`)).out;
    const { out } = await call('check exported --json', { exported: history });
    expect(JSON.parse(out)).toMatchObject({ verdict: true, operations: 4, format, model: 'key-value' });
    const wrong = await call('check exported --json', { exported: history.replaceAll('"12"', '"3"') });
    expect([wrong.code, JSON.parse(wrong.out)]).toMatchObject([
      1,
      { verdict: false, firstBad: { op: expect.stringMatching(/^p1 get "x" "3" ok$/) } },
    ]);
  }
  expect(JSON.parse((await call(`check ${link} --model key-value --json`)).out)).toMatchObject({
    verdict: true,
    model: 'key-value',
    format: 'run',
  });
});

test('a stale read in a run is reported at the same event as in the exported history', { tags: 'slow' }, async () => {
  const { out } = await call('run --scenario stale-read raft --json');
  const { link } = JSON.parse(out) as { readonly link: string };
  const { code, out: checked } = await call(`check ${link} --json`);
  const { firstBad } = JSON.parse(checked) as CheckDocument;
  expect([code, firstBad]).toEqual([
    1,
    { index: expect.any(Number), op: expect.stringMatching(/^c\d+ get \w+ local ok /) },
  ]);
  const history = JSON.parse((await call(`trace ${link} --format json`)).out) as readonly {
    readonly f: string;
    readonly type: string;
    readonly index: number;
  }[];
  expect(history[firstBad!.index]).toMatchObject({ index: firstBad!.index, type: 'ok', f: 'read' });
  expect((await call(`check ${link}`)).out).toMatch(
    /^the link: NOT linearizable\n {2}run, checked as spec: [\s\S]*\n {2}first inconsistent operation, event \d+: c/,
  );
});

describe.skipIf(!existsSync('../shared/histories'))('published histories (skipped without ../shared)', () => {
  const rows = existsSync('../shared/histories')
    ? readFileSync('../shared/histories/verdicts.tsv', 'utf8')
        .trimEnd()
        .split('\n')
        .map((row) => row.split('\t'))
    : [];

  test.each([
    'porcupine/kv/c10-bad.txt',
    'porcupine/etcd-jepsen/etcd_000.log',
    'knossos/data/mutex/bad/etcd.edn',
    'knossos/data/multi-register/good/multi-register.edn',
    'knossos/data/cas-register/bad/cas-failure.edn',
    'elle-cli/knossos/mutex/bad/etcd.json',
  ])('%s', async (path) => {
    const [, , , , , verdict, , , , index, , invocations] = rows.find(([file]) => file === path)!;
    const { out } = await call('check history --json', {
      history: readFileSync(`../shared/histories/${path}`, 'utf8'),
    });
    const found = JSON.parse(out) as CheckDocument;
    expect(String(found.verdict)).toBe(verdict);
    if (index) expect(found.firstBad?.index).toBe(Number(index));
    if (invocations) expect(found.operations).toBe(Number(invocations));
  });
});

test.each([
  ['', 'consensus-lab check: a history (a file, a link, or - for stdin) is missing'],
  ['none.txt', 'consensus-lab check: none.txt: no such file'],
  [
    'good.edn --model toaster',
    "consensus-lab check: there is no model 'toaster'; use one of: register, cas-register, cas-register-strict, key-value, mutex, multi-register, set, fifo-queue, unordered-queue, transactional-store, consensus, get-and-append, counter, bank, bank-with-overdrafts, typed-store, versioned-key-value, versioned-register, knossos-register, knossos-multi-register, list-append, rw-register",
  ],
  [
    'good.edn --format xml',
    "consensus-lab check: there is no format 'xml'; use one of: jepsen-text, edn, json, kv, jsonl, porcupine",
  ],
  [
    'good.edn --consistency eventual',
    /^consensus-lab check: there is no consistency 'eventual'; use one of: linearizable, .*, per-key-sequential, read-uncommitted, .*, strict-serializable, read-bounds, constant-total, convergent$/,
  ],
  ['good.edn --budget all', "consensus-lab check: --budget: 'all' is not a whole number of at least 0"],
  ['good.edn --model', 'consensus-lab check: --model needs a value'],
  [
    'odd.edn',
    'consensus-lab check: odd.edn: no model has all operations of this history (juggle); the models are: register, cas-register, cas-register-strict, key-value, mutex, multi-register, set, fifo-queue, unordered-queue, transactional-store, consensus, get-and-append, counter, bank, bank-with-overdrafts, typed-store, versioned-key-value, versioned-register, knossos-register, knossos-multi-register, list-append, rw-register',
  ],
  [
    'append.edn --consistency sequential',
    /^consensus-lab check: append\.edn: the model list-append cannot be checked for 'sequential'; use one of: read-uncommitted, /,
  ],
  [
    'good.edn --consistency serializable',
    "consensus-lab check: good.edn: the model cas-register cannot be checked for 'serializable'; use one of: linearizable, sequential, causal, pram, per-key-sequential",
  ],
  [
    'good.edn --model list-append',
    /^consensus-lab check: good\.edn: event 1: the value is not a transaction; for list-append it is a list such as /,
  ],
  [
    'append.edn --model multi-register',
    'consensus-lab check: append.edn: the model multi-register has the operations txn, txn r, txn w, txn read, txn write, but not txn append',
  ],
  [
    'good.edn --model mutex',
    'consensus-lab check: good.edn: the model mutex has the operations acquire, release, but not write, read',
  ],
  ['good.edn broken.edn', "consensus-lab check: broken.edn: line 1: this '{' is never closed"],
  [
    'prose.txt',
    'consensus-lab check: prose.txt: this is not a history in one of the known formats: jepsen-text, edn, json, kv, jsonl, porcupine',
  ],
  [
    'empty.edn',
    'consensus-lab check: empty.edn: the history is empty; it needs one event per line, or a list of events',
  ],
  ['twice.edn', /^consensus-lab check: twice\.edn: .*1/],
  [
    'scenario.json',
    'consensus-lab check: scenario.json: this is a scenario, not a run; use consensus-lab run --scenario',
  ],
  ['#s=1.abc', 'consensus-lab check: the link: it cannot be read: characters are missing or changed'],
])('bad input: %s', async (line, answer) => {
  const { code, out, err } = await call(`check ${line}`);
  expect([code, out]).toEqual([2, '']);
  if (typeof answer === 'string') expect(err).toBe(answer);
  else expect(err).toMatch(answer);
  expect(err).not.toContain('\n');
});

test('a run of an eventually consistent store can be checked only with --model', { tags: 'slow' }, async () => {
  const { link } = JSON.parse((await call('run --scenario clock-skew ring --json')).out) as { readonly link: string };
  expect(await call(`check ${link}`)).toMatchObject({
    code: 2,
    err: expect.stringMatching(
      /^consensus-lab check: the guarantee of ring is too weak to check from a history; .*--model/,
    ),
  });
  expect((await call(`check ${link} --model key-value`)).out).toMatch(/^the link: NOT linearizable/);
});

test('a run without a client guarantee cannot be checked', { tags: 'slow' }, async () => {
  const { out } = await call('run gossip --until 50ms --json');
  const { link } = JSON.parse(out) as { readonly link: string };
  expect(await call(`check ${link}`)).toMatchObject({
    code: 2,
    err: 'consensus-lab check: gossip gives clients no guarantee that can be checked',
  });
});
