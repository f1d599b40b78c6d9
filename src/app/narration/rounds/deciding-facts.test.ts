/**
 * A round gives the fact that decided it.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Round } from '#model/story/story.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

/** The rounds of a run as the command line prints them. Semicolons separate the lines of the plan. */
async function print(options: string, plan?: string, files: { [path: string]: string } = {}): Promise<string> {
  const { out, err } = await commandLine(
    `run ${options} --rounds${plan === undefined ? '' : ' --plan plan --until 8s'}`,
    {
      plugins,
      files: { ...files, plan: plan?.replaceAll('; ', '\n') ?? '' },
    },
  );
  expect(err).toBe('');
  return out;
}

const N1_LEADS = '1ms fire n1 election';

describe('the highest ballot', () => {
  test('Paxos names the promises that arrived, and not a higher vote that did not', async () => {
    const disks = {
      n1: { vBal: '1.1', vVal: 'A', promised: '4.1' },
      n2: { vBal: '2.1', vVal: 'B' },
      n3: { vBal: '3.1', vVal: 'C' },
      n4: { vBal: '4.1', vVal: 'A' },
      n5: { promised: '4.1' },
    };
    const files = { 'votes.json': JSON.stringify({ consensusLab: 9, protocol: 'paxos', servers: 5, seed: 1, disks }) };
    const out = await print(
      'paxos --scenario votes.json',
      '1ms hold n2>n5; 1ms hold n4>n5; 10ms request c1>n5 propose D',
      files,
    );
    expect(out).toContain('Their votes are A in 4:n1 (n4), C in 3:n1 (n3), B in 2:n1 (n2) and A in 1:n1 (n1).');
    expect(out).toContain(
      'In the promises from n1, n3 and n5, C has the highest ballot (3:n1), so n5 must propose C instead of D.',
    );
  });

  test.each([
    ['hole', 'It proposes y = 2, their highest-ballot vote (1:n1), in slot 2'],
    ['hole --off adopt-highest', 'their lowest-ballot vote'],
    [
      'rung-basic',
      'In the promises from n1, n3 and n5, “get y” has the highest ballot (1:n3), so n1 must propose it in slot 7.',
    ],
  ])('Multi-Paxos names it in %s', async (scenario, text) => {
    expect(await print(`multi-paxos --scenario ${scenario}`)).toContain(text);
  });
});

describe('a joint configuration', () => {
  test('a commit has both counts, although the next configuration begins in the same event', async () => {
    const { rounds } = JSON.parse(await print('raft --scenario joint-consensus --json')) as { rounds: Round[] };
    expect(rounds.filter(({ quorum }) => quorum?.old !== undefined)).toMatchObject([
      {
        text: '3 of 3 old voters and 2 of 3 new voters have confirmed entry 4. With both majorities, n1 commits it. n1 appends the configuration n3, n4, n5 to its log as entry 5.',
        quorum: { have: 2, need: 2, of: 3, nodes: ['n3', 'n4'], old: { have: 3, need: 2, of: 3 } },
      },
    ]);
  });

  test('with the rule off, only the new voters count', async () => {
    expect(await print('raft --scenario joint-consensus --off joint-both-majorities')).not.toContain('old voters');
  });

  const JOINT = 'raft --servers 5 --latency 10ms --set voters=n1,n2,n3';
  const CHANGE = `${N1_LEADS}; 1s request c1>n1 members n3,n4,n5; 1055ms crash n1`;

  test('an election has both counts', async () => {
    expect(await print(JOINT, CHANGE)).toMatch(
      /\[old voters 2 of 3, needs 2; new voters (\d) of 3, needs 2\] \| n\d wins term \d with both majorities \(2 of 3 old voters and \1 of 3 new voters\)/,
    );
  });

  test('a majority of all servers is not enough', async () => {
    expect(await print(JOINT, `${CHANGE}; 1055ms crash n2`)).toContain('cannot reach both an old and a new majority');
  });
});

describe('a discarded write', () => {
  const ORPHAN = '1s partition n1 | n2,n3; 1001ms request c1>n1 put x 1; 1020ms crash c1';
  const WRITES = [1, 2, 3, 4, 5, 6, 7, 8]
    .map((value) => `${2_000 + 100 * value}ms request c2>n2 put y ${value}`)
    .join('; ');
  const COMPACTED = `${N1_LEADS}; 700ms request c1>n1 put w 0; ${ORPHAN}; ${WRITES}; 5s heal`;

  test.each([
    [
      'zab --servers A,B,C,D,E',
      '1s partition E | A,B,C; 1010ms request c1>E put x 1; 1100ms crash E,D; 3s restart D',
      /D installs C’s snapshot and discards x = 1, because/,
    ],
    ['raft --scenario figure-8-panels', undefined, /n1 deletes entries 2 and 3 \(x = 2 and x = 4\)/],
    ['raft --scenario reordered-append', undefined, /With the rule off, n2 deletes entry 3 \(y = 2\)/],
    ['raft --servers 3 --clients 2 --set snapshotEvery=4', COMPACTED, /n1 installs .*, and discards x = 1\./],
    ['multi-paxos --scenario hole', undefined, /That replaces x = 1 on n1\./],
    [
      'multi-paxos --servers 3 --clients 2 --set snapshotEvery=4',
      COMPACTED,
      /n1 installs .* That replaces x = 1 on n1\./,
    ],
  ])('is named in %s', async (options, plan, text) => {
    expect(await print(options, plan)).toMatch(text);
  });

  test.each([
    ['raft', 'snapshot'],
    ['zab', 'diff-trunc-snap'],
  ])('a snapshot for a server of %s that is only behind discards nothing', async (name, scenario) => {
    const out = await print(`${name} --scenario ${scenario}`);
    expect(out).toContain('a snapshot');
    expect(out).not.toContain('discards');
  });
});

test.each([
  [
    'raft --servers 2 --set voters=n1',
    '0ms crash n2; 1s request c1>n1 add n2',
    'Request refused | n1 does not add n2, because n2 did not catch up with its log in time.',
  ],
  ['raft --servers 3', '1s request c1 add n4', '“add n4” fails, because there is no such server.'],
  ['raft --servers 1', '1s request c1 remove n1', 'n1 rejects c1’s configuration change. No voter would be left.'],
  ['raft --servers 3 --set voters=n1,n2', '1s request c1 transfer n3', 'fails, because that server is not a voter.'],
  ['raft --servers 3', '1s crash n1,n2; 1100ms request c1 get x', 'fails, because no server has completed it in time.'],
  ['multi-paxos --servers 3', '1s request c1 add n4', '“add n4” fails, because there is no such server.'],
  ['sharded', '1s request c1 transfer a b 5', 'fails, because a balance is too low or not a number.'],
  ['sharded', '1s request c1 join g9', 'refuses c1’s command. '],
  [
    'zookeeper-lock --scenario session-needs-password',
    undefined,
    'The request does not carry that session’s password.',
  ],
])('a refusal has its reason in %s: %s', async (options, plan, text) => {
  expect(await print(options, plan)).toContain(text);
});

describe('a stale read', () => {
  test.each([
    ['raft', 'stale-read', 'That read is stale: c2’s write x = 2 had already succeeded.'],
    ['multi-paxos', 'stale-read', 'That read is stale'],
    ['zab', 'stale-read', 'c2 reads x = 1. That read is stale: c1’s write x = 2 had already succeeded.'],
    ['ring', 'new-then-old', 'c2 reads x = 1. That read is stale: c2 had already read a newer value.'],
    ['ring', 'no-tombstones', 'That read is stale: c1’s request “delete x” had already succeeded.'],
    ['primary-backup', 'stale-replica', 'That read is stale'],
    ['multi-primary', 'anti-entropy', 'n3 reads its own copy of x, which is stale: n1 and n2 have an update'],
    ['sharded', 'two-owners', 'c2 finds no value for a. That read is stale'],
    ['chubby', 'two-masters', 'That read is stale'],
  ])('is pointed out in %s’s %s', async (name, scenario, text) => {
    expect(await print(`${name} --scenario ${scenario}`)).toContain(text);
  });

  test.each([
    ['recovery --set recovery_min_apply_delay=5000', '100ms request c1 put a 1; 300ms request c1>n2 get a'],
    [
      'store --set cache=true --set cacheTtl=5000',
      '0ms request c1 load off; 1s request c1 post /cart; 1500ms request c1 get /cart; 1900ms cut r3>cache; 2s request c1 post /cart; 2500ms heal; 3s request c1 get /cart',
    ],
  ])('is pointed out in %s', async (options, plan) => {
    expect(await print(options, plan)).toContain('That read is stale');
  });

  test('a version on the ring that a deletion had not seen is not stale', async () => {
    const out = await print(
      'ring --clients 2',
      '100ms request c1 put x 1; 1s request c2 delete x; 2s request c2 get x',
    );
    expect(out).toContain('c2 reads x = 1.\n');
  });

  describe.each(['raft', 'multi-paxos'])('%s says whether the value happens to be current', (name) => {
    test.each([
      ['put y 2', true],
      ['put y 2; 1900ms crash n1,n2', true],
      ['put x 1', true],
      ['put x 2', false],
    ])('after a missed %s', async (missed, isCurrent) => {
      const out = await print(
        `${name} --servers 3`,
        `${N1_LEADS}; 600ms request c1>n1 put x 1; 1s partition n3 | n1,n2; 1100ms request c1>n1 ${missed}; 2s request c1>n3 get x local; 2500ms restart n1,n2`,
      );
      expect(out).toContain('ReadSafety');
      expect(out.includes('The value happens to be current.')).toBe(isCurrent);
      expect(out.includes('That read is stale')).toBe(!isCurrent);
      expect(out).not.toMatch(/\bc1\.\d/);
    });
  });
});

test.each([
  ['raft', 'leader-leaves-in-vain', 'n3 is told to take over, and first asks whether the others would vote'],
  ['raft', 'lease-pause', 'n1 stores entries 5 and 6 from n3.'],
  ['zab', 'zk-2845', 'n1 switches its vote to n2, ignoring transactions that are logged but not yet applied.'],
])('%s’s %s says “%s”', async (name, scenario, text) => {
  expect(await print(`${name} --scenario ${scenario}`)).toContain(text);
});
