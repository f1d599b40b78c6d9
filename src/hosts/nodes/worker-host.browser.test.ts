import { afterEach, describe, expect, test } from 'vitest';
import { DEFAULT_MAX_SMALL_KEYS, keyCount, type KeyTable } from '#base/key-table.ts';
import { begin, type NodeCall } from '#kernel/begin.ts';
import { commit } from '#kernel/commit.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { checksum, replay } from '#kernel/replay.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario, type Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { raft } from '#protocols/raft/raft.ts';
import { difference } from '#testing/runs/difference.ts';
import { gossip, gossipScenario as scenario } from '#testing/toy-protocols/gossip.ts';
import { gossipWorkers, greet, trackWorkers, workersOf, type RealWorkers } from '#testing/workers/real-workers.ts';
import { busyRaft, playInHost, randomTest } from '#testing/generators/random-run.ts';
import { BUILD } from '#hosts/build.ts';
import { sample } from '#testing/vitest/sample.ts';
import { HostError } from './host.ts';
import { openHost, TIMEOUTS, spawnNode } from './open-host.ts';
import { WorkerHost } from './worker-host.ts';

const protocol = gossip as Protocol;
const opened: WorkerHost[] = [];

function hostOf(workers: RealWorkers, timeouts = TIMEOUTS): WorkerHost {
  const host = new WorkerHost({ spawn: workers.spawn, protocol: 'gossip', build: BUILD, timeouts });
  opened.push(host);
  return host;
}

afterEach(() => opened.splice(0).forEach((host) => host.dispose()));

async function act(host: WorkerHost, world: World, choice: Choice): Promise<World> {
  const begun = begin(protocol, scenario, world, choice, world.now);
  const moment = commit(begun, begun.call === null ? null : await host.execute(begun.call, begun.world));
  host.settle(moment.world);
  return moment.world;
}

const boot = (node: NodeId): NodeCall => ({
  type: 'boot',
  node,
  env: { self: node, servers: [], clients: [], config: {}, off: [] },
  durable: null,
  clock: 0,
});

describe('real workers', () => {
  test('are terminated by a crash and replaced on restart', async () => {
    const workers = gossipWorkers();
    const host = hostOf(workers);
    let world = await act(host, initialWorld(protocol, scenario), { type: 'restart', node: 'n1' });
    expect(workers.running.size).toBe(1);
    world = await act(host, world, { type: 'crash', node: 'n1' });
    expect([host.living(), workers.all.length, workers.running.size]).toEqual([[], 1, 0]);
    await act(host, world, { type: 'restart', node: 'n1' });
    expect(host.living()).toEqual(['n1']);
    expect(workers.all).toHaveLength(2);
    expect(await greet(workers.all[1]!)).toHaveProperty('type');
  });

  test('are terminated when their code throws, and report the error', async () => {
    const workers = gossipWorkers();
    const host = hostOf(workers);
    let world = await act(host, initialWorld(protocol, scenario), { type: 'restart', node: 'c1' });
    world = await act(host, world, { type: 'request', node: 'c1', command: 'throw' });
    expect(world.nodes['c1']).toMatchObject({ status: 'down', error: 'told to throw' });
    expect([host.living(), workers.all.length, workers.running.size]).toEqual([[], 1, 0]);
  });

  test('do not hang the page in an infinite loop', async () => {
    const workers = gossipWorkers();
    const host = hostOf(workers, { ...TIMEOUTS, answer: 1_000 });
    const world = await act(host, initialWorld(protocol, scenario), { type: 'restart', node: 'c1' });
    const endless = act(host, world, { type: 'request', node: 'c1', command: 'spin' });
    await expect(endless).rejects.toMatchObject({ kind: 'timeout', node: 'c1' });
    expect([host.living(), workers.all.length, workers.running.size]).toEqual([[], 1, 0]);
  });

  test.each<[string, HostError['kind'], RegExp, RealWorkers, number?]>([
    [
      'of another build',
      'build',
      /reload/,
      workersOf("onmessage = () => postMessage({ type: 'ready', build: 'older' })"),
    ],
    [
      'whose script is none',
      'start',
      /could not be loaded/,
      trackWorkers(() => new Worker('data:text/html,', { type: 'module' })),
    ],
    ['whose script throws', 'start', /bad day/, workersOf("throw new Error('bad day')")],
    ['that are silent', 'timeout', /within 300 ms/, workersOf(''), 300],
    [
      'that throw between messages',
      'crash',
      /bad day/,
      workersOf(
        `onmessage = ({ data }) => { if (data.type !== 'hello') throw new Error('bad day'); postMessage({ type: 'ready', build: '${BUILD}' }); }`,
      ),
    ],
  ])('%s cause an error of kind %s and are terminated', async (_, kind, message, workers, start = TIMEOUTS.start) => {
    const host = hostOf(workers, { ...TIMEOUTS, start });
    const error: unknown = await host
      .execute(boot('n1'), initialWorld(protocol, scenario))
      .catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(HostError);
    expect(error).toMatchObject({ kind, node: 'n1', message: expect.stringMatching(message) });
    expect([host.living(), workers.all.length, workers.running.size]).toEqual([[], 1, 0]);
  });
});

test('run a random test of Raft with the same moments as the in-place host', async () => {
  const trace = randomTest(raft as Protocol, busyRaft(7), 2_500, 60);
  const faults = trace.script.map(([, , choice]) => choice);
  for (const type of ['crash', 'restart', 'pause', 'clock'])
    expect(faults.filter((choice) => choice.type === type).length).toBeGreaterThan(1);
  expect(faults.filter((choice) => 'cut' in choice && 'lose' in choice).length).toBeGreaterThan(5);
  const workers = trackWorkers(spawnNode);
  const { host, fallback } = await openHost(raft as Protocol, 7, workers.spawn, { start: 30_000, answer: 30_000 });
  expect(fallback).toBeNull();
  const moments = await playInHost(host, raft as Protocol, trace);
  const expected = replay(raft as Protocol, trace);
  expect(difference(moments, expected)).toBeNull();
  expect(checksum(moments.at(-1)!.world)).toBe(checksum(expected.at(-1)!.world));
  expect(host.living().length).toBeGreaterThan(3);
  host.dispose();
  expect(workers.running.size).toBe(0);
}, 60_000);

test('a store that outgrows a small table is the same in workers as in place', async () => {
  const keys = DEFAULT_MAX_SMALL_KEYS + 6;
  const plan = parsePlan(
    Array.from({ length: keys }, (_, i) => `${600 + i * 60}ms request c1 put k${i} ${i}`).join('\n'),
  );
  const scenario = { ...busyRaft(7), servers: ['n1', 'n2', 'n3'], network: DEFAULT_NETWORK, plan };
  const trace: Trace = { version: 1, scenario, script: [], length: 1_800 };
  const { host } = await openHost(raft as Protocol, 7, spawnNode, { start: 30_000, answer: 30_000 });
  const moments = await playInHost(host, raft as Protocol, trace);
  host.dispose();
  expect(difference(moments, replay(raft as Protocol, trace))).toBeNull();
  const { machine } = moments.at(-1)!.world.nodes['n1']!.state as { machine: { store: KeyTable<string> } };
  expect(keyCount(machine.store)).toBe(keys);
}, 60_000);

/** The first random test on one of these scenarios that lasts for more than 200 events. */
function firstLongRun(of: Protocol, scenarios: readonly Scenario[]): Trace {
  for (const candidate of scenarios) {
    const trace = randomTest(of, { ...candidate, seed: 7 }, 500, 25);
    if (trace.length > 200) return trace;
  }
  throw new Error(`no scenario of ${of.name} lasts for more than 200 events`);
}

const others = plugins.filter(({ name }) => name !== 'raft');

test.each(sample('subjects in workers', others, { oneIn: 10 }))(
  '$name runs the same in workers as in place, with interrupted steps, power failures and pauses',
  async ({ load }) => {
    const { protocol: other, scenarios: presets, randomTests } = await load();
    // The first scenarios end after about a dozen events, and the row lock has no longer ones, so add a random test.
    const scenarios = [...presets.slice(0, 8), (await randomTests())(1, [])].map(({ scenario }) => scenario);
    const trace = firstLongRun(other, scenarios);
    const { host, fallback } = await openHost(other, 7, spawnNode, { start: 30_000, answer: 30_000 });
    expect(fallback).toBeNull();
    const moments = await playInHost(host, other, trace);
    host.dispose();
    expect(difference(moments, replay(other, trace))).toBeNull();
  },
  60_000,
);

describe('openHost', () => {
  test('starts the workers in advance where they are allowed', async () => {
    const workers = gossipWorkers();
    const { host, fallback } = await openHost(protocol, 3, workers.spawn);
    expect([host.kind, fallback, workers.all.length]).toEqual(['workers', null, 3]);
    host.dispose();
    expect(workers.running.size).toBe(0);
  });

  test('falls back to the in-place host if workers fail, and gives the reason', async () => {
    const { host, fallback } = await openHost(protocol, 3, workersOf("throw new Error('bad day')").spawn);
    expect(fallback).toMatchObject({ why: 'start', detail: expect.stringMatching(/bad day/) });
    expect(host.kind).toBe('in-place');
    await expect(host.execute(boot('n1'), initialWorld(protocol, scenario))).resolves.toMatchObject({
      step: [{ ticks: 0 }, [{ type: 'persist' }, { type: 'setTimer' }]],
    });
  });

  test("falls back to the in-place host if the frame's policy forbids workers", async () => {
    const frame = document.createElement('iframe');
    frame.srcdoc = `<meta http-equiv="Content-Security-Policy" content="worker-src 'none'"><script type="module">
      import { openHost } from '${new URL('open-host.ts', import.meta.url).href}';
      const { host, fallback } = await openHost({ name: 'gossip' }, 3);
      parent.postMessage({ kind: host.kind, fallback }, '*');
    </script>`;
    const said = new Promise((resolve) => {
      addEventListener('message', ({ source, data }) => {
        if (source === frame.contentWindow) resolve(data);
      });
    });
    document.body.append(frame);
    expect(await said).toMatchObject({ kind: 'in-place', fallback: { why: expect.stringMatching(/forbidden|start/) } });
    frame.remove();
  });
});
