import { expect, test } from 'vitest';
import { readRow, writeRow } from '#app/play/start/row-text.ts';
import { protocolOfTable } from './protocol.ts';
import type { StartKind } from '#model/start.ts';
import { readTable } from './read-table.ts';

function read(kind: StartKind, text: string): string {
  expect(protocolOfTable(text)).toBe({ logs: 'raft', votes: 'paxos', histories: 'zab' }[kind]);
  const rows = readTable(kind, text).rows.map(({ text: cells, fields, firstIndex = 1, isStopped }) => [
    firstIndex > 1 && `from ${firstIndex}:`,
    writeRow(kind, readRow(kind, cells)) || '-',
    ...Object.entries(fields).map((field) => field.map(String).join('=')),
    isStopped && 'stopped',
  ]);
  return rows.map((parts) => parts.filter(Boolean).join(' ')).join(' | ');
}

test.each([
  '    1 2 3\nS1: 1 1 2\nS2: 1 1\nS3: 1',
  'example:\nidx: 1 2 3\nS1: 1 1 2\nS2: 1 1\nS3: 1',
  '\t1\t2\t3\r\nS1\t1\t1\t2\r\nS2\t1\t1\t\r\nS3\t1\t\t\r\n',
  '| | 1 | 2 | 3 |\n|:-|:-:|--|--|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 1 | - |\n| S3 | 1 | | |',
  '| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | 1 | |\n| 1 | | |',
  'Server | Log | Role\n--- | --- | ---\nalice | `[1, 1, 2]` | leader\nbob | 1, 1 | follower\ncarol | 1 |',
  'sep=;\nHomework 2;;;\n;;;\n"Server";"1";"2";"3"\n"S1";"1";"1";"2"\n"S2";"1";"1";""\n"S3";"1";"";""\nTotal;3;2;1',
  'server,log\n1,"1,1,2"\n2,"1,1"\n3,1',
  '"S1","1","1","2"\n"S2","1","1",""\n"S3","1","",""',
  'index,S1,S2,S3\n1,1,1,1\n2,1,1,\n3,2,,',
  'Figure 7: three logs\n• S1 (leader): 1 1 2  <- newest\n• S2: 1 1 - # behind\n• S3: 1 _ _ // slow\nS1 is the leader.\nCan S3 win term 3?',
  '> - P1 1, 1, 2\n> - P2 1, 1\n> - P3 1',
  "1. Server 1: “1 1 2”\n2. Server 2: '1 1'\n3. Server 3: 1.",
  '1) 1 1 2\n2) 1 1\n3) 1',
  'Server 1  1 1 2\nServer 2  1 1\nServer 3  1',
  '索引：１　２　３\n节点1（领导者）：【1，1，2】；\n节点2：1、1；\n节点3：1。',
  '甲：1，1，2\n乙：1，1\n丙：1',
  'S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)',
  'S₁ = <1,1>, <1,2>, <2,3>\nS₂ = <1,1>, <1,2>\nS₃ = <1,1>',
  'S1: [1:1, 2:1, 3:2]\nS2: [1:1, 2:1]\nS3: [1:1]',
  'S1: [1:1][2:1][3:2]\nS2: [1:1], [2:1]\nS3: [1:1]',
  'term:index\nS1 1:1 1:2 2:3\nS2 1:1 1:2\nS3 1:1',
  '1:1 2:1 3:2\n1:1 2:1\n1:1',
  'S1: [1,1] [2,1] [3,2]\nS2: [1,1] [2,1]\nS3: [1,1]',
  'S1: [[1, 1], [1, 2], [2, 3]]\nS2: [[1, 1], [1, 2]]\nS3: [[1, 1]]',
  'alice: [1,1], [2,1], [3,2]\nbob: [1,1], [2,1]\ncarol: [1,1]',
  '| S1 | [1,1] | [2,1] | [3,2] |\n| S2 | [1,1] | [2,1] | |\n| S3 | [1,1] | | |',
  '节点1：【1，1】【2，1】【3，2】\n节点2：【1，1】【2，1】\n节点3：【1，1】',
  'S1: (1, 1, 2)\nS2: (1, 1)\nS3: (1)',
  '┌────┬───┬───┬───┐\n│ S1 │ 1 │ 1 │ 2 │\n├────┼───┼───┼───┤\n│ S2 │ 1 │ 1 │   │\n│ S3 │ 1 │   │   │',
  'S1 & 1 & 1 & 2 \\\\\n\\hline\nS2 & 1 & 1 & \\\\\nS3 & 1 & & \\\\',
  'S1: 1 1 2; S2: 1 1; S3: 1',
  'server 2: 1 1\rnode 1 = 1 1 2\rnode 3 log: [t1]',
  'leader 1 1 2\n,,\n(a) 1 1\nb 1',
  'Leader: 1 1 2\nFollower 1: 1 1\nFollower 2: 1',
  'Logs at noon:\netcd-0: 1 1 2\netcd-1: 1 1\netcd-2: 1\ncommitIndex: 1',
  'Homework 2\n\n1 1 2\n\n1 1\n\n1',
  '```\n# logs\nLog index 1 2 3\n1 1 2\n1 1\n1\n```',
  '[[1,1,2],[1,1],[1]]',
  'Follower S2: 1 1\nLeader (S1): 1 1 2\nS3 follower: 1',
  'i: 1 2 3\nS1*: 1 1 2 leader\nS2: 1 1 # 2 entries\nS3: 1\nleader: S1',
  'S1 - 1 1 2\nS2 - 1 1\nS3 - 1',
  'A: 1 1 2\nB: 1 1\nC: 1\nQ: can C win?',
  'Homework 2\nalice 1 1 2\nbob 1 1\ncarol 1',
  'Server,1.0,2.0,3.0\nS1,1.0,1.0,2.0\nS2,1.0,1.0,\nS3,1.0,,',
  'Servers: S1 S2 S3\nS1: 1 1 2\nS2: 1 1\nS3: 1',
  '# a: 1 1 2\n# b: 1 1\n# c: 1',
  '#1 1 2\n#1 1\n#1',
  '\t// The logs:\n\t//\n\t//     1 2 3\n\t// S1: 1 1 2 // newest\n\t// S2: 1 1\n\t// S3: 1\n\tservers := 3',
  '/// | S1 | 1 | 1 | 2 |\n/// | S2 | 1 | 1 | |\n/// | S3 | 1 | | |\nfn figure8() {',
  '/**\n * S1: 1 1 2\n * S2: 1 1\n * S3: 1\n */\ncluster.start(3);',
  '/* S1: 1 1 2\n   S2: 1 1\n   S3: 1 */',
  '-- a: 1 1 2\n-- b: 1 1\n-- c: 1',
  '%% a: 1 1 2\n%% b: 1 1\n%% c: 1',
  ';; a: 1 1 2\n;; b: 1 1\n;; c: 1',
  'S1: 1 1 2\nS2: 1 1\nS3: 1\n# S4: 1\n# S5: 1',
  '# from http://127.0.0.1:4173/#/raft/figure-7\nS1: 1 1 2\nS2: 1 1\nS3: 1',
  '// a: 1 1 2, b: 1 1, c: 1',
  'Server 1: 1 1 2; Server 2 (follower): 1 1; Server 3: 1',
  'Leader: 1 1 2 (a): 1 1 (b): 1',
  'R1 = [1, 1, 2], R2 = [1, 1] and R3 = [1]',
  'etcd-0: 1 1 2; etcd-1: 1 1; etcd-2: 1',
  '节点1：1 1 2；节点2：1 1；节点3：1',
])('%j is read as three logs', (text) => {
  expect(read('logs', text)).toBe('1 1 2 | 1 1 | 1');
});

test.each([
  ['logs', '    10 11 12 13\nS1:  3\nS2:  3  3  4\nS3:  3  3  5', 'from 10: 3 | from 10: 3 3 4 | from 10: 3 3 5'],
  ['logs', 'index … 10 11\nS1: … 3 4\nS2: ... 3', 'from 10: 3 4 | from 10: 3'],
  ['logs', '(term, index)\nS1: (3,10) (4,11)\nS2: (3,10)', 'from 10: 3 4 | from 10: 3'],
  ['logs', 'S1, S2: 1 2\nS3-S5: 1', '1 2 | 1 2 | 1 | 1 | 1'],
  ['logs', 'Machine,Term,1,2\nS1,1,1,1\nS2,1,1,', '1 1 currentTerm=1 | 1 currentTerm=1'],
  ['logs', '| Server | Log (terms) | Status |\n|-|-|-|\n| S1 | 1 2 | up |\n| S2 | 1 | down |', '1 2 | 1 stopped'],
  ['logs', 'n3: 5\nn1: 4', '5 | 4'],
  [
    'logs',
    'S1 (term 3, crashed): 1 2\nS2: currentTerm=4 votedFor=S1 log=[1]',
    '1 2 currentTerm=3 stopped | 1 currentTerm=4 votedFor=n1',
  ],
  ['logs', 'server term log\nS1 3 1 2\nS2 4', '1 2 currentTerm=3 | - currentTerm=4'],
  ['logs', 'Node,Current term,commitIndex,1,2\nS1,3,1,1,2\nS2,4,1,1,', '1 2 currentTerm=3 | 1 currentTerm=4'],
  ['logs', 'S1: (1, x=3) (2, add)\nS2: 1 x←3', '1(x=3) 2(add) | 1(x←3)'],
  ['votes', 'A1: (4, tea)\nA2: x 1\nA3: ⊥', 'tea 4 | x 1 | -'],
  ['votes', 'A1: (3, tea), A2: (4, cake), A3: ⊥', 'tea 3 | cake 4 | -'],
  ['votes', 'A1: ⊥, A2: 4 cake, A3: tea 3:n1, A4: none', '- | cake 4 | tea 3:n1 | -'],
  ['votes', 'A: n=3, v=tea; B: -', 'tea 3 | -'],
  ['votes', '# A: (3, tea)\n# B: -', 'tea 3 | -'],
  ['logs', 'A = 1 b=2 2 c=3', '1(b=2) 2(c=3)'],
  ['histories', '# zk1: 1.1 1.2, zk2: 1.1', '1.1 1.2 | 1.1'],
  ['votes', 'S1: tea 1\nS2: -\nS3: -', 'tea 1 | - | -'],
  ['votes', 'a 1:n1\ngreen tea 2:n1\nnone', 'a 1:n1 | "green tea" 2:n1 | -'],
  ['votes', 'A (tea, 4)\nB (cake, 3)\nC -', 'tea 4 | cake 3 | -'],
  ['votes', 'Acceptor,Promised,Accepted proposal,Accepted value\nA,5,4,7\nB,5,-,-', '"7" 4 promised=5 | - promised=5'],
  ['votes', 'S1: n_p=5, n_a=4, v_a=foo\nS2: promised 5, accepted (3, bar)', 'foo 4 promised=5 | bar 3 promised=5'],
  [
    'histories',
    'zk1: 0x500000a31 0x500000a32\nzk2 (epoch 6): 0x500000a31',
    '0x500000a31 0x500000a32 | 0x500000a31 currentEpoch=6',
  ],
  ['histories', 'server zxids\nA <1,1> <1,2>\nB (1, 1)', '1.1 1.2 | 1.1'],
] as const)('in %s, %j is read as %s', (kind, text, rows) => {
  expect(read(kind, text)).toBe(rows);
});

test.each([
  [
    'example:\n 1 2\nS1 (leader): 1 2 # new\nS2: 1',
    'Read 2 servers: S1 as n1 and S2 as n2. Line 2 is the heading. Left out “example:”, “leader” and “# new”.',
  ],
  ['1 2 3\n1 2\n1', 'Line 1 is read as a log.'],
  ['1\n\n1', 'The blank line 2 is read as an empty server.'],
  ['index 0 1\nS1: 1 1', 'your entry 0 is entry 1'],
])('the notes on %j say %j', (text, note) => {
  expect(
    readTable('logs', text)
      .notes.map(({ en }) => en)
      .join(' '),
  ).toContain(note);
});

test.each([
  ['S1: 1 2\nS2: 1\n3', 'Line 3, “3”, has no name'],
  ['S1: 1\nS2: 1\nS1: 1 2', 'Line 3 names S1 again'],
  ['10 11 12\n3 3 4\n3 3', 'Line 1 could be a heading or a log'],
  ['    10 11 12\nS1: 3  3  4\nS2:    3  4', 'Line 3 begins below a later index'],
  ['server,N/A,2\nS1,1,1', 'do not count up'],
  ['index 1 2 5\nS1: 1 1 1', 'do not count up'],
  ['S1: 3:10 4:11\nS2: 3:10', 'could be (index, term) or (term, index)'],
  ['S1: 1:2\nS2: 1 1', 'do not give consecutive indexes'],
  ['S1: (3,10) (4,11)\nS2: (3,10)', 'could be (index, term) or (term, index)'],
  ['S1: (1,1) (3,3)', 'consecutive indexes'],
  ['S1: … 3 4\nS2: … 3', 'Line 1 omits earlier entries'],
  ['index S1 S2\n1 1 1\n2 2', 'Line 3 does not have one cell per server'],
  ['1 1\n?? 1\n1', 'Line 2, “?? 1”, is not a row'],
  ['server,term,data\nS1,2,1 1', 'The column “data” in line 1 cannot be read'],
  ['server,term\nS1,2', 'no column for the entries'],
  ['1\n'.repeat(10), 'has 10 rows'],
  ['Dear all,\nsee below', 'No server was found'],
])('%j is refused with %j', (text, message) => {
  expect(() => readTable('logs', text)).toThrow(message);
});

test.each([
  'http://127.0.0.1:4173/%23s=7.abc',
  'http://127.0.0.1:4173/#exercise=1.abc',
  'http://10.0.0.1/#/raft/figure-7',
  '127.0.0.1:4173/#lesson=figure-8',
  'Homework 2\nhttps://mail.example/?url=http%3A%2F%2F10.0.0.1%2F%23s%3D7.abc',
])('the link in %j is not a table', (text) => {
  expect(protocolOfTable(text)).toBeNull();
});

test.each([
  ['S1: [1,2]\nS2: [1,1]', '1 2 | 1 1'],
  ['S1: [1,2]\nS2: [1,1]\nIs 2@2 committed?', '1 2 | 1 1'],
  ['[[1,2],[1,1]]', '1 2 | 1 1'],
  ['[index, term]\nS1: [1,2]\nS2: [1,1]', '2 | 1'],
  ['index:term\nS1: [3:2]\nS2: [3:1]', 'from 3: 2 | from 3: 1'],
])('one pair of square brackets per row holds terms unless a caption says otherwise: %j', (text, logs) => {
  expect(read('logs', text)).toBe(logs);
});

test('a pair keeps its command', () => {
  expect(read('logs', 'S1: 1:1(x=1) 2:1(y=2)\nS2: 1:1(x=1)')).toBe('1(x=1) 1(y=2) | 1(x=1)');
});

test.each<[StartKind, string, string]>([
  [
    'logs',
    '| Server | lastLogTerm | lastLogIndex |\n|-|-|-|\n| S1 | 2 | 9 |\n| S2 | 3 | 7 |',
    '“lastLogTerm” and “lastLogIndex” in line 1',
  ],
  ['logs', 'Quiz\nNode,LLT,LLI\nA,2,9\nB,3,7', '“LLT” and “LLI” in line 2'],
  ['logs', 'id,lastTerm,lastIndex\n1,2,9\n2,3,7', '“lastTerm” and “lastIndex”'],
  ['logs', 'Server lastLogTerm lastLogIndex\nS1 2 9\nS2 3 7', 'lastLogTerm'],
  ['logs', 'Server  Last term  Log length\nS1      2          9\nS2      3          7', '“Last term” and “Log length”'],
  ['logs', '(last term, last index)\nS1: 2 9\nS2: 3 7', 'last index'],
  ['logs', ',S1,S2\nlastLogTerm,2,3\nlastLogIndex,9,7', '“lastLogIndex”'],
  ['logs', '节点\t最后任期\t最后索引\nS1\t2\t9\nS2\t3\t7', '“最后索引”'],
  ['logs', 'Peer prevLogTerm LLI\nS1 2 9\nS2 3 7', '“prevLogTerm” and “LLI”'],
  ['logs', 'Server currentTerm commitIndex log\nS1 2 2 2 2\nS2 1 1 1', '“commitIndex”'],
  ['logs', 'Candidate|Term|Last index\nS1|2|9\nS2|3|7', '“Last index”'],
  ['logs', 'Server|Last entry\nS1|2, 9\nS2|3, 7', '“Last entry”'],
  ['logs', 'S1: 2 (index 9)\nS2: 3 (index 7)', '“index 9”'],
  ['votes', 'Acceptor|maxN|Accepted\nA1|5|(2, tea)\nA2|5|-', '“maxN”'],
  ['logs', 'Server,Log length\nS1,9\nS2,7', '“Log length”'],
  ['logs', 'Server,Log (length)\nS1,9\nS2,7', '“Log (length)”'],
  ['logs', 'Server,Term,Index\nS1,2,9\nS2,3,7', '“Index”'],
  ['logs', 'Server,Term,votedFor,lastLogIndex\nS1,2,S1,9\nS2,3,S1,7', '“lastLogIndex”'],
  ['logs', 'Server,curTerm,Log\nS1,5,1 1\nS2,3,1', '“curTerm”'],
  ['logs', 'Server,Snapshot index,Log\nS1,5,1\nS2,0,1 1', '“Snapshot index”'],
  ['logs', 'S1 (term 2, index 9)\nS2 (term 3, index 7)', '“index 9” in line 1'],
  ['logs', 'S1: 1 1\nS2 (leader, last index 7)', '“last index 7” in line 2'],
  ['votes', 'Acceptor|Promised|Last accepted\nA1|3|(3, tea)\nA2|2|-', '“Last accepted”'],
  ['votes', 'Acceptor|Ballot|Last value\nA1|3|tea\nA2|2|milk', '“Last value”'],
  ['votes', 'Acceptor|Highest prepare|Accepted\nA1|5|(3, tea)\nA2|5|-', '“Highest prepare”'],
  ['votes', 'Acceptor|Last promise|Last vote\nA1|5|(3, tea)\nA2|5|-', '“Last promise” and “Last vote”'],
  ['votes', 'A1: promised 3, lastAccepted=(3, tea)\nA2: -', 'lastAccepted'],
  ['votes', 'A1: promised 3, last accepted (3, tea)\nA2: -', '(3, tea)” in line 1'],
  ['histories', 'Server|epoch|lastLoggedZxid\nS1|1|0x100000009\nS2|1|0x100000008', '“lastLoggedZxid”'],
  ['histories', 'Server|peerEpoch|zxid\nS1|1|1.9\nS2|2|1.8', '“peerEpoch”'],
  ['histories', 'Server|epoch|lastCommitted\nS1|1|1.9\nS2|1|1.8', '“lastCommitted”'],
  ['histories', 'Server|myid\nS1|1\nS2|2', 'no column for the entries'],
  ['histories', 'Server|Votes\nS1|2\nS2|1', '“Votes”'],
])('in %s, the half-read %j is refused, naming %s', (kind, text, named) => {
  expect(() => readTable(kind, text)).toThrow(named);
});

test.each<[StartKind, string, string]>([
  ['logs', 'Server,Log,lastLogTerm,lastLogIndex\nS1,1 2,2,2\nS2,,0,0', '1 2 | -'],
  ['logs', 'Server,Log,Disk,Leader in term\nS1,,3,1\nS2,,4,', '- | -'],
  ['logs', 'Server,first,second\nS1,1,2\nS2,1,1', '1 2 | 1 1'],
  ['logs', 'Server,Entry A,Entry B\nS1,1,2\nS2,1,1', '1 2 | 1 1'],
  ['logs', 'Server|Terms by index\nS1|1 2\nS2|1', '1 2 | 1'],
  ['logs', 'Logs, oldest first, by term\nS1: 1, 1, 2\nS2: 1, 1, 1', '1 1 2 | 1 1 1'],
  ['logs', 'Compare the last term\nS1: 1 2\nS2: 1 1', '1 2 | 1 1'],
  ['logs', 'S1 (last index 2): 1 2\nS2 (joined on day 3): -\nS3 (wiped on day 2):', '1 2 | - | -'],
  ['votes', 'Acceptor,Promised,Rack\nA1,3,1\nA2,2,2', '- promised=3 | - promised=2'],
  ['votes', 'Acceptor|Num|Cmd\nA1|3|tea\nA2|2|last', 'tea 3 | last 2'],
  ['histories', 'Server|lastLoggedZxid\nS1|1.9\nS2|1.8', '1.9 | 1.8'],
  ['histories', 'S1 (last zxid 1.2): 1.1 1.2(id=3)\nS2: 1.1', '1.1 1.2(id=3) | 1.1'],
])('in %s, nothing that matters is left out of %j', (kind, text, rows) => {
  expect(read(kind, text)).toBe(rows);
});

test.each([
  'Server#: (myid=#, zxid=Z)',
  'Server#(myid=#,zxid=Z)',
  'Server # (zxid: Z, sid: #)',
  'Server # (myid=#): zxid=Z',
  'S#: id=#, lastZxid=Z',
  'S#: zxid = Z, myid = #',
  'S#: myid #, zxid 1.Z',
  'S#: {"myid": #, "zxid": Z}',
  'S# -> [sid=#, zxid=Z]',
  'S#: Z',
  '(myid=#, zxid=Z)',
  'myid: #, zxid: Z',
  '服务器#：（myid=#，ZXID=Z）',
])('the election exercise %j is read in the order of its ids', (row) => {
  const text = [
    ['2', '41'],
    ['1', '40'],
    ['3', '38'],
  ]
    .map(([id, zxid]) => row.replaceAll('#', id!).replace(/Z\b/, zxid!))
    .join('\n');
  const { rows, notes } = readTable('histories', text);
  expect(rows.map((one) => [one.text, ...one.facts!])).toEqual([['1.40'], ['1.41'], ['1.38']]);
  expect(notes.some(({ en }) => en.includes('40 appears as 1.40'))).toBe(!row.includes('1.Z'));
  expect(protocolOfTable(text)).toBe(row === 'S#: Z' ? 'raft' : 'zab');
});

test.each([
  [
    'A: (myid=9, epoch=3, zxid=7, crashed)\nB: (myid=4, zxid=6, epoch=3)',
    '3.6 currentEpoch=3 | 3.7 currentEpoch=3 stopped',
  ],
  ['S1: (myid=1, zxid=0)\nS2: (myid=2, zxid=0)', '- | -'],
  ['A (id=2, zxid=41) follower\nB (id=1, zxid=40) leader', '1.40 | 1.41'],
  ['Server,myid,zxid\nA,2,41\nB,1,38', '1.38 | 1.41'],
  ['S1: zxid=41\nS2: zxid=2.3', '41 | 2.3'],
])('the zxids of %j are %s', (text, rows) => {
  expect(read('histories', text)).toBe(rows);
});
