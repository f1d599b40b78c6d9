/**
 * The headlines of typical experiments, word for word.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { failureSince, outlookSince, tellEarlierFailure } from '#app/narration/rounds/news.ts';
import { isolate } from '#kernel/partitions.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { clickCard, finaleOf, tryThis } from '#testing/clicks/experiments.ts';
import { headlineMistakes } from '#testing/clicks/headline.ts';
import { playStory } from '#testing/clicks/inspect.ts';
import { screenAt } from '#testing/clicks/screen.ts';
import { act, heal, switchOff, type Leg } from '#testing/clicks/visit.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tell, tellScenario } from '#testing/narration/story.ts';

const raftStory = await playStory('raft', 'election-and-write');
const headlineOf = (leg: Leg): string => finaleOf(leg).conclusion.text;
const labelsOf = (leg: Leg): readonly string[] => finaleOf(leg).experiments.map(({ label }) => label);
const carryOn = (leg: Leg, ...lines: readonly string[]): Leg =>
  act(
    leg,
    finaleOf(leg).conclusion.event,
    lines.map((line) => parsePlan(`0ms ${line}`)[0]![1]),
  );
const marksIn = ({ rows }: LogPanel): readonly string[] =>
  rows.flatMap(({ node, cells }) =>
    cells.flatMap(({ label, state, isLostCommit, replaced }) => {
      const mark = isLostCommit ? 'lost' : replaced ? `was ${replaced}` : state === 'doomed' ? state : null;
      return mark === null ? [] : [`${node} ${label}: ${mark}`];
    }),
  );

test('a committed write that is lost leads with its cause, and the picture marks it', async () => {
  const isolated = carryOn(await switchOff(raftStory, 'up-to-date'), 'partition n1 | n2,n3,c1');
  const leg = carryOn(clickCard(isolated, 'n3', 'write'), 'crash n3', 'heal', 'fire n1 election');
  const { text, cause, facts, event, lines } = finaleOf(leg).conclusion;
  expect(text).toBe('The committed write x = 2 was lost, because n1 was elected without it.');
  expect(cause).toBe(', because n1 was elected without it.');
  expect(facts[0]!.text).toBe('n2 had the write, and voted for n1 only because a rule is switched off.');
  expect(lines.map(({ kind }) => kind)).toEqual(['succeeded', 'open', 'violation']);
  expect(marksIn(screenAt(leg, event).picture as LogPanel)).toEqual(['n2 no-op: was x = 2', 'n3 x = 2: lost']);
});

test('ZAB’s picture marks a lost commit too', () => {
  const { moments, checkStates } = playVariation(zab, 'zk-4643');
  const [panel] = zab.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed, moments);
  expect(marksIn(panel as LogPanel)).toEqual(['n3 x = 2: lost']);
});

test.each([
  ['raft', 'election-and-write', 'n1', 'No. n3 could not confirm that it still leads, so it never answered c2’s read.'],
  ['zab', 'epoch-and-write', 'n2', 'No. n3 is cut off from the majority, so it could not serve c2’s read.'],
])('in %s, a stale read is suggested once, after a newer write, and answered', async (protocol, id, leader, answer) => {
  const isolated = tryThis(await playStory(protocol, id), 'Isolate n3');
  const read = tryThis(tryThis(isolated, `Write x = 2 on ${leader}`), 'Read x from n3');
  expect(finaleOf(read)).toMatchObject({ question: 'Will it return an old value?', conclusion: { text: answer } });
  expect([...labelsOf(isolated), ...labelsOf(read)]).not.toContain('Read x from n3');
});

test('a fault in the middle of a story is not taken for a suggested experiment', () => {
  expect(finaleOf(act(raftStory, raftStory.stops.at(-3)!, [{ type: 'crash', node: 'n3' }])).question).toBeNull();
});

test('a lost write leads until the user sends another request', () => {
  const lost = clickCard(tryThis(raftStory, 'Isolate n3'), 'n3', 'write');
  expect(headlineOf(lost)).toBe('x = 2 is lost: n3 was cut off, and the new leader, n1, committed another entry.');
  const { text, facts } = finaleOf(tryThis(lost, labelsOf(lost)[0]!)).conclusion;
  expect([text, facts[0]!.text]).toEqual(['Only x = 1 survives.', headlineOf(lost)]);
  expect(headlineOf(clickCard(lost, 'n1', 'read'))).toBe('c1 read x = 1 from n1.');
});

test('a removed server’s disruptions end the run, and shutting it down stops them', () => {
  const leg = clickCard(raftStory, 'n1', 'remove');
  expect(headlineOf(leg)).toBe('n1 does not know that it was removed, so its elections keep deposing the leader.');
  expect(screenAt(leg, leg.stops.at(-1)!).badges.map(({ role }) => role)).toEqual(['removed', undefined, undefined]);
  expect(headlineOf(tryThis(leg, 'Crash n1'))).toMatch(/^Yes\. n\d leads/);
});

test('a late response does not prolong a run that repeats itself', async () => {
  const story = await playStory('raft', 'new-leader');
  const leg = clickCard(
    story,
    'n2',
    'remove',
    story.stops.findLast((stop) => story.branch.moments[stop]!.world.now <= 1350),
  );
  expect(headlineMistakes(leg, finaleOf(leg).conclusion)).toEqual([]);
});

test('a server that cannot hear the others keeps deposing leaders, and the run says so', async () => {
  const { plugin, scenario } = raftStory.branch;
  const { ending } = await tell(plugin, { ...scenario, plan: parsePlan('700ms cut n2>n1\n700ms cut n3>n1') }, 20_000);
  expect(ending.text).toBe('No leader lasts: new elections have deposed 3 in a row.');
});

test('the ring’s writes overwrite each other unless they are concurrent', async () => {
  const first = clickCard(await playStory('ring', 'clockwise-write'), 'n3', 'write');
  expect(headlineOf(clickCard(clickCard(first, 'n3', 'write'), 'n3', 'write'))).toBe(
    'x = 4 is on all 3 replicas: n3, n4 and n5.',
  );
  const split = act(first, first.stops.at(-1)!, [isolate(Object.keys(first.branch.moments[0]!.world.nodes), 'n4')]);
  expect(headlineOf(clickCard(split, 'n4', 'read'))).toContain('because n4 got 1 of the R = 2 responses');
  expect(headlineOf(carryOn(first, 'request c1>n3 put x 3 blind'))).toBe(
    'x = 2 and x = 3 conflict, because each was written without having read the other.',
  );
});

test('a ring write that comes back is not called lost', async () => {
  const { ending } = await tell(ring, presetOf(ring, 'dropped-early').scenario, 9_000);
  expect(ending.text).toBe('The acknowledged write y = 1 was on no disk for a while, after n2 lost the last copy.');
});

test('a duel that has ended no longer leads', async () => {
  const leg = tryThis(await playStory('paxos', 'duelling-proposers'), 'Crash n1');
  expect(headlineOf(leg)).toMatch(/^Yes\. The value \w+ is chosen/);
});

test('promises that report a value are narrated, although another proposer finishes', async () => {
  const story = await playStory('paxos', 'choosing-a-value');
  const rounds = story.story.reading.whole(clickCard(story, 'n3', 'propose', story.stops[3]).branch);
  expect(rounds.map(({ text }) => text).join('\n')).toMatch(/below 1:n3.*report.*tea/);
});

test('blocking and its outlook are told once, and not after the repair', async () => {
  const blocked = tryThis(await playStory('two-phase', 'all-or-nothing'), 'Go back and crash n1');
  const { story, branch, stops } = blocked;
  const spans = stops.map((stop, index) => [story.voice, branch, stops[index - 1] ?? stop - 1, stop] as const);
  expect(spans.flatMap((span) => failureSince(...span)?.text ?? [])).toEqual([expect.stringMatching(/^n2 is blocked/)]);
  const round = story.reading.whole(branch).findIndex(({ to }) => failureSince(story.voice, branch, 0, to)) + 1;
  expect(tellEarlierFailure(story.reading, branch, stops.at(-1)!)).toContain(
    `Earlier, in round ${round}: n2 is blocked`,
  );
  expect(spans.filter((span) => outlookSince(...span).includes('blocked'))).toHaveLength(1);
  const { text, facts, failed } = finaleOf(clickCard(tryThis(blocked, 'Restart n1'), 'n1', 'transact')).conclusion;
  expect(JSON.stringify([text, facts])).not.toContain('blocked');
  expect(failed).toEqual(['non-blocking']);
});

test('a split transaction leads, even after a later read', async () => {
  const { scenario } = presetOf(twoPhase, 'all-or-nothing');
  const lines = ['145ms cut n1>n3', '155ms crash n1', '2s heal', '2s restart n1 empty', '6s request c1 get x; get y'];
  const plan = [...scenario.plan, ...parsePlan(lines.join('\n'))];
  const { ending } = await tell(
    twoPhase,
    { ...scenario, plan, config: { ...scenario.config, cooperative: false } },
    9_000,
  );
  expect(ending.text).toBe(
    'n2 and n4 committed the transaction (x = 1, y = 2, z = 3) that n3 aborted, because n1 lost its log.',
  );
  expect(ending.lines.at(-1)!.text).not.toContain('blocked');
});

test('a heuristic commit counts as applied', async () => {
  expect((await tellScenario(twoPhase, 'heuristic-right')).ending.text).toContain('n2, n3 and n4 have applied it');
});

test.each(['n1 leads term 1.', 'x = 1 is lost.', 'x = 2 is committed.', 'n2 is down.', 'c1 read x = 1 from n3.', ''])(
  'the test of every click catches the false headline “%s”',
  (text) => expect(headlineMistakes(raftStory, { ...finaleOf(raftStory).conclusion, text })).toHaveLength(1),
);

test.each([
  ['figure-8-broken', raft, 'Committed entry 2 was lost, because n5 was elected without it.'],
  ['duplicate-request-broken', raft, 'c1’s request was executed twice, because it was not recognised as a duplicate.'],
  ['reordered-append', raft, 'Committed entry 3 was put at risk, because n2 could be elected without it.'],
  ['double-vote', raft, 'n1 and n2 both won term 1, because n3 voted for both.'],
  ['figure-7', raft, '13 initial entries, which n4, n5, n6 and n7 had, are lost, but were never committed.'],
  ['amnesia', paxos, 'Both tea and cake are chosen, because n4 accepted a ballot below its promise.'],
  ['own-value', paxos, 'Both tea and cake are chosen, because n2 did not adopt tea from a promise.'],
  ['unraised-promise', paxos, 'Both cake and tea are chosen, because n6’s promise left out its vote for cake.'],
  ['stale-promise', paxos, 'Both cake and tea are chosen, because n1 counted a promise for another ballot.'],
  ['split-grid-broken', paxos, 'Both tea and cake are chosen, because two quorums had no acceptor in common.'],
  ['epoch-ignored', zab, 'Writes were put at risk, because n1 became the leader with an older history than n2.'],
  ['zk-3911', zab, 'Committed data is no longer safe, because n1 was elected without it.'],
  ['zk-2959', zab, 'The history could fork, because n3 and n2 both became leaders of epoch 1.'],
  ['zk-1732', zab, 'n1 could not serve clients, because it failed to join the leader, n3.'],
  ['refused-append', raft, 'n3 could depose a healthy leader, because a message from n1 did not reset its timer.'],
  ['mixed-ballots', paxos, 'n7 treated tea as chosen, although no quorum had accepted it in that ballot.'],
  ['serve-unready', ring, 'A read could miss an acknowledged write to w, because too few of its new replicas had it.'],
  ['deadlock', twoPhase, 'The transaction (transfer y x 1) is aborted, because n2 waited too long for a lock.'],
  ['locks-lost', twoPhase, 'Others could overwrite x, because a prepared transaction no longer had its lock.'],
  ['late-vote-broken', twoPhase, 'n1 committed a transaction that n2, n3 and n4 aborted.'],
  ['plain-vectors', ring, 'A read of x missed an acknowledged write, although R + W > N.'],
])('the scenario %s concludes in plain words', async (id, plugin, headline) => {
  expect((await tellScenario(plugin, id)).ending.text).toBe(headline);
});

test('two Multi-Paxos leaders that cannot hear each other do not take turns forever', async () => {
  const leg = carryOn(await playStory('multi-paxos', 'one-write'), 'cut n1-n3');
  expect(headlineOf(leg)).toBe('No leader lasts: higher ballots have preempted 3 in a row.');
  expect(leg.stops.length).toBeLessThanOrEqual(30);
});

test.each([
  ['raft', 'election-and-write', 'AppendEntries'],
  ['paxos', 'choosing-a-value', 'Accept'],
])('in %s, a held message is mentioned until the suggested experiment delivers it', async (protocol, id, type) => {
  const story = await playStory(protocol, id);
  const packetAt = (stop: number) =>
    story.branch.moments[stop]!.world.packets.find(({ message }) => (message as { type: string }).type === type);
  const stop = story.stops.find(packetAt)!;
  const { id: packet, from, to } = packetAt(stop)!;
  const held = act(story, stop, [{ type: 'hold', packet }]);
  expect(finaleOf(held).conclusion.facts[0]!.text).toBe(`The ${type} message from ${from} to ${to} is still held.`);
  const delivered = tryThis(held, 'Deliver the held message');
  expect(delivered.branch.moments.map(({ choice }) => choice)).toContainEqual({ type: 'deliver', packet });
  expect(finaleOf(delivered).question).toBe('How does the run end?');
  expect(JSON.stringify(finaleOf(delivered))).not.toContain('held');
});

test('a membership change without its majority leads until the missing voter is back', () => {
  const stalled = clickCard(carryOn(raftStory, 'crash n1'), 'n2', 'remove');
  expect(headlineOf(stalled)).toBe(
    'The membership change cannot commit: it needs 2 of 2 voters, and n1 is out of reach.',
  );
  expect(headlineOf(tryThis(stalled, 'Restart n1'))).not.toContain('cannot commit');
});

test('a ring write that misses its quorum says so before it says where the copies are', async () => {
  const { scenario } = presetOf(ring, 'clockwise-write');
  const plan = parsePlan('1s crash n4\n1100ms request c1>n1 put x 2');
  const conclude = async (sloppy: boolean) => {
    const config = { ...scenario.config, copies: 2, sloppy };
    return (await tell(ring, { ...scenario, config, plan }, 9_000)).ending;
  };
  const { text, facts } = await conclude(false);
  expect(text).toBe('c1’s write to x missed its quorum: fewer than W = 2 replicas confirmed it.');
  expect(facts[0]!.text).toMatch(/^x = 2 is on n3, but not on n4/);
  expect((await conclude(true)).text).toMatch(/^x = 2 is on n3, but not on n4/);
});

const SENT_ON = 'x = 2 was never accepted: the request was sent on to n3, which was';

test.each([
  ['raft/election-and-write', ['crash n3', 'request c1>n1 put x 2'], `${SENT_ON} down. c1 got no result, and gave up`],
  ['zab/epoch-and-write', ['partition n3 | n1,n2,c1', 'request c1>n1 put x 2'], `${SENT_ON} out of reach.`],
  ['raft/election-and-write', ['cut n1-n3'], 'Earlier, new elections deposed 2 leaders in a row.'],
  [
    'paxos/choosing-a-value',
    ['crash n2', 'restart n2 empty'],
    'or a vote. This can happen after n2 restarts with an empty disk.',
  ],
  ['two-phase/all-or-nothing', ['request c1 check x 7; put x 8'], 'n2 voted no: “check x 7” found the value 1.'],
  [
    'two-phase/all-or-nothing',
    ['client c2 at n1', 'request c1>n1 put x 5', 'request c2>n1 put x 6'],
    'x is 6, because c2’s transaction was committed after c1’s.',
  ],
  ['ring/clockwise-write', ['crash n3', 'request c1>n1 get x'], 'n4 and n5 were enough for R = 2'],
  ['ring/clockwise-write', ['crash n3', 'crash n4', 'request c1>n1 get x'], 'n1 stood in to make up R = 2'],
  ['ring/clockwise-write', ['crash n3', 'request c1>n1 put x 2'], 'c1’s write succeeded all the same.'],
])('the first two lines of %s tell the point of %j', async (name, lines, point) => {
  const [protocol, id] = name.split('/');
  const { text, facts } = finaleOf(carryOn(await playStory(protocol!, id!), ...lines)).conclusion;
  expect(`${text} ${facts[0]!.text}`).toContain(point);
});

test('a paused primary leads, although the run is cut short', async () => {
  const plan = parsePlan('1s pause n1\n2s request c1 put x 2');
  const { ending } = await tell(primaryBackup, { ...primaryBackup.scenarios[0]!.scenario, plan }, 3_000);
  expect(ending.text).toBe('Clients cannot write until the primary is back or you promote a replica.');
  expect(ending.facts.at(-1)!.text).toMatch(/^The run stops here/);
});

test('on the ring, the end of a fault leads with what became of the server or its write', async () => {
  const story = await playStory('ring', 'clockwise-write');
  const crashed = carryOn(story, 'crash n5');
  expect(headlineOf(tryThis(crashed, 'Restart n5'))).toBe('Yes. n5 is back, and its 14 keys are up to date.');
  expect(headlineOf(heal(carryOn(crashed, 'crash n4'))!)).toBe(
    'Yes. n4 and n5 are back, and their 18 keys are up to date.',
  );
  expect(headlineOf(tryThis(clickCard(crashed, 'n5', 'remove'), 'Restart n5'))).toBe(
    'Yes. n5 is running again, but it stays off the ring until it is added.',
  );
  const isolated = carryOn(story, 'partition n3 | n1,n2,n4,n5,n6,n7,n8,c1');
  expect(headlineOf(heal(clickCard(isolated, 'n3', 'write'))!)).toBe(
    'Yes. n4 and n5 caught up on 1 key through hinted handoff.',
  );
});

test('a removal counts the copies of a single key too', async () => {
  const crashed = carryOn(await playStory('ring', 'replicas-down'), 'crash n3');
  expect(headlineOf(clickCard(crashed, 'n3', 'remove'))).toBe('n3 was removed, so the key x has only 2 copies.');
});
