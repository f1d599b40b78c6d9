/** @module-tag slow */
import { expect, test } from 'vitest';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import { items } from '#base/sequence.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import { parse, parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { finaleOf } from '#testing/clicks/experiments.ts';
import { FIRST_SCENARIOS, playStory, STORIES } from '#testing/clicks/inspect.ts';
import { act } from '#testing/clicks/visit.ts';
import { ALL_ROUNDS, runExperiment } from '#testing/narration/experiment.ts';
import { findDeadEnd } from './request-path.ts';

/** Takes each action at the conclusion of the one before it, starting from the subject's first story. */
async function concludeAfter(protocol: string, actions: string, story?: string): Promise<Conclusion> {
  const stories = [...STORIES, ...FIRST_SCENARIOS];
  const [, id] = stories.find(([name, one]) => name === protocol && one === (story ?? one))!;
  // With its usual patience, ZAB's client would still be waiting at the conclusion.
  let leg = await playStory(protocol, id, protocol === 'zab' ? { giveUpAfter: 2_000 } : {});
  for (const line of actions.split('; '))
    leg = act(leg, finaleOf(leg).conclusion.event, [parsePlan(`0ms ${line}`)[0]![1]]);
  return finaleOf(leg).conclusion;
}

test.each([
  ['raft', 'request c1 put x 2; fire n2 election', 'n2 leads term 2, and n1 and n3 follow it.'],
  ['raft', 'request c1 put x 2; crash n1', 'n3 leads term 1, and n2 follows it. n1 is down.'],
  ['raft', 'request c1 put x 2; crash n1; partition n1 | n2', 'n3 leads term 1, and n2 follows it. n1 is down.'],
  [
    'ring',
    'partition n1,n2 | n3,n4,n5; request c1>n4 put x 2; partition n2 | n1',
    'n1 and n2 are cut off, with copies of 13 of 21 keys.',
  ],
  ['two-phase', 'crash n3', 'n3 is down. A new transaction that needs a vote from n3 cannot commit.'],
  ['two-phase', 'partition n1 | n3', 'A new transaction that needs a vote from n3 cannot commit.'],
  [
    'two-phase',
    'crash n2; request c1 put x 4; restart n2',
    'Yes. n2 is back. n1 can reach every participant, so new transactions can commit.',
  ],
])('in %s, the headline after “%s” tells what the last action did', async (protocol, actions, headline) => {
  expect((await concludeAfter(protocol, actions)).text).toBe(headline);
});

test.each([
  ['ring', 'crash n2; partition n1,n2 | n3,n4,n5', 'n2 is down, so 10 of 21 keys have only 2 live copies.'],
  [
    'multi-primary',
    'partition n1,n2 | n3; request c1>n3 put x 3; partition n2 | n1',
    'x = 3 is stored only on n3 (acknowledged to c1).',
  ],
])('in %s, a warning about the data stays ahead of who is cut off', async (protocol, actions, headline) => {
  const { text, facts } = await concludeAfter(protocol, actions);
  expect(text).toBe(headline);
  expect(facts.slice(0, 2).map((fact) => fact.text)).toContainEqual(expect.stringContaining('cut off'));
});

test.each([
  ['raft', 'crash n1; crash n3; request c1 put x 2', 'a majority is 2 of 3'],
  ['zab', 'crash n1; crash n2; loss 10%; request c1 put x 2', 'a majority is 2 of 3'],
  ['ring', 'pause n1; pause n3; crash n2; crash n5', 'cannot get W = 2'],
])('in %s, the missing quorum after “%s” is the first fact, and is always shown', async (protocol, actions, words) => {
  const { facts } = await concludeAfter(protocol, actions);
  expect(facts[0]).toMatchObject({ text: expect.stringContaining(words), isEssential: true });
});

const RING_CONFLICT =
  'partition n4,n5 | n1,n2,n3,n6,n7,n8,c1; client c2 at n4; request c2>n4 put x 2; request c1>n2 put x 3';

test.each([
  ['heal', /^Yes\. n3, n4 and n5 caught up on 1 key/],
  ['heal; request c1>n2 get x', /^c1 read x = 2 and x = 3 from n2/],
  ['heal; request c1>n1 leave n4', /^n4 left/],
  ['heal; crash n3', /^n3 is down/],
])('a conflict that has been told moves below the headline after “%s”', async (actions, headline) => {
  const { text, facts } = await concludeAfter('ring', `${RING_CONFLICT}; ${actions}`);
  expect(text).toMatch(headline);
  expect(facts.slice(0, 2).map((fact) => fact.text)).toContainEqual(expect.stringMatching(/^x = 2 and x = 3 conflict/));
});

test.each([
  ['ring', RING_CONFLICT, /^x = 2 and x = 3 conflict/],
  ['ring', `${RING_CONFLICT}; heal; request c1>n2 put x 4 blind`, /^x = 2, x = 3 and x = 4 conflict/],
  ['zab', 'crash n1; crash n2; request c1 put x 9; request c1 put x 9', /^x = 9 was never accepted/],
])('in %s, a new loss leads after “%s”', async (protocol, actions, headline) => {
  expect((await concludeAfter(protocol, actions)).text).toMatch(headline);
});

test.each([
  ['', 'n2 is cut off, so the other servers cannot reach 4 of 20 keys.'],
  ['; crash n4', 'n2 is cut off and n4 is down, so the other servers cannot reach 7 of 20 keys.'],
])('the ring counts the keys that are out of reach: isolate n2%s', async (more, headline) => {
  const isolate = 'partition n2 | n1,n3,n4,n5,n6,n7,n8,c1';
  expect((await concludeAfter('ring', isolate + more, 'add-a-server')).text).toBe(headline);
});

test('a handshake with a server that is down is not taken for the request', async () => {
  let leg = await playStory('zab', 'epoch-and-write', { giveUpAfter: 2_000 });
  for (const line of ['crash n1', 'crash n3', 'request c1>n2 put x 9'])
    leg = act(leg, finaleOf(leg).conclusion.event, [parse(line)]);
  const { moments, histories } = leg.branch;
  expect(findDeadEnd(items(histories.at(-1)!.operations).at(-1)!, moments)).toEqual({ server: 'n2', kind: 'refused' });
});

test('after a repair, Paxos says who has learned the value', async () => {
  const story = await playStory(...STORIES.find(([name]) => name === 'paxos')!);
  let leg = act(story, story.stops[2]!, [parse('partition n1,n2 | n3,n4,n5,c1')]);
  for (const line of ['request c1>n4 propose cake', 'heal'])
    leg = act(leg, finaleOf(leg).conclusion.event, [parse(line)]);
  expect(finaleOf(leg).conclusion.text).toBe('Yes. n1 and n2 have now learned that tea is chosen.');
});

const STRANDED_WRITE = 'client c2 at n3; partition n3,c2 | n1,n2,c1; request c2>n3 put x 2';
const RECONNECT = 'mend n1-n3,n2-n3';

test.each([
  ['raft', `${STRANDED_WRITE}; ${RECONNECT}`],
  ['raft', `${STRANDED_WRITE}; request c1>n2 put x 3; ${RECONNECT}`],
  ['zab', `${STRANDED_WRITE}; request c1>n2 put x 3; ${RECONNECT}`],
])('in %s, the write that the repair discarded leads after “%s”, but only once', async (protocol, actions) => {
  const conclude = async (lines: string) => {
    // The write must reach the old leader before it notices that it is cut off.
    const lab = await runExperiment(protocol === 'raft' ? raft : zab, [
      ALL_ROUNDS,
      ...lines.split('; ').flatMap((line, index) => (index < 2 ? [line] : [line, ALL_ROUNDS])),
    ]);
    const { branch, cursor } = lab.store.getState();
    lab.dispose();
    const conclusions = await conclusionsOf(await readingOf(branch, 'en'));
    return finaleAt(conclusions, branch, cursor, { name: '', text: '' }, 'en').conclusion.text;
  };
  expect(await conclude(actions)).toMatch(/^x = 2 is lost: n3 was cut off/);
  expect(await conclude(`${actions}; crash n3`)).not.toContain('x = 2');
});
