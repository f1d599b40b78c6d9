/**
 * Experiments with the cards of the subjects whose first scenario is in the test of every click.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import { parse } from '#model/text.ts';
import { sample } from '#testing/vitest/sample.ts';
import { singleClicks, type Click } from './cases.ts';
import { FIRST_SCENARIOS, inspect, playStory } from './inspect.ts';
import { screenAt } from './screen.ts';
import { act, type Leg } from './visit.ts';

const endOf = ({ story, branch, stops }: Leg): number =>
  Math.min(story.conclusions.settle(branch, stops.at(-1)!), branch.moments.length - 1);
const finaleOf = (leg: Leg) => finaleAt(leg.story.conclusions, leg.branch, endOf(leg), { name: '', text: '' }, 'en');

function cardClicks(leg: Leg): readonly Click[] {
  const stop = endOf(leg);
  return leg.branch.scenario.servers
    .flatMap((node) => serverActions(leg.branch, stop, node))
    .flatMap(({ refused, choices }) => (refused === null ? [{ leg, stop, choices }] : []));
}

/** A step is a card's action or a line of a plan. It is taken at the conclusion, or with `@3` after three presses. */
function take(leg: Leg, step: string): Leg {
  const [line, presses] = step.split(' @') as [string, string?];
  const stop = presses === undefined ? endOf(leg) : leg.stops[Number(presses)]!;
  const [kind, node] = line.split(' ');
  const offers = leg.branch.scenario.servers.includes(node!) ? serverActions(leg.branch, stop, node!) : [];
  return act(leg, stop, offers.find((one) => one.kind === kind)?.choices ?? [parse(line)]);
}

const EXPERIMENTS: { readonly [protocol: string]: readonly string[] } = {
  'multi-paxos': ['crash n1', 'crash n2; crash n3; write n1', 'partition n1 | n2,n3,c1,c2; write n1 @0', 'remove n3'],
  'three-phase': ['voteNo n2 @1', 'voteNo n2 @2', 'partition n1,n2,c1,c2 | n3 @3', 'crash n2 @2', 'transact n1'],
  'primary-backup': [
    'crash n1; promote n2',
    'crash n1 @2; promote n3 @0',
    'partition n1 | n2,n3,c1,c2; write n1; crash n1; promote n2; restart n1',
    'promote n2; write n1',
    'write n2',
  ],
  'multi-primary': ['partition n1 | n2,n3,c1,c2; write n1; read n2; write n2; heal'],
  sharded: ['crash n3; read n2', 'move n3; crash n2 @2; restart n2', 'move n3; crash n3 @3', 'crash n1; write n2'],
};

describe.each(FIRST_SCENARIOS)('%s', async (protocol, id) => {
  const story = await playStory(protocol, id);
  const faults = singleClicks(story).filter(
    ({ stop, choices }) => stop === story.stops.at(-1) && choices[0]!.type !== 'drop',
  );

  test('the page tells the truth after each action on a card, with and without a fault', { timeout: 120_000 }, () => {
    const legs = [story, ...faults.map(({ stop, choices }) => act(story, stop, choices))];
    const clicks = sample(`cards in ${protocol}`, legs.flatMap(cardClicks), {
      oneIn: 10,
      name: ({ leg, choices }) => JSON.stringify([leg.branch.script, choices]),
    });
    expect(clicks).not.toEqual([]);
    expect(clicks.flatMap((click) => inspect(click))).toEqual([]);
  });

  test('a conclusion that overlooks a crash is caught', () => {
    const { conclusion } = finaleOf(story);
    const stale: typeof screenAt = (leg, stop) => {
      const screen = screenAt(leg, stop);
      return { ...screen, conclusion: screen.conclusion && { ...conclusion, event: screen.conclusion.event } };
    };
    const choices = [parse('crash n1'), parse('crash n2')];
    expect(inspect({ leg: story, stop: story.stops[0]!, choices }, stale).map(({ check }) => check)).toContain(
      'conclusion',
    );
  });

  test('experiments end with these sentences', async () => {
    const tell = (action: string, leg: Leg): string => {
      const { conclusion, question } = finaleOf(leg);
      const sentences = [conclusion.text, ...conclusion.facts.slice(0, 2).map(({ text }) => text)];
      return [question === null ? action : `${action}: ${question}`, ...sentences].join('\n  ');
    };
    const suggested = finaleOf(story).experiments.map(({ label, at, choices }) => tell(label, act(story, at, choices)));
    const own = EXPERIMENTS[protocol]!.map((steps) => {
      let leg = story;
      return steps
        .split('; ')
        .map((step) => tell(step, (leg = take(leg, step))))
        .join('\n');
    });
    await expect(`${[...suggested, ...own].join('\n\n')}\n`).toMatchFileSnapshot(`testdata/${protocol}.txt`);
  });
});

test('the page tells the truth about a transfer between two groups', async () => {
  const leg = await playStory('sharded', 'two-groups');
  expect(inspect({ leg, stop: endOf(leg), choices: [parse('request c1>n3 transfer a b 1')] })).toEqual([]);
});
