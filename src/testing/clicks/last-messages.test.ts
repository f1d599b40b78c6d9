/**
 * Crashes every server after every round of the core stories, and presses the button that loses its last messages.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { beatsOfRounds, lastMessagesOfRounds } from '#app/narration/rounds/narrator.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { loseLastMessages } from '#app/play/stepping/lose-messages.ts';
import { dropsOf } from '#app/run/last-messages.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { momentOf } from '#app/state.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { reloadedLab } from '#testing/app/reloaded-lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { finaleOf, tryThis } from './experiments.ts';
import { headlineMistakes } from './headline.ts';
import { inspect, playStory, STORIES } from './inspect.ts';
import { act, type Leg } from './visit.ts';

const worldOf = (lab: Lab): World => momentOf(lab.store.getState()).world;
const noticesIn = ({ packets }: World): readonly string[] =>
  packets.flatMap(({ reset, from, to }) => (reset ? [`${from}>${to}`] : []));

async function roundOn(lab: Lab): Promise<Round> {
  const { branch, cursor } = lab.store.getState();
  return (await readingOf(branch, 'en')).latest(branch, cursor)!.round;
}

async function crashOnPage({ branch }: Leg, stop: number, node: NodeId): Promise<Lab> {
  const lab = await idleLab(branch.plugin, branch.scenario, branch.moments[stop]!.world.now + 1);
  lab.seek(stop);
  await lab.choose({ type: 'crash', node });
  return lab;
}

async function undo(lab: Lab): Promise<World> {
  lab.undo();
  await settled(lab);
  return worldOf(lab);
}

function crashAndLose(story: Leg, stop: number, node: NodeId) {
  const leg = act(story, stop, [{ type: 'crash', node }]);
  const choices = dropsOf(lastMessagesOfRounds.get(story.story.reading.after(leg.branch, stop)!)!);
  return { click: { leg, stop: stop + 1, choices }, lost: act(leg, stop + 1, choices) };
}

describe.each(STORIES)('in the %s story %s', async (protocol, id) => {
  const story = await playStory(protocol, id);
  const { moments, scenario } = story.branch;
  const rounds = story.story.reading.whole(story.branch);
  const narrated = new Set(rounds.flatMap((round) => [round.to, ...beatsOfRounds.get(round)!.map(({ seq }) => seq)]));
  const cases = story.stops.flatMap((stop) => {
    const { nodes, packets, links } = moments[stop]!.world;
    const shown = packets.filter(
      ({ seq, from, to, reset }) =>
        narrated.has(seq) && !reset && nodes[to]!.status !== 'down' && !links[`${from}>${to}`]?.cut,
    );
    return scenario.servers
      .filter((node) => nodes[node]!.status !== 'down')
      .map((node) => ({ stop, node, isOffered: shown.some(({ from }) => from === node) }));
  });
  const some = (isOffered: boolean) =>
    sample(
      `last messages in ${protocol}/${id}`,
      cases.filter((one) => one.isOffered === isOffered),
      { oneIn: 40, name: ({ stop, node }) => `${stop} ${node}`, groups: () => [id] },
    );

  test.each(some(false))('a crash of $node after event $stop has no messages to lose', async ({ stop, node }) => {
    const round = await roundOn(await crashOnPage(story, stop, node));
    expect(round.text).not.toContain('in flight');
    expect(lastMessagesOfRounds.get(round)).toEqual([]);
  });

  test.each(some(true))('a crash of $node after event $stop can lose its messages', async ({ stop, node }) => {
    const lab = await crashOnPage(story, stop, node);
    const crashed = worldOf(lab);
    const round = await roundOn(lab);
    expect(round.text).toMatch(/crashes\. Its .* still in flight\./);

    await loseLastMessages(controllerOf(lab), round);
    const world = worldOf(lab);
    const loss = await roundOn(lab);
    expect(world.packets.filter(({ reset }) => !reset)).toEqual(
      crashed.packets.filter(({ reset, from }) => !reset && from !== node),
    );
    // A node that has not heard of a connection needs no notice of its loss.
    const { connections } = story.branch.plugin.protocol;
    const connected = Object.entries(world.nodes).filter(
      ([, { state }]) => state !== null && connections?.peers(state).includes(node),
    );
    expect(noticesIn(world)).toEqual(expect.arrayContaining(connected.map(([peer]) => `${node}>${peer}`)));
    expect(loss).toMatchObject({ from: round.to + 1, to: world.seq });
    expect(loss.text).toContain(
      `${node} has crashed, and its ${/Its (.*) still in flight/.exec(round.text)![1]} lost.`,
    );

    const linked = await idleLab(story.branch.plugin, scenario, 1);
    await openFragment(linked, plugins, `#${(await linkTo(lab)).fragment}`, true);
    expect(worldOf(linked)).toEqual(world);
    expect(await roundOn(linked)).toEqual(loss);
    expect(await undo(await reloadedLab(lab))).toEqual(crashed);
    expect(await undo(lab)).toEqual(crashed);

    const { click, lost } = crashAndLose(story, stop, node);
    expect(inspect(click)).toEqual([]);
    const { conclusion } = finaleOf(lost);
    // This sentence follows each write that has no result, so it may rightly appear twice.
    const hasSeveral = conclusion.writes.filter(({ told }) => told === 'unknown').length > 1;
    const facts = conclusion.facts.filter(({ text }) => !hasSeveral || text !== 'c1 got no result.');
    expect(headlineMistakes(lost, { ...conclusion, facts })).toEqual([]);
  });
});

test.each([
  ['raft', 'election-and-write', 'n3', 'AppendEntries', 'x = 1 is lost: n3 crashed before replicating it'],
  ['zab', 'epoch-and-write', 'n3', 'PROPOSAL (broadcast)', 'x = 1 is lost: n3 crashed before replicating it'],
  ['two-phase', 'all-or-nothing', 'n1', 'Work', 'is undecided, because n1 crashed before any other server heard of it'],
  [
    'two-phase',
    'all-or-nothing',
    'n1',
    'Prepare (phase 1)',
    'is aborted, because n1 crashed before n2, n3 and n4 had voted',
  ],
  ['two-phase', 'all-or-nothing', 'n2', 'Vote', 'is aborted, because n1 timed out waiting for n2'],
  [
    'two-phase',
    'all-or-nothing',
    'n1',
    'Commit (phase 2)',
    'blocked: they voted yes, and n1 crashed before its decision arrived',
  ],
  [
    'three-phase',
    'three-phases',
    'n1',
    'PreCommit (phase 2)',
    'is aborted, because n2 took over and found no pre-commit',
  ],
])('in %s/%s, losing the messages of %s after “%s” changes the conclusion', async (protocol, id, node, name, text) => {
  const story = await playStory(protocol, id);
  const { to } = story.story.reading.whole(story.branch).find((round) => round.name === name)!;
  const { click, lost } = crashAndLose(story, to, node);
  expect(finaleOf(click.leg).conclusion.text).not.toContain(text);
  expect(finaleOf(lost).conclusion.text).toContain(text);
});

test('the lost messages share a round, although a participant is blocked before the last of them', async () => {
  const story = await playStory('two-phase', 'all-or-nothing');
  const { click, lost } = crashAndLose(story, story.stops[5]!, 'n1');
  expect(story.story.reading.after(lost.branch, click.stop)).toMatchObject({
    text: 'n1 has crashed, and its last messages to c1, n2, n3 and n4 are lost.',
    outlook: expect.stringContaining('blocked'),
  });
});

test('the button returns to the crash if the messages have arrived since', async () => {
  const story = await playStory('raft', 'election-and-write');
  const lab = await crashOnPage(story, story.stops[6]!, 'n3');
  const round = await roundOn(lab);
  await goTo(lab, round.at + 100);
  await loseLastMessages(controllerOf(lab), round);
  expect(await roundOn(lab)).toMatchObject({ from: round.to + 1, name: 'Messages lost' });
});

test('Raft’s first story suggests a crash that loses the write', async () => {
  const { question, conclusion } = finaleOf(
    tryThis(await playStory('raft', 'election-and-write'), 'Go back and crash n3 mid-write'),
  );
  expect(question).toBe('Does the write still commit?');
  expect(conclusion.text).toMatch(/^No\. x = 1 is lost: n3 crashed before replicating it/);
});

test('a plain crash of the leader after that story has its own question', async () => {
  const story = await playStory('raft', 'election-and-write');
  const crashed = act(story, story.stops.at(-1)!, [{ type: 'crash', node: 'n3' }]);
  expect(finaleOf(crashed).question).toBe('Can another server take over?');
});
