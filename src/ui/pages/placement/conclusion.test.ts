import { expect, test } from 'vitest';
import { EXAMPLES, findExample, type ExampleId } from '#app/tool-pages/placement/examples.ts';
import { decodePlan, encodePlan, type LinkedPlan } from '#app/share/placement-link.ts';
import { newMembers, type Change, type Plan } from '#placement/lab/plan.ts';
import { StatsCalculator } from '#placement/lab/stats.ts';
import { member } from '#placement/placement.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { conclude } from './conclusion.ts';
import { crossSpots, geometryOf } from './geometry.ts';
import { listResults } from './results.ts';

const add = (id: string): Change => ({ type: 'add', member: member(id) });
const fail = (id: string): Change => ({ type: 'fail', id });
const FEW = { kind: 'uniform', count: 200, seed: 1 } as const;

function resultsOf(example: ExampleId, parts: Partial<Plan>, follow: string | null = null) {
  const plan = { ...EXAMPLES.find(({ id }) => id === example)!.plan, ...parts };
  const question = { plan, at: plan.changes.length, follow };
  return listResults({ question, paneStats: new StatsCalculator(() => 0).computeStats(question) }, 'en');
}

const tell = (example: ExampleId, parts: Partial<Plan> = {}) =>
  conclude(resultsOf(example, parts), 'en').map((line) => line.replaceAll('\u00a0', ' '));

test('a join leads with the keys that move, and then counts every copy', { tags: 'slow' }, () => {
  expect(tell('first', { changes: [add('n6')] })).toEqual([
    'Adding n6 moves 17.5% of the keys. Hash mod N moves 83.8%.',
    'The ideal is 16.7%. Counting all 3 copies of each key, the two schemes move 19.2% and 50.2%.',
    'With consistent hashing, n3 stores 18% more than its fair share.',
  ]);
});

test('without a change, the fullest and emptiest servers lead', () => {
  expect(tell('virtual-nodes')).toEqual([
    'With 1 virtual node each, n8 stores 2,990 keys and n2 stores 23.',
    'With 100 virtual nodes each, servers store between 877 and 1,250 keys.',
    'A fair share is 1,000.',
  ]);
});

test('counts that include copies say so', () => {
  const lines = tell('first', { members: newMembers([], 4), keys: { ...FEW, count: 12 }, changes: [] });
  expect(lines).toEqual([
    expect.stringMatching(/stores \d+ copies and/),
    expect.stringMatching(/ copies\.$/),
    expect.stringContaining('Each key has 3 copies, so a fair share is 9.'),
  ]);
});

test.each<[readonly Change[], string]>([
  [[], 'With Cassandra’s tokens, every server stores 200 copies.'],
  [[fail('n1')], 'With n1 down, 200 of 200 keys have lost a copy.'],
  [[fail('n1'), fail('n3')], 'With n1 and n3 down, 200 of 200 keys have lost their majority.'],
  [[fail('n1'), fail('n2'), fail('n3')], 'Every server is down, so no key is available.'],
  [[fail('n1'), { type: 'restore', id: 'n1' }], 'With all servers up again, every key has all its copies.'],
])('three Cassandra servers with three copies after %j', (changes, headline) => {
  expect(tell('cassandra', { members: newMembers([], 3), keys: FEW, changes })[0]).toBe(headline);
});

test.each<[Partial<Plan>, readonly string[]]>([
  [{}, ['Key 5 belongs to B, 20 to C, 40 to D and 60 to A.']],
  [{ changes: [fail('A')] }, ['Losing A moves key 60 from A to B.']],
  [{ changes: [add('20')] }, ['Adding server 20 moves key 20 from C to server 20.']],
  [
    { changes: [add('19')], replicas: 2 },
    ['Adding server 19 changes the owner of no key.', '1 of 4 keys gets a new replica.'],
  ],
])('an exercise with %j names its keys', (parts, lines) => {
  expect(tell('exercise', parts)).toEqual(lines);
});

test('the newest sequential keys, and the next one, go to the last range', { tags: 'slow' }, () => {
  const { stats } = resultsOf('sequential', {}, 'key-10000')[0]!;
  expect(new Set([...stats.positions.slice(-500), stats.followed!.position])).toEqual(
    new Set([Math.max(...stats.positions)]),
  );
  expect(tell('sequential')).toEqual([
    `With ranges, the 500 newest keys all go to ${stats.members[stats.followed!.owner]!.id}.`,
    expect.stringMatching(
      /^With consistent hashing, the 500 newest keys go to 5 servers, and none gets more than 1\d\d\.$/,
    ),
  ]);
  expect(tell('sequential', { changes: [add('n6')] })[1]).toContain('the 500 newest keys all go to');
});

test('a lost majority gets a cross, and a lost copy does not', () => {
  const crosses = [[fail('n1')], [fail('n1'), fail('n2')]].map((changes) => {
    const { stats } = resultsOf('cassandra', { members: newMembers([], 3), keys: { ...FEW, count: 3 }, changes })[0]!;
    return crossSpots(geometryOf(600, 600, stats), stats).length;
  });
  expect(crosses).toEqual([0, 3]);
});

test('a loss is still told after a later change', () => {
  expect(tell('redis', { keys: FEW, changes: [fail('n1'), add('n4')] }).at(-1)).toMatch(/keys have no live copy/);
});

test('after a failure, hash mod N does not seem to beat the ring', () => {
  const [failed, removed] = [fail('n2'), { type: 'remove', id: 'n2' } as const].map(
    (change) => tell('first', { keys: FEW, changes: [change] })[0]!,
  );
  expect(failed).toContain(`, or ${/mod N moves (.*%)/.exec(removed!)![1]} if N changes.`);
});

test('the names on a ring stay at their virtual nodes when a server joins', () => {
  const [before, after] = [[], [add('n6')]].map(
    (changes) => resultsOf('first', { keys: FEW, changes })[0]!.stats.labels,
  );
  expect([before!.size, after!.size]).toEqual([5, 6]);
  for (const [id, turn] of before!) expect(Math.abs(after!.get(id)! - turn)).toBeLessThan(0.03);
});

sweep(EXAMPLES)('$id is recognised in its link, and has a conclusion with one key', async ({ id, plan }) => {
  const linked = (await decodePlan(await encodePlan({ plan, at: 0, follow: null }))) as LinkedPlan;
  expect(findExample(linked.plan)).toBe(id);
  for (const changes of [[], [fail(plan.members[0]!.id)], [add('x')]])
    expect(tell(id, { keys: { ...FEW, count: 1 }, changes }).join()).not.toMatch(/NaN|undefined|Infinity|cannot/);
});
