/** Runs the Maelstrom harness in one process on fake timers, which allows many operations and makes runs repeatable. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Rng } from '#base/rng.ts';
import { check } from '#checks/linearizability/check.ts';
import { keyValue } from '#checks/linearizability/models/key-value.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { Cluster } from './cluster.ts';
import { nodesInPlace } from './node-in-place.ts';
import { Recorder, runClients } from './workload.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** The length of a run in simulated milliseconds. */
const UNTIL = 10_000;

/** Repeatedly isolates or crashes one node, or crashes all of them, and finally repairs everything. */
async function randomTest(cluster: Cluster, rng: Rng): Promise<void> {
  const wait = (millis: number): Promise<void> =>
    new Promise((go) => {
      setTimeout(go, millis);
    });
  const end = performance.now() + UNTIL - 3_000;
  while (performance.now() < end) {
    await wait(200 + rng.below(1_500));
    const victim = rng.pick(cluster.nodes);
    if (rng.once(3)) {
      const dying = rng.once(3) ? cluster.nodes : [victim];
      await Promise.all(dying.map((id) => cluster.kill(id)));
      await wait(rng.below(700));
      await Promise.all(dying.map((id) => cluster.restart(id)));
    } else {
      cluster.partition(
        [victim],
        cluster.nodes.filter((id) => id !== victim),
      );
      await wait(200 + rng.below(2_500));
      cluster.heal();
    }
  }
}

async function run(
  plugin: ProtocolPlugin,
  seed: number,
  config: { readonly [key: string]: string | boolean } = {},
  off: readonly string[] = [],
) {
  const rng = new Rng(seed);
  const real = { diskLatency: 0, giveUpAfter: 800, sessionLimit: 1_000 };
  const settings = {
    plugin,
    config: completeSettings(plugin.protocol, { ...real, ...config }),
    off,
    barrier: plugin === zab && config['reads'] === undefined,
  };
  let over = false;
  const living = (async () => {
    const cluster = await Cluster.start({
      start: nodesInPlace(settings, seed),
      nodes: 3,
      seed,
      latency: [0, rng.pick([5, 20, 60])],
      loss: rng.pick([0, 0.01, 0.05]),
    });
    const recorder = new Recorder(cluster);
    const randomTests = randomTest(cluster, rng).finally(() => {
      over = true;
    });
    await Promise.all([
      randomTests,
      runClients(cluster, recorder, { clients: 9, keys: 3, seed, enough: () => over, pause: [1, 60] }),
    ]);
    await cluster.stop();
    return { ...check(recorder.events, keyValue), done: recorder.done(), errors: cluster.errors };
  })();
  return passing(living);
}

/** Advances time until the promise settles. */
async function passing<T>(living: Promise<T>): Promise<T> {
  let ended = false;
  void living.finally(() => {
    ended = true;
  });
  // Let pending promises run between timers.
  for (
    ;
    !ended;
    await new Promise((go) => {
      setImmediate(go);
    })
  )
    vi.advanceTimersToNextTimer();
  return living;
}

test.each<[string, ProtocolPlugin]>([
  ['raft', raft],
  ['multi-paxos', multiPaxos],
  ['zab', zab],
])('%s is linearizable under random faults', { tags: 'slow' }, async (_name, plugin) => {
  let total = 0;
  for (const seed of [1, 2, 3]) {
    const { verdict, firstBad, done, errors } = await run(plugin, seed);
    expect([verdict, firstBad, errors], `seed ${seed}`).toEqual([true, null, []]);
    total += done;
  }
  expect(total).toBeGreaterThan(600);
});

test.each<[string, ProtocolPlugin, { readonly [key: string]: string | boolean }, readonly string[]]>([
  ['reads that no quorum confirms', raft, { checkQuorum: false }, ['read-round']],
  ['reads of whatever a server has', zab, { reads: 'local' }, []],
])('%s are caught', { tags: 'slow' }, async (_name, plugin, config, off) => {
  const verdicts = [];
  for (const seed of [1, 2]) verdicts.push((await run(plugin, seed, config, off)).verdict);
  expect(verdicts).toContain(false);
});

test.each([
  [['read-round'], false],
  [[], true],
] as const)(
  'an isolated leader that does not step down, with %j off: linearizable is %s',
  async (off, linearizable) => {
    const settings = {
      plugin: raft,
      config: completeSettings(raft.protocol, { checkQuorum: false, giveUpAfter: 800 }),
      off,
      barrier: false,
    };
    const events = await passing(
      (async () => {
        const cluster = await Cluster.start({
          start: nodesInPlace(settings, 1),
          nodes: 3,
          seed: 1,
          latency: [0, 2],
          loss: 0,
        });
        const recorder = new Recorder(cluster);
        const write = (value: number) => ({ f: 'write', key: 'x', value }) as const;
        await recorder.insist(0, 'n0', write(1), 10_000);
        const old = cluster.leader()!;
        const others = cluster.nodes.filter((id) => id !== old);
        cluster.partition([old], others);
        await recorder.insist(1, others[0]!, write(2), 10_000);
        await recorder.ask(2, old, { f: 'read', key: 'x', value: null });
        await cluster.stop();
        return recorder.events;
      })(),
    );
    const { verdict, firstBad, operations } = check(events, keyValue);
    expect(verdict).toBe(linearizable);
    if (!linearizable)
      expect([operations[firstBad!.operation], firstBad!.states]).toMatchObject([{ f: 'read', value: 1 }, [2]]);
  },
);
