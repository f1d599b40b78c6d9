/**
 * Tries every action of every card at every round of the core subjects' stories, every chain of suggested experiments, and
 * every rule's switch. Each case must end soon, with a headline that agrees with the state.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { print } from '#model/text.ts';
import { sample } from '#testing/vitest/sample.ts';
import { cardClicks, finaleOf } from './experiments.ts';
import { headlineMistakes } from './headline.ts';
import { playStory, STORIES } from './inspect.ts';
import { act, switchOff, type Leg } from './visit.ts';

const CORE = new Set(['raft', 'paxos', 'zab', 'two-phase', 'ring']);
const CLICKS_PER_TEST = 10;
/** Every way to choose between the two suggestions, four times in a row. */
const CHAINS = Array.from({ length: 16 }, (_, index) => index.toString(2).padStart(4, '0'));

/** Checks the end of the leg, and of each experiment in the chain. */
function followChain(start: Leg, chain: string): readonly string[] {
  let leg = start;
  let finale = finaleOf(leg);
  const mistakes = [...headlineMistakes(leg, finale.conclusion)];
  for (const index of chain) {
    const experiment = finale.experiments[Number(index)];
    if (experiment === undefined) break;
    const { at, choices, question, kind, label } = experiment;
    leg = act(leg, at, choices);
    finale = finaleOf(leg);
    const { conclusion, experiments } = finale;
    mistakes.push(...headlineMistakes(leg, conclusion));
    if (finale.question !== question || (conclusion.rank !== 'answer' && conclusion.rank !== 'harm'))
      mistakes.push(`“${label}: ${question}” is not answered by “${conclusion.text}”`);
    if (kind !== 'repair' && experiments.some((one) => one.question === question))
      mistakes.push(`“${question}” is offered again`);
  }
  return mistakes;
}

describe.each(STORIES.filter(([protocol]) => CORE.has(protocol)))(
  'the %s story %s ends with a true headline',
  async (protocol, id) => {
    const story = await playStory(protocol, id);
    const { plugin, scenario } = story.branch;
    const clicks = sample(`actions in ${protocol}/${id}`, cardClicks(story), {
      oneIn: 40,
      name: ({ stop, choices }) => `${stop} ${choices.map((choice) => print(choice)).join()}`,
      groups: ({ kind }) => [kind],
    });
    const rules = plugin.rules.map((rule) => rule.id).filter((rule) => !scenario.off.includes(rule));
    const some = (name: string, cases: readonly string[]) =>
      sample(`${name} in ${protocol}/${id}`, cases, { oneIn: 20, groups: () => [name] });

    for (let first = 0; first < clicks.length; first += CLICKS_PER_TEST)
      test(`after the actions from ${first + 1} on, of ${clicks.length}`, () => {
        const legs = clicks.slice(first, first + CLICKS_PER_TEST).map(({ stop, choices }) => act(story, stop, choices));
        expect(legs.flatMap((leg) => followChain(leg, ''))).toEqual([]);
      });

    test.each(some('chains', CHAINS))('after each of the suggested experiments %s', (chain) => {
      expect(followChain(story, chain)).toEqual([]);
    });

    test.each(some('rules', rules))('without the rule %s, and after a suggested experiment', async (rule) => {
      expect(followChain(await switchOff(story, rule), '0')).toEqual([]);
    });
  },
);

test('a story ends soon although a removed server keeps disrupting it', async () => {
  const story = await playStory('raft', 'figure-8-panels');
  const removals = cardClicks(story).filter(({ choices }) => print(choices.at(-1)!).endsWith('remove n4'));
  expect(removals).not.toEqual([]);
  expect(removals.flatMap(({ stop, choices }) => followChain(act(story, stop, choices), ''))).toEqual([]);
});
