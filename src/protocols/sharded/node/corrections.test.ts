import sharded from '#protocols/sharded/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
import { expect, test } from 'vitest';

test('a transaction reads the key __proto__, whichever group coordinates it', { tags: 'slow' }, () => {
  const reads = ['get __proto__; get b', ...['a', 'b', 'c', 'x'].map((key) => `get ${key}; get __proto__`)];
  const plan = ['put __proto__ 1', ...reads].map((command, at) => `${at + 1}s request c1 ${command}`).join('; ');
  const { fixed, old } = correctionPair(sharded, 'transactions-read-any-key', plan);
  expect(fixed.results.slice(1).map((result) => JSON.stringify(result))).toEqual(
    reads.map(() => expect.stringContaining('"__proto__":"1"')),
  );
  expect(JSON.stringify(old.results[1])).toContain('"__proto__":null');
});

/** The controller is n1 to n3, g1 is n3 to n5, and g2 is n5 to n7. Their leaders are n2, n4 and n7. */
const APART = { servers: 7, settings: { groups: 2, shards: 2 } };
const START = `1ms fire n2 election:g0; 1ms fire n4 election:g1; 1ms fire n7 election:g2;
  500ms request c1 put a 5; 500ms request c1 put b 5`;
const MOVE = '2s request c1 leave g2';

test.for([
  ['stale-configurations-refreshed', `800ms partition n1 | n2,n3; ${MOVE}; 4900ms crash n6,n7`],
  ['stale-configurations-refreshed', `${MOVE}; 3500ms partition n5 | n6 | n7`],
  ['replies-retrace-route', `1500ms cut n4-n7; ${MOVE}`],
  ['replies-retrace-route', `1500ms cut n7>n4; ${MOVE}`],
] as const)('%s: a moved key is read after "%s"', { tags: 'slow' }, ([correction, faults]) => {
  const plan = `${START}; ${faults}; 5s request c1 get a; 7s crash c1`;
  const lastResult = (...uncorrected: string[]) => playPlan(sharded, plan, { ...APART, uncorrected }).results.at(-1);
  expect(lastResult()).toBe('5');
  expect(lastResult(correction)).not.toBe('5');
});

test.for(['n4-n7', 'n4>n7', 'n7>n4'])(
  'a transaction commits although %s is cut between its leaders',
  { tags: 'slow' },
  (link) => {
    const plan = `${START}; 1500ms cut ${link}; 2s request c1 transfer a b 1; 4s request c1 get a; 4s request c1 get b`;
    expect(playPlan(sharded, plan, APART).results.slice(-2)).toEqual(['4', '6']);
  },
);
