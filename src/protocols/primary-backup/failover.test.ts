/** Each case runs with the corrected code, and again without the correction to show that it reaches the bug. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import plugin from './index.ts';
import type { PRIMARY_BACKUP_CORRECTIONS } from './node/corrections.ts';
import { PRESET_SETTING } from './node/settings.ts';
import type { State } from './node/state.ts';

type Settings = NonNullable<ScenarioParts['settings']>;

/** `last` is the result of the last operation that succeeded. */
function run(
  servers: number,
  settings: Settings,
  plan: string,
  ...uncorrected: (keyof typeof PRIMARY_BACKUP_CORRECTIONS | 'notice-every-lost-connection')[]
) {
  const { world, results } = playPlan(plugin, plan, { servers, clients: 2, settings, uncorrected });
  const primaries = Object.keys(world.nodes).filter((id) => {
    const state = world.nodes[id]!.state as State | null;
    return state?.kind === 'server' && state.role === 'primary';
  });
  return { primaries, last: results.at(-1) };
}

describe('a switchover with a monitor', () => {
  const settings = { failover: 'monitor', fencing: 'lease' };

  sweep(PRESET_SETTING.options)('with %s, a late successor does not become a second primary', (preset) => {
    // PostgreSQL hands over only after the successor has confirmed the shutdown checkpoint.
    const pause = preset.startsWith('postgres') ? '1030ms' : '1s';
    const plan = `1s request n1 switchover n2; ${pause} pause n2; 4s request c1 put x 1; 5s resume n2; 7s request c1 get x`;
    const config = { ...settings, preset };
    expect(run(4, config, plan)).toEqual({ primaries: [expect.any(String)], last: '1' });
    expect(run(4, config, plan, 'switchover-epoch-from-monitor', 'monitor-ends-shared-epoch').primaries).toHaveLength(
      2,
    );
  });

  test('a late successor that only a client can reach does not serve it', () => {
    const plan = `1s pause n2; 1s request n1 switchover n2; 4s request c1 put x 1; 5s cut n2-n4; 5s resume n2; 7s request c1 get x`;
    const config = { preset: 'mysql-semisync', failover: 'monitor' };
    expect(run(4, config, plan).last).toBe('1');
    expect(run(4, config, plan, 'switchover-epoch-from-monitor').last).toBeNull();
  });

  sweep(PRESET_SETTING.options)('with %s, the target takes over with every write', (preset) => {
    const plan = '500ms request c1 put x 1; 1s request n1 switchover n3; 1500ms request c1 get x';
    expect(run(4, { ...settings, preset }, plan)).toEqual({ primaries: ['n3'], last: '1' });
  });

  test.each([
    ['request n1 switchover abort', 'n1'],
    ['restart n4', 'n2'],
  ])('it waits for a monitor that is down, and after "%s" the primary is %s', (line, primary) => {
    const plan = `900ms crash n4; 1s request n1 switchover n2; 2s ${line}; 3s request c1 put x 1; 3s request c1 get x`;
    expect(run(4, { failover: 'monitor' }, plan)).toEqual({ primaries: [primary], last: '1' });
  });

  test('a failover completes it if the successor cannot reach the monitor', () => {
    const plan = '500ms request c1 put x 1; 1s cut n2-n4; 1s request n1 switchover n2; 4s request c1 get x';
    expect(run(4, settings, plan)).toEqual({ primaries: [expect.any(String)], last: '1' });
  });
});

test('the monitor leaves one of two primaries that the operator has promoted to the same epoch', () => {
  const settings = { preset: 'redis', failover: 'monitor', fencing: 'lease' };
  const plan = '1s request n2,n3 promote; 5s request c1 put x 1; 6s request c1>n2 get x; 6s request c2>n3 get x';
  expect(run(4, settings, plan)).toEqual({ primaries: [expect.any(String)], last: '1' });
  expect(run(4, settings, plan, 'monitor-ends-shared-epoch').primaries).toEqual(['n2', 'n3']);
});

test('a crash at any point of a handover leaves at most one primary', () => {
  const plans = [3, 4, 5, 6].map(
    (cut) => `1100ms request n1 switchover n2; 1140ms deliver n2>n1#3 cut ${cut}; 2s restart n1`,
  );
  expect(plans.map((plan) => run(2, {}, plan).primaries)).toEqual([['n1'], [], [], ['n2']]);
  expect(run(2, {}, `${plans[1]}; 3s request n2 promote; 4s request c1 put x 1; 5s request c1>n1 get x`).last).toBe(
    '1',
  );
  expect(run(2, {}, plans[1]!, 'step-down-before-takeover').primaries).toEqual(['n1', 'n2']);
});

test('after a handover that was cut short, the rounds ask for a promotion', { tags: 'slow' }, async () => {
  const plan = '1100ms request n1 switchover n2; 1140ms deliver n2>n1#3 cut 4; 2s restart n1';
  const { out } = await commandLine(`run primary-backup --servers 2 --clients 2 --rounds --plan "${plan}"`, {
    plugins,
  });
  expect(out).toContain('Every server is now a replica, so clients cannot write until you promote one.');
  expect(out).not.toContain('until the primary is back');
});

test.each([
  [5, '1s request c1 put a 1 w=1; 1s request c1 put a 2 w=1; 1080ms crash n1'],
  [100, '1s request c1,c2 put a 1; 1080ms crash n1 lose 2'],
])('with an fsync of %d ms, a majority write survives entries that a restart has lost', (diskLatency, loss) => {
  const settings = { preset: 'mongodb-majority', failover: 'monitor', diskLatency };
  const plan = `0s crash n3; ${loss}; 2s cut n1-n2,n2-n4; 2s restart n1,n3; 4s request c1 put x 1; 5s crash leader; 5s heal; 9s request c1 get x`;
  expect(run(4, settings, plan).last).toBe('1');
  expect(run(4, settings, plan, 'new-epoch-after-restart').last).toBeNull();
});

sweep<[number, Settings]>([
  [4, { preset: 'postgres-sync', failover: 'monitor', failoverTimeout: 100 }],
  [3, { failover: 'monitor', fencing: 'lease', failoverTimeout: 100 }],
])('a failover completes with the shortest timeout: %d servers, %j', (servers, settings) => {
  const plan = '100ms request c1 put x 1; 300ms crash n1; 1s request c1 get x';
  expect(run(servers, settings, plan).last).toBe('1');
  expect(run(servers, settings, plan, 'failover-outlasts-timeout').primaries).toEqual([]);
});

sweep([3, 5])('an election among %d servers completes with the shortest timeout', (servers) => {
  const plan = '100ms request c1 put x 1; 300ms crash n1; 3s request c1 get x';
  expect(run(servers, { preset: 'mongodb-majority', electionTimeoutMillis: 100 }, plan).last).toBe('1');
});

describe('a majority read with readYourWrites', () => {
  const settings = { preset: 'mongodb-majority', readConcern: 'majority', readYourWrites: true };

  test('keeps waiting for the write when its replica is elected', () => {
    const plan =
      '1s request c1 put x 1; 1s request c1>n2 get x; 1050ms cut n1>n2; 1500ms crash n1; 2s request n2 promote';
    expect(run(3, settings, plan).last).toBe('1');
    expect(run(3, settings, plan, 'majority-read-waits-at-primary').last).toBeNull();
  });

  test('still waits for an earlier write if the primary has lost a later one', () => {
    const plan = `500ms request c1 put x 1; 1s request c1 put y 2 w=1; 1060ms crash n1,n2,n3; 2s restart n1;
      2100ms request c1>n1 get x; 2500ms restart n2; 3s heal`;
    const config = { ...settings, failover: 'operator' };
    expect(run(3, config, plan).last).toBe('1');
    expect(run(3, config, plan, 'majority-read-waits-at-primary').last).toBeNull();
  });

  test('does not wait for a write that the primary has lost', () => {
    const plan =
      '500ms request c1 put x 1; 1s request c1 put x 2 w=1; 1060ms crash n1; 2s restart n1; 3s request c1 get x';
    expect(run(3, { ...settings, failover: 'operator' }, plan).last).toBe('1');
  });
});

test.each([
  ['a power failure', { preset: 'mariadb-semisync', applyDelay: 200 }, 'crash n2 lose 1; 2s restart n2'],
  ['the loss of its disk', { preset: 'postgres-async' }, 'crash n2; 2s restart n2 empty'],
])('after %s, a replica ignores the response to its earlier connection attempt', (_, settings, fault) => {
  const plan = `100ms request c1 put x 1; 1s pause n1; 1s request n2 disconnect; 1s request n2 connect; 2s ${fault};
    2100ms resume n1; 3s request c1 put y 2; 5s request c2>n2 get x`;
  expect(run(2, settings, plan).last).toBe('1');
  // The response only gets through if the primary misses the loss of that connection.
  expect(run(2, settings, plan, 'notice-every-lost-connection').last).toBe('1');
  expect(run(2, settings, plan, 'notice-every-lost-connection', 'attempts-outlast-restart').last).not.toBe('1');
});

sweep([
  '1100ms promote n2',
  '1100ms request n2,n3 promote',
  '1100ms promote n2; 1150ms crash n4; 1160ms restart n4',
  '1050ms crash n4; 1060ms restart n4; 1100ms promote n2',
])('after "%s", a new primary waits for the old lease to end', (promotion) => {
  const plan = `1s partition n1,c2 | n2,n3,n4,c1; ${promotion}; 1400ms request c1 put x 1; 1900ms request c2 put x 2; 7s request c1 put y 3; 7s request c1 get y`;
  const parts = { servers: 4, clients: 2, settings: { failover: 'monitor', fencing: 'lease' } };
  const { fixed, old } = correctionPair(plugin, 'one-lease-at-a-time', plan, parts);
  expect([fixed.violated, fixed.results.at(-1)]).toEqual([[], '3']);
  expect(old.violated).toEqual(['OnePrimary']);
});

test('the holder of the lease may lack a write that only a manually promoted server still has', () => {
  const settings = { preset: 'redis', failover: 'monitor', fencing: 'lease' };
  const plan =
    '100ms request c1 put x 1; 1s isolate n2; 1s promote n2; 1100ms crash n1; 1200ms restart n1; 2s request c1 get x';
  const { results, violated } = planResults(plugin, plan, { servers: 3, settings });
  expect([results.at(-1), violated]).toEqual([null, []]);
});

describe('after the operator has undone a promotion', () => {
  sweep(['primary', 'replica'])('a majority read returns with readFrom=%s', (readFrom) => {
    const settings = { preset: 'mongodb-majority', failover: 'operator', readYourWrites: true, readFrom };
    const plan =
      '1s promote n2; 2s request c1 put x 1; 3s request n2,n3 rebuild n1; 8s request c1 put y 2; 10s request c1 get y majority';
    expect(run(3, settings, plan).last).toBe('2');
    expect(run(3, settings, plan, 'failback-abandons-epoch').last).not.toBe('2');
  });

  sweep(['rebuild n1', 'rebuild', 'rewind n1'])('"%s" repairs the promoted server', (repair) => {
    const plan = `1s promote n2; 1001ms request n2 follow n1; 2s request n2 ${repair}; 3s request c1 put x 1; 4s request c1>n2 get x`;
    expect(run(2, {}, plan).last).toBe('1');
    expect(run(2, {}, plan, 'failback-abandons-epoch').last).toBeNull();
  });

  test('the promoted server catches up although the monitor has missed its epoch', () => {
    const settings = { preset: 'redis', failover: 'monitor', fencing: 'none' };
    const plan =
      '1s isolate n2; 1s promote n2; 1100ms request n2 rebuild n1; 1200ms heal; 6s request c1 put x 1; 7s request c1>n2 get x';
    expect(run(4, settings, plan).last).toBe('1');
    expect(run(4, settings, plan, 'failback-abandons-epoch').last).toBeNull();
  });
});
