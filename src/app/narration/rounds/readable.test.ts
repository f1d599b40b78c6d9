/** Rounds and conclusions stay short with nine servers and many writes. */
import { expect, test } from 'vitest';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { routeCommand } from '#app/play/faults/route-command.ts';
import { withClusterSize } from '#app/play/start/cluster-size.ts';
import { cutAfter, extend } from '#app/run/branch.ts';
import { countWords } from '#base/prose.ts';
import { apply } from '#kernel/kernel.ts';
import type { Choice } from '#model/choice.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { NodeId } from '#model/protocol.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import { plugins } from '#protocols/index.ts';
import { act, heal, openStory, type Leg } from '#testing/clicks/visit.ts';

/** "About 30 words", where `x = 1` counts as one. */
const MOST_WORDS = 36;
const FIVE_NAMES = /(?:n\d(?:, | and | or )){4}n\d/;

const wordsIn = (text: string): number => countWords(text.replaceAll(' = ', '='));
const endOf = ({ stops }: Leg): number => stops.at(-1)!;
const roundsOf = (leg: Leg): readonly Round[] => leg.story.reading.whole(leg.branch);

async function openWith(name: string, servers: number): Promise<Leg> {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const preset = openingScenario(plugin);
  const scenarios = [{ ...preset, scenario: withClusterSize(plugin, preset.scenario, servers) }];
  return openStory({ ...plugin, scenarios }, preset.id, () => 1_200);
}

function conclusionOf(leg: Leg): Conclusion {
  return leg.story.conclusions.at(leg.branch, leg.branch.moments.length - 1, { name: '', text: '' }).conclusion;
}

/** Clicks a server's action to write four times, and then steps to the end. */
function writeFourTimes(leg: Leg, node: NodeId): Leg {
  const branch = cutAfter(leg.branch, endOf(leg));
  const choices: Choice[] = [];
  for (let click = 0; click < 4; click++) {
    const actions = serverActions(branch, branch.moments.length - 1, node);
    for (const choice of actions.find(({ kind }) => ['write', 'propose', 'transact'].includes(kind))!.choices) {
      const { world } = branch.moments.at(-1)!;
      branch.script.push([world.seq, world.now, choice]);
      extend(branch, apply(branch.plugin.protocol, branch.scenario, world, choice, world.now));
      choices.push(choice);
    }
  }
  return act(leg, endOf(leg), choices);
}

const send = (leg: Leg, to: NodeId, command: string): Leg =>
  act(leg, endOf(leg), routeCommand(leg.branch, endOf(leg), to, command)!.choices);

test.each(['raft', 'paxos', 'zab', 'two-phase', 'ring'])(
  '%s keeps its headlines short through twelve writes, a partition and crashes of nine servers',
  { tags: 'slow' },
  async (name) => {
    const story = await openWith(name, 9);
    const first = conclusionOf(story).leader ?? 'n1';
    const others = story.branch.scenario.servers.filter((node) => node !== first);
    const written = writeFourTimes(story, first);
    const split = act(written, endOf(written), [{ type: 'partition', groups: [[first], others] }]);
    const rewritten = writeFourTimes(split, name === 'two-phase' ? first : others[0]!);
    const crashes = others
      .slice(0, 3)
      .reduce((leg, node) => act(leg, endOf(leg), [{ type: 'crash', node }]), rewritten);
    const last = writeFourTimes(heal(crashes)!, first);
    const rounds = roundsOf(last);
    const conclusions = [story, written, split, rewritten, last].map(conclusionOf);
    const headlines = [...rounds, ...conclusions].map(({ text }) => text);
    const facts = conclusions.flatMap((one) => one.facts.map(({ text }) => text));
    expect(rounds.length).toBeGreaterThan(20);
    expect(headlines.filter((text) => wordsIn(text) > MOST_WORDS)).toEqual([]);
    const outlooks = rounds.flatMap(({ outlook }) => outlook ?? []);
    expect([...headlines, ...facts, ...outlooks].filter((text) => FIVE_NAMES.test(text))).toEqual([]);
  },
);

test.each([
  ['raft', /^n\d appends (x = \d(, | and )?){4} to its log as entries 3 to 6 and sends them to its followers\.$/],
  ['zab', /^n\d logs (x = \d(, | and )?){4}, in that order, and proposes them to n\d and n\d\.$/],
])('%s tells four writes in one sentence, and each of them under Why?', async (name, sentence) => {
  const story = await openWith(name, 3);
  const round = roundsOf(writeFourTimes(story, conclusionOf(story).leader!)).find(({ text }) => sentence.test(text));
  const values = round!.details!.flatMap((text) => /x = (\d)/.exec(text)?.[1] ?? []);
  expect(values.toSorted()).toEqual(['2', '3', '4', '5']);
});

test(
  'steps without a common sentence are counted, and equal replies are described once',
  { tags: 'slow' },
  async () => {
    const texts = async (name: string) =>
      roundsOf(writeFourTimes(await openWith(name, 9), 'n1')).map(({ text }) => text);
    expect(await texts('two-phase')).toContain(
      'n1 splits c1’s transaction (x = 4, y = 5 and 6 more) among 8 servers. 3 similar steps follow.',
    );
    expect(await texts('paxos')).toContain(
      'c1 wanted cake, but receives the result: tea. c2, c3 and c4 get the same result.',
    );
  },
);

test.each([
  ['raft', 9],
  ['zab', 3],
])('%s concludes racing writes with the value that a read then returns', { tags: 'slow' }, async (name, servers) => {
  const story = await openWith(name, servers);
  const leader = conclusionOf(story).leader!;
  const raced = writeFourTimes(story, leader);
  const [, value] = /read x = (\d)/.exec(conclusionOf(send(raced, leader, 'get x')).text)!;
  const { text, facts } = conclusionOf(raced);
  expect(text).toBe(`x is ${value}, because x = ${value} was committed after x = 5.`);
  expect(facts[0]!.text).toBe('The two writes were concurrent, so either order is correct.');
});

test.each(['raft', 'zab'])('%s concludes a compare-and-set with its result', async (name) => {
  const story = await openWith(name, 3);
  const conclude = (command: string): string => conclusionOf(send(story, conclusionOf(story).leader!, command)).text;
  expect(conclude('cas x 5 9')).toBe('“cas x 5 9” changed nothing and returned false, because x was not 5.');
  expect(conclude('cas x 1 9')).toBe('“cas x 1 9” is committed, and returned true to c1.');
  expect(conclude('put x 9')).toBe('x = 9 is committed, and c1 knows it.');
});
