/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { tellBranch } from '#app/narration/rounds/tell-run.ts';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import type { Round } from '#model/story/story.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';

const STORIES = {
  raft: [raft, 'election-and-write'],
  paxos: [paxos, 'choosing-a-value'],
  zab: [zab, 'epoch-and-write'],
  'two-phase': [twoPhase, 'all-or-nothing'],
} as const;

function tellStory(subject: keyof typeof STORIES, lines: string) {
  const [plugin, story] = STORIES[subject];
  return tellBranch(playVariation(plugin, `${story} until 4000ms / ${lines}`), 'en');
}

const run = async (line: string): Promise<string> => (await commandLine(`run ${line}`, { plugins })).out;

/** Runs Raft without bounded buffers, so that the whole network can fill up. */
async function runUnbounded(plan: readonly string[], flags: string, settings = {}): Promise<string> {
  const file = { consensusLab: 12, protocol: 'raft', uncorrected: ['bounded-buffers'], plan, settings };
  return (await commandLine(`run a.json ${flags}`, { plugins, files: { 'a.json': JSON.stringify(file) } })).out;
}

describe('a timeout', () => {
  test.each([
    [
      '135ms loss 30%',
      'The VOTE from n4 to n1 never arrived (lost in round 5). The ABORT just sent from n1 to n4 is lost.',
    ],
    ['135ms latency 1000ms', '3 VOTE messages from n2, n3 and n4 to n1 are still in flight.'],
    ['135ms hold n3>n1', 'The VOTE from n3 to n1 is still held.'],
    ['135ms crash n3 / 135ms slow n2-n1 100ms', undefined],
  ])('after “%s” names only the missing votes', async (lines, cause) => {
    const { rounds } = await tellStory('two-phase', lines);
    expect(rounds.find(({ text }) => text.startsWith('n1 gets no vote'))!.network).toBe(cause);
  });

  test('does not say that a request has reached a server that was down', async () => {
    const { rounds } = await tellStory('two-phase', '0ms latency 120ms / 150ms crash n1 / 500ms restart n1');
    expect(rounds.find(({ text }) => text.startsWith('c1 still has no result'))!.network).toBeUndefined();
  });

  test('of a client names the lost response that its server would have relayed', async () => {
    const line = 'ring --servers 7 --seed 3 --loss 20% --plan "100ms request c1 put x 1" --until 1500ms --rounds';
    expect(await run(line)).toMatch(
      /c1 cannot tell.*\n *~> The response from n3 to n1 never arrived \(lost in round 4\)/,
    );
  });

  test('on a fast clock gives the time that has really passed', async () => {
    const { rounds } = await tellStory('zab', '416ms clock n1 rate 10');
    expect(rounds.find(({ text }) => text.includes('heard nothing'))).toMatchObject({
      text: 'n1 has heard nothing from n3 for 100 ms, and starts an election.',
      network: 'n1’s clock runs at 10× speed, so its timer fires after only 100 ms.',
    });
  });

  test('is not explained by another timer’s requests, and a back-off is not explained at all', async () => {
    const { rounds } = await tellStory('paxos', '0ms latency 1000ms');
    expect(rounds.find(({ text }) => text.includes('lacks promises'))!.network).toMatch(/^4 Prepare messages from n1/);
    expect(rounds.find(({ text }) => text.startsWith('n1 tries again'))!.network).toBeUndefined();
  });
});

test.each([
  ['raft', '0ms duplication 100%', 'A second copy of n3’s RequestVote reaches n2. n2 has already handled the first'],
  ['raft', '0ms duplication 100%', /x = 1 was applied twice, because the network .*\n.*sessions would prevent/],
  ['raft', '475ms delay n3>n1#1 1000ms', /describes an outdated log.\n *~> The RequestVote from n3 took 1021 ms/],
  ['two-phase', '0ms duplication 100%', 'reaches n1. n1 already has this request. It is not begun again'],
  ['two-phase', '135ms loss 100%', /are blocked.*\n *=> A fault remains: 100% of messages are lost\./],
  ['zab', '10ms duplication 100%', 'now duplicated. On TCP connections, the copies are discarded'],
  ['zab', '600ms hold n3>n2', /n2 has heard nothing.*\n *~> \d+ PING messages from n3 to n2 were still held/],
  ['zab', '10ms loss 30%', 'now lost. On TCP connections, lost messages are resent'],
] as const)('%s after “%s” says %s', async (subject, lines, expected) => {
  expect(transcriptOf(await tellStory(subject, lines), 'en')).toMatch(expected);
});

test.each(['raft', 'multi-paxos'])('%s applies a duplicated write twice only without sessions', async (subject) => {
  const line = `${subject} --plan "1s duplication 100%; 1s slow c1>leader 70ms; 2s request c1>leader append x a" --until 4s --rounds`;
  expect(await run(`${line} --set sessions=false`)).toContain('was applied twice');
  expect(await run(line)).toMatch(/^(?!.*(applied twice|TCP)).*A second copy of c1’s request/s);
});

test('ZAB applies a duplicated write twice only without client connections and sessions', async () => {
  const line = 'zab --plan "1s duplication 100%; 2s request c1>leader put x 1" --until 4s --rounds';
  const unconnected = `${line} --set clientConnections=false`;
  expect(await run(`${unconnected} --set sessions=false`)).toMatch(/was applied twice.*\n.*sessions would prevent/);
  for (const safe of [`${line} --set sessions=false`, `${unconnected} --set sessions=true`])
    expect(await run(safe)).toMatch(/^(?!.*applied twice).*is committed/s);
});

test.each(['redis-lock', 'redlock'])('%s says that its connections do not duplicate messages', async (subject) => {
  const out = await run(`${subject} --plan "10ms duplication 100%; 20ms crash n1" --until 1s --rounds`);
  for (const place of ['are now duplicated', 'A fault remains: 100% of messages are duplicated'])
    expect(out).toContain(`${place}. However, the servers’ connections never duplicate`);
});

const tellUnevenRaft = (loss = '30%') =>
  tellBranch(
    playVariation(raft, `election-and-write until 30000ms / 510ms loss ${loss} / 510ms slow n1-n2,n1-n3 13-210ms`),
    'en',
  );

test('if no leader lasts, the write’s fate follows the faults', async () => {
  const { ending } = await tellUnevenRaft('40%');
  expect([ending, ...ending.facts.slice(0, 2)].map(({ text }) => text)).toEqual([
    'No leader lasts: new elections have deposed 10 in a row.',
    'Faults remain: 40% of messages are lost; n1’s links are slow.',
    'x = 1 is committed, and c1 knows it.',
  ]);
});

test('messages of one type on one link are told apart', async () => {
  const transcript = transcriptOf(await tellUnevenRaft(), 'en');
  expect(transcript).toMatch(/n3 commits it\.\n *~> The AppendEntries just sent from n3 to n2 is lost\./);
  expect(transcript).toContain('from n1 to n3 were lost. Another AppendEntries from n1 to n3 is still in flight.');
});

test('a conclusion does not name a fault that has ended', async () => {
  const { ending } = await tellStory('paxos', '0ms loss 10% / 0ms clock n2 rate 2 / 200ms loss 0%');
  expect(ending.facts.map(({ text }) => text)).toContain('A fault remains: n2’s clock runs at 2× speed.');
});

test('the faults of flags are told in the JSON', async () => {
  const { rounds, ending } = JSON.parse(
    await run('two-phase --scenario all-or-nothing --loss 30% --until 6s --rounds --json'),
  );
  expect(rounds[1].network).toBe('The WORKED just sent from n2 to n1 is lost.');
  expect(ending.facts).toContainEqual(expect.objectContaining({ text: 'A fault remains: 30% of messages are lost.' }));
});

test.each([
  ['pause n1', 'waiting for the paused n1'],
  ['hold n3>n1', 'on the link between n1 and n3'],
])('after “%s” fills the network, a round, the conclusion and the summary say so', async (fault, filler) => {
  const plan = ['0ms fire n3 election', '600ms clock n1 rate 0.1', `600ms ${fault}`];
  const out = await runUnbounded(plan, '--until 3s --rounds', { heartbeat: 1, electionTimeout: 300 });
  const limit = String.raw`The lab itself dropped messages at its limit of 2,000 in flight: 1,9\d\d were ${filler}\.`;
  for (const place of [String.raw`Message limit \| `, '=> ', String.raw`LIMIT +from \d+ ms: `])
    expect(out).toMatch(new RegExp(place + limit));
});

test('every timeout in a full network is put down to the lab', async () => {
  const out = await runUnbounded(['1s pause follower', '1s pause follower'], '--until 52s --rounds --json');
  const { rounds, messageLimit } = JSON.parse(out) as { rounds: Round[]; messageLimit: { at: number } };
  const later = rounds.filter(({ at }) => at > messageLimit.at).map(({ network }) => network);
  expect(later).toEqual(Array(4).fill('The lab’s network is full, so the lab has dropped further messages.'));
});
