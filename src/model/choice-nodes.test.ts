import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { anyChoice, NODES } from '#testing/generators/any-choice.ts';
import { nodesOf, renameNodes } from './choice-nodes.ts';
import { choiceWithout } from './choice-without.ts';
import { print } from './text.ts';
import type { Choice } from './choice.ts';

const node = fc.constantFrom(...NODES);

/** The nodes that appear in a choice's text. */
const mentioned = (choice: Choice) =>
  new Set(
    print(choice)
      .match(/\w+/g)!
      .filter((word) => NODES.includes(word)),
  );

test('the nodes that a choice names are those in its text', async () => {
  await fc.assert(
    fc.property(anyChoice, (choice) => {
      expect(new Set(nodesOf(choice))).toEqual(mentioned(choice));
    }),
    { numRuns: 500 },
  );
});

test('renaming nodes and renaming them back restores the choice', async () => {
  await fc.assert(
    fc.property(anyChoice, fc.shuffledSubarray(NODES, { minLength: NODES.length }), (choice, names) => {
      const there = renameNodes(choice, (id) => names[NODES.indexOf(id)]!);
      expect(nodesOf(there)).toEqual(nodesOf(choice).map((id) => names[NODES.indexOf(id)]));
      expect(renameNodes(there, (id) => NODES[names.indexOf(id)]!)).toEqual(choice);
    }),
    { numRuns: 500 },
  );
});

test('removing a node removes every mention of it and leaves other choices unchanged', async () => {
  await fc.assert(
    fc.property(anyChoice, node, (choice, gone) => {
      const left = choiceWithout(choice, gone);
      if (mentioned(choice).has(gone)) expect(left === null || !mentioned(left).has(gone)).toBe(true);
      else expect(left).toEqual(choice);
    }),
    { numRuns: 500 },
  );
});
