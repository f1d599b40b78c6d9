/**
 * The textbook cases show their point on the page.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { pressesOf } from '#testing/narration/presses.ts';
import { tellScenario } from '#testing/narration/story.ts';

test.each([
  ['one-write', multiPaxos],
  ['three-phases', threePhase],
])('%s shows every round, each with its own sentence', async (id, plugin) => {
  const { rounds } = await tellScenario(plugin, id);
  expect((await pressesOf(plugin, id)).map(({ text }) => text)).toEqual(rounds.map(({ text }) => text));
});

test('Figure 7 begins with RequestVote, and shows that the leader goes back in its log', async () => {
  const presses = await pressesOf(raft, 'figure-7');
  expect(presses[0]!.round.name).toBe('RequestVote');
  expect(presses[3]!.text).toMatch(/^n2, n3 and n6 lack entry 10, so n1 must go further back in its log\./);
});

test.each([
  ['three-wishes', 'The value tea is chosen, not soup: n3 found tea in a promise', paxos],
  ['accepted-value-loses', 'The value cake is chosen, not tea', paxos],
  ['crash-before-vote', 'The transaction is aborted, because n1 timed out waiting for n2', twoPhase],
  ['skipped-proposal', 'x = 2 is lost', zab],
])('%s concludes with “%s”', async (id, headline, plugin) => {
  expect((await tellScenario(plugin, id)).ending.text).toContain(headline);
});

test.each([
  ['accepted-value-loses', ['n1 and n2 had accepted tea, but that is not a quorum.']],
  ['three-wishes', []],
])('the conclusion of %s names only votes that a losing value had', async (id, sentences) => {
  const { facts } = (await tellScenario(paxos, id)).ending;
  expect(facts.map(({ text }) => text).filter((text) => text.includes('had accepted'))).toEqual(sentences);
});
