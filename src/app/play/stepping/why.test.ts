import { expect, test } from 'vitest';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { extend, firstBranch } from '#app/run/branch.ts';
import { countWords } from '#base/prose.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { spanColumn } from '#model/story/story.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { nodesIn, tellScenario } from '#testing/narration/story.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { explainEvent, explainRound } from './why.ts';

async function open(plugin: ProtocolPlugin, id: string) {
  const { scenario } = presetOf(plugin, id);
  const { rounds, moments } = await tellScenario(plugin, id);
  const branch = firstBranch(plugin, scenario);
  for (const moment of moments.slice(1)) extend(branch, moment);
  return { rounds, branch, voice: await loadVoice(branch.plugin, scenario, 'en') };
}

const stories = [raft, paxos, zab, twoPhase, ring].flatMap((plugin) =>
  plugin.scenarios.filter(({ isStory }) => isStory).map(({ id }) => ({ plugin, id })),
);

sweep(stories)('every round of $id has an answer that adds to its sentence', async ({ plugin, id }) => {
  const { rounds, branch, voice } = await open(plugin, id);
  for (const round of rounds) {
    const { lines } = explainRound(voice, branch, round);
    const text = lines.join(' ');
    expect(text).toMatch(/\.$/);
    if (round.kind !== 'protocol') continue;
    expect(countWords(text), text).toBeGreaterThanOrEqual(18);
    expect(lines[0], 'the first line names a node or a number of this run').toMatch(/\d/);
    expect(text).not.toMatch(/undefined|NaN|null/);
    expect(text).not.toContain(round.text);
  }
});

test('a commit is explained by the servers that have the entry, and outlines their copies', async () => {
  const { rounds, branch, voice } = await open(raft, 'election-and-write');
  const round = rounds.findLast(({ name }) => name === 'Commit')!;
  const { lines, cells } = explainRound(voice, branch, round);
  expect(lines[0]).toContain('have stored entry 2');
  expect(cells).toEqual(round.quorum!.nodes.map((node) => ({ node, column: 2 })));
  expect(nodesIn(lines[0]!)).toEqual(round.quorum!.nodes);
});

test('an event that refuses a vote is explained by the ends of both logs', { tags: 'slow' }, async () => {
  const { branch, voice } = await open(raft, 'figure-8-panels');
  const { world, node } = branch.moments.findLast(({ effects }) =>
    effects.some((one) => one.type === 'note' && one.note === 'vote-refused-log-behind'),
  )!;
  const { lines, cells } = explainEvent(voice, branch, world.seq);
  expect(lines[0]).toContain(`n1’s log ends at entry 3 of term 4, and ${node}’s log ends at entry 3 of term 5.`);
  expect(cells).toEqual(['n1', node].map((one) => ({ node: one, column: 3 })));
});

test('a decision to commit outlines the yes votes and the decision in the lanes', async () => {
  const { rounds, branch, voice } = await open(twoPhase, 'all-or-nothing');
  const round = rounds.find(({ name }) => name === 'Commit (phase 2)')!;
  const { moments, checkStates } = branch;
  const panels = viewOf(branch.plugin, 'en').panels(moments[round.to]!, checkStates[round.to]!.observed, moments);
  const { id, lanes } = panels.find((panel) => panel.type === 'lanes')!;
  const latest = lanes.map(({ node, spans }) => ({ node, column: spanColumn(id, spans.at(-1)!.kind) }));
  expect(latest).toHaveLength(4);
  expect(new Set(explainRound(voice, branch, round).cells)).toEqual(new Set(latest));
});
