/**
 * Drives the core stories manually, while no time passes.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { cutAfter, extend, type Branch } from '#app/run/branch.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { offeredTimers } from '#app/run/timers.ts';
import { apply } from '#kernel/kernel.ts';
import { refusal } from '#kernel/permits.ts';
import type { Choice } from '#model/choice.ts';
import { print } from '#model/text.ts';
import type { Packet, World } from '#model/world.ts';
import { playStory, STORIES } from '#testing/clicks/inspect.ts';
import type { Leg } from '#testing/clicks/visit.ts';

const worldOf = ({ moments }: Branch): World => moments.at(-1)!.world;

/** The page offers the timers on a node's card, and the pending disk syncs. */
function isOffered(branch: Branch, choice: Choice): boolean {
  const { plugin, scenario } = branch;
  const world = worldOf(branch);
  if (refusal(scenario, world, choice, plugin.protocol) !== null) return false;
  if (choice.type !== 'fire') return true;
  return (
    offeredTimers(branch, world, choice.node).some(({ timer }) => timer === choice.timer) ||
    pendingSyncsIn(plugin, world).some((sync) => print(sync) === print(choice))
  );
}

/** Makes the first of the choices that the page offers, and returns whether there was one. */
function chooseFirst(branch: Branch, choices: readonly Choice[]): boolean {
  const choice = choices.find((one) => isOffered(branch, one));
  if (choice === undefined) return false;
  const world = worldOf(branch);
  branch.script.push([world.seq, world.now, choice]);
  extend(branch, apply(branch.plugin.protocol, branch.scenario, world, choice, world.now));
  return true;
}

const deliver = ({ id }: Packet): Choice => ({ type: 'deliver', packet: id });
const kindOf = ({ from, to, message }: Packet): string => `${from} ${to} ${(message as { type: string }).type}`;

/** Takes the story's steps in its own order, without those that the page does not offer. */
function followStory({ branch: story, stops }: Leg): Branch {
  const branch = cutAfter(story, stops[0]!);
  for (const { choice, packet, node, effects } of story.moments.slice(stops[0]! + 1, stops.at(-1)! + 1)) {
    const similar = packet && worldOf(branch).packets.filter((one) => kindOf(one) === kindOf(packet));
    // Whichever timer makes a client give up in the story, its card offers the deadline.
    const givesUp = choice!.type === 'fire' && effects.some(({ type }) => type === 'reply');
    chooseFirst(
      branch,
      similar?.map(deliver) ?? [givesUp ? { type: 'fire', node: node!, timer: 'deadline' } : choice!],
    );
  }
  return branch;
}

/** Between the story's requests and timeouts, delivers the oldest message until none is left. Disks sync last. */
function deliverOldestFirst({ branch: story, stops }: Leg): Branch {
  const branch = cutAfter(story, stops[0]!);
  const waiting = () => [...worldOf(branch).packets.map(deliver), ...pendingSyncsIn(branch.plugin, worldOf(branch))];
  for (const { choice, packet } of story.moments.slice(stops[0]! + 1, stops.at(-1)! + 1)) {
    if (packet !== null) while (chooseFirst(branch, waiting()));
    else if (choice!.type !== 'fire' || choice!.timer !== 'sync') chooseFirst(branch, [choice!]);
  }
  return branch;
}

/** The leaders, the decisions and the clients' results. */
function resultsOf({ moments }: Branch): ReadonlySet<string> {
  const results = moments.flatMap(({ effects }) =>
    effects.filter((effect) => effect.type === 'reply' || (effect.type === 'fact' && effect.fact.type !== 'claims')),
  );
  return new Set(results.map((effect) => JSON.stringify(effect)));
}

const textsOf = ({ story }: Leg, branch: Branch): readonly string[] =>
  story.reading.whole(branch).map(({ text }) => text);

const onlyNamesMessage = (text: string): boolean =>
  /\w+ receives ([A-Z]\w+|an? (promise|vote|acknowledgement|request|response)) from \w+\.|(receives|records) \w+’s \w+\./.test(
    text,
  );

test.each([
  'n1 receives Promise from n2. It sends no message.',
  'n1 receives a promise from n2.',
  'n3 records n1’s PING.',
])('“%s” is recognised as only naming its message', (text) => expect(onlyNamesMessage(text)).toBe(true));

test.each(STORIES)('the %s story %s reaches its result, and every delivery is explained', async (protocol, id) => {
  const leg = await playStory(protocol, id);
  const branch = followStory(leg);
  expect(resultsOf(branch)).toEqual(resultsOf(cutAfter(leg.branch, leg.stops.at(-1)!)));
  const ends = new Set(leg.story.reading.whole(branch).map(({ to }) => to));
  const deliveries = branch.moments.filter(({ packet }) => packet !== null).map(({ world }) => world.seq);
  expect(deliveries.length).toBeGreaterThan(10);
  expect(deliveries.filter((seq) => !ends.has(seq))).toEqual([]);
  expect(textsOf(leg, branch).filter(onlyNamesMessage)).toEqual([]);
});

test.each([
  ['raft', 'n3 has 1 of the 2 acknowledgements that it needs. It is still syncing its own copy to disk.'],
  ['paxos', 'n1 has 2 of the 3 promises that it needs.'],
  ['zab', 'n3 has 1 of the 2 acknowledgements that it needs. It is still syncing its own copy to disk.'],
  ['two-phase', 'n1 has 2 of the 3 votes that it needs.'],
  ['ring', 'n2 has a response for x from n3, but needs R = 2.'],
])('with the oldest message first, the first %s story says “%s”', async (protocol, sentence) => {
  const leg = await playStory(...STORIES.find(([name]) => name === protocol)!);
  const branch = deliverOldestFirst(leg);
  const texts = textsOf(leg, branch);
  expect(resultsOf(branch)).toEqual(resultsOf(leg.branch));
  expect(texts).toContain(sentence);
  expect(texts.filter(onlyNamesMessage)).toEqual([]);
});
