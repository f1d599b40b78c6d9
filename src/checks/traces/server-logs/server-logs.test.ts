/** Logs in the formats of real servers and collectors. The lines are made up, in the layout of each logger. */
import { describe, expect, test } from 'vitest';
import { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { readTrace } from '#checks/traces/read.ts';
import type { TraceInput } from '#checks/traces/trace-file.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { hostsOfPaths } from './host-names.ts';

const files = (texts: { readonly [path: string]: string }): TraceInput =>
  Object.entries(texts).map(([path, text]) => ({ path, text }));

function read(input: TraceInput, expression?: string) {
  const reading = readTrace(input, expression === undefined ? null : { lines: expression, executions: '' });
  if ('wrong' in reading) throw new Error(traceStrings.en.wrong(reading.wrong, reading.path));
  const { format, executions, notes = [] } = reading.trace;
  const { lanes, events, arrows } = executions[0]!;
  return {
    format,
    arrows,
    executions: executions.map(({ name }) => name),
    events: events.map(({ lane, title }) => `${lanes[lane]} ${title}`),
    fields: events.map(({ fields }) => Object.fromEntries(fields)),
    lines: events.map(({ line }) => line),
    kinds: notes.map(({ kind }) => kind),
    notes: notes.map(traceStrings.en.note),
  };
}

/** `SS` stands for the second and `MSG` for the message. The title is what remains of the line. */
const LAYOUTS: readonly (readonly [logger: string, line: string, title?: string])[] = [
  ['etcd', '{"level":"info","ts":"2024-05-01T12:00:SS.120+0200","caller":"raft/raft.go:7","msg":"MSG","term":3}'],
  ['zap with Unix time', '{"level":"info","ts":17145648SS.75,"msg":"MSG"}'],
  ['MongoDB', '{"t":{"$date":"2024-05-01T12:00:SS.001+00:00"},"s":"I","c":"REPL","msg":"MSG"}'],
  ['Consul as JSON', '{"@level":"info","@message":"MSG","@timestamp":"2024-05-01T12:00:SS.000001Z"}'],
  ['Rust tracing', '{"timestamp":"2024-05-01T12:00:SS.1Z","fields":{"message":"MSG"}}'],
  ['Docker json-file', String.raw`{"log":"MSG\n","stream":"stderr","time":"2024-05-01T12:00:SS.1Z"}`],
  ['logfmt', 'time="2024-05-01T12:00:SSZ" level=info msg="MSG" term=3'],
  ['etcd 3.3', '2019-05-01 12:00:SS.123456 I | raft: MSG', 'I | raft: MSG'],
  ['etcd-raft', 'raft2024/05/01 12:00:SS INFO: MSG {1 2}', 'raft INFO: MSG {1 2}'],
  ['braft', 'I0501 12:00:SS.123456  4711 /src/braft/node.cpp:1616] MSG {term=3, index=9}', 'MSG {term=3, index=9}'],
  ['glog with the year', 'W20240501 12:00:SS.123456 4711 node.cpp:16] MSG'],
  ['ZooKeeper', '2024-05-01 12:00:SS,800 [myid:3] - INFO  [QuorumPeer[myid=3]/0.0.0.0:2181:QuorumPeer@865] - MSG'],
  ['Kafka', '[2024-05-01 12:00:SS,703] INFO MSG (kafka.server.KafkaServer)', 'INFO MSG (kafka.server.KafkaServer)'],
  ['Cassandra', 'INFO  [main] 2024-05-01 12:00:SS,703 Gossiper.java:9 - MSG', 'INFO  [main] Gossiper.java:9 - MSG'],
  ['logback', '12:00:SS.703 [main] INFO  Node - MSG', '[main] INFO  Node - MSG'],
  ['Redis', '17:M 01 May 2024 12:00:SS.088 * MSG'],
  ['Redis 4', '17:S 01 May 12:00:SS.088 # MSG'],
  ['Go', '2024/05/01 12:00:SS MSG'],
  ['Consul', '2024-05-01T12:00:SS.123Z [INFO]  agent: MSG', '[INFO]  agent: MSG'],
  ['a level where syslog has the host', '2024-05-01T12:00:SS.123Z INFO raft: MSG', 'INFO raft: MSG'],
  ['TiKV', '[2024/05/01 12:00:SS.000 +08:00] [INFO] ["MSG"]', '[INFO] ["MSG"]'],
  ['ClickHouse', '2024.05.01 12:00:SS.574747 [ 12 ] {} <Debug> MSG', '[ 12 ] {} <Debug> MSG'],
  ['dqlite', 'LIBRAFT   17145648SS974788419 src/election.c:1 MSG', 'LIBRAFT src/election.c:1 MSG'],
  ['a container runtime', '2024-05-01T12:00:SS.5Z stderr F MSG'],
  ['journalctl on machines without a name', 'May 01 12:00:SS localhost etcd[7]: MSG', 'etcd[7]: MSG'],
];

test.each(LAYOUTS.map(([logger, line, title = 'MSG']) => ({ logger, line, title })))(
  '$logger: one file per server is merged by time',
  ({ line, title }) => {
    const log = (...seconds: readonly string[]): string =>
      seconds.map((second) => `${line.replace('SS', second).replace('MSG', `step ${second}`)}\n`).join('');
    expect(traceKind(log('01', '02'))).toBe('log');
    const { events, fields } = read(files({ 'n1/server.log': log('02', '10'), 'n2/server.log': log('01', '09') }));
    expect(events).toEqual(
      ['n2 01', 'n1 02', 'n2 09', 'n1 10'].map(
        (one) => `${one.slice(0, 2)} ${title.replace('MSG', `step ${one.slice(3)}`)}`,
      ),
    );
    expect(fields[0]).toMatchObject({ file: 'n2/server.log', host: 'n2' });
    expect(read(files({ 'n1.log': log('02', '10') })).events).toHaveLength(2);
  },
);

describe('collected logs', () => {
  const ESC = '\u001b';
  test.each([
    [
      'JSON in a message',
      'n1-1  | became leader\nn2-1  | state {"term":3,"role":"follower"}\n',
      ['n1-1 became leader', 'n2-1 state {"term":3,"role":"follower"}'],
    ],
    [
      'JSON of numbers',
      'a | state {"term":3}\nb | state {"term":4}\na | done\n',
      ['a state {"term":3}', 'b state {"term":4}', 'a done'],
    ],
    ['colour codes', `${ESC}[36mn1-1  | ${ESC}[0mup\n${ESC}[33;1mn2-1  |${ESC}[0m up\n`, ['n1-1 up', 'n2-1 up']],
    ['non-breaking spaces from a web page', 'a\u00a0|\u00a0up\nb\u00a0|\u00a0up\n', ['a up', 'b up']],
    ['CR line endings', 'a | up\rb | up\r', ['a up', 'b up']],
    ['JSON lines', 'a | {"ts":1714564802,"msg":"two"}\nb | {"ts":1714564801,"msg":"one"}\n', ['b one', 'a two']],
    [
      'kubectl',
      '[pod/a/etcd] 2024-05-01T12:00:02Z {"msg":"two"}\n[pod/b/etcd] 2024-05-01T12:00:01Z one {}\n',
      ['b one {}', 'a two'],
    ],
    ['goreman', '12:00:01 etcd1 | up\n12:00:02 etcd2 | up\n', ['etcd1 up', 'etcd2 up']],
    [
      'RFC 5424',
      '<30>1 2024-05-01T12:00:02Z a etcd 7 - - two\n<30>1 2024-05-01T12:00:01Z b etcd 7 - - one\n',
      ['b etcd one', 'a etcd two'],
    ],
    ['a host before the date', 'a: 2024/05/01 12:00:02 two\nb: 2024/05/01 12:00:01 one\n', ['b one', 'a two']],
    [
      'a host in a field',
      '{"node":"a","ts":1714564802,"msg":"two"}\n{"node":"b","ts":1714564801,"msg":"one"}\n',
      ['b one', 'a two'],
    ],
    [
      'a time in a message',
      'a | lease ends at 12:00:09\nb | lease ends at 12:00:01\n',
      ['a lease ends at 12:00:09', 'b lease ends at 12:00:01'],
    ],
    [
      'a finer time inside syslog',
      'May  1 12:00:01 a etcd[1]: {"ts":"2024-05-01T12:00:01.9Z","msg":"two"}\nMay  1 12:00:01 b etcd[1]: {"ts":"2024-05-01T12:00:01.1Z","msg":"one"}\n',
      ['b etcd[1]: one', 'a etcd[1]: two'],
    ],
  ])('%s', (_, text, events) => {
    expect(read(text)).toMatchObject({ format: 'log', events });
  });

  test('lines of the collector itself are counted, and the exit of a container is an event', () => {
    const { events, notes } = read('Attaching to a, b\na | up\nb | up\nb | on\na exited with code 137\nb | off\n');
    expect(events).toEqual(['a up', 'b up', 'b on', 'a exited with code 137', 'b off']);
    expect(notes).toContain('1 line does not fit the log’s format and was left out (line 1).');
  });

  test('delimiters separate executions, unless a server wrote them', () => {
    expect(read('=== one ===\na | up\nb | up\n=== two ===\na | up\n').executions).toEqual(['one', 'two']);
    expect(read('2024/05/01 12:00:01 up {"a":1}\n=== CONFIG ===\nx\n=== CONFIG ===\n').executions).toEqual(['']);
  });

  test('a very long line is kept whole', () => {
    const payload = `payload ${'x'.repeat(300_000)}${' {"a":1},'.repeat(30_000)}`;
    expect(read(`n2-1  | ${payload}\nn1-1  | up\n`).events).toEqual([`n2-1 ${payload}`, 'n1-1 up']);
  });
});

describe('continuation lines', () => {
  const JAVA = ['java.net.ConnectException: refused', '\tat a.B.c(B.java:1)', 'Caused by: x', '\t... 3 more'];

  test('a stack trace stays with its event, even when another server interrupts it', () => {
    const lines = [
      'a | 2024-05-01 12:00:01,000 WARN failed',
      'b | 2024-05-01 12:00:02,000 INFO up',
      ...JAVA.map((line) => `a | ${line}`),
    ];
    const { events, fields, kinds } = read(lines.join('\n'));
    expect(events).toEqual(['a WARN failed', 'b INFO up']);
    expect([fields[0]!['continuation'], kinds]).toEqual([JAVA.join('\n'), ['by-time', 'no-zone', 'continued']]);
  });

  test('a banner and a Go panic are events of their own', () => {
    const dump = ['goroutine 1 [running]:', 'main.main()', '\t/src/main.go:9 +0x1d'];
    const log = ['Starting', 'version 3', '2024/05/01 12:00:01 up', 'second line', 'panic: no quorum', '', ...dump];
    const { events, fields } = read(files({ 'a.log': log.join('\n'), 'b.log': '2024/05/01 12:00:02 up\n' }));
    expect(events).toEqual(['a Starting', 'a up', 'a panic: no quorum', 'b up']);
    expect(fields.map((one) => one['continuation'])).toEqual(['version 3', 'second line', dump.join('\n'), undefined]);
  });
});

describe('one log for all servers', () => {
  const log = (layout: string, names: readonly string[]): string =>
    [0, 1, 0, 2, 1, 2].map((host, at) => layout.replace('#', String(at)).replace('HOST', names[host]!)).join('\n');
  const hostsOf = (text: string, expression?: string) =>
    read(text, expression)
      .fields.map(({ host }) => host)
      .join(' ');

  test.each([
    ['00310# TERM SHOST became candidate', 'S'],
    ['2024/03/01 10:00:0#.100000 [SHOST] starts an election', 'S'],
    ['2024/03/01 10:00:0# raft.go:12: [Term 3] Server HOST: votes for S1', 'Server'],
    ['10:00:0#.1 INFO [node-HOST] is the leader', 'node'],
    ['2024/03/01 10:00:0# [HOST] sends a heartbeat', ''],
  ])('the servers of %s are found', (layout, kind) => {
    const text = log(layout, ['0', '1', '2']);
    expect([traceKind(text), hostsOf(text)]).toEqual(['log', '0 1 0 2 1 2'.replaceAll(/\d/g, `${kind}$&`)]);
  });

  test('the output of the test itself belongs to no server', () => {
    expect(hostsOf(`Test (3A): election\n${log('00310# TERM SHOST votes', ['0', '1', '2'])}`)).toBe(
      'log S0 S1 S0 S2 S1 S2',
    );
  });

  test.each([
    '2024/03/01 10:00:0# sends a heartbeat to SHOST',
    '2024/03/01 10:00:0# THOST begins',
    '2024-03-01 10:00:0# UTC [7HOST] LOG: checkpoint',
  ])('peers, terms and processes are not servers: %s', (layout) => {
    const { events, kinds } = read(log(layout, ['0', '1', '2']));
    expect(new Set(events.map((event) => event.split(' ')[0])).size).toBe(1);
    expect(kinds).not.toContain('host-column');
  });

  test.each(['00310# TERM HOST became candidate', '2024/03/01 10:00:0# [HOST] starts an election'])(
    'other names are offered with an expression that works: %s',
    (layout) => {
      const text = log(layout, ['oslo', 'rome', 'bern']);
      const reading = readTrace(text, null);
      const said = 'wrong' in reading ? traceStrings.en.wrong(reading.wrong) : read(text).notes.join();
      expect(said).toContain(`If oslo, rome, bern are servers, use the expression ${reading.expressions!.lines}`);
      expect(hostsOf(text, reading.expressions!.lines)).toBe('oslo rome oslo bern rome bern');
    },
  );
});

describe('merging', () => {
  test.each([
    ['zones', '2024-05-01T14:00:02+02:00 second', '2024-05-01T12:00:01Z first', []],
    ['a missing zone', '2024-05-01T14:00:02+02:00 second', '2024/05/01 14:00:01 first', ['no-zone']],
    ['named zones', '2023-05-01 10:00:01.100 UTC second', '2023-05-01 12:00:00.100 CEST first', []],
    ['the end of summer time', '2023-11-05 01:10:00 EST second', '2023-11-05 01:50:00 EDT first', []],
    ['a zone without a name', '2023-05-01 10:00:01 UTC second', '2023-05-01 13:00:00 +03 first', []],
    ['an offset from GMT', '2023-05-01 10:00:01 GMT second', '2023-05-01 15:30:00 GMT+5:30 first', []],
    ['one ambiguous zone for all', '2023-05-01 10:00:01 CST second', '2023-05-01 10:00:00 CST first', []],
    ['nanoseconds', '2024-05-01T12:00:01.000000002Z second', '2024-05-01T12:00:01.000000001Z first', []],
    ['New Year', 'I0101 00:00:01.0 1 a.cc:1] second', 'I1231 23:59:59.0 1 a.cc:1] first', ['no-zone', 'no-year']],
    ['a missing year', '2023-05-01 12:00:02 second', 'I0501 12:00:01.0 1 a.cc:1] first', ['no-zone', 'no-year']],
    ['midnight', '00:00:01.000 second', '23:59:59.000 first', ['no-zone', 'no-date']],
    ['the afternoon', 'May 01, 2024 1:00:00 PM second', 'May 01, 2024 11:00:00 AM first', ['no-zone']],
  ])('%s', (_, a, b, assumed) => {
    expect(read(files({ 'a.log': a, 'b.log': b }))).toMatchObject({
      events: ['b first', 'a second'],
      kinds: ['hosts-from-paths', 'by-time', ...assumed],
    });
  });

  test('an ambiguous zone is reported by name', () => {
    const { notes } = read(
      files({ 'a.log': '2023-05-01 12:00:00 IST [7] LOG: a', 'b.log': '2023-05-01 10:00:01 UTC [5] LOG: b' }),
    );
    expect(notes.slice(2)).toEqual([expect.stringMatching(/^The offset of IST is ambiguous.* taken to be in UTC\./)]);
  });

  test('a line from a logger in another zone does not move the lines after it', () => {
    const a = '{"ts":1714564801,"msg":"one"}\n2024/05/01 20:00:02 local\n{"ts":1714564803,"msg":"three"}\n';
    const { events } = read(files({ 'a.log': a, 'b.log': '{"ts":1714564804,"msg":"four"}\n' }));
    expect(events).toEqual(['a one', 'a local', 'a three', 'b four']);
  });

  test('a clock that goes back and a file without timestamps are reported', () => {
    const { events, notes } = read(files({ 'a.log': 'hello\n', 'b.log': '12:00:09 one\n12:00:01 two\n' }));
    expect(events).toEqual(['b one', 'b two', 'a hello']);
    expect(notes.join('\n')).toMatch(/timestamps of b go backwards at line 2[^]*No timestamps were found for a/);
  });

  test('an expression for several files needs no host, and may use Python’s group syntax', () => {
    const { events, lines, notes } = read(
      files({ 'a.log': '20 two\n\nnoise\n', 'b.log': '3 one' }),
      String.raw`^(?P<time>\d+) (?P<event>.*)$`,
    );
    expect([events, lines]).toEqual([
      ['b one', 'a two'],
      [1, 1],
    ]);
    expect(notes.at(-1)).toContain('left out (line 3 of a.log)');
  });
});

test.each([
  ['store/n1/etcd.log store/n2/etcd.log store/jepsen.log', 'n1 n2 jepsen'],
  ['/cluster/n1/logs/zk.out /cluster/n2/logs/zk.out', 'n1 n2'],
  ['logs/10.0.0.1.log logs/10.0.0.2.log', '10.0.0.1 10.0.0.2'],
  ['n1/raft.log n1/stderr.log n2/raft.log', 'n1 n1 n2'],
  ['east/n1.log east/n2.log west/n3.log', 'east/n1 east/n2 west'],
  ['a.log a.log.1 b.log', 'a a b'],
  ['raft.log.1 raft.log.2', 'raft.1 raft.2'],
  ['etcd.log etcd.log etcd.log', 'etcd-1 etcd-2 etcd-3'],
  [String.raw`n1\etcd.log n2\etcd.log`, 'n1 n2'],
])('the servers of %s are %s', (paths, hosts) => {
  expect(hostsOfPaths(paths.split(' ')).hosts.join(' ')).toBe(hosts);
});

describe('GoVector', () => {
  const A = 'a {"a":1}\nstart\na {"a":2,"b":2}\ngot';
  const B = 'b {"b":1}\nstart\nb {"b":2}\nsend\n';

  test.each(['', String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)` + '\n\n'])(
    'files are joined (header %j)',
    (header) => {
      expect(read(files({ 'a-Log.txt': header + A, 'b-Log.txt': header + B }))).toMatchObject({
        format: 'shiviz',
        events: ['a start', 'b start', 'b send', 'a got'],
        arrows: [{ from: 2, to: 3 }],
        lines: [1, 1, 3, 3].map((line) => line + (header === '' ? 0 : 2)),
        notes: [],
      });
    },
  );

  test('a missing file is named as the cause, and an error names its file', () => {
    expect(() => read(A)).toThrow(
      "Line 3: the clock of 'a' refers to 'b', which has no events here; if 'b' wrote its own log",
    );
    expect(() => read(files({ a: A, b: `${B}b {"b":4}\nend\n` }))).toThrow("b: Line 5: 'b' jumps to local time 4");
  });
});

test.each([
  ['01', '01', true],
  ['01.500', '01', true],
  ['01', '02', false],
  ['01.000', '01.500', false],
])('the order of two servers’ lines at the seconds %s and %s is unknown: %s', (first, second, isUnknown) => {
  const logAt = (seconds: string): string => `raft2024/05/01 12:00:${seconds} INFO: voted\n`.repeat(2);
  const { kinds } = read(files({ 'n1.log': logAt(first), 'n2.log': logAt(second) }));
  expect(kinds.includes('whole-seconds')).toBe(isUnknown);
});

test('gzipped and rotated logs belong to the same server', () => {
  expect(hostsOfPaths(['n1.log', 'n1.log.2.gz', 'n2.log.gz']).hosts).toEqual(['n1', 'n1', 'n2']);
});
