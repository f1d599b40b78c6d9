/**
 * The files in `testdata` are excerpts from three real servers each, in the form that `tail` prints. The first leader was killed
 * and restarted, the second was paused, then both followers were paused, and finally one server was sent SIGTERM.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatEventTime, measureSpan, tellLeadership } from '#app/tool-pages/traces/leader-text.ts';
import { readTrace } from '#checks/traces/read.ts';
import type { Execution } from '#checks/traces/trace.ts';
import type { TraceFile, TraceInput } from '#checks/traces/trace-file.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { readReport } from './reports.ts';

function read(input: TraceInput): Execution {
  const reading = readTrace(input, null);
  if ('wrong' in reading) throw new Error(reading.wrong.kind);
  return reading.trace.executions[0]!;
}

/** Leaders as `n1@2`, with `?` if only others name them, and gaps in milliseconds. */
function summarise(input: TraceInput): string {
  const { leadership, clock } = read(input);
  const parts = leadership!.statements.map((one) => {
    if (one.kind === 'gap') return Math.round(measureSpan(clock!, one));
    if (one.kind === 'reported') return `${one.leader ?? ''}?@${one.term ?? ''}`;
    return one.kind === 'elected' ? `${one.leader}@${one.term ?? ''}` : one.kind;
  });
  return parts.join(' ');
}

function recorded(name: string): readonly TraceFile[] {
  const texts = readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8').split(/^==>.*\n/m);
  return texts.slice(1).map((text, index) => ({ path: `n${index + 1}.log`, text }));
}

function prefix(text: string, before: (line: number) => string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line, index) => `${before(index + 1)}${line}\n`)
    .join('');
}

const FORMS: { readonly [form: string]: (file: TraceFile) => string } = {
  cat: ({ text }) => text,
  tail: ({ path, text }) => `==> ${path} <==\n${text}\n`,
  grep: ({ path, text }) => prefix(text, () => `${path}:`),
  'grep -rn -C': ({ path, text }) =>
    `${prefix(text, (line) => (line % 3 === 1 ? `./a-b/${path}:${line}:` : `./a-b/${path}-${line}-`))}--\n`,
  ripgrep: ({ path, text }) => `${path}\n${prefix(text, (line) => `${line}:`)}\n`,
  'an issue': ({ path, text }) => `Logs from ${path.slice(0, 2)}:\r\n\`\`\`\r\n${text}\`\`\`\r\n`,
  'a terminal': ({ path, text }) => `$ kubectl logs ${path.slice(0, 2)} | tail\n${text}`,
};

describe.each([
  ['etcd-3.5.16', '6 n1@2 270 n3@3 6 n2@4 5006 n2@5 11 n3@6'],
  ['etcd-3.4.23', '8 n1@2 2 n3@3 2 n2@4 4217 n1@5 8 n3@6'],
  // n3 names n1 as the leader of term 6, in which n1 was only a candidate.
  ['etcd-3.2.21', '3 n3@2 2 n2@3 4 n1@4 4380 n3@5 1011 n3@7'],
  ['consul-1.7.3', '42 n1@2 1230 n2@4 1070 n1@6 5559 n1@9 2476 n2@11'],
  ['consul-1.7.3-json', '50 n3@2 1327 n2@4 1395 n3@6 5580 n3@8 4012 n1@10'],
  ['zookeeper-3.8.0', '1605 n3@1 554 n2@2 791 n3@3 7750 n3@4 475 n2@5'],
])('%s', (name, expected) => {
  const files = recorded(name);

  test('one file per server gives the leaders and the gaps', () => {
    expect(summarise(files)).toBe(expected);
  });

  test.each(Object.keys(FORMS))('the text of %s gives the same, with every line', (form) => {
    const text = files.map(FORMS[form]!).join('');
    expect(traceKind(text)).toBe('log');
    // ZooKeeper's servers have only numbers.
    expect(summarise(text)).toBe(form === 'cat' && name.startsWith('zoo') ? expected.replaceAll('n', '') : expected);
    const { events, lanes } = read(text);
    expect([lanes.length, events.length]).toEqual([3, read(files).events.length]);
    const lines = text.split('\n');
    expect(events.filter(({ line, title }) => !lines[line - 1]!.includes(title))).toEqual([]);
  });
});

/** Each line is `SECOND SERVER MESSAGE`. */
function madeUp(...lines: readonly string[]): string {
  return lines.map((line) => line.replace(/^(\d\d) (\w+)/, '$2 | 2024-05-01T12:00:$1.000+02:00')).join('\n');
}

const ETCD = [
  '00 a a became leader at term 2',
  '00 b b elected leader a at term 2',
  '00 c c elected leader a at term 2',
];
const ZOOKEEPER = ['00 a LEADING', '00 b FOLLOWING', '00 c FOLLOWING'];

test.each([
  ['a silent leader is not an outage', [...ETCD, '50 b compacted'], 'a@2'],
  [
    'one campaign beside a working leader is not an outage',
    [...ETCD, '10 c c became candidate at term 3', '20 a cannot reach c'],
    'a@2',
  ],
  [
    'a follower that finds its leader again is not an outage',
    [...ETCD, '10 c c lost leader a at term 2', '20 c c elected leader a at term 2'],
    'a@2',
  ],
  [
    'a lone survivor has no leader until the logs end',
    [...ETCD, '10 c c became candidate at term 3', '30 c c became candidate at term 4'],
    'a@2 20000',
  ],
  [
    'a leader that most servers have left does not count',
    [
      ...ETCD,
      '10 c c became candidate at term 3',
      '11 b b became follower at term 3',
      '12 a slow disk',
      '14 c c became leader at term 3',
    ],
    'a@2 4000 c@3',
  ],
  [
    'a follower’s log names the leaders',
    ['00 b b elected leader a at term 2', '10 b b lost leader a at term 2', '12 b b elected leader c at term 3'],
    'a?@2 2000 c?@3',
  ],
  [
    'differing clocks are pointed out',
    ['00 b b elected leader a at term 2', '05 a a became leader at term 2'],
    'skew a@2',
  ],
  ['a term with two leaders is pointed out', [...ETCD, '09 b b became leader at term 2'], 'same-term a@2 b@2'],
  ['a ZooKeeper server that joins late is not an election', ['00 a LEADING', '20 c LOOKING', '21 c FOLLOWING'], 'a@'],
  ['a ZooKeeper follower that rejoins is not an election', [...ZOOKEEPER, '20 c LOOKING', '21 c FOLLOWING'], 'a@'],
  [
    'ZooKeeper followers show a leader whose log is missing',
    [...ZOOKEEPER, '20 b LOOKING', '20 c LOOKING', '21 b FOLLOWING', '21 c FOLLOWING'],
    'a@ 1000 ?@',
  ],
  [
    'a ZooKeeper leader needs a quorum',
    ['00 a LOOKING', '01 a LEADING', '09 a LOOKING', '10 b Peer state changed: leading - broadcast'],
    '10000 no-quorum b@',
  ],
  [
    'a log with the newest line first has no periods',
    ['30 a a became leader at term 3', '20 a a became follower at term 2', '10 a a became leader at term 2'],
    'a@2 a@3',
  ],
])('%s', (_, lines, expected) => {
  expect(summarise(madeUp(...lines))).toBe(expected);
});

test('a role is confirmed only up to the last line before a restart', () => {
  const execution = read(
    madeUp(...ETCD, '05 a compacted', '30 a a became follower at term 2', '30 a newRaft a [peers: []]'),
  );
  expect(execution.leadership!.bands[0]).toEqual({ lane: 0, role: 'leader', term: 2, from: 0, confirmed: 3, to: 4 });
  expect(formatEventTime(execution, 3)).toBe('12:00:05.000');
});

test('whole seconds give approximate durations', () => {
  const execution = read(
    'raft2024/05/01 12:00:00 INFO: a became candidate at term 2\nraft2024/05/01 12:00:03 INFO: a became leader at term 2',
  );
  expect(tellLeadership(execution, execution.leadership!, 'en').statements[0]!.text).toBe(
    'No leader is known for about 3 s: a entered an election.',
  );
});

test.each([
  ['b became candidate at term 3', 'b entered an election'],
  ['b became follower at term 3', 'b stopped following the last leader'],
  ['b lost leader a at term 3', 'b stopped following the last leader'],
])('a gap that begins with "%s" says that %s', (line, cause) => {
  const execution = read(madeUp(...ETCD, `10 b ${line}`, '12 c c became leader at term 3'));
  expect(tellLeadership(execution, execution.leadership!, 'en').statements[1]!.text).toBe(
    `No leader is known for 2 s: ${cause}. a had logged nothing for 10 s.`,
  );
});

test('a leader that hands over is not called silent', () => {
  const execution = read(recorded('etcd-3.5.16'));
  expect(tellLeadership(execution, execution.leadership!, 'en').statements.at(-2)!.text).toBe(
    'No leader is known for 11 ms: n3 entered an election.',
  );
});

test('in sorted lines, those without an id are not given to any server', () => {
  const text = recorded('consul-1.7.3')
    .flatMap((file) => file.text.split('\n'))
    .toSorted()
    .join('\n');
  expect(summarise(text).match(/\d@\d*/g)).toEqual(['1@2', '2@4', '1@6', '1@9', '2@11']);
  expect(read(text).lanes).toHaveLength(4);
});

test.each([
  ['[INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 7', 'candidate', 7],
  ['[INFO]  storage.raft: election won: term=8 tally=2', 'leader', 8],
  ['INFO LEADING (org.apache.zookeeper.server.quorum.QuorumPeer)', 'leader', null],
  ['Have quorum of supporters; starting up and setting last processed zxid: 0x1a00000000', 'leader', 26],
  ['Notification: 3 (n.leader), LEADING (n.state), 3 (n.sid), LOOKING (my state)', undefined, undefined],
  ['peer a1 became inactive', undefined, undefined],
])('the line %s gives the role %s and the term %s', (title, role, term) => {
  const report = readReport({ title, fields: [] });
  expect([report?.role, report?.term]).toEqual([role, term]);
});
