import { expect, test } from 'vitest';
import { loadSource } from '#app/play/diagram/source.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { runOf } from './events.ts';
import { exportRun } from './export-run.ts';
import { mermaidByRound } from './mermaid-rounds.ts';

const ARROW = /^ {2}\w+(?:->>|-x|--\))\w+: /gm;
const GRAMMAR =
  /^sequenceDiagram$|^ {2}(?:participant|actor) \w+(?: as .+)?$|^ {2}(?:\w+(?:->>|-x|--\))\w+|Note over \w+(?:,\w+)?(?::wrap)?): [^;#<]+$/;

async function exportText(branch: Branch): Promise<string> {
  const text = (await exportRun([], branch, 'mermaid', 'en'))!.text.trimEnd();
  for (const line of text.split('\n')) expect(line.replace(/#\d+;/g, '_')).toMatch(GRAMMAR);
  expect(text).not.toContain('undefined');
  expect(text.length).toBeLessThan(50_000);
  return text;
}

const playRaft = (plan: string, until = 2_500): Branch =>
  playedBranch(raft, 'election-and-write', { plan: parsePlan(plan), until });

test('a round’s name is above the messages that it sends', async () => {
  const text = await exportText(playedBranch(twoPhase, 'all-or-nothing'));
  expect(text).toMatch(
    /: 3 · Prepare \(phase 1\)\n( {2}n1->>n\d: PREPARE.*\n){3}.*: 4 · Vote\n( {2}n\d->>n1: .*yes\n){3}/,
  );
  expect(text).toMatch(/: Every message is drawn\.$/);
});

test('faults and losses are drawn, but not first starts, routine timers or idle heartbeats', async () => {
  const text = await exportText(playRaft('1s partition n3 | n1,n2,c1\n1010ms restart n1\n2s heal'));
  expect(text).toContain('The network splits');
  expect(text).toMatch(/n\d-xn3: RequestVote.* \(cut\)/);
  expect(text.match(/restart.*/g)).toEqual([expect.stringContaining('restart n1 (not carried out')]);
  expect(text).toMatch(/Note over n3: n3’s .*election.* fires/);
  expect(text).not.toMatch(/fire n\d|heartbeat.* fires/);
  expect(text).toMatch(/Not drawn: \d+ heartbeat.*$/);
  expect(text.split('· Heal')[0]).not.toContain('heartbeat');
});

test('a leader is elected at the vote that completes its quorum', async () => {
  expect(await exportText(playRaft('', 1_000))).toMatch(
    /· Vote\n.*->>n3.*\n.*leads term 1\n.*->>n3.*\n.*· Leader elected/,
  );
});

test('a request after a silence is not part of the round before it', async () => {
  expect(await exportText(playRaft('1s request c1 put x 1', 1_100))).toMatch(/· Commit\n.*: Request\n {2}c1->>/);
});

test('a message that has not arrived is not drawn as delivered', async () => {
  const branch = playRaft('', 1_000);
  const sent = branch.moments.findIndex(({ world }) => world.packets.length > 0);
  expect((await exportText(cutAfter(branch, sent))).match(ARROW)).toEqual(['  n3--)n1: ', '  n3--)n2: ']);
});

sweep(sample('Mermaid subjects', plugins, { oneIn: 5, name: ({ name }) => name }))(
  '$name: every round is named in order, and every message is drawn or counted',
  async ({ load }) => {
    const plugin = await load();
    const branch = playedBranch(plugin, openingScenario(plugin).id);
    const text = await exportText(branch);
    const { rounds } = await loadSource(branch, 'en');
    expect(text.match(/(?<=Note over \S+ )\d+(?= · )/g)!.map(Number)).toEqual(rounds.map((_, index) => index + 1));
    const counts = /Not drawn: .*$/.exec(text)?.[0].replaceAll(',', '').match(/\d+/g) ?? [];
    const declared = counts.map(Number).reduce((sum, count) => sum + count, 0);
    const sent = branch.moments.flatMap(({ effects }) => effects.filter(({ type }) => type === 'send'));
    expect(text.match(ARROW)!.length + declared).toBe(sent.length);
  },
);

test.each(['figure-8-broken', 'duplicate-request-broken'])(
  '%s shows each violation once',
  { tags: 'slow' },
  async (id) => {
    const branch = playedBranch(raft, id);
    const count = branch.checkStates.at(-1)!.violated.length + Number(branch.promises.at(-1) !== null);
    expect((await exportText(branch)).match(/is violated/g)).toHaveLength(count);
  },
);

test('a user’s value stays text', async () => {
  expect(await exportText(playRaft('400ms request c1 put x <b>%%$$', 600))).toContain('#60;b>#37;%#36;$');
});

test('a long run ends with the last round that fits, and says so', { tags: 'slow' }, async () => {
  const text = await exportText(playRaft('400ms request c1 traffic 50ms', 15_000));
  const last = text.match(/\d+(?= · )/g)!.at(-1);
  expect(text.split('\n').at(-1)).toContain(`size limit. Rounds 1–${last} of `);
  expect(text.length).toBeGreaterThan(40_000);
});

test('a run without rounds lists its events', async () => {
  const branch = playRaft('', 1_000);
  const source = { ...(await loadSource(branch, 'en')), rounds: [] };
  const text = mermaidByRound(runOf(raft, branch.scenario, branch.moments, 'en'), source).join('\n');
  expect(text.match(ARROW)).toHaveLength(branch.moments.filter(({ packet }) => packet !== null).length);
});
