/** An operator's procedures, from the plan to the verdict. `testdata/*_runbooks.tsv` has their results on real servers. */
import { describe, expect, test } from 'vitest';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { runScenario } from '#testing/subjects/recovery-run.ts';
import { Trial } from '#testing/replication/trial.ts';
import plugin from './index.ts';
import { PRESET_SETTING } from './node/settings.ts';

/** Returns the servers' reports, and for each property that failed the reason why that was allowed, or 'violated'. */
function play(config: Scenario['config'], lines: string, count = 2) {
  const plan = parsePlan(lines.replaceAll('; ', '\n'));
  const changes = { config, plan, servers: servers(count), until: plan.at(-1)![0] + 1_500 };
  const branch = playedBranch(plugin, 'replication-lag', changes);
  const { results } = outcomeAt(branch, branch.moments.length - 1, 'en');
  const failed = results.filter(({ failure, name }) => failure !== null && name !== 'linearizability');
  const { nodes } = branch.moments.at(-1)!.world;
  return {
    ...Object.fromEntries(servers(count).map((id) => [id, plugin.report(nodes[id]!, id)])),
    failed: failed.map(({ name, exemption }) => `${name}: ${exemption?.kind ?? 'violated'}`).join(', '),
  };
}

const [MYSQL, MARIADB, REDIS] = [{ preset: 'mysql-semisync' }, { preset: 'mariadb-semisync' }, { preset: 'redis' }];
const SCENARIO = plugin.scenarios[0]!.scenario;
const OLD = { strictRejoin: false };

describe('a replaced PostgreSQL primary', () => {
  const REPLACED = '100ms request c1 append x a; 1s request n2 promote; 1500ms request c2>n2 append x c';
  const CHECKPOINT = '1600ms request c1>n1 append x b; 1800ms request n1 checkpoint; 2s request n1 rewind n2';

  test.each([
    [{}, '2s request n1 follow n2', { blocked: 'diverged', store: { x: 'a' } }],
    [{}, '2s request n1 follow n2; 3s request n1 rewind', { store: { x: 'ac' }, catchUp: { by: 'log' } }],
    [{}, CHECKPOINT, { blocked: 'rewind-failed', store: { x: 'ab' } }],
    [{}, `${CHECKPOINT}; 3s request n1 rebuild`, { store: { x: 'ac' }, catchUp: { by: 'snapshot' } }],
    [{ wal_keep_size: '16MB' }, CHECKPOINT, { store: { x: 'ac' }, catchUp: { by: 'log' } }],
    [OLD, '2s request n1 follow n2', { store: { x: 'ac' } }],
    [OLD, CHECKPOINT, { store: { x: 'ac' }, catchUp: { by: 'snapshot' } }],
  ])('with %o, after %s', (config, steps, n1) => {
    expect(play(config, `${REPLACED}; ${steps}`)).toMatchObject({ n1 });
  });

  test('also needs a rewind after the monitor has replaced it', () => {
    const plan = '100ms request c1 put x 1; 200ms crash n1; 3s restart n1';
    expect(play({ failover: 'monitor' }, plan, 3)).toMatchObject({
      n1: { blocked: 'diverged' },
      n2: { role: 'primary' },
    });
  });
});

describe('an option that is changed on a running server', () => {
  test.each([
    ['set appendonly=yes', { x: '1' }, ''],
    ['set persist appendonly=yes', { x: '1' }, ''],
    ['CONFIG SET appendonly yes', {}, 'AcknowledgedWritesSurvive: no-persistence'],
    ['config set appendonly yes; 150ms request n1 config rewrite', { x: '1' }, ''],
  ])('%s', (command, store, failed) => {
    const run = play(REDIS, `100ms request n1 ${command}; 200ms request c1 put x 1; 2s crash n1; 3s restart n1`);
    expect(run).toEqual(expect.objectContaining({ n1: expect.objectContaining({ store }), failed }));
  });

  test.each([
    ['SET GLOBAL ', 'ok'],
    ['set @@global.', 'ok'],
    ['SET PERSIST ', 'waits'],
    ['set ', 'waits'],
  ])('after semi-sync is switched on with “%s” and a restart, a lone write is: %s', (verb, outcome) => {
    const trial = new Trial({ ...MYSQL, rpl_semi_sync_master_enabled: 'OFF' }, 2);
    trial.do('crash n2', `request n1 ${verb}rpl_semi_sync_source_enabled = ON;`);
    expect(trial.write('a')().outcome).toBe('waits');
    expect(trial.do('crash n1', 'restart n1').write('b', 'c2>n1')().outcome).toBe(outcome);
  });
});

describe('errant writes', () => {
  const ASYNC = { ...MYSQL, rpl_semi_sync_master_enabled: 'OFF' };
  const DIVERGED =
    '50ms request n2 disconnect; 100ms request c1 put b 1; 200ms request n2 promote; 300ms request c2 put c 1';
  const LOST = 'AcknowledgedWritesSurvive: asynchronous';

  test.each(['', '350ms request n1 checkpoint; '])(
    'a diverged MySQL server follows, keeps its row and is reported (%s)',
    (purge) => {
      const plan = `${DIVERGED}; ${purge}400ms request n1 follow n2; 600ms crash n1; 700ms restart n1; 800ms request c2 put d 1`;
      expect(play(ASYNC, plan)).toMatchObject({
        n1: { store: { b: '1', c: '1', d: '1' }, errant: ['b'], rolledBack: [] },
        failed: `${LOST}, CopiesAgree: errant`,
      });
    },
  );

  test.each([
    { ...ASYNC, ...OLD },
    { ...ASYNC, rejoin: 'stop' },
    { ...ASYNC, ...MARIADB },
  ])('with %o it stops', (config) => {
    expect(play(config, `${DIVERGED}; 400ms request n1 follow n2`)).toMatchObject({
      n1: { blocked: 'diverged' },
      failed: LOST,
    });
  });

  test('MySQL refuses a replica that has writes of the primary’s own which the primary has lost', () => {
    const plan = '50ms backup n1; 100ms request c1 put a 1; 200ms crash n1; 300ms restart n1 from backup';
    expect(play(ASYNC, plan)).toMatchObject({ n2: { blocked: 'diverged' } });
  });

  test.each([['request n2 rebuild'], ['request c2>n2 delete x', 'request n2 resume-apply']])(
    'a duplicate key stops the applier until %s',
    (...repair) => {
      const trial = new Trial(MYSQL);
      trial.write('r', 'c2>n2');
      trial.write('ab');
      expect([trial.read('n2'), trial.notes('apply-fails')]).toMatchObject([
        'r',
        [{ node: 'n2', key: 'x', exists: true }],
      ]);
      expect(trial.do(...repair).read('n2')).toBe('ab');
    },
  );

  test('a promotion passes them on, so they are no longer lost', () => {
    const trial = new Trial(MYSQL);
    trial.write('r', 'c2>n2');
    expect([trial.read('n1'), trial.do('request n1 switchover n2').wait(200).read('n1')]).toEqual(['-', 'r']);
    const plan = parsePlan('100ms request c1>n2 put x 1\n300ms request n1 switchover n2');
    const lostAt = (until: number) => runScenario({ ...SCENARIO, config: MYSQL, plan }, until, plugin).lostWrites;
    expect([lostAt(250), lostAt(600)]).toEqual([['c1.1'], []]);
  });

  test.each([
    [MYSQL, 'AcknowledgedWritesSurvive: replica-write, CopiesAgree: replica-write'],
    [MARIADB, 'AcknowledgedWritesSurvive: replica-write, CopiesAgree: replica-write'],
    [{ ...MYSQL, read_only: 'ON' }, ''],
    [{}, ''],
  ])('with %o, a write that is sent to a replica gives: %s', (config, failed) => {
    const n2 = expect.objectContaining({ store: failed === '' ? {} : { x: '1' } });
    expect(play(config, '100ms request c1>n2 put x 1; 300ms request c1>n2 get x')).toMatchObject({ n2, failed });
  });

  test('read_only stops a primary only if it is set on that server', () => {
    const trial = new Trial({ ...MYSQL, read_only: 'ON' });
    expect(trial.write('a')().outcome).toBe('ok');
    expect(trial.do('request n1 set global read_only=1').write('b')().result).toBe('ER_OPTION_PREVENTS_STATEMENT');
  });
});

test.each([
  [MARIADB, '1500ms request n2 disconnect; ', 'AcknowledgedWritesSurvive: relay-log-purged'],
  [MARIADB, '', ''],
  [MYSQL, '1500ms request n2 disconnect; ', ''],
  [{ ...MARIADB, ...OLD }, '1500ms request n2 disconnect; ', ''],
])('with %o, resuming the applier after “%s” gives: %s', (config, step, failed) => {
  const paused = '100ms request n2 pause-apply; 300ms request c1 put a 1; 1s crash n1';
  expect(play(config, `${paused}; ${step}2s request n2 resume-apply; 3s request n2 promote`)).toMatchObject({ failed });
});

describe('a switchover', () => {
  const LAGGING = '50ms slow n1>n2 100ms; 100ms request c1 append x a';

  test.each([
    ...PRESET_SETTING.options.map((preset) => ({ preset })),
    { failover: 'monitor', fencing: 'lease' },
    { preset: 'postgres-sync', failover: 'election' },
  ])('with %o loses nothing, and postpones a write that arrives meanwhile', (config) => {
    const plan = `${LAGGING}; 130ms request n1 switchover n2; 140ms request c2 append x b`;
    const replica = { role: 'replica', primary: 'n2', store: { x: 'ab' } };
    // A write that is sent again at the very moment of the handover would have an unknown outcome.
    expect(play({ ...config, retryAfter: 2_000 }, plan, 4)).toMatchObject({
      n1: replica,
      n2: { role: 'primary' },
      n3: replica,
      failed: '',
    });
  });

  test('without a target chooses a replica that has caught up', () => {
    expect(play({}, `${LAGGING}; 130ms request n1 switchover`, 3)).toMatchObject({ n3: { role: 'primary' } });
  });

  test('waits for its target until the operator aborts it, or for 10 s in MongoDB', { tags: 'slow' }, () => {
    const waiting = (preset: string) => {
      const trial = new Trial({ preset }).do('request n2 pause-apply');
      trial.write('a');
      return [trial, trial.do('request n1 switchover n2').write('b')] as const;
    };
    const [redis, b] = waiting('redis');
    expect([redis.wait(11_000).server('n1').role, b().outcome]).toEqual(['primary', 'waits']);
    expect(redis.do('request n1 switchover abort').wait(1_000).read('n3')).toBe('ab');
    const [mongodb] = waiting('mongodb-w1');
    expect(mongodb.wait(9_000).notes('switchover-aborted')).toEqual([]);
    expect(mongodb.wait(2_000).read('n3')).toBe('ab');
  });

  test('is explained when it cannot begin', () => {
    const trial = new Trial({}).do(
      'crash n3',
      'request n1 switchover n3',
      'request n2 switchover',
      'request n1 switchover abort',
    );
    expect(trial.notes('command-inapplicable').map(({ why }) => why)).toEqual([
      'not-connected',
      'is-replica',
      'no-switchover',
    ]);
  });

  test('leaves an old MySQL primary read-only, until it is promoted again', () => {
    const trial = new Trial(MYSQL).do('request n1 switchover n2');
    expect(trial.write('a', 'c2>n1')().outcome).toBe('fail');
    expect(trial.do('request n2 switchover n1').wait(200).write('b', 'c2>n1')().outcome).toBe('ok');
  });
});

describe('a clean shutdown', () => {
  test.each([{ synchronous_commit: 'off' }, REDIS])('with %o keeps a write that a crash loses', (config) => {
    const plan = (stop: string) => `100ms request c1 put x 1; 130ms ${stop}; 500ms restart n1`;
    expect(play(config, plan('request n1 shutdown'))).toMatchObject({ n1: { store: { x: '1' } }, failed: '' });
    expect(play(config, plan('crash n1')).failed).toContain('AcknowledgedWritesSurvive');
  });

  test('of a PostgreSQL primary waits for a silent standby until wal_sender_timeout', () => {
    const trial = new Trial({ wal_sender_timeout: '4s' }).do('hold n1-n2', 'request n1 shutdown').wait(3_000);
    expect(trial.notes('shuts-down')).toEqual([]);
    expect(trial.wait(2_000).notes('shuts-down')).toMatchObject([{ node: 'n1', behind: ['n2'] }]);
  });

  test.each(['postgres-sync', 'mysql-semisync', 'mariadb-semisync'])(
    'with %s does not acknowledge a waiting write',
    (preset) => {
      const trial = new Trial({ preset }, 2).do('crash n2');
      const a = trial.write('a');
      expect([trial.do('request n1 shutdown').server('n1'), a().outcome]).toEqual([null, 'unknown']);
    },
  );

  test('of a MongoDB primary starts an election without the timeout of 10 s', () => {
    const plan = '100ms request c1 put x 1; 120ms request n1 shutdown';
    const n2 = { role: 'primary', store: { x: '1' } };
    expect(play({ preset: 'mongodb-w1' }, plan, 3)).toMatchObject({ n1: { status: 'down' }, n2, failed: '' });
  });

  test('of a replica or the monitor does not wait', () => {
    const trial = new Trial({ failover: 'monitor' }).do('request n2 shutdown', 'request n3 shutdown');
    expect([trial.server('n2'), trial.server('n3')]).toEqual([null, null]);
  });
});
