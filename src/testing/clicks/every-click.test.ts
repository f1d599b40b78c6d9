/**
 * Tries every single fault at every round of every story, and seeded pairs of faults.
 *
 * @module-tag slow
 */
import { describe, expect, inject, test } from 'vitest';
import { print } from '#model/text.ts';
import { consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { sample } from '#testing/vitest/sample.ts';
import { secondClick, singleClicks } from './cases.ts';
import { FIRST_SCENARIOS, inspect, playStory, STORIES } from './inspect.ts';

const PAIRS_PER_STORY = 40;
const CLICKS_PER_TEST = 10;
const FIRST_SEED = (inject('propertySeed') - 1) * PAIRS_PER_STORY + 1;

test('there are three stories for each of the five core subjects', () => expect(STORIES).toHaveLength(15));

describe.each([...STORIES, ...FIRST_SCENARIOS])(
  'in the %s story %s, the page tells the truth',
  async (protocol, id) => {
    const story = await playStory(protocol, id);
    const clicks = sample(`clicks in ${protocol}/${id}`, singleClicks(story), {
      oneIn: 40,
      name: ({ stop, choices }) => `${stop} ${choices.map((choice) => print(choice)).join()}`,
      groups: ({ choices }) => choices.map(({ type }) => type),
    });
    const seeds = sample(`pairs in ${protocol}/${id}`, consecutiveSeeds(PAIRS_PER_STORY, FIRST_SEED), {
      oneIn: 10,
      groups: (seed) => [seed % 2 === 0 ? 'with a replaced disk' : 'with all disks'],
    });

    for (let first = 0; first < clicks.length; first += CLICKS_PER_TEST) {
      const some = clicks.slice(first, first + CLICKS_PER_TEST);
      test(`after the single faults ${first + 1} to ${first + some.length} of ${clicks.length}`, () => {
        expect(some.flatMap((click) => inspect(click))).toEqual([]);
      });
    }

    test.each(seeds)('after the pair of faults with seed %i', (seed) => {
      expect(inspect(secondClick(story, seed))).toEqual([]);
    });
  },
);
