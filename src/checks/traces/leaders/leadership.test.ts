/**
 * The files in `testdata` are excerpts from three real servers each, in the form that `tail` prints. The first leader was killed
 * and restarted, the second was paused, then both followers were paused, and finally one server was sent SIGTERM.
 * Those of etcd 3.4.16 are described at their tests. Those in `constructed` were written from the systems' source code.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { formatEventTime, tellLeadership } from '#app/tool-pages/traces/leader-text.ts';
import type { TraceFile, TraceInput } from '#checks/traces/trace-file.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { loadLogs, readLogs, summarise } from '#testing/real-systems/server-logs.ts';
import { readReport } from './reports.ts';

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
  const files = loadLogs(name);

  test('one file per server gives the leaders and the gaps', () => {
    expect(summarise(files)).toBe(expected);
  });

  test.each(Object.keys(FORMS))('the text of %s gives the same, with every line', (form) => {
    const text = files.map(FORMS[form]!).join('');
    expect(traceKind(text)).toBe('log');
    // ZooKeeper's servers have only numbers.
    expect(summarise(text)).toBe(form === 'cat' && name.startsWith('zoo') ? expected.replaceAll('n', '') : expected);
    const { events, lanes } = readLogs(text);
    expect([lanes.length, events.length]).toEqual([3, readLogs(files).events.length]);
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
    'a@2 (0)',
  ],
  [
    'a follower that finds its leader again is not an outage',
    [...ETCD, '10 c c lost leader a at term 2', '20 c c elected leader a at term 2'],
    'a@2 (10000)',
  ],
  [
    'a server that campaigns alone may be cut off or the only survivor',
    [...ETCD, '10 c c became candidate at term 3', '30 c c became candidate at term 4'],
    'a@2 (20000)',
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
    'a long campaign before the others notice anything is not an outage',
    [
      ...ETCD,
      '10 c c became candidate at term 3',
      '40 b b became candidate at term 4',
      '41 b b became leader at term 4',
    ],
    'a@2 (0) 1000 b@4',
  ],
  [
    'two servers that ask three others for their votes are a minority',
    [
      '00 a a became pre-candidate at term 2',
      '00 b b became pre-candidate at term 2',
      ...['c', 'd', 'e'].map((id) => `04 a a sent MsgPreVote request to ${id} at term 2`),
    ],
    '(4000) (0)',
  ],
  [
    'campaigns at the start of an excerpt do not show when an outage began',
    [
      '00 c c became candidate at term 8',
      '02 c c became candidate at term 9',
      '03 b b became candidate at term 10',
      '04 b b became leader at term 10',
    ],
    '(2000) 1000 b@10',
  ],
  [
    'a follower’s log names the leaders',
    ['00 b b elected leader a at term 2', '10 b b lost leader a at term 2', '12 b b elected leader c at term 3'],
    'a?@2 (2000) c?@3',
  ],
  [
    'differing clocks are pointed out',
    ['00 b b elected leader a at term 2', '05 a a became leader at term 2'],
    'skew a@2',
  ],
  ['a term with two leaders is pointed out', [...ETCD, '09 b b became leader at term 2'], 'same-term a@2 b@2'],
  [
    'a ZooKeeper server that joins late is not an election',
    ['00 a LEADING', '20 c LOOKING', '21 c FOLLOWING'],
    'a@ (1000)',
  ],
  [
    'a ZooKeeper follower that rejoins is not an election',
    [...ZOOKEEPER, '20 c LOOKING', '21 c FOLLOWING'],
    'a@ (1000)',
  ],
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
  const execution = readLogs(
    madeUp(...ETCD, '05 a compacted', '30 a a became follower at term 2', '30 a newRaft a [peers: []]'),
  );
  expect(execution.leadership!.bands[0]).toEqual({ lane: 0, role: 'leader', term: 2, from: 0, confirmed: 3, to: 4 });
  expect(formatEventTime(execution, 3)).toBe('12:00:05.000');
});

test('whole seconds give approximate durations', () => {
  const execution = readLogs(
    'raft2024/05/01 12:00:00 INFO: a became candidate at term 2\nraft2024/05/01 12:00:03 INFO: a became leader at term 2',
  );
  expect(tellLeadership(execution, execution.leadership!, 'en').statements[0]!.text).toBe(
    'a entered an election, and knew no leader for about 3 s or more.',
  );
});

test.each([
  ['b became candidate at term 3', 'b entered an election'],
  ['b became follower at term 3', 'b stopped following the last leader'],
  ['b lost leader a at term 3', 'b stopped following the last leader'],
])('a gap that begins with "%s" says that %s', (line, cause) => {
  const execution = readLogs(madeUp(...ETCD, `10 b ${line}`, '12 c c became leader at term 3'));
  expect(tellLeadership(execution, execution.leadership!, 'en').statements[1]!.text).toBe(
    `No leader is known for between 2 s and 12 s: ${cause}. a had logged nothing for 10 s.`,
  );
});

test('a leader that hands over is not called silent', () => {
  const execution = readLogs(loadLogs('etcd-3.5.16'));
  expect(tellLeadership(execution, execution.leadership!, 'en').statements.at(-2)!.text).toBe(
    'No leader is known for 11 ms or more: n3 entered an election.',
  );
});

test('in sorted lines, those without an id are not given to any server', () => {
  const text = loadLogs('consul-1.7.3')
    .flatMap((file) => file.text.split('\n'))
    .toSorted()
    .join('\n');
  expect(summarise(text).match(/\d@\d*/g)).toEqual(['1@2', '2@4', '1@6', '1@9', '2@11']);
  expect(readLogs(text).lanes).toHaveLength(4);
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

/** The headline, and then the statements. */
function tell(input: TraceInput): readonly string[] {
  const execution = readLogs(input);
  const { headline, statements } = tellLeadership(execution, execution.leadership!, 'en');
  return [headline, ...statements.map(({ text }) => text)];
}

test('a follower that was cut off for 25 s causes neither an outage nor an election', () => {
  expect(tell(loadLogs('etcd-3.4.16-cut-off-follower'))).toEqual([
    'The logs show a leader, but not its election. n2 entered an election, and knew no leader for 24.2 s.',
    'n1 had been leader in term 2.',
    'n2 entered an election, and knew no leader for 24.2 s.',
    'n2 followed n1 in term 2. No line was found in which that leader won.',
  ]);
});

describe('etcd 3.4.16, whose leader was killed and paused, before two and then all three servers were killed', () => {
  const files = loadLogs('etcd-3.4.16-crashes');

  test('the ranges include the measured times without a write: 2.2 s, 1.9 s, 9.4 s and 41.9 s', () => {
    expect(tell(files).filter((text) => !text.includes('became'))).toMatchInlineSnapshot(`
      [
        "The logs show 6 elections. The longest period without a known leader lasted 7.1 s or more. A separate gap, noticed at 05:18:13.123, may have lasted up to 46.2 s.",
        "No leader is known for 78 ms or more: n3 entered an election.",
        "No leader is known for between 121 ms and 4.3 s: n2 entered an election. n3 had logged nothing for 4.2 s.",
        "No leader is known for between 12 ms and 6.4 s: n3 entered an election. n2 had logged nothing for 6.3 s.",
        "No leader is known for 7.1 s or more: n3 stepped down after losing its quorum. A majority restarted: n1 and n2.",
        "No leader is known for 41 ms or more: n1 began a planned handover.",
        "No leader is known for between 794 ms and 46.2 s: n3 restarted. n3 had logged nothing for 45.4 s. A majority restarted: n1, n2 and n3.",
      ]
    `);
  });

  test('the leader’s log alone gives its silence before the restart', () => {
    expect(tell([files[2]!])[0]).toBe(
      'The logs show 6 elections. n3 was without a leader 6 times. In the longest case, n3 restarted, and knew no leader for 795 ms. n3 had logged nothing for 45.4 s.',
    );
  });

  test('the silence before all servers restart counts even if the leader is unknown', () => {
    const tails = files.map(({ path, text }) => ({
      path,
      text: text
        .split('\n')
        .filter((line) => /T05:(?:17:27.*peer became|18)/.test(line))
        .join('\n'),
    }));
    expect(tell(tails)[0]).toMatchInlineSnapshot(
      `"The logs show 1 election. The longest period without a known leader lasted between 3 ms and 46.1 s."`,
    );
  });

  test.each([
    ['Kubernetes', (server: number, start: number) => `pods/n${server}/etcd/${start}.log`],
    ['suffixes', (server: number, start: number) => `n${server}${'-next'.repeat(start)}.log`],
  ])('one file per start, named by %s, gives one lane per member', (_, pathOf) => {
    const parts = files.flatMap(({ text }, server) =>
      text
        .split(/^(?=.*starting an etcd server)/m)
        .map((part, start) => ({ path: pathOf(server + 1, start), text: part })),
    );
    const withoutId = {
      path: pathOf(1, 4),
      text: '{"ts":"2026-12-30T05:18:30.000Z","msg":"starting an etcd server","name":"etcd-1"}',
    };
    expect(parts).toHaveLength(10);
    expect(tell(parts)).toEqual(tell(files));
    expect(readLogs([...parts, withoutId]).lanes).toEqual(['n1', 'n2', 'n3']);
  });

  test('files with the same id keep their lanes if they overlap in time', () => {
    expect(readLogs([files[0]!, { ...files[0]!, path: 'other.log' }]).lanes).toEqual(['n1', 'other']);
  });
});

describe('JSON records', () => {
  const files = loadLogs('etcd-3.4.23');
  const records = files.flatMap(({ path, text }) =>
    text
      .trim()
      .split('\n')
      .map((line) => [path.slice(0, 2), line] as const),
  );

  test.each<readonly [string, (host: string, record: string, index: number) => string]>([
    ['talosctl', (host, record) => `${host}: ${record}`],
    ['stern', (host, record) => `kube-system ${host} etcd ${record}`],
    ['Kibana', (host, record, index) => `Dec 29, 2026 @ 11:20:45.857\tid${index}\t${host}\t${record}\t-`],
    ['a Markdown quote', (_, record) => `> ${record}`],
    ['a Markdown table', (host, record) => `| ${host} | \`${record}\` |`],
    ['CSV', (host, record) => `${host},"${record.replaceAll('"', '""')}"`],
    ['two collectors', (host, record) => `${host} | [etcd] ${record}`],
    ['a prefix without a server', (_, record) => `output: ${record}`],
    ['jq', (_, record) => JSON.stringify(JSON.parse(record), null, 2)],
  ])('are read in the layout of %s', (_, write) => {
    const text = records.map(([host, record], index) => write(host, record, index)).join('\n');
    expect(traceKind(text)).toBe('log');
    expect(summarise(text)).toBe(summarise(files));
    expect(readLogs(text).events).toHaveLength(records.length);
  });

  test.each([0, 2])('are read from an array that is indented by %i', (indent) => {
    const text = JSON.stringify(
      records.map(([, record]): unknown => JSON.parse(record)),
      null,
      indent,
    );
    expect(traceKind(text)).toBe('log');
    expect(summarise(text)).toBe(summarise(files));
    expect(readLogs(text).events.find(({ lane }) => lane === 0)!.line).toBe(indent === 0 ? 1 : 2);
  });

  test('stay part of the message in a text log that quotes one', () => {
    const { events } = readLogs(madeUp('00 a started', `01 a got ${records[0]![1]}`, '02 b started'));
    expect(events[1]!.title).toBe(`got ${records[0]![1]}`);
  });
});

test.each([
  [
    'stepped down after losing its quorum.',
    [
      'raft: failed to contact quorum of nodes, stepping down',
      'raft: entering follower state',
      'nomad: cluster leadership lost',
    ],
  ],
  ['stopped leading.', ['raft: peer has newer term, stopping replication', 'raft: entering follower state']],
  ['was removed as a voter while it was leader.', ['raft: removed ourself, shutting down']],
  [
    'stopped leading, and knew no leader for 1 s, until its log ends.',
    ['a became follower at term 4', 'a lost leader a at term 4'],
  ],
  [
    'stepped down after losing its quorum, and knew no leader for 2 s.',
    ['Shutdown called. For the reason Not sufficient followers synced', 'LOOKING', 'FOLLOWING'],
  ],
])('an excerpt without an election says that the leader %s', (ending, lines) => {
  const [headline, first] = tell(madeUp(...lines.map((line, second) => `0${second} n1 ${line}`)));
  expect([headline, first]).toEqual([
    `The logs show a leader, but not its election. n1 ${ending}`,
    'n1 had been leader.',
  ]);
});

test.each([
  ['a ZooKeeper leader that never synchronises does not end an outage', 'never-synced', '20521 no-quorum', 0],
  ['observers that disconnect are not an outage', 'observers', '600 n3@1 (29120) (29120) (29120) (29120)', 1],
  ['a failed pre-vote is not an outage', 'pre-vote', '20 n1@2 (5000)', 1],
  ['an outage begins when the leader is removed', 'removed-leader', '20 n1@2 2020 n2@3', 2],
])('%s', (_, name, expected, elections) => {
  const files = loadLogs(`constructed/${name}`);
  expect([summarise(files), readLogs(files).leadership!.elections]).toEqual([expected, elections]);
});

test.each([
  ['refused', (text: string) => text],
  ['unanswered', (text: string) => text.replaceAll(/.*pre-vote.*\n/g, '')],
])('a pre-vote of HashiCorp’s Raft that is %s does not begin a term', (_, edit) => {
  const { bands } = readLogs(edit(loadLogs('constructed/pre-vote')[2]!.text)).leadership!;
  expect(bands.map(({ role, term }) => `${role} ${term}`)).toEqual([
    'follower null',
    'pre-candidate 2',
    'follower null',
  ]);
});
