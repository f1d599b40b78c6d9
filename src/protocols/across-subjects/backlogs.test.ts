/** Hundreds of locks, files or transactions that need attention at once must not exceed a step's limit on effects. */
import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { withStep } from '#testing/checkers/audits.ts';
import { LIMITS } from '#model/world.ts';
import chubby from '#protocols/chubby/index.ts';
import consul from '#protocols/consul-lock/index.ts';
import etcd from '#protocols/etcd-lock/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import sharded from '#protocols/sharded/index.ts';

/** Returns a node's error, or else the outcomes of c2's operations. The checkers are too slow for this many locks. */
function outcomesOf(plugin: ProtocolPlugin, parts: ScenarioParts): string {
  const { scenario, loadErrors } = assemble(plugin, { network: { latency: '1ms' }, clients: 2, ...parts });
  expect(loadErrors).toEqual([]);
  const scheduler = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 500);
  const outcomes: string[] = [];
  for (const { world, node, effects } of play(plugin.protocol, scenario, scheduler, 100_000)) {
    const error = node === null ? null : world.nodes[node]?.error;
    if (typeof error === 'string') return error;
    for (const effect of effects) if (node === 'c2' && effect.type === 'reply') outcomes.push(effect.outcome);
  }
  return outcomes.join(' ');
}

function requests(count: number, gapMs: number, command: (index: number) => string): string[] {
  return Array.from({ length: count }, (_, index) => `${1_500 + index * gapMs}ms request c1 ${command(index)}`);
}

describe('a backlog', { tags: 'slow' }, () => {
  const locks = requests(510, 4, (index) => `lock f${index}`);

  test('Chubby delays and then frees all locks of a failed client', () => {
    const tries = ['5500ms request c2 lock f509 try', '7s request c2 lock f509 try'];
    const parts = { servers: 2, plan: [...locks, '4s crash c1', ...tries], settings: { lockDelay: 1_500 } };
    expect(outcomesOf(chubby, parts)).toBe('fail ok');
    expect(outcomesOf(chubby, { ...parts, uncorrected: ['chubby-delays-in-batches', 'lock-steps-bounded'] })).toContain(
      'effects',
    );
  });

  test('Chubby deletes all ephemeral files of a failed client', () => {
    const opens = requests(200, 4, (index) => `open f${index} ephemeral`);
    const changes = ['3s request c2 acl f199 read all', '3s crash c1', '6s request c2 acl f199 read all'];
    const parts = { servers: 2, plan: [...opens, ...changes] };
    expect(outcomesOf(chubby, parts)).toBe('ok fail');
    expect(
      outcomesOf(chubby, { ...parts, uncorrected: ['ephemerals-deleted-in-batches', 'lock-steps-bounded'] }),
    ).toContain('effects');
  });

  test('Consul delays and then frees all locks of an invalidated session', () => {
    const tries = ['5100ms request c2 lock f199', '7s request c2 lock f199'];
    const plan = [...locks.slice(0, 200), '5s crash c1', '5s request n1 end-session c1', ...tries];
    const parts = { servers: 2, plan, settings: { giveUpAfter: 500 } };
    expect(outcomesOf(consul, parts)).toBe('fail ok');
    expect(outcomesOf(consul, { ...parts, uncorrected: ['consul-delays-in-batches', 'lock-steps-bounded'] })).toContain(
      'effects',
    );
  });

  test('a restarted leader of the sharded store aborts all transactions that have timed out', () => {
    const writes = requests(200, 10, (index) => `put a${index} 1; put z${index} 1`);
    const reads = ['12s request c2 get a0', '12s request c2 get a199'];
    const plan = ['1s crash n3', ...writes, '3600ms crash n2', '3700ms restart n2', ...reads];
    const settings = { groups: 2, replicas: 1, shards: 2, placement: 'range', giveUpAfter: 10, voteTimeout: 3_000 };
    const parts = { servers: 3, plan, settings };
    expect(outcomesOf(sharded, parts)).toBe('ok ok');
    expect(outcomesOf(sharded, { ...parts, uncorrected: ['sharded-polls-in-batches'] })).toContain('effects');
  });
});

/** Gives the table at this path a thousand copies of its entry for the lock x. Taking that many locks would be slow. */
function inflate(state: object, [field, ...path]: readonly string[]): object {
  const table = state as Record<string, object>;
  if (field !== undefined) return field in table ? { ...table, [field]: inflate(table[field]!, path) } : table;
  const key = Object.keys(table).find((one) => one.endsWith('x'));
  if (key === undefined) return table;
  return { ...table, ...Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [index, table[key]])) };
}

describe('the steps of a lock service stay bounded', { tags: 'slow' }, () => {
  const uncorrected = ['lock-steps-bounded'];

  test.each([
    ['the database frees rows', rowLock, 'rows', 'request n1 end-session c1'],
    ['a client of etcd loses locks', etcd, 'beliefs', 'request leader end-session c1'],
    ['Consul’s leader abandons reads', consul, 'local.blocked', 'cut n1-n2,n1-n3'],
    ['Consul’s follower fails reads', consul, 'local.forwarded', 'crash n1'],
    ['a client of Consul fails reads', consul, 'library.calls', 'crash n2'],
    ['a client of Consul moves reads', consul, 'library.calls', 'request c1>n3 lock y'],
  ])('when %s', (_, plugin, path, fault) => {
    const election = plugin === consul ? ['0s fire n1 election'] : [];
    const plan = [...election, '1500ms request c1>n2 lock x', `2s ${fault}`, '3s heal'];
    const largestStep = (parts: ScenarioParts): number => {
      let largest = 0;
      const measured = withStep<object, unknown>(plugin, (state, input, step) => {
        if (input.clock >= 2_000) largest = Math.max(largest, step(inflate(state, path.split('.')), input)[1].length);
        return step(state, input);
      });
      outcomesOf(measured, { servers: 4, plan, ...parts });
      return largest;
    };
    expect(largestStep({})).toBeLessThanOrEqual(LIMITS.effects);
    expect(largestStep({ uncorrected })).toBeGreaterThan(LIMITS.effects);
  });

  test.each(['crash n1', 'cut n1-n2,n1-n3'])(
    'and Consul hands on a lock whose read was left waiting by “%s”',
    (fault) => {
      const locks = requests(70, 5, (index) => `lock f${index}`);
      const handOver = ['4s request c1 unlock f69', '4s request c2>n3 lock f69', '5s heal'];
      const plan = ['0s fire n1 election', ...locks, `2500ms ${fault}`, '3500ms heal', ...handOver];
      expect(outcomesOf(consul, { servers: 4, plan })).toBe('ok');
    },
  );

  test('when etcd’s keep-alives pile up behind a checkpoint', () => {
    const plan = ['1500ms pause n1', '6s resume n1', '7s request c2 lock x'];
    const parts = { servers: 2, plan, settings: { ttl: 9_000, checkpointEvery: 300, retryAfter: 20 } };
    expect(outcomesOf(etcd, parts)).toBe('ok');
    expect(outcomesOf(etcd, { ...parts, uncorrected })).toContain('effects');
  });

  test.each([
    ['lease-granted-once', etcd, { checkpointEvery: 300 }],
    ['session-created-once', consul, { nodeCheck: true }],
  ])('when requests for a session pile up: %s', (correction, plugin, settings) => {
    const plan = ['0s cut c1>n1', '1s pause n1', '1s mend c1>n1', '5s resume n1', '6s request c2 lock x'];
    const parts = { servers: 2, plan, settings: { ...settings, retryAfter: 20 } };
    expect(outcomesOf(plugin, parts)).toBe('ok');
    expect(outcomesOf(plugin, { ...parts, uncorrected: ['lock-steps-bounded'] })).toBe('ok');
    expect(outcomesOf(plugin, { ...parts, uncorrected: ['lock-steps-bounded', correction] })).toContain('effects');
  });
});
