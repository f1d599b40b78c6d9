/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import { playStory } from './inspect.ts';
import { playActions, screenOf, type Screen, type Step } from './latest-action.ts';
import type { Leg } from './visit.ts';

type Rule = keyof Step['rules'];

const SEEDS = Array.from({ length: 20 }, (_, index) => String(101 + index));
/** `named` does not always hold, because a fault may change nothing, and its effect may matter more than the server's name. */
const ALWAYS: readonly Rule[] = ['majority', 'blockage', 'harm', 'request'];

const failuresIn = (steps: readonly Step[], checked: readonly Rule[]): readonly string[] =>
  steps.flatMap(({ rules, description }) =>
    checked.filter((rule) => rules[rule] === false).map((rule) => `${rule}: ${description}`),
  );

describe.each<[string, string, Rule[]]>([
  ['raft', 'election-and-write', ['fresh']],
  ['zab', 'epoch-and-write', ['fresh']],
  // Paxos's sentence about the request is also its news, because it says which running servers know the value.
  ['paxos', 'choosing-a-value', ['survives']],
  ['two-phase', 'all-or-nothing', ['fresh', 'survives']],
  ['ring', 'clockwise-write', ['fresh']],
])('in %s, each conclusion follows the latest action', async (protocol, id, rules) => {
  const story = await playStory(protocol, id);
  test.each(sample(`latest actions in ${protocol}`, SEEDS, { oneIn: 5, groups: () => [protocol] }))(
    'seed %s',
    (seed) => {
      expect(failuresIn(playActions(story, Number(seed)), [...ALWAYS, ...rules])).toEqual([]);
    },
  );
});

test.each<Rule>(['fresh', 'named', 'majority', 'request'])(
  'the rule %s catches a screen that stays on the first write',
  async (rule) => {
    const story = await playStory('raft', 'election-and-write');
    const shown = screenOf(story).shown.filter(({ text }) => text.includes('x = 1'));
    const show = (leg: Leg): Screen => ({ ...screenOf(leg), shown });
    expect(failuresIn(playActions(story, 113, show), [rule])).not.toEqual([]);
  },
);
