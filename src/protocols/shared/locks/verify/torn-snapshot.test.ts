/**
 * A server that crashes just after it has saved a snapshot never applies those entries again, so it never reports them.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, clockSchedulerUntil, scriptScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { Scripted } from '#model/trace.ts';
import chubby from '#protocols/chubby/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import { runAndCheck } from '#testing/runs/run-and-check.ts';

/** The lock is granted, released, handed to a waiter, and taken from a holder whose session has expired. */
const plan = [
  '0s request c1 cycle x',
  '600ms request c2 cycle x',
  '1500ms request c1 lock x',
  '1800ms request c2 cycle x',
  '2s crash c1',
];

describe.each([etcdLock, consulLock, chubby, zookeeperLock])('$protocol.name', (plugin) => {
  test.each([1, 3])('a crash anywhere in a step that takes a snapshot violates nothing (every %i)', (snapshotEvery) => {
    const parts = { servers: 2, clients: 2, network: { latency: '10ms' }, settings: { snapshotEvery }, plan };
    const { scenario } = assemble(plugin, parts);
    const steps = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, 5_000), Infinity)].filter(
      ({ effects }) => effects.some((effect) => effect.type === 'note' && effect.note === 'snapshot-taken'),
    );
    expect(steps).not.toEqual([]);
    const alarms = steps.flatMap(({ choice, effects, world: { seq, now } }) =>
      effects.flatMap((_, cut) => {
        const script: Scripted[] = [
          [seq - 1, now, { ...choice, cut } as Choice],
          [seq, now, { type: 'restart', node: 'n1' }],
        ];
        const { violated, world } = runAndCheck(
          plugin,
          scenario,
          8_000,
          scriptScheduler(script, clockScheduler(scenario)),
        );
        if (violated.length === 0) expect(world.nodes['n1']!.boots).toBe(2);
        return violated.map(({ property }) => `${property} after event ${seq}, cut ${cut}`);
      }),
    );
    expect(alarms).toEqual([]);
  });
});
