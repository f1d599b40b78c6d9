/** Reads every published history completely, and checks that each kind of bad input gets a one-line error. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { TextError } from '#model/sentence.ts';
import type { HistoryEvent } from './event.ts';
import { historyFormat, HISTORY_FORMATS, isHistory, readHistory, readingHistory, type HistoryFormat } from './read.ts';

const SHARED = '../shared/histories';
const text = (path: string): string => readFileSync(`${SHARED}/${path}`, 'utf8');
const calls = (events: readonly HistoryEvent[]): number => events.filter(({ type }) => type === 'invoke').length;

describe.skipIf(!existsSync(SHARED))('published histories (skipped without ../shared)', () => {
  const FORMATS: { readonly [named: string]: HistoryFormat } = {
    'jepsen-text': 'jepsen-text',
    'edn-lines (regex)': 'kv',
    edn: 'edn',
    json: 'json',
  };

  test('each is recognised and read up to its last invocation', { tags: 'slow' }, () => {
    const [, ...rows] = text('verdicts.tsv')
      .trimEnd()
      .split('\n')
      .map((row) => row.split('\t'));
    expect(rows.length).toBeGreaterThan(180);
    for (const row of rows) {
      const [path = '', formatName = '', invocations] = [row[0], row[2], row[11]];
      const history = readHistory(text(path));
      expect([path, history.format, isHistory(text(path))]).toEqual([path, FORMATS[formatName], true]);
      if (invocations) expect([path, calls(history.events)]).toEqual([path, Number(invocations)]);
      expect(history.events.every(({ index }, at) => at === 0 || history.events[at - 1]!.index < index)).toBe(true);
    }
  });

  test('the etcd logs equal their EDN versions, and a timeout takes its value from the invocation', () => {
    const twins = readdirSync(`${SHARED}/porcupine/etcd-jepsen-edn`);
    expect(twins).toHaveLength(50);
    for (const twin of twins) {
      expect(readHistory(text(`porcupine/etcd-jepsen/${twin.replace('.edn', '.log')}`)).events).toEqual(
        readHistory(text(`porcupine/etcd-jepsen-edn/${twin}`)).events,
      );
    }
  });

  test('the JSON and EDN files of elle-cli are equal', () => {
    const { events } = readHistory(text('elle-cli/knossos/mutex/bad/etcd.json'));
    expect(events).toEqual(readHistory(text('elle-cli/knossos/mutex/bad/etcd.edn')).events);
    expect(events[1]).toEqual({
      index: 1,
      process: 1,
      type: 'fail',
      f: 'release',
      value: null,
      time: 342667129,
      error: 'not-held',
    });
  });

  test('sets, strings and the nemesis of a Knossos file', () => {
    const { events } = readHistory(text('knossos/data/cas-register/bad/cas-failure.edn'));
    expect(events.at(-1)).toEqual({
      index: events.length - 1,
      process: 'nemesis',
      type: 'info',
      f: 'stop',
      value: 'fully connected',
    });
    expect(readHistory(text('knossos/data/multi-register/good/multi-register.edn')).events[1]).toEqual({
      index: 1,
      process: 2,
      type: 'invoke',
      f: 'txn',
      value: [
        ['read', 'x', null],
        ['read', 'y', null],
      ],
      time: 7686334122,
    });
  });

  test('traces are not recognised as histories', () => {
    for (const path of ['traces/tlc/tp.json', 'traces/shiviz/facebook.log'])
      expect([path, isHistory(text(path))]).toEqual([path, false]);
    expect(isHistory('{"consensusLab": 1, "protocol": "raft"}')).toBe(false);
    expect(isHistory('{"#meta": {"format": "ITF"}, "vars": ["x"], "states": []}')).toBe(false);
    expect(isHistory('{"level":"info","tag":"trace","event":{"name":"InitState","nid":"1"}}')).toBe(false);
  });
});

const READ = { index: 0, process: 3, type: 'invoke', f: 'read', value: null };
const OK = { index: 1, process: 3, type: 'ok', f: 'read', value: 4 };

test.each<[string, string, HistoryFormat]>([
  [
    'a log of etcd, with tabs or spaces, among chatter',
    'INFO  jepsen.core - Setting up\nINFO  jepsen.util - 3\t:invoke\t:read\tnil\n\nINFO  jepsen.util - 3    :ok  :read  4\nINFO  jepsen.util - 7 pings\n',
    'jepsen-text',
  ],
  [
    'a log of a newer Jepsen',
    '2024-01-02 03:04:05,006{GMT}\tINFO\t[jepsen worker 3] jepsen.util: 3\t:invoke\t:read\tnil\n2024-01-02 03:04:05,007{GMT}\tINFO\t[jepsen worker 3] jepsen.util: 3\t:ok\t:read\t4',
    'jepsen-text',
  ],
  ['history.txt', '3\t:invoke\t:read\tnil\n3\t:ok\t:read\t4\n', 'jepsen-text'],
  [
    'line ends of Windows, and a mark before the beginning',
    '\ufeff3\t:invoke\t:read\tnil\r\n3\t:ok\t:read\t4\r\n',
    'jepsen-text',
  ],
  [
    'a vector of maps',
    '; two\n[{:process 3, :type :invoke, :f :read, :value nil}\n {:process 3 :type :ok\n  :f :read :value 4 ; read\n }]',
    'edn',
  ],
  [
    'a list of maps',
    '\ufeff({:process 3, :type :invoke, :f :read}\r\n{:value 4N, :f :read, :type :ok, :process 3})',
    'edn',
  ],
  [
    'maps one after another, tagged, with a discarded one',
    '#jepsen.history.Op{:index 12, :process 3, :type :invoke, :f :read, :value #_ {:x 1} nil}\n#_{:never "read"}\n^:meta #jepsen.history.Op {:process 3, :type :ok, :f :read, :value #int 4}',
    'edn',
  ],
  [
    'an array of objects',
    '[{"process":3,"type":"invoke","f":"read","value":null},\n {"process":3,"type":"ok","f":"read","value":4}]',
    'json',
  ],
  [
    'an object a line',
    '{"index":0,"process":3,"type":"invoke","f":"read","value":null}\n{"process":3,"type":"ok","f":"read","value":4}\n',
    'jsonl',
  ],
])('%s', (_, written, format) => {
  const { lines, ...history } = readHistory(written);
  expect(history).toEqual({ format, events: [READ, OK] });
  expect(lines).toHaveLength(2);
  expect(isHistory(written)).toBe(true);
});

test('the log of a key-value store', () => {
  expect(
    readHistory(
      '{:process 0, :type :invoke, :f :append, :key "7", :value "x 0 1 y"}\n{:process 0, :type :ok, :f :append, :key "7", :value "x 0 1 y"}',
    ),
  ).toEqual({
    format: 'kv',
    lines: [1, 2],
    events: [
      { index: 0, process: 0, type: 'invoke', f: 'append', key: '7', value: 'x 0 1 y' },
      { index: 1, process: 0, type: 'ok', f: 'append', key: '7', value: 'x 0 1 y' },
    ],
  });
});

test('an error can replace or follow the value, and nemesis values are free-form', () => {
  const log =
    '0\t:invoke\t:cas\t[1 2]\n:nemesis\t:info\t:start\t"Cut off {:n1 #{:n2}}"\n0\t:info\t:cas\t:timed-out\n1\t:invoke\t:write\t5\n1\t:fail\t:write\t5\t[:refused nil]\n:nemesis\t:info\t:stop\tall is well';
  expect(readHistory(log).events.map(({ index, process, ...rest }) => rest)).toEqual([
    { type: 'invoke', f: 'cas', value: [1, 2] },
    { type: 'info', f: 'start', value: 'Cut off {:n1 #{:n2}}' },
    { type: 'info', f: 'cas', value: [1, 2], error: 'timed-out' },
    { type: 'invoke', f: 'write', value: 5 },
    { type: 'fail', f: 'write', value: 5, error: ['refused', null] },
    { type: 'info', f: 'stop', value: 'all is well' },
  ]);
});

test('values of every kind become plain data', () => {
  const read = (value: string) => readHistory(`{:process 0, :type :invoke, :f :x, :value ${value}}`).events[0]!.value;
  expect(read('[true false nil -3 +4 1.5e3 2M 7N]')).toEqual([true, false, null, -3, 4, 1500, 2, 7]);
  expect(read('[9007199254740993 1/3 ##Inf]')).toEqual(['9007199254740993', '1/3', 'Inf']);
  expect(read('#{:a "b" c \\d \\newline \\u0041}')).toEqual([':a', 'A', '\n', 'b', 'c', 'd']);
  expect(read('{1 (2 3), :k/q {"z" []}, [1] 2}')).toEqual({ 1: [2, 3], 'k/q': { z: [] }, '[1]': 2 });
  expect(read('[#inst "2020-01-01" #uuid "f8"]')).toEqual(['2020-01-01', 'f8']);
  expect(read(String.raw`"tab\t \"quoted\" \u00e9 \\"`)).toBe('tab\t "quoted" é \\');
  expect(read('{:__proto__ {:x 1}}')).toEqual(Object.fromEntries([['__proto__', { x: 1 }]]));
  expect(read(`"${'long '.repeat(200_000)}"`)).toHaveLength(1_000_000);
});

test('events without a process belong to a single one, as in Elle’s examples', () => {
  expect(
    readHistory('{:index 0 :type :invoke :value [[:r 5 nil]]}\n{:index 1 :type :ok :value [[:r 5 [1]]]}').events,
  ).toEqual([
    { index: 0, process: 0, type: 'invoke', f: 'txn', value: [['r', 5, null]] },
    { index: 1, process: 0, type: 'ok', f: 'txn', value: [['r', 5, [1]]] },
  ]);
});

test('pairs of jepsen.independent become keys, where a read shows that they are pairs', () => {
  const pairs =
    '0\t:invoke\t:write\t[7 1]\n:nemesis\t:info\t:start\tnil\n0\t:ok\t:write\t[7 1]\n1\t:invoke\t:read\t[7 nil]\n1\t:ok\t:read\t[7 1]\n0\t:invoke\t:cas\t[8 [1 2]]\n0\t:info\t:cas\t:timed-out\n';
  expect(readHistory(pairs).events.map(({ f, key, value }) => [f, key, value])).toEqual([
    ['write', 7, 1],
    ['start', undefined, null],
    ['write', 7, 1],
    ['read', 7, null],
    ['read', 7, 1],
    ['cas', 8, [1, 2]],
    ['cas', 8, [1, 2]],
  ]);
  // Without a read or a cas that shows the keys, pairs are ordinary values.
  const withoutCas = pairs.slice(0, pairs.indexOf('0\t:invoke\t:cas'));
  for (const text of [
    withoutCas.replace('[7 nil]', 'nil'),
    withoutCas.replace('[7 nil]', '[7 3]'),
    withoutCas.replaceAll(':read', ':write'),
  ]) {
    expect(readHistory(text).events.every(({ key }) => key === undefined)).toBe(true);
  }
});

test('a completion can be followed by a free-form error', () => {
  const log = '0\t:invoke\t:write\t3\n0\t:info\t:write\t3\t';
  const errorOf = (text: string) => readHistory(log + text).events[1]!.error;
  expect(errorOf('indeterminate: Connection refused')).toBe('indeterminate: Connection refused');
  expect(errorOf("[:timeout can't connect; retry]")).toBe("[:timeout can't connect; retry]");
  expect(errorOf('[:timeout 5]')).toEqual(['timeout', 5]);
});

describe('the events’ own indices', () => {
  const event = (index: number, type: string, f: string, value: string, process = 0): string =>
    `{:index ${index} :process ${process} :type :${type} :f :${f} :value ${value}}`;
  const [asked, wrote, read, saw] = [
    event(100, 'invoke', 'write', '1'),
    event(101, 'ok', 'write', '1'),
    event(102, 'invoke', 'read', 'nil'),
    event(103, 'ok', 'read', '1'),
  ];

  test('are kept', () => {
    expect(readHistory([asked, wrote, read, saw].join('\n')).events.map(({ index }) => index)).toEqual([
      100, 101, 102, 103,
    ]);
  });

  test('determine the order, and sorting is reported', () => {
    const { events, notes } = readHistory([read, saw, wrote, asked].join('\n'));
    expect(events.map(({ index }) => index)).toEqual([100, 101, 102, 103]);
    expect(notes![0]!.en).toContain('sorted by their index');
    expect(readHistory([asked, wrote].join('\n')).notes).toBeUndefined();
  });

  test('are ignored if they repeat, as in joined files', () => {
    const twice = [asked, wrote, asked.replace('process 0', 'process 1')].join('\n');
    expect(readHistory(twice).events.map(({ index }) => index)).toEqual([0, 1, 2]);
  });
});

test('values under another field name are not taken for reads of nil', () => {
  const renamed = JSON.stringify([
    { process: 0, type: 'invoke', f: 'write', val: 1 },
    { process: 0, type: 'ok', f: 'write', val: 1 },
  ]);
  expect(() => readHistory(renamed)).toThrow(
    "no event has a field 'value', so there is nothing to check; the fields are process, type, f, val",
  );
  expect(readHistory('{:process 0 :type :invoke :f :acquire}{:process 0 :type :ok :f :acquire}').events).toHaveLength(
    2,
  );
});

test('EDN types stay distinct as in Clojure: a keyword is not a string, and 1.0 is not 1', () => {
  const values = (text: string) => readHistory(text).events.map(({ value }) => value);
  const event = (type: string, value: string) => `{:process 0 :type :${type} :f :write :value ${value}}`;
  expect(values([':a', '"a"', '1.0', '1', '1.5', '[:a 1.0]'].map((value) => event('invoke', value)).join())).toEqual([
    ':a',
    'a',
    '1.0',
    1,
    1.5,
    [':a', '1.0'],
  ]);
  expect(
    values('{:process 0 :type :ok :f :txn :value [[:r :x :a]]}{:process :nemesis :type :info :f :kill :value :all}'),
  ).toEqual([[['r', 'x', ':a']], 'all']);
  expect(values('0 :invoke :write :a')).toEqual([':a']);
});

test('an empty list is an empty history', () => {
  expect(readHistory('[]').events).toEqual([]);
  expect(readHistory(' ( ) ').events).toEqual([]);
});

const GOOD = '{:process 0, :type :invoke, :f :read, :value nil}';

test.each<[string, string]>([
  ['', 'the history is empty; it needs one event per line, or a list of events'],
  ['\ufeff \r\n', 'the history is empty; it needs one event per line, or a list of events'],
  [
    '; only a comment\n',
    'this is not a history in one of the known formats: jepsen-text, edn, json, kv, jsonl, porcupine',
  ],
  [
    'Dear diary,\ntoday nothing happened',
    'this is not a history in one of the known formats: jepsen-text, edn, json, kv, jsonl, porcupine',
  ],
  [`[${GOOD}\n 17]`, 'line 2: an event is a map, such as {:process 0, :type :invoke, :f :read, :value nil}'],
  [
    `${GOOD}\r\n{:process 0, :typ :ok, :f :read}`,
    'line 2: the type is missing (there is process, typ, f); it is one of: invoke, ok, fail, info',
  ],
  [
    `${GOOD}\n\n{:process 0, :type :okay, :f :read}`,
    'line 3: "okay" is not a type; use one of: invoke, ok, fail, info',
  ],
  [`${GOOD}\n{:type :ok, :f :read}`, 'line 2: the process is missing; write a whole number, or nemesis'],
  [`${GOOD}\n{:process 1.5 :type :ok, :f :read}`, 'line 2: 1.5 is not a process; write a whole number, or nemesis'],
  [
    '{:process 0, :type :ok}',
    'line 1: the operation (f) is missing; an event is {:process 0, :type :invoke, :f :read, :value nil}',
  ],
  [`\n[${GOOD}\n${GOOD}`, "line 2: this '[' is never closed"],
  [`[${GOOD}\n{:process 0\n :value [1 2}\n]`, "line 3: '}' cannot close the '[' of line 3"],
  [`[${GOOD}\n{:process (0\n]`, "line 3: ']' cannot close the '(' of line 2"],
  [`${GOOD}\n}`, "line 2: '}' has no matching opening bracket"],
  [
    `[${GOOD}]\n${GOOD}`,
    "line 2: '{:process 0, :type :invoke, :f :read, :v…' follows the end of the value; only one value is expected",
  ],
  [`${GOOD}\n{:process 0, :value "open\n}`, 'line 2: this string is never closed'],
  [`${GOOD}\n{:process 0, :value}`, 'line 2: the map has a key value without a value'],
  [String.raw`{:process 0, :value "a\qb"}`, "line 1: '\\q' is not an escape sequence"],
  ['[{"process":0,"type":"invoke","f":"read","value":nil}]', "line 1: 'nil}]' is not a value"],
  ['[{"process":0,"type":"invoke",\n"f":"read","value":', "line 1: this '{' is never closed"],
  [`{:value ${'['.repeat(600)}`, 'line 1: values are nested deeper than 500'],
  [`{:value ${'#_'.repeat(100_000)}`, 'line 1: values are nested deeper than 500'],
  [`{:value ${'#tag '.repeat(100_000)}`, 'line 1: values are nested deeper than 500'],
  [
    '3\t:invoke\t:read\tnil\n3 read four',
    "line 2: '3 read four' is not an event; write process, :type, :f and value, as in 0 :invoke :read nil",
  ],
  ['INFO jepsen.util - 3\t:invoke\t:cas\t[1 2\n', "line 1: this '[' is never closed"],
  [
    'INFO jepsen.util - 3\t:invoke\t:read\tnil\nINFO jepsen.util - 3\t:okay\t:read\t4',
    "line 2: '3\t:okay\t:read\t4' is not an event; write process, :type, :f and value, as in 0 :invoke :read nil",
  ],
  ['3\t:invoke\t:read\tnil\t:why\tagain', "line 1: 'again' follows the end of the value; only one value is expected"],
])('bad text: %.80j', (written, sentence) => {
  expect(() => readHistory(written)).toThrow(TextError);
  expect(() => readHistory(written)).toThrow(
    expect.objectContaining({ message: sentence.replaceAll('\t', ' ') }) as Error,
  );
});

test('a mutated text is either read or rejected with a message', { tags: 'slow' }, async () => {
  const texts = [
    `; one\n[${GOOD}, #{:a "b\\n" [1 2.5 \\c]}\n${GOOD}]`,
    'INFO jepsen.util - 3\t:invoke\t:cas\t[1 2]\nINFO jepsen.util - 3\t:info\t:cas\t:timed-out\n',
    '[{"process":3,"type":"invoke","f":"read","value":{"a":[null,"\\u0041"]}}]',
  ];
  const change = fc.record({
    at: fc.double({ min: 0, max: 1, noNaN: true }),
    gone: fc.nat(3),
    put: fc.oneof(
      fc.constantFrom('', '[', ']', '{', '}', '(', '"', '\\', '#', '#_', ';', ':', '\n', '^'),
      fc.string({ maxLength: 3 }),
    ),
  });
  let refused = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...texts), fc.array(change, { minLength: 1, maxLength: 3 }), (text, changes) => {
      const changed = changes.reduce(
        (so, { at, gone, put }) => so.slice(0, at * so.length) + put + so.slice(at * so.length + gone),
        text,
      );
      try {
        readHistory(changed);
      } catch (error) {
        refused += 1;
        expect(error).toBeInstanceOf(TextError);
        expect((error as TextError).message).not.toContain('\n');
      }
    }),
    { numRuns: 2_000 },
  );
  expect(refused).toBeGreaterThan(100);
});

test('a named format is used as given, and an unknown one is rejected', () => {
  expect(readHistory(GOOD, 'kv').format).toBe('kv');
  expect(() => readHistory(GOOD, 'jepsen-text')).toThrow('line 1: ');
  expect(HISTORY_FORMATS.map(historyFormat)).toEqual(HISTORY_FORMATS);
  expect(() => historyFormat('xml')).toThrow(
    "there is no format 'xml'; use one of: jepsen-text, edn, json, kv, jsonl, porcupine",
  );
});

test('a history can be read incrementally', () => {
  const reading = readingHistory(`[${GOOD}\n${GOOD}\n${GOOD}]`);
  const places: number[] = [];
  for (let next = reading.next(); next.done !== true; next = reading.next()) places.push(next.value);
  expect(places.slice(0, 3)).toEqual([1, 2 + GOOD.length, 3 + 2 * GOOD.length]);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});
