/**
 * A headline gives the cause, and no sentence says more than the run shows.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { chooseLines } from '#app/play/stepping/conclusion-lines.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import type { RoundsResult } from '#library/types.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { REGISTRY } from '#protocols/registry.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';

async function tellPlan(subject: string, plan: string): Promise<RoundsResult> {
  const { out, err } = await commandLine(`run ${subject} --plan "${plan}" --rounds --json`, { plugins });
  if (out === '') throw new Error(err);
  return JSON.parse(out) as RoundsResult;
}

const headlineOf = async (subject: string, plan: string): Promise<string> =>
  (await tellPlan(subject, plan)).ending.text;
const outlookOf = ({ rounds }: RoundsResult): string => rounds.map(({ outlook = '' }) => outlook).join(' ');
const sentencesOf = ({ text, facts }: Pick<Conclusion, 'text' | 'facts'>): readonly string[] => [
  text,
  ...facts.map((fact) => fact.text),
];

async function concludeOnPage(plugin: ProtocolPlugin, steps: readonly Step[]): Promise<Conclusion> {
  const { branch, cursor } = (await runExperiment(plugin, steps)).store.getState();
  const conclusions = await conclusionsOf(await readingOf(branch, 'en'));
  return finaleAt(conclusions, branch, cursor, { name: '', text: '' }, 'en').conclusion;
}

function onScreen(conclusion: Conclusion, isCompact: boolean): readonly string[] {
  return sentencesOf({ ...conclusion, facts: chooseLines(conclusion, { question: null, isCompact }).facts });
}

describe('a request that fails for lack of a majority says so in the headline', () => {
  const ONE_OF_THREE = 'only 1 of 3 servers was running, too few for a majority.';
  const UNACCEPTED = `x = 2 was never accepted: ${ONE_OF_THREE}`;
  const WRITE = '2s crash n2,n3; 4s write x = 2';
  const LOCK = '2s crash n1,n2,n3; 4s request c1 lock a';
  const NO_LOCK = 'The lock servers have no majority (3 of 4), so no new lock request can succeed.';
  const CASES: readonly (readonly [subject: string, plan: string, headline: string])[] = [
    ['raft --servers 3', WRITE, UNACCEPTED],
    ['raft --servers 3 --seed 2', WRITE, UNACCEPTED],
    ['zab --servers 3', WRITE, UNACCEPTED],
    ['multi-paxos --servers 3', WRITE, UNACCEPTED],
    ['paxos --servers 3', '1s crash n2,n3; 2s request c1 propose a', 'n1 cannot reach a majority of the acceptors'],
    ['primary-backup --servers 3 --set preset=mongodb-w1', '2s crash n1,n3; 4s write x = 2', UNACCEPTED],
    ['primary-backup --servers 3 --set preset=mongodb-majority', WRITE, 'an election needs a majority (2 of 3).'],
    ['sharded --servers 3', WRITE, `x = 2 was never executed: ${ONE_OF_THREE}`],
    [
      'two-phase --set paxosCommit=true --servers 5 --set acceptors=n3,n4,n5 --set participants=n2',
      '2s crash n4,n5; 4s write x = 2',
      'n2 is blocked: it voted yes, and cannot reach a majority of the acceptors.',
    ],
    [
      'three-phase --servers 4 --set variant=quorum --latency 10ms',
      '10ms request c1 put x 1\\; put y 1\\; put z 1; 35ms crash n1,n3,n4',
      'cannot reach a quorum.',
    ],
    ['store', '2s crash s1a,s1b,s2a,s2b,s3a,s3b; 4s request c1 post /cart', 'because 1 of 3 copies is not a majority.'],
    [
      'file-store',
      '2s crash m2,m3; 4s request c1 upload a sample 1',
      'only 1 of m1, m2 and m3 was running, too few for a majority.',
    ],
    ['zookeeper-lock', LOCK, NO_LOCK],
    ['etcd-lock', LOCK, NO_LOCK],
    ['consul-lock', LOCK, NO_LOCK],
    ['chubby', LOCK, NO_LOCK],
    ['redlock', LOCK, NO_LOCK],
  ];

  test.each(CASES)('in %s', async (subject, plan, headline) => {
    expect(await headlineOf(subject, plan)).toContain(headline);
  });

  test.each(['raft', 'zab', 'multi-paxos'])('in %s, if the leader is left alone with the write', async (subject) => {
    const plan = '2s crash follower; 2s crash follower; 2s write x = 2 on leader';
    const { ending } = await tellPlan(`${subject} --servers 3`, plan);
    expect(ending.text).toContain('a majority is 2 of 3');
    // This sentence is the headline when the user has asked whether the write can commit.
    expect(sentencesOf(ending).join(' ').replaceAll(/n\d/g, 'n')).toContain(`stuck in the log of n: ${ONE_OF_THREE}`);
  });

  test('which covers every subject that has a majority', () => {
    const withoutMajority = ['multi-primary', 'ring', 'recovery', 'balancer', 'redis-lock', 'row-lock', 'skeleton'];
    const covered = new Set([...CASES.map(([subject]) => subject.split(' ')[0]), ...withoutMajority]);
    expect(covered).toEqual(new Set(REGISTRY.map(({ name }) => name)));
  });

  describe.each(['raft', 'zab', 'multi-paxos'])('in %s', (subject) => {
    test.each([
      ['after the majority is back', `${WRITE}; 11s restart n2`, UNACCEPTED],
      // In Multi-Paxos, the old leader still accepts the write.
      [
        'if every server is on its own',
        '2s partition n1 | n2 | n3; 4s write x = 2',
        /no server (could|can) reach a majority/i,
      ],
      [
        'if its client is with the minority',
        '2s partition n1,c1 | n2,n3; 5s request c1>n1 put x 2',
        'x = 2 was never accepted: c1 reached only n1, which was cut off from the majority.',
      ],
    ])('%s', async (_, plan, headline) => {
      expect(await headlineOf(`${subject} --servers 3`, plan)).toMatch(headline);
    });

    test('but not if it failed before the majority was lost', async () => {
      const plan = '2s partition c1 | n1,n2,n3; 3s request c1 put x 2; 7500ms crash n2,n3';
      expect(await headlineOf(`${subject} --servers 3`, plan)).toMatch(/^x = 2 was never received/);
    });
  });

  test('also if the write is in the log of a leader that is cut off', async () => {
    const plan = '1s partition n2,c1 | n1,n3; 1001ms request c1>n2 put x 2';
    expect(await headlineOf('multi-paxos --servers 3', plan)).toContain(
      'x = 2 is still open: in the log of n2, which cannot reach a majority.',
    );
  });

  test('also if it is a read', async () => {
    expect(await headlineOf('raft --servers 3', '2s partition n1,c1 | n2,n3; 5s request c1>n1 get x')).toBe(
      'c1’s read of x failed: c1 reached only n1, which was cut off from the majority.',
    );
  });
});

test.each([
  ['raft', '1s crash follower; 2s write x = 1', 'n2 has'],
  ['zab --until 8s', '2s write x = 1', 'n1, n2 and n3 have'],
])('in %s, a write that waits for a disk says so', async (subject, plan, waiting) => {
  const { ending } = await tellPlan(`${subject} --servers 3 --set diskLatency=60000`, plan);
  expect(sentencesOf(ending).join(' ')).toContain(
    `x = 1 is still open: ${waiting} not synced it to disk, and only synced copies count.`,
  );
});

test('a Raft follower that is stuck after losing its disk makes the headline', async () => {
  expect(await headlineOf('raft --servers 3', '1s write x = 1; 2s crash n3; 3s restart n3 empty')).toMatch(
    /^n3 lacks entries that it once acknowledged, and cannot catch up/,
  );
});

test.each(['raft', 'paxos', 'zab'])('in %s, the outlook predicts a request only for its real client', async (name) => {
  const request = name === 'paxos' ? 'propose a' : 'write x = 1';
  const predicts = async (line: string): Promise<boolean> =>
    outlookOf(await tellPlan(`${name} --servers 3`, `1s isolate n2; 2s ${line}`)).includes('c1 will send a request');
  expect(await predicts(`${request} on n2`)).toBe(false);
  expect(await predicts(`request c1>n2 ${name === 'paxos' ? request : 'put x 1'}`)).toBe(true);
});

test('the ring names the key that can be written, and the one that cannot', async () => {
  const plan = '1s crash n3,n4; 2s write b = 1 on n1; 4s write x = 1 on n1';
  const told = await tellPlan('ring --servers 5 --set sloppy=false', plan);
  expect(outlookOf(told)).toContain('New writes to b can succeed');
  expect(sentencesOf(told.ending)).toEqual(
    expect.arrayContaining([
      'n3 and n4 are down, so the key x has only 1 live copy, and b is under-replicated.',
      'n2 keeps a hint of x for n4.',
      'New writes to x cannot get W = 2 copies, so they time out.',
    ]),
  );
});

describe('with several transactions, each sentence names its own', () => {
  test.each(['two-phase', 'three-phase'])('in %s, if one never began', async (subject) => {
    const { ending } = await tellPlan(subject, '1s write x = 1; 2s crash n1; 3s write y = 2');
    expect(sentencesOf(ending).filter((text) => text.includes('transaction'))).toEqual([
      expect.stringMatching(/^The transaction \(y = 2\) was never/),
      expect.stringMatching(/^The transaction \(x = 1\) is committed/),
    ]);
  });

  test('if one blocks the other', async () => {
    const plan = '1s write x = 1; 1055ms crash n1; 9s request c1>n2 put x 2';
    const { text, details } = (await tellPlan('two-phase --servers 4 --set otherCoordinators=n2', plan)).ending;
    expect([text, ...details.slice(0, 2)]).toEqual([
      'n3 is blocked on the transaction (x = 1): it voted yes, and n1 crashed before it decided.',
      'The transaction (x = 2) involves n3, and no participant voted yes.',
      'The transaction (x = 2) is aborted, because n3 waited too long for a lock.',
    ]);
  });
});

test('the page names a time limit that is not the client’s', async () => {
  const { facts } = await concludeOnPage(twoPhase, [ALL_ROUNDS, 'crash n2', 'request c1 put x 4']);
  expect(facts.at(-1)!.text).toMatch(/^c1’s write x = 4 timed out: “.+” is 600 ms\.$/);
});

describe.each([
  ['a phone', true],
  ['a laptop', false],
])('on %s, a later write does not hide', (_, isCompact) => {
  test('a lost write', async () => {
    const loss = ['request c1>n3 put x 2', 1, 'crash n3', 'Lose', ALL_ROUNDS];
    const conclusion = await concludeOnPage(zab, [ALL_ROUNDS, ...loss, 'request c1 put x 3']);
    expect(conclusion.text).toMatch(/^x = 3 is committed|and x = 3 are committed/);
    expect(onScreen(conclusion, isCompact)).toContainEqual(expect.stringMatching(/^x = 2 is lost/));
  });

  test('a failed transaction', async () => {
    const failure = ['crash n2', 'request c1 put x 4', ALL_ROUNDS, 'restart n2', ALL_ROUNDS];
    const conclusion = await concludeOnPage(twoPhase, [ALL_ROUNDS, ...failure, 'request c1 put x 5']);
    expect(conclusion.text).toMatch(/^The transaction \(x = 5\) is committed/);
    expect(onScreen(conclusion, isCompact)).toContainEqual(expect.stringContaining('(x = 4) is aborted'));
  });
});

test('a duplicated write gives the headline to the next write', async () => {
  const duplicate = [ALL_ROUNDS, 'request c1>n3 put x 2', 'duplicate c1>n3', ALL_ROUNDS];
  expect((await concludeOnPage(raft, duplicate)).text).toMatch(/^x = 2 was applied twice/);
  const later = await concludeOnPage(raft, [...duplicate, 'request c1>n3 put x 4', 'hold c1>n3', ALL_ROUNDS, 'Heal']);
  expect(later.text).toContain('x = 4');
  expect(sentencesOf(later)).toContainEqual(expect.stringMatching(/^x = 2 was applied twice/));
});
