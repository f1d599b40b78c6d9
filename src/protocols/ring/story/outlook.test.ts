/** Tests every forecast of the ring's outlook against what really happens. */
import { expect, test } from 'vitest';
import type { NodeId } from '#model/protocol.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import ring from '#protocols/ring/index.ts';
import { PROBE } from '#testing/generators/fault-schedules.ts';
import { checkOutlooks, type Future } from '#testing/narration/outlook-check.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { movingRingSchedules, ringSchedules } from '#testing/generators/ring-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tell } from '#testing/narration/story.ts';
import { ringOutlook, type RingExpectation } from './outlook.ts';

/** As long as a client waits for a response. */
const ATTEMPT_MS = 1_000;

function comesTrue(expected: RingExpectation, future: Future): boolean {
  const { key } = expected;
  if (expected.kind === 'hands-off') {
    const isDelivered = ([node, home]: readonly [NodeId, NodeId]) =>
      future.has(/^hint-delivered$/, [node], (params) => params['key'] === key && params['home'] === home);
    return future.wait(2_000, () => expected.hints.every(isDelivered));
  }
  if (expected.kind === 'times-out') {
    const reply = () => future.replies.find(({ client }) => client === expected.client);
    return future.wait(ATTEMPT_MS, () => reply() !== undefined) && reply()!.outcome === 'unknown';
  }
  const { kind, nodes } = expected;
  const completes = (note: RegExp, at: readonly NodeId[]) => () =>
    future.has(note, at, ({ op }) => (op as string).startsWith(`${PROBE}.`));
  if (kind === 'no-reads')
    return !future.attempt(nodes, `get ${key}`, completes(/^read-done/, nodes), nodes.length, ATTEMPT_MS);
  const writes = (node: NodeId) => {
    const copy = future.fork();
    const isAcknowledged = () => copy.replies.some(({ client, outcome }) => client === PROBE && outcome === 'ok');
    return copy.attempt([node], `put ${key} 9`, isAcknowledged, 1, ATTEMPT_MS);
  };
  return kind === 'writes' ? nodes.every(writes) : !nodes.some(writes);
}

const outlook = (world: World, scenario: Scenario) => ringOutlook(world, scenario, 'en', null);
const KINDS = ['writes', 'no-writes', 'no-reads', 'times-out', 'hands-off'];

test('no forecast is false in 25 random schedules', () => {
  const { tested, wrong } = checkOutlooks(ring, ringSchedules(25), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested)).toEqual(expect.arrayContaining(['writes', 'no-writes']));
});

test.each(sample('ring outlooks', [0, 100, 200, 300, 400], { oneIn: 5 }))(
  'no forecast is false in the 100 schedules after seed %i',
  { tags: 'slow' },
  (first) => {
    const { tested, wrong } = checkOutlooks(ring, ringSchedules(first + 100).slice(first), outlook, comesTrue);
    expect(wrong).toEqual([]);
    for (const kind of KINDS) expect(tested[kind], kind).toBeGreaterThan(0);
  },
);

test('no forecast is false in 100 schedules in which a server joins or leaves', { tags: 'slow' }, () => {
  const { tested, wrong } = checkOutlooks(ring, movingRingSchedules(100), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(tested['writes']).toBeGreaterThan(50);
});

test('no forecast is false in 40 schedules without failover', { tags: 'slow' }, () => {
  const scenarios = ringSchedules(240)
    .slice(200)
    .map((scenario) => ({ ...scenario, config: { ...scenario.config, failover: false } }));
  const { tested, wrong } = checkOutlooks(ring, scenarios, outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(tested['writes']).toBeGreaterThan(20);
});

test('the simulation catches an outlook that overlooks cuts', () => {
  const naive = (world: World, run: Scenario) => outlook({ ...world, links: {} }, run);
  const scenario = { ...ringSchedules(1)[0]!, servers: ['n1', 'n2', 'n3'], config: {} };
  const split = { ...scenario, plan: parsePlan('300ms partition n1 | n2,n3') };
  expect(checkOutlooks(ring, [split], outlook, comesTrue).wrong).toEqual([]);
  expect(checkOutlooks(ring, [split], naive, comesTrue).wrong).toHaveLength(1);
});

/** The outlook after the last of the faults, which are added to a story. */
async function outlookAfter(
  story: string,
  lines: string,
  config: Scenario['config'] = {},
): Promise<string | undefined> {
  const { scenario } = presetNamed(ring, story)!;
  const added = parsePlan(lines.replaceAll(' / ', '\n'));
  const plan = [...scenario.plan, ...added].toSorted(([a], [b]) => a - b);
  const { rounds } = await tell(
    ring,
    { ...scenario, plan, config: { ...scenario.config, ...config } },
    added.at(-1)![0] + 1,
  );
  return rounds.findLast(({ kind }) => kind === 'fault')!.outlook;
}

test.each([
  ['0ms crash n3', 'The key x belongs on n3, n4 and n5. New writes to x can succeed'],
  ['500ms crash n2', 'The key x belongs'],
  ['400ms request c1 get swan / 500ms crash n4', 'The key swan belongs'],
  ['161ms crash n3,n4,n5', 'none of which is running. No running server has x = 1.'],
  ['0ms crash n1', 'c1 will send a request to n1, which is down.'],
  ['105ms crash n1', 'c1 never resends a write, so this one will time out.'],
  [
    '161ms partition n2,n6,c1 | n1,n3,n4,n5,n7,n8',
    'c1 can reach no server that has x = 1. New writes to x through n2 cannot get W = 2 copies',
  ],
  [
    '400ms crash n3 / 450ms request c1>n1 remove n3 / 600ms crash n4',
    'belongs on n4, n5 and n1. New writes to x can succeed',
  ],
])('in the first story, the outlook after "%s" says "%s"', async (lines, text) => {
  expect(await outlookAfter('clockwise-write', lines)).toContain(text);
});

test.each([
  ['111ms crash n6', 'n6 cannot finish joining until it runs again.'],
  ['111ms crash n3', 'n6 needs keys from n3, which it cannot reach.'],
  ['0ms crash n2 / 200ms crash n4', 'The key elk belongs on n6. New writes to elk can succeed'],
  ['0ms partition n2 | n1,n3,n4,n5,n6,c1 / 200ms crash n4', 'New writes to elk through n1, n3, n5 or n6 can succeed'],
  ['0ms crash n2 / 200ms restart n2', 'n2 has not yet heard of the latest change'],
])('when a server joins, the outlook after "%s" says "%s"', async (lines, text) => {
  expect(await outlookAfter('add-a-server', lines)).toContain(text);
});

test.each([{ failover: false }, { retryAfter: 200 }])(
  'with %o, only writes through a replica are promised',
  async (config) => {
    expect(await outlookAfter('clockwise-write', '0ms crash n3', config)).toContain(
      'writes to x through n4 or n5 can succeed',
    );
  },
);

test.each([
  ['500ms crash n2,n3,n4,n5', {}, true],
  ['500ms crash n1,n2,n3,n4,n5', {}, true],
  ['500ms crash n3,n4,n5', {}, false],
  ['500ms crash n3,n4,n5; 500ms partition n1,n6 | n2,n7,n8', {}, true],
  ['500ms crash n2,n4', { sloppy: false, writeQuorum: 3 }, true],
  ['500ms crash n3,n4', { sloppy: false }, false],
  ['400ms request c1>n6 join n6; 415ms crash n2,n3,n4,n5,n6', {}, true],
])('after "%s" with %o, spares do not count towards W, and a halt is %s', (lines, config, expected) => {
  const story = presetNamed(ring, 'clockwise-write')!.scenario;
  const { moments, scenario } = playedBranch(ring, 'clockwise-write', {
    plan: [...story.plan, ...parsePlan(lines.replaceAll('; ', '\n'))],
    config: { ...story.config, ...config },
    until: 600,
  });
  expect(outlook(moments.at(-1)!.world, scenario).some(({ isHalt }) => isHalt)).toBe(expected);
});

test('without requests, the outlook is about a key that the fault affects', async () => {
  const { scenario } = presetNamed(ring, 'add-a-server')!;
  const { rounds } = await tell(ring, { ...scenario, plan: parsePlan('50ms crash n4') }, 60);
  expect(rounds[0]!.outlook).toContain(
    'The key fly belongs on n4, which is not running. No running server has fly = 12.',
  );
});
