/**
 * The state of the store's page, with the main thread in place of the workers.
 * @module-tag slow
 */
import { afterEach, expect, test, vi } from 'vitest';
import { CheckedRun } from '#checks/measure/checked-run.ts';
import type { LiveAction, PictureNode, SystemPicture } from '#model/load/live-picture.ts';
import balancer from '#protocols/balancer/index.ts';
import store from '#protocols/store/index.ts';
import { reportOf, smallLoadTest, smallStoreTest } from '#testing/app/load-tests.ts';
import { designOf, withComparedDesign, withDesign } from './designs.ts';
import { describeChoice, withFault } from './fault-plan.ts';
import { decodeLoadTest, encodeLoadTest } from './load-link.ts';
import { changeSetup, fullQuery, loadPage, openQuery, openTest, runTest } from './load-store.ts';
import {
  formatPlanLine,
  specsOf,
  testOfRun,
  withChanges,
  withPinnedRun,
  type LoadTest,
  type RunSpec,
  type Setup,
} from './load-test.ts';
import { isRunning, measurements, type Measurement } from './measurements.ts';
import { act, advance, play, playhead, shownTime, showTime, undoAction } from './playhead.ts';
import { wrongCountsOf } from './results.ts';
import { slowestTime, summariseSecond } from './second-summary.ts';
import { cancelTrials, keepTrialsOf, runsOf, runTrials, statusOf, trials } from './trials.ts';

const sources = [balancer, store].map((plugin) => ({
  name: plugin.protocol.name,
  measurable: true as const,
  load: async () => plugin,
}));
const view = store.livePicture!.views.en;
const WAIT = { timeout: 15_000, interval: 5 };

afterEach(() => vi.restoreAllMocks());

async function finished(): Promise<Measurement> {
  const all = () => loadPage.getState().measured!.runs.map(({ key }) => measurements.getState().measure.get(key)!);
  await vi.waitFor(() => expect(all().some(isRunning)).toBe(false), WAIT);
  return all()[0]!;
}

function open(parts?: Parameters<typeof smallStoreTest>[0]): Promise<Measurement> {
  openTest(testOfRun(store, smallStoreTest(parts)));
  return finished();
}

const pictureAt = ({ spec, items }: Measurement, time: number) =>
  view.draw(spec.scenario, items.slice(0, time / 100).slice(-5));
const nodeOf = ({ nodes }: SystemPicture, id: string): PictureNode => nodes.find((node) => node.id === id)!;
const leaderOf = ({ nodes }: SystemPicture): PictureNode =>
  nodes.find(({ id, isLeader }) => id.startsWith('s1') && isLeader)!;
const copyOf = ({ system }: SystemPicture, id: string) =>
  system.shards.flatMap(({ copies }) => copies).find((copy) => copy.id === id)!;

/** Takes an action at this time, and returns the new measurement. */
async function take(
  time: number,
  id: string,
  owner: (picture: SystemPicture) => { readonly actions: readonly LiveAction[] },
) {
  showTime(time);
  const action = owner(pictureAt(await finished(), time)).actions.find((one) => one.id === id)!;
  expect(action.obstacle).toBeUndefined();
  act(action);
  expect(loadPage.getState().problem).toBeNull();
  const measurement = await finished();
  expect(measurement.result!.marks.filter((mark) => mark.kind === 'plan' && mark.skipped)).toEqual([]);
  return measurement;
}

test('the form lists every setting once', () => {
  const keys = store.loadForm!.en.groups.flatMap(({ common, rare }) => [...common, ...rare]);
  for (const { loadForm, protocol } of [store, balancer])
    for (const loop of ['open', 'closed'])
      expect(protocol.settings.map(({ key }) => key)).toEqual(expect.arrayContaining([...loadForm!.en.main({ loop })]));
  expect(keys.toSorted()).toEqual(store.protocol.settings.map(({ key }) => key).toSorted());
});

test('an action resumes from a checkpoint, and gives the same report as its link does from the start', async () => {
  const before = await open({
    settings: { loop: 'open', rate: 800 },
    plan: ['1s crash s2a', '3s request c1 load 20/s'],
  });
  const steps = vi.spyOn(CheckedRun.prototype, 'checkpoint');
  const after = await take(3_300, 'crash', leaderOf);
  expect(steps.mock.calls[0]).toEqual([3_000]);
  expect(after.items[32]).toBe(before.items[32]);
  expect(loadPage.getState().test).toMatchObject({
    duration: '14',
    setup: { plan: expect.stringMatching(/\n3.3s crash leader:s1$/) },
  });
  const [linked] = specsOf((await decodeLoadTest(sources, await fullQuery())) as LoadTest) as readonly RunSpec[];
  expect(after.result).toEqual(reportOf(linked!));
  expect(after.items.map(({ at }) => at)).toEqual(Array.from({ length: 140 }, (_, index) => index * 100));
  undoAction();
  expect((await finished()).result).toEqual(before.result);
});

test('a finished run opens inside its headline’s incident, or at its end if it has none', async () => {
  const opensAt = async (plan: string) => {
    showTime(500);
    changeSetup({ plan });
    return shownTime(playhead.getState(), await finished());
  };
  await open({ settings: { users: 20 } });
  expect(await opensAt('1s crash leader:s2\n3s crash s1a\n3s crash s1b')).toBe(4_000);
  expect(await opensAt('1s crash leader:s2\n3s slow c1-lb1 900ms')).toBe(4_000);
  const brief = await opensAt('2s crash leader:s1');
  expect(pictureAt(await finished(), brief).system.shards[0]!.mood).toBe('bad');
  expect(await opensAt('')).toBe(5_000);
});

test('the picture shows a crash at once, and the monitor only after its timeout', async () => {
  const measurement = await open();
  const { id } = leaderOf(pictureAt(measurement, 2_000));
  const [soon, later] = [pictureAt(measurement, 2_100), pictureAt(measurement, 3_500)];
  expect(copyOf(soon, id)).toMatchObject({ status: 'down', isMisjudged: true });
  expect(nodeOf(soon, id).details).toContainEqual(['According to the monitor', 'the leader']);
  expect(soon.system.shards).toMatchObject([{ state: 'no leader', mood: 'bad' }, { mood: 'plain' }]);
  expect(soon.system.monitor).toMatchObject({ mood: 'warn', lines: [`thinks ${id} leads`, 'but it is down'] });
  expect(copyOf(later, id)).toMatchObject({ status: 'down', isMisjudged: false });
  expect(summariseSecond(measurement.items, 1_000, 1_000).usual).toBeNull();
  const spike = summariseSecond(measurement.items, slowestTime(measurement.items, 1_000)!);
  expect(spike.from).toBe(2_000);
  expect(spike.p99).toBeGreaterThan(4 * spike.usual!);
  expect(summariseSecond(measurement.items, 5_000)).toMatchObject({ from: 4_000, usual: null });
});

test.each([
  ['crash', 'down', 'restart'],
  ['pause', 'paused', 'resume'],
  ['partition', 'cut-off', 'heal'],
])('%s makes the leader %s until %s', async (fault, status, repair) => {
  const { id } = leaderOf(pictureAt(await open({ plan: [] }), 1_000));
  const node = (picture: SystemPicture) => nodeOf(picture, id);
  const broken = pictureAt(await take(1_000, fault, node), 1_100);
  expect(broken.nodes.filter((one) => one.status !== 'up')).toMatchObject([{ id, status }]);
  expect(node(pictureAt(await take(2_000, repair, node), 2_100)).status).toBe('up');
});

test('a node’s menu slows its disk, repairs it and transfers its leadership', async () => {
  const { id } = leaderOf(pictureAt(await open({ plan: [], settings: { users: 20 } }), 1_000));
  const node = (picture: SystemPicture) => nodeOf(picture, id);
  const slowed = pictureAt(await take(1_000, 'disk', node), 1_100);
  expect([copyOf(slowed, id).isSlow, node(slowed).description]).toEqual([
    true,
    `${id}, the leader, fsync takes 100 ms`,
  ]);
  expect(copyOf(pictureAt(await take(1_200, 'disk-off', node), 1_300), id).isSlow).toBe(false);
  expect(leaderOf(pictureAt(await take(1_800, 'transfer', node), 2_000)).id).not.toBe(id);
});

test('every fault of the form can be given to a role and a zone, has a label, and ends', async () => {
  const form = store.loadForm!.en;
  const { scenario } = smallStoreTest({ plan: [], settings: { zones: 3, users: 5, shards: 1 } });
  const targets = form.targets(scenario).filter(({ node }) => /^(leader:|follower:|zone:z2)/.test(node));
  expect(targets.map(({ label }) => label)).toEqual(['the leader of s1', 'a follower of s1', 'zone z2']);
  for (const fault of form.faults)
    for (const { node } of targets.filter((target) => fault.accepts?.(target.node) ?? true)) {
      const plan = withFault('', scenario, { fault, node, at: 600, length: 600 });
      const spec = smallStoreTest({ plan: plan.split('\n'), settings: scenario.config });
      openTest(testOfRun(store, { ...spec, duration: 1_300, warmUp: 0 }));
      const measurement = await finished();
      const { nodes, system } = pictureAt(measurement, 1_300);
      const labels = spec.scenario.plan.map(([, choice]) => describeChoice(choice, form, scenario).label);
      expect(labels[0]).toBe(fault.start.label(node));
      expect(labels.at(-1)).toMatch(/^[A-Z][^:]+$/);
      expect(
        nodes.filter(({ status }) => status !== 'up'),
        plan,
      ).toEqual([]);
      expect(
        system.shards[0]!.copies.filter(({ isSlow }) => isSlow),
        plan,
      ).toEqual([]);
    }
});

test('an added shard receives keys, and an earlier partition still isolates its node', async () => {
  await open({ plan: [] });
  await take(1_000, 'partition', ({ nodes }) => nodes.find(({ id, isLeader }) => id.startsWith('s2') && !isLeader)!);
  const measurement = await take(2_000, 'add-shards', (picture) => picture);
  expect(loadPage.getState().test!.setup.plan).toMatch(/^1s partition s2. \| .*s3a,s3b,s3c/);
  expect(pictureAt(measurement, 2_000).system.shards[2]).toMatchObject({ isSpare: true });
  expect(pictureAt(measurement, 4_000).system.shards[2]!.contents).toMatch(/^[1-9]\d* keys$/);
  changeSetup({ settings: { copies: '5', routers: '1' } });
  expect(loadPage.getState().problem).toBeNull();
});

test('partitioning a second node leaves the first one cut off', async () => {
  await open({ plan: [] });
  for (const [at, shard] of [
    [1_000, 's1'],
    [2_000, 's2'],
  ] as const)
    await take(at, 'partition', ({ nodes }) => nodes.find(({ id, isLeader }) => id.startsWith(shard) && !isLeader)!);
  const { scenario } = loadPage.getState().measured!.runs[0]!.spec;
  expect(scenario.plan.map(([, choice]) => 'keepsCuts' in choice)).toEqual([true, true]);
});

test('a restore needs a backup, and the writes that it undoes are counted', async () => {
  const first = await open({ plan: [], settings: { cache: true } });
  expect(pictureAt(first, 1_000).actions.find(({ id }) => id === 'restore')!.obstacle).toMatch(/Back up first/);
  await take(1_000, 'backup', (picture) => picture);
  await take(1_500, 'restart-cache', (picture) => picture);
  const restored = await take(2_000, 'restore', (picture) => picture);
  const { byProperty, total } = restored.result!.wrongAnswers!;
  const counts = wrongCountsOf(store, restored, 'en');
  expect(byProperty['AcknowledgedWritesSurvive']).toBeGreaterThan(0);
  expect(counts[1]).toMatchObject({
    title: 'Lost writes',
    count: byProperty['AcknowledgedWritesSurvive'],
    missing: restored.result!.wrongAnswers!.missingWrites,
  });
  expect(counts[1]!.missing).toBeGreaterThan(0);
  expect(counts.reduce((sum, { count }) => sum + count, 0)).toBe(total);
});

test('the picture plays from the start in steps of one bucket, and stops at the end', async () => {
  await open();
  play();
  for (let step = 0; step < 50; step++) advance();
  expect(playhead.getState()).toEqual({ at: 5_000, isPlaying: true });
  advance();
  expect(playhead.getState()).toEqual({ at: null, isPlaying: false });
});

test('a pinned design keeps its settings, and follows the users and the faults', async () => {
  await open();
  runTest(withPinnedRun(loadPage.getState().test!));
  changeSetup({ settings: { replication: 'zab', users: '20' }, plan: '1s pause r1' });
  const [main, pinned] = loadPage.getState().measured!.runs.map(({ spec }) => spec.scenario);
  expect(pinned).toEqual({ ...main, config: { ...main!.config, replication: 'raft' } });
  await finished();
});

test('a pinned design keeps its shards, and leaves out the faults of shards that it lacks', () => {
  const early = '1s request monitor add-shards 1';
  const pinned = withPinnedRun(testOfRun(store, smallStoreTest({ settings: { shards: 1 }, plan: [early] })));
  const plansWith = (...lines: string[]) =>
    (specsOf({ ...pinned, setup: { ...pinned.setup, plan: lines.join('\n') } }) as readonly RunSpec[]).map(
      ({ scenario }) => scenario.plan.map(formatPlanLine),
    );
  const later = [early, '2s request monitor add-shards 1', '3s crash s3a', '4s crash s2a'];
  expect(plansWith(...later)).toEqual([later, [early, '4s crash s2a']]);
  expect(plansWith('4s crash s1a')).toEqual([['4s crash s1a'], [early, '4s crash s1a']]);
});

test('each page returns to its own test', async () => {
  await openQuery(sources, await encodeLoadTest(balancer, smallLoadTest()), 'load');
  await openQuery(sources, await encodeLoadTest(store, smallStoreTest()), 'store');
  await openQuery(sources, '', 'load');
  expect(loadPage.getState().measured!.runs[0]!.spec).toEqual(smallLoadTest());
  await openQuery(sources, '', 'store');
  expect(loadPage.getState().measured!.runs[0]!.spec).toEqual(smallStoreTest());
  await finished();
});

test.each(store.measurable!.designs!)('the design $id keeps the zones, and the faults that it can have', (design) => {
  const start = testOfRun(
    store,
    smallStoreTest({ settings: { shards: 8, zones: 3 }, plan: ['1s crash leader:s8', '2s pause zone:z2'] }),
  );
  const chosen = withDesign(start, design);
  expect(designOf(chosen)).toBe(design);
  const changed = (settings: Setup['settings']) =>
    designOf({ ...chosen, setup: withChanges(chosen.setup, { settings }) });
  expect([changed({ users: '200' }), changed({ copies: '5' })]).toEqual([design, undefined]);
  expect(chosen.setup.plan).toBe('# 1s crash leader:s8\n2s pause zone:z2');
  const [main, other] = specsOf(withComparedDesign(chosen, store.measurable!.designs![0]!)) as readonly RunSpec[];
  expect(other!.scenario).toMatchObject({
    plan: main!.scenario.plan,
    config: { workload: main!.scenario.config['workload'] },
  });
});

test('a check has the result of its own runs, and only for its own design', async () => {
  const { scenario } = smallStoreTest({ settings: { users: 20 } });
  const other = smallStoreTest({ settings: { users: 20, copies: 5 } }).scenario;
  const [item, otherItem] = [scenario, other].map((one) => store.measurable!.checklist!(one)[0]!);
  const state = (one = item) => statusOf(one!, trials.getState()).state;
  keepTrialsOf(scenario);
  runTrials(store, runsOf(item!));
  expect(state()).toBe('running');
  keepTrialsOf(other);
  expect(state()).toBe('not-run');
  runTrials(store, runsOf(item!));
  await vi.waitFor(() => expect(state()).toBe('passed'), WAIT);
  cancelTrials();
  expect([state(), state(otherItem)]).toEqual(['passed', 'not-run']);
});
