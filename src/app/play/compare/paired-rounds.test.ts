/** @module-tag slow */
import { afterEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { openCells } from '#app/tool-pages/experiments/open.ts';
import type { Cell, Suite } from '#app/tool-pages/experiments/suite.ts';
import { lockSuite } from '#app/tool-pages/lock-services/suite.ts';
import { replicationSuite } from '#app/tool-pages/replication/suite.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { idleLab, settled } from '#testing/idle-lab.ts';
import { sample } from '#testing/sample.ts';
import { comparisonOf } from './comparison-status.ts';
import { forProtocol } from './other-protocol.ts';
import { playOrWait } from './play-or-wait.ts';
import { compareWith } from './start.ts';

afterEach(() => void vi.unstubAllGlobals());

const SAME = 'The clients got the same outcomes in both runs, and their longest waits were similar.';

const load = (name: string): Promise<ProtocolPlugin> => plugins.find((one) => one.name === name)!.load();
const pairOf = (lab: Lab) => comparisonOf(lab).getState()!;
const placeOf = (lab: Lab) => pairOf(lab).labs.map(({ store }) => store.getState().cursor);
const headlineOf = (lab: Lab) => pairOf(lab).store.getState().ending?.clauses.join('');

/** B has another protocol, or the same one without a rule. */
async function openStory(name: string, story: string, other: string): Promise<Lab> {
  const plugin = await load(name);
  const { scenario } = presetNamed(plugin, story)!;
  const lab = await idleLab(plugin, scenario);
  const setup = plugin.rules.some(({ id }) => id === other)
    ? { plugin, scenario: { ...scenario, off: [...scenario.off, other] } }
    : forProtocol(lab.store.getState().branch, await load(other));
  await compareWith(lab, setup);
  await playOrWait(lab);
  return lab;
}

async function runCell(suite: Suite, system: string, row: string): Promise<Cell> {
  const run = suite.run(await load(suite.protocolOf(system)), system, row);
  for (let next = run.next(); ; next = run.next()) if (next.done === true) return next.value;
}

/** Returns the events at which each press began. */
async function finish(lab: Lab, afterPress = () => settled(lab)): Promise<readonly (readonly number[])[]> {
  const places: number[][] = [];
  while (controllerOf(lab).canAdvance && places.length < 200) {
    places.push(placeOf(lab));
    await controllerOf(lab).next();
    await afterPress();
  }
  expect(pairOf(lab).labs.map((one) => controllerOf(one).isConcluded)).toEqual([true, true]);
  return places;
}

/** Returns a function that supplies frames until playback pauses. */
function stubFrames(lab: Lab): () => Promise<void> {
  const ticks: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
  return async () => {
    for (let now = 0; ticks.length > 0 && now < 1e6; now += 100) {
      for (const tick of ticks.splice(0)) tick(now);
      await settled(lab);
    }
    await settled(lab);
    await settled(lab);
  };
}

test.each([
  ['raft', 'new-leader', 'zab', 0, SAME],
  ['raft', 'figure-8', 'current-term-commit', 1, '“New leaders have every committed entry” was violated in run B.'],
  ['raft', 'election-and-write', 'session-table', 0, SAME],
  [
    'two-phase',
    'coordinator-crash',
    'three-phase',
    1,
    '“A participant was blocked” was observed only with Two-phase commit.',
  ],
] as const)(
  '%s/%s against %s stops at every round of both runs, forwards and back',
  async (name, story, other, active, headline) => {
    const lab = await openStory(name, story, other);
    pairOf(lab).activate(active);
    const places = await finish(lab);
    expect(headlineOf(lab)).toBe(headline);
    for (const [side, branch] of pairOf(lab).branches.entries()) {
      const ends = (await readingOf(branch, 'en')).whole(branch).map(({ to }) => to);
      expect(places.map((place) => place[side])).toEqual(expect.arrayContaining(ends));
    }
    for (const place of places.toReversed()) {
      await controllerOf(lab).back();
      expect([placeOf(lab), headlineOf(lab)]).toEqual([place, undefined]);
    }
    lab.setPreferences({ motion: 'full' });
    expect(await finish(lab, stubFrames(lab))).toEqual(places);
  },
);

test.each([
  ['raft', 'election-and-write', 'zab'],
  ['two-phase', 'all-or-nothing', 'three-phase'],
])('Play concludes %s/%s against %s, a link keeps that, and a fault in B reopens both', async (name, story, other) => {
  const lab = await openStory(name, story, other);
  const runFrames = stubFrames(lab);
  controllerOf(lab).togglePlay();
  await runFrames();
  const headline = headlineOf(lab);
  expect(headline).toMatch(/longest wait/);
  await openFragment(lab, plugins, `#${(await linkTo(lab)).fragment}&open=conclusion`);
  await settled(lab);
  expect(headlineOf(lab)).toBe(headline);
  pairOf(lab).setLocked(false);
  await pairOf(lab).labs[1].choose(parse('crash n2'));
  expect([controllerOf(lab).canAdvance, headlineOf(lab)]).toEqual([true, undefined]);
});

test('lab.paired.active() returns the active run, as in release 1.4.0', async () => {
  const lab = await openStory('raft', 'new-leader', 'zab');
  for (const side of [1, 0] as const) {
    pairOf(lab).activate(side);
    expect(lab.paired!.active()).toBe(pairOf(lab).labs[side].run);
  }
});

const WRITE = '1200ms request c1 put x 1';
const NO_MAJORITY = `1s crash n1,n2; ${WRITE}`;
const SPLIT = '1s partition n1 | n2 | n3';
const CLIENT_CUT_OFF = `1s partition c1 | n1,n2,n3; ${WRITE}`;

test.each([
  ['raft', NO_MAJORITY, 'zab', NO_MAJORITY, /^Neither cluster can make progress\. .*majority/],
  ['raft', '1s crash n1', 'raft', '1s crash n1,n2,n3', /^The cluster can make no progress in run B/],
  ['raft', '1s crash n1,n2', 'raft', '1s crash n1,n2,n3', /^Neither cluster can make progress\.$/],
  ['zab', '1s pause n1,n2', 'zab', '1s pause n1', /no progress in run A/],
  ['paxos', '1s crash n1', 'paxos', '1s crash n1,n2', /no progress in run B/],
  ['two-phase', '1s crash n1', 'two-phase', '1s heal', /no progress in run A/],
  ['ring', NO_MAJORITY, 'raft', NO_MAJORITY, /^Neither cluster can make progress/],
  ['ring', SPLIT, 'two-phase', SPLIT, /^Neither cluster can make progress/],
  ['ring', '1s partition n1 | n2,n3', 'ring', SPLIT, /no progress in run B/],
  ['two-phase', '1s crash n2,n3', 'two-phase', '1s crash n2', /no progress in run A/],
  ['multi-primary', SPLIT, 'raft', SPLIT, /no progress with Raft/],
  ['sharded', '1s heal', 'sharded', '1s loss 100%', /no progress in run B/],
  ['raft', CLIENT_CUT_OFF, 'zab', CLIENT_CUT_OFF, /^c1’s write x = 1 got no .*response in either run/],
  ['raft', WRITE, 'raft', `${WRITE}; 2s crash leader; 2s request c1 put y 2`, /^The runs had different requests/],
])('%s with %j against %s with %j compares like with like', async (a, planA, b, planB, headline) => {
  const setUp = async (name: string, plan: string) => {
    const plugin = await load(name);
    return {
      plugin,
      scenario: assembleNew(plugin, { ...(name !== 'sharded' && { servers: 3 }), plan: plan.split('; ') }).scenario,
    };
  };
  const { plugin, scenario } = await setUp(a, planA);
  const lab = await idleLab(plugin, scenario);
  await compareWith(lab, await setUp(b, planB));
  await playOrWait(lab);
  await finish(lab);
  expect(headlineOf(lab)).toMatch(headline);
});

type Row = readonly [row: string, a: string, b: string, headline: string];

/** In these, run B used to be cut off when run A concluded. */
const CUT_OFF: readonly Row[] = [
  [
    'holder-crashes',
    'zookeeper-lock',
    'consul-lock',
    'The longest wait was 1.7 s with ZooKeeper lock, but 5.1 s with Consul lock.',
  ],
  [
    'primary-crashes',
    'postgres-async',
    'postgres-sync',
    'No acknowledged write was lost with PostgreSQL, synchronous, but 1 was lost with PostgreSQL, asynchronous.',
  ],
];
const ROWS: readonly Row[] = [
  [
    'server-dies',
    'etcd-lock',
    'redis-lock',
    '“One holder according to the service” held with etcd lock, but not with Redis lock.',
  ],
  ['paused-unprotected', 'zookeeper-lock', 'redlock', '“No lost update” held in neither run.'],
  ['paused', 'zookeeper-lock', 'redlock', 'c1’s update of x failed in both runs.'],
  ['tokens', 'zookeeper-lock', 'etcd-lock', SAME],
  ['order', 'chubby', 'row-lock', 'c3 was served before c5 with Chubby, but after it with Database lock.'],
  [
    'no-fault',
    'postgres-async',
    'postgres-sync',
    'The longest wait was 25 ms with PostgreSQL, asynchronous, but 50 ms with PostgreSQL, synchronous.',
  ],
  [
    'replicas-crash',
    'postgres-async',
    'postgres-sync',
    'The cluster can make no progress with PostgreSQL, synchronous.',
  ],
  ['no-operator', 'redis', 'raft', 'The cluster can make no progress with Redis.'],
  [
    'replica-read',
    'postgres-async',
    'raft',
    'c1’s read of x returned “old” with PostgreSQL, asynchronous, but “new” with Raft.',
  ],
  ['mistaken-delete', 'multi-primary', 'raft', 'The clients got the same outcomes in both runs.'],
  ['partition', 'redis', 'mongodb-w1', 'Both runs lost 1 acknowledged write.'],
];

test.each([...CUT_OFF, ...sample('contrasted rows', ROWS, { oneIn: 4 })])(
  'the row %s contrasts %s with %s',
  async (row, a, b, headline) => {
    const suite: Suite = lockSuite.systems.some((system) => system === a) ? lockSuite : replicationSuite;
    const cells = [await runCell(suite, a, row), await runCell(suite, b, row)] as const;
    const lab = await idleLab(cells[0].plugin, cells[0].scenario);
    await openCells(lab, ...cells, row);
    await finish(lab);
    expect(headlineOf(lab)).toBe(headline);
    // The table measures harm in its own way.
    const isHarmContrasted = ['violation', 'loss', 'failure'].includes(pairOf(lab).store.getState().ending!.kind);
    expect(isHarmContrasted).toBe(cells.filter(({ severity }) => severity === 'bad').length === 1);
  },
);
