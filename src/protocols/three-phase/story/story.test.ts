import { describe, expect, test } from 'vitest';
import { items } from '#base/sequence.ts';
import threePhase from '#protocols/three-phase/index.ts';
import type { SiteState } from '#protocols/three-phase/node/state.ts';
import { threePhaseSchedules } from '#testing/generators/commit-schedules.ts';
import { checkSentences, forAll, namesIn, NODES, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript } from '#testing/narration/story.ts';

test.each(['three-phases', 'coordinator-crash'])('the scenario %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(threePhase, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

const LETTERS: { readonly [word: string]: string } = { uncertain: 'w', committable: 'p', abortable: 'pa' };
const STATE = '(uncertain|committable|abortable)';

const isIn = (word: string) => (state: SiteState) =>
  Object.values(state.live).some(({ entry }) => entry.state === LETTERS[word]);
const hasDecided = (outcome: string) => (state: SiteState) =>
  items(state.endings).some((ending) => ending?.outcome === outcome);

const CLAIMS: readonly Claim<SiteState>[] = [
  [
    `(n\\d) asks ${NODES} whether (?:it|they) can commit (c\\d)`,
    ({ during }, node, nodes, client) =>
      forAll(during, node, ({ live }) =>
        Object.values(live).some(
          ({ entry }) => entry.tid.startsWith(client) && entry.sites.slice(1).join() === namesIn(nodes).join(),
        ),
      ),
  ],
  [`${NODES} locks? [w-z, and]+ votes? yes`, ({ during }, nodes) => forAll(during, nodes, isIn('uncertain'))],
  [`${NODES} becomes? ${STATE}`, ({ during }, nodes, word) => forAll(during, nodes, isIn(word))],
  [
    `${NODES} tells? n\\d that (?:it is|they are) ${STATE}`,
    ({ during }, nodes, word) => forAll(during, nodes, isIn(word)),
  ],
  [
    `${NODES} (?:is|are|are all) ${STATE}, so (n\\d) (commit|abort)s`,
    // The coordinator can pass through the state and decide in one event.
    ({ during, ever }, nodes, word, node, outcome) =>
      forAll(ever, nodes.replace(node, ''), isIn(word)) && forAll(during, node, hasDecided(outcome)),
  ],
  [
    `${NODES} learns? the decision and (commit|abort)`,
    ({ during }, nodes, outcome) => forAll(during, nodes, hasDecided(outcome)),
  ],
  [
    `${NODES} gives? up on n\\d and elects? (n\\d)`,
    ({ during }, nodes, heir) =>
      forAll(during, nodes, ({ live }) => Object.values(live).some(({ leader }) => leader === heir)),
  ],
  [
    `${NODES} times? out while ${STATE}, and (commit|abort)`,
    ({ during, ever }, nodes, word, outcome) =>
      forAll(ever, nodes, isIn(word)) && forAll(during, nodes, hasDecided(outcome)),
  ],
];

describe('names agree with the sites’ states', () => {
  const check = (count: number) => checkSentences(threePhase, threePhaseSchedules(count), CLAIMS, 1_500);

  test('in 10 random runs', { tags: 'slow' }, async () => expect((await check(10)).untrue).toEqual([]));

  test('in 100 random runs, which use every kind of sentence', { tags: 'slow' }, async () => {
    expect(await check(100)).toEqual({ untrue: [], unused: [] });
  });
});
