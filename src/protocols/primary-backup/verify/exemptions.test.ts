/** The checker trusts neither a server's own account of a write nor a fault that has nothing to do with the failure. */
import { describe, expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import plugin from '#protocols/primary-backup/index.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { membersOf, policyOf } from '#protocols/primary-backup/node/presets.ts';
import { PRESET_SETTING } from '#protocols/primary-backup/node/settings.ts';
import type { Durable, Policy, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { tell } from '#testing/narration/story.ts';
import { planResults } from '#testing/runs/correction-pair.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withStep, withWrongResult } from '#testing/checkers/planted-effects.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { primaryBackupTests } from './random-tests.ts';
import { requiredQuorum, requirementOf } from './requirements.ts';

/** Maps each property that failed to the reason why that was allowed, or to 'violated'. */
function failures(plan: string, parts: ScenarioParts, tested: ProtocolPlugin = plugin) {
  const failed = Object.entries(planOutcome(tested, plan, parts).propertyDetails).filter(
    ([, { failure }]) => failure !== null,
  );
  return Object.fromEntries(failed.map(([name, { cause }]) => [name, cause?.kind ?? 'violated']));
}

/** Changes a server's state before each of its steps. */
const withState = (change: (state: ServerState) => Partial<ServerState>) =>
  withStep<State, Message, Durable>(
    plugin,
    (step) => (state, input) => step(state.kind === 'server' ? { ...state, ...change(state) } : state, input),
  );

const withPolicy = (change: (policy: Policy) => Partial<Policy>) =>
  withState(({ policy }) => ({ policy: { ...policy, ...change(policy) } }));

const MONITORED = { preset: 'postgres-sync', failover: 'monitor' };
const CUT_OFF = '1s cut n1-n2; 1s request c1 put x 1; 1200ms crash n1';

describe('the requirement comes from the settings and the request', () => {
  const impatient = withPolicy(({ concern }) => ({ concern: { ...concern, replicas: 0 } }));

  test('a primary that never waits for replicas violates durability', () => {
    const plan = `${CUT_OFF}; 5s request c1 get x`;
    const parts = { servers: 3, settings: MONITORED };
    expect(failures(plan, parts)).toEqual({});
    expect(failures(plan, parts, impatient)['AcknowledgedWritesSurvive']).toBe('violated');
  });

  test.each([
    ['a timeout that never expired', 'mysql-semisync', withState(({ role }) => ({ degraded: role === 'primary' }))],
    [
      'a cancellation that no client sent',
      'postgres-sync',
      withState(({ waiting }) => ({ waiting: waiting.map((waiter) => ({ ...waiter, ended: 'cancelled' })) })),
    ],
    [
      'a confirmation from a replica without the write',
      'postgres-sync',
      withState(({ peers }) => ({ peers: { ...peers, ...(peers['n2'] && { n2: { ...peers['n2'], synced: 9 } }) } })),
    ],
  ])('%s excuses no loss', (_title, preset, tested) => {
    const plan = '1s cut n1-n2,n1-n3; 1s request c1 put x 1; 1200ms crash n1; 1300ms request n3 promote';
    expect(failures(plan, { servers: 3, settings: { preset } }, tested)['AcknowledgedWritesSurvive']).toBe('violated');
  });

  test('a monitor with too small a quorum violates durability', () => {
    const parts = { servers: 4, settings: { ...MONITORED, synchronous_standby_names: 'ANY 1 (*)' } };
    const hasty = withPolicy(() => ({ quorum: 1 }));
    expect(failures(`${CUT_OFF}; 1200ms crash n3; 4s heal`, parts, hasty)['AcknowledgedWritesSurvive']).toBe(
      'violated',
    );
  });

  test('a write that the operator has released from its wait is asynchronous', () => {
    const plan = `1s cut n1-n2; 1s request c1 put x 1; 1100ms request n1 set synchronous_standby_names='';
      1200ms crash n1; 1300ms request n2 promote`;
    const found = failures(plan, { servers: 2, settings: { preset: 'postgres-sync' } });
    expect(found['AcknowledgedWritesSurvive']).toBe('asynchronous');
  });

  test('it agrees with the servers about the settings of the random tests', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const { scenario } = primaryBackupTests(seed, []);
      const policy = policyOf(scenario);
      const { replicas: required, level, fsync } = policy.concern;
      expect(requirementOf(scenario.config, membersOf(scenario))).toEqual({ required, level, fsync });
      expect(requiredQuorum(scenario.config, policy)).toBe(policy.quorum);
    }
  });
});

test.each([
  ['get x', '1', 'never-written', {}],
  ['get x', '1', null, { preset: 'mongodb-majority', readConcern: 'linearizable' }],
  ['cas x 1 2', true, false, {}],
])('a wrong result of %s violates StateMatchesLog', (command, from, to, settings) => {
  const plan = `100ms request c1 put x 1; 300ms request c1 ${command}`;
  expect(failures(plan, { settings })).toEqual({});
  expect(failures(plan, { settings }, withWrongResult(plugin, from, to))['StateMatchesLog']).toBe('violated');
});

test('a WAIT that counts a replica without the write violates StateMatchesLog', () => {
  const plan = '1s cut n1-n3; 1s request c1 put x 1; 1200ms request c1 WAIT 2 200';
  const parts = { servers: 3, settings: { preset: 'redis' } };
  expect(failures(plan, parts)).toEqual({});
  expect(failures(plan, parts, withWrongResult(plugin, 1, 2))).toEqual({ StateMatchesLog: 'violated' });
});

describe('a switchover is not a manual promotion', () => {
  test('a late successor that shares an epoch violates OnePrimary', () => {
    const plan = '1s pause n2; 1s request n1 switchover n2; 4s request c1 put x 1; 5s resume n2';
    const parts = { servers: 4, settings: { preset: 'mysql-semisync', failover: 'monitor', fencing: 'lease' } };
    expect(failures(plan, parts)).toEqual({});
    expect(failures(plan, { ...parts, uncorrected: ['switchover-epoch-from-monitor'] })).toMatchObject({
      OnePrimary: 'violated',
      AcknowledgedWritesSurvive: 'violated',
    });
  });

  test('an old primary that takes writes again violates OnePrimary, even if they are asynchronous', () => {
    const plan =
      '1100ms request n1 switchover n2; 1140ms deliver n2>n1#3 cut 4; 2s restart n1; 3s request c2>n1 put x 1';
    const parts = { servers: 2, clients: 2 };
    expect(failures(plan, parts)).toEqual({});
    expect(failures(plan, { ...parts, uncorrected: ['step-down-before-takeover'] })).toMatchObject({
      OnePrimary: 'violated',
      AcknowledgedWritesSurvive: 'violated',
    });
  });

  sweep(PRESET_SETTING.options)('with %s, a switchover and a switch back fail nothing', (preset) => {
    const plan = `100ms request c1 put x 1; 300ms request n1 switchover n2; 800ms request c1 put x 2;
      1s request n2 switchover n1; 1500ms request c1 get x`;
    expect(failures(plan, { servers: 2, settings: { preset } })).toEqual({});
  });
});

describe('a harmless action excuses nothing', () => {
  const LOSS = `1s request c1 put a 1 w=1; 1s request c1 put a 2 w=1; 1080ms crash n1; 2s cut n1-n2; 2s restart n1,n3;
    3s request c1 put x 1; 4s crash n1; 8s request c1 get x`;

  sweep([
    '500ms request n2 set w=majority',
    '500ms request n2 set wtimeout=5000',
    '500ms request n2 follow n1',
    '500ms request n2 rebuild',
  ])('a majority write that a failover loses stays a violation after "%s"', (line) => {
    const settings = { preset: 'mongodb-majority', failover: 'monitor' };
    const found = failures(`0s crash n3; ${line}; ${LOSS}`, {
      servers: 4,
      settings,
      uncorrected: ['new-epoch-after-restart'],
    });
    expect(found['AcknowledgedWritesSurvive']).toBe('violated');
  });

  sweep(['500ms clock n1 rate 1', '500ms fire n1 heartbeat', '500ms request n2 follow n1'])(
    'a primary that ignores its lease violates OnePrimary after "%s"',
    (line) => {
      const plan = `${line}; 1s partition n1,c1 | n2,n3; 4s request c1 put x 1`;
      const parts = { servers: 3, settings: { failover: 'monitor', fencing: 'lease' } };
      const unfenced = withState(() => ({ leaseEnds: 60_000 }));
      expect(failures(plan, parts, unfenced)['OnePrimary']).toBe('violated');
    },
  );

  test('weaker options end the guarantee of linearizability only for the keys that they are used for', () => {
    const settings = { preset: 'mongodb-majority', readConcern: 'linearizable' };
    const wrong = withStep<State, Message, Durable>(plugin, (step) => (state, input) => {
      const isReply = input.type === 'message' && input.message.type === 'ClientReply' && input.message.status === 'ok';
      return step(state, isReply ? { ...input, message: { ...input.message, result: null } as Message } : input);
    });
    const after = (command: string, node = 'n2') =>
      failures(
        `50ms request ${node} ${command}; 100ms request c1 put x 1; 300ms request c1 get x`,
        { settings },
        wrong,
      );
    expect(after('set w=majority')).toEqual({ linearizability: 'violated' });
    expect(after('set w=1')).toEqual({ linearizability: 'violated' });
    expect(after('set w=1', 'n1')).toEqual({ linearizability: 'weaker-command' });
    expect(after('put x 0 w=1', 'c1')).toEqual({ linearizability: 'weaker-command' });
    expect(after('put y 0 w=1', 'c1')).toEqual({ linearizability: 'violated' });
  });
});

test('asynchronous replication does not excuse a promotion that discards a write', () => {
  const plan = '50ms request n2 pause-apply; 100ms request c1 put x 1; 500ms crash n1; 3s heal';
  const parts = { servers: 3, settings: { failover: 'monitor' } };
  const careless = withState(({ env }) => ({ env: { ...env, off: ['apply-before-promotion'] } }));
  expect(failures(plan, parts)).toEqual({});
  expect(failures(plan, parts, careless)['AcknowledgedWritesSurvive']).toBe('violated');
});

describe('each exemption needs the action that explains it', () => {
  const LOSE = '2s crash n1; 2100ms request n2 promote';
  const ALONE = '1s cut n1-n2,n1-n3; 1s request c1 put x 1';
  const WRITE = '1s request c1 put x 1';
  const SEMI_SYNC = { preset: 'mysql-semisync' };
  const SYNC = { preset: 'postgres-sync', synchronous_standby_names: 'ANY 1 (*)' };
  const REJOIN = `${LOSE}; 2200ms heal; 2200ms restart n1; 2300ms request n1 follow n2; 10s heal`;

  sweep([
    ['semi-sync-timeout', SEMI_SYNC, '0s request n1 set rpl_semi_sync_master_timeout=300', `${ALONE}; ${LOSE}`],
    ['wait-cancelled', SYNC, '1500ms request c1 cancel', `${ALONE}; ${LOSE}`],
    ['manual-promotion', SYNC, '500ms cut n1-n2', `${WRITE}; ${LOSE}`],
    ['relay-log', SEMI_SYNC, '500ms request n2 pause-apply', `${WRITE}; ${LOSE}`],
    ['redis-wait', { preset: 'redis' }, '500ms cut n1-n2', `${WRITE}; 1s request c1 WAIT 1 0; ${LOSE}`],
    ['no-persistence', { preset: 'redis' }, '2s crash n1; 2s restart n1', WRITE],
    [
      'relay-log-purged',
      { preset: 'mariadb-semisync', applyDelay: 500 },
      '1200ms crash n2; 1200ms restart n2',
      `500ms cut n1-n3; ${WRITE}; 1100ms cut n1-n2; ${LOSE}`,
    ],
    [
      'replica-not-synced',
      { ...SYNC, synchronous_commit: 'remote_write' },
      '1200ms crash n2 lose 9; 1200ms restart n2',
      `500ms cut n1-n3; 500ms request n2 pause-fsync; ${WRITE}; 1100ms cut n1-n2; ${LOSE}`,
    ],
    ['no-fencing', {}, '500ms request n2 promote', '1s request c1>n1 put x 1'],
    ['replica-write', SEMI_SYNC, '1s request c1>n2 put y 1', WRITE],
    ['replica-read', {}, '500ms request n2 pause-apply', `${WRITE}; 2s request c1>n2 get x`],
    ['visible-early', { preset: 'mariadb-semisync' }, '1500ms request c2 get x', `${ALONE}; ${LOSE}`],
    ['visible-unconfirmed', SYNC, '1200ms request n1 terminate', `${ALONE}; 1500ms request c2 get x; ${LOSE}`],
    ['majority-read', { preset: 'mongodb-w1' }, '500ms cut n1-n2,n1-n3', `${WRITE}; 2s request c1 get x majority`],
    ['errant', SEMI_SYNC, ALONE, REJOIN],
    ['diverged', { preset: 'mariadb-semisync' }, ALONE, REJOIN],
    ['log-removed', {}, '1500ms request n1 checkpoint', `500ms crash n2; ${WRITE}; 2s restart n2; 10s heal`],
  ] as const)('%s', (reason, settings, action, plan) => {
    const parts = { servers: 3, clients: 2, settings };
    expect(failures(plan, parts)).toEqual({});
    const reasons = Object.values(failures(`${action}; ${plan}`, parts));
    expect(reasons).toContain(reason);
    expect(reasons).not.toContain('violated');
  });
});

describe('an unsynced write may be lost only for a short time', () => {
  const parts = { servers: 1, settings: { synchronous_commit: 'off' } };
  const lazy = withPolicy(() => ({ syncInterval: 60_000 }));
  const crashAt = (time: string) => `100ms request c1 put x 1; ${time} crash n1; 3s restart n1`;

  test('a primary that never syncs violates durability', () => {
    expect(failures(crashAt('2s'), parts)).toEqual({});
    expect(failures(crashAt('200ms'), parts, lazy)['AcknowledgedWritesSurvive']).toBe('no-fsync');
    expect(failures(crashAt('2s'), parts, lazy)['AcknowledgedWritesSurvive']).toBe('violated');
  });

  test.each(['50ms request n1 pause-fsync', '200ms pause n1', '50ms clock n1 rate 0.1'])('"%s" prolongs it', (line) => {
    expect(failures(`${line}; ${crashAt('2s')}`, parts)['AcknowledgedWritesSurvive']).toBe('no-fsync');
  });
});

describe('read-your-writes', () => {
  test('ends with the client’s session', () => {
    const plan =
      '50ms request n2 pause-apply; 100ms request c1 put x 1; 300ms crash c1; 400ms restart c1; 500ms request c1>n2 get x';
    expect(failures(plan, { settings: { readYourWrites: true } })).toEqual({ linearizability: 'settings' });
  });

  test('is guaranteed at a standby that remote_apply has waited for', () => {
    const settings = { preset: 'postgres-sync', synchronous_commit: 'remote_apply', applyDelay: 500 };
    const plan = '100ms request c1 put x 1; 100ms request c1>n2 get x';
    const early = withPolicy(({ concern }) => ({ concern: { ...concern, level: 'synced' } }));
    expect(failures(plan, { servers: 2, settings })).toEqual({});
    expect(failures(plan, { servers: 2, settings }, early)['ReadYourWrites']).toBe('violated');
  });
});

describe.each([
  ['after', '1011ms crash n1 lose 2'],
  ['during', '1010ms deliver c1>n1#1 cut 4 lose 2'],
])('if the primary loses a write in a crash %s the step that replicates it', (_, crash) => {
  const plan = `1s request c1 put x 1; ${crash}; 1100ms request c2>n2 get x`;
  const settings = { preset: 'mongodb-majority', failover: 'operator', diskLatency: 5 };
  const parts = { servers: 2, clients: 2, network: { latency: '10ms' }, settings };

  test('a value that was read at the replica is not lost while the primary is down', () => {
    expect(planResults(plugin, plan, parts).results.at(-1)).toBe('1');
    expect(failures(plan, parts)).toEqual({});
  });

  test('the conclusion says that the replica has stored it', async () => {
    const { scenario } = assemble(plugin, { ...parts, plan: plan.split('; ') });
    expect((await tell(plugin, scenario, 1_200)).ending.writes).toMatchObject([{ fate: 'stored', servers: ['n2'] }]);
  });

  test('it is lost through the crash once the primary has restarted', () => {
    expect(failures(`${plan}; 1500ms restart n1`, parts)).toMatchObject({
      ReadValuesSurvive: 'no-fsync',
    });
  });
});

test('a read at a rival primary of the same epoch is lost through the promotion, even if the newer one is down', () => {
  const plan = `1ms partition n2 | n1,n3,c1; 10ms request n3 promote; 100ms request c1>n3 cas x a b;
    300ms request n2 promote; 400ms crash n2; 500ms request c1>n3 get x; 700ms restart n2`;
  expect(failures(plan, { servers: 3 })).toMatchObject({ ReadValuesSurvive: 'visible-unconfirmed' });
});

test('a rival of the same epoch does not make a primary’s own write lost while that primary is down', () => {
  const plan = `1ms partition n3 | n1,n2,n4,c1,c2; 10ms request n3 promote; 50ms crash n3; 60ms crash n1;
    100ms request n2 promote; 200ms request n4 follow n2; 1s request c1>n2 put x 1; 1011ms crash n2 lose 2;
    1100ms request c2>n4 get x`;
  const settings = { preset: 'mongodb-majority', failover: 'operator', diskLatency: 5 };
  const parts = { servers: 4, clients: 2, network: { latency: '10ms' }, settings };
  expect(planResults(plugin, plan, parts).results.at(-1)).toBe('1');
  expect(failures(plan, parts)).toEqual({});
});

test('a read of a write that is already lost is lost too, even if the primary is down again', () => {
  const plan = `100ms request c1 put x 1; 300ms partition n2,c2 | n1,c1; 310ms crash n1; 400ms restart n1 empty;
    900ms crash n1; 1s request c2>n2 get x`;
  expect(failures(plan, { servers: 2, clients: 2 })).toMatchObject({ ReadValuesSurvive: 'empty-disk' });
});
