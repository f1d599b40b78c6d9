/** Scenario files with initial disks and stopped servers. */
import { expect, test } from 'vitest';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { FILE } from './topics.ts';

const logs = (...all: unknown[][]) => Object.fromEntries(all.map((log, at) => [`n${at + 1}`, { log }]));

function run(fields: object, flags = '') {
  const file = { consensusLab: NEWEST_FORMAT, protocol: 'raft', servers: 3, seed: 1, ...fields };
  return commandLine(`run ${file.protocol} --scenario s.json --until 6s ${flags}`, {
    plugins,
    files: { 's.json': JSON.stringify(file) },
  });
}

test.each([
  ['the manual’s example', JSON.parse(FILE) as object],
  ['logs without terms', { disks: logs([1, 2], [1], [1]) }],
  ['an exam’s labels', { disks: logs([{ term: 1, command: 'add' }], [1]) }],
  ['real zxids', { protocol: 'zab', disks: logs(['0x100000001', '0x200000001'], ['1.1', '1.2'], ['1.1']) }],
  [
    'a stopped acceptor’s vote',
    {
      protocol: 'paxos',
      disks: { n1: { vBal: '1:n1', vVal: 'tea' } },
      stopped: ['n1', 'n3'],
      plan: ['5ms restart n1', '9ms request c1>n2 propose cake'],
    },
  ],
])('a file with %s passes without a warning', { tags: 'slow' }, async (_, fields) => {
  for (const seed of [1, 2, 3]) expect(await run({ ...fields, seed })).toMatchObject({ code: 0, err: '' });
});

test(
  'a committed write that reaches a ZAB server in an initial snapshot is not called discarded',
  { tags: 'slow' },
  async () => {
    const purged = { log: ['1.1', '1.2', '1.3', '1.4'], snapshot: '1.3', base: '1.3' };
    const disks = { n1: { log: ['1.1'] }, n2: purged, n3: purged };
    const { code, out } = await run({ protocol: 'zab', disks, stopped: ['n1'], plan: ['1s restart n1'] }, '--rounds');
    expect(code).toBe(0);
    expect(out).toContain('SNAP');
    expect(out).not.toMatch(/discard/);
  },
);

test('an older file keeps its run, and the warning names the omitted value', { tags: 'slow' }, async () => {
  const { out, err } = await run({ consensusLab: 5, disks: logs([1, 2], [1], [1]) });
  expect(err).toContain('currentTerm is lower on n2 and n3. The cause is an omitted value.');
  expect(out).toContain('from an impossible starting state');
});

test('contradictory logs are not blamed on Raft', async () => {
  const { out, err } = await run({ disks: logs([1, 1, 3], [1, 2, 3], [1]) });
  expect(err).toContain('n1 and n2 both have entry 3 of term 3');
  expect(out).toContain('from an impossible starting state');
});

const IN_TURN = ['0ms crash n2,n3,n4,n5', '1s restart n2', '2s restart n3', '3s restart n4', '4s restart n5'];

test(
  'five ZAB servers that start in turn elect n3, also from the saved file and the link',
  { tags: 'slow' },
  async () => {
    const surroundings = { plugins, files: { plan: IN_TURN.join('\n') } };
    const { out } = await commandLine('run zab --plan plan --save r.json', surroundings);
    for (const source of ['r.json', /#s=\S+/.exec(out)![0]])
      expect((await commandLine(['replay', source, '--rounds'], surroundings)).out).toContain(
        'n3 has a quorum of votes',
      );
  },
);

test('an older file also keeps the servers that crash at 0 ms from voting', { tags: 'slow' }, async () => {
  const { out } = await run({ consensusLab: 5, protocol: 'zab', servers: 5, seed: 7, plan: IN_TURN }, '--rounds');
  expect(out).toContain('n3 has a quorum of votes');
  expect(out).not.toMatch(/n1 switches its vote to n5/);
});

test('an unknown stopped server is refused', async () => {
  expect(await run({ stopped: ['n7'] })).toMatchObject({
    code: 2,
    err: expect.stringContaining('“stopped” lists “n7”'),
  });
});

test('a ZAB leader is not said to lack its own proposal when a follower truncates it', { tags: 'slow' }, async () => {
  const plan = '1000ms request c1>n3 put x 1; 1031ms hold n2>n3; 1031ms reset n1-n3';
  const { out } = await commandLine(`run zab --servers 3 --latency 10ms --until 2s --rounds --plan "${plan}"`, {
    plugins,
  });
  expect(out).toContain('n1 deletes x = 1 from its log, because n3 has not committed it yet');
});
