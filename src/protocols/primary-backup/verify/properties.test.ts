/** What each configuration guarantees, and that each property catches a fault. */
import { describe, expect, test } from 'vitest';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Protocol } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import plugin from '#protocols/primary-backup/index.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { primaryBackup } from '#protocols/primary-backup/primary-backup.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { primaryBackupTests } from './random-tests.ts';

/** Maps each property that failed to the reason why that was allowed, or to 'violated'. */
function failures(id: string, changes: Partial<Scenario> & { until?: number } = {}, tested = plugin) {
  const branch = playedBranch(tested, id, changes);
  const { results } = outcomeAt(branch, branch.moments.length - 1, 'en');
  const failed = results.filter(({ failure }) => failure !== null);
  return Object.fromEntries(failed.map(({ name, exemption }) => [name, exemption?.kind ?? 'violated']));
}

const planOf = (lines: string) => parsePlan(lines.replaceAll('; ', '\n'));

test.each([
  ['streaming-replication', {}],
  ['replication-lag', { AcknowledgedWritesSurvive: 'asynchronous' }],
  ['synchronous-commit', {}],
  ['first-or-any', {}],
  ['semi-sync-timeout', { AcknowledgedWritesSurvive: 'semi-sync-timeout' }],
  ['phantom-read', { ReadValuesSurvive: 'visible-early' }],
  [
    'split-brain',
    { AcknowledgedWritesSurvive: 'asynchronous', OnePrimary: 'no-fencing', ReadValuesSurvive: 'asynchronous' },
  ],
  ['wrong-monitor', { AcknowledgedWritesSurvive: 'asynchronous', OnePrimary: 'no-fencing' }],
  ['wrong-replica', { AcknowledgedWritesSurvive: 'violated' }],
  ['mongodb-rollback', { AcknowledgedWritesSurvive: 'asynchronous', ReadYourWrites: 'asynchronous' }],
  ['empty-master', { AcknowledgedWritesSurvive: 'no-persistence' }],
  ['stale-replica', { ReadYourWrites: 'replica-read' }],
  ['log-or-snapshot', {}],
])('%s shows the failures that it describes', (id, expected) => {
  const { linearizability: _, ...own } = failures(id);
  expect(own).toEqual(expected);
});

const SYNC = { preset: 'postgres-sync', synchronous_standby_names: 'ANY 1 (*)' };
const WRITE = '100ms request c1 put x 1';
const FAIL_OVER = '500ms crash n1; 600ms request n2 promote';
const POWER = '300ms crash n2 lose 9; 350ms restart n2';

test.each([
  ['manual-promotion', 3, SYNC, `50ms cut n1>n2; ${WRITE}; ${FAIL_OVER}`],
  ['wait-cancelled', 2, SYNC, `50ms cut n1>n2; ${WRITE}; 200ms request c1 cancel; ${FAIL_OVER}`],
  ['asynchronous', 2, SYNC, `50ms cut n1>n2; ${WRITE} synchronous_commit=local; ${FAIL_OVER}`],
  ['no-fsync', 2, { synchronous_commit: 'off' }, `${WRITE}; 150ms crash n1; 200ms restart n1`],
  ['relay-log', 2, { preset: 'mariadb-semisync' }, `50ms request n2 pause-apply; ${WRITE}; ${FAIL_OVER}`],
  ['redis-wait', 3, { preset: 'redis' }, `50ms cut n1>n2; ${WRITE}; 200ms request c1 WAIT 1 0; ${FAIL_OVER}`],
  [
    'replica-not-synced',
    2,
    { ...SYNC, synchronous_commit: 'remote_write' },
    `50ms request n2 pause-fsync; ${WRITE}; 250ms crash n1; ${POWER}; 600ms request n2 promote`,
  ],
  [
    'replica-not-synced',
    3,
    { ...SYNC, synchronous_standby_names: 'n2', synchronous_commit: 'remote_write' },
    `50ms request n2 pause-fsync; ${WRITE}; 250ms crash n1; ${POWER}; 600ms request n2 promote`,
  ],
  [
    'relay-log-purged',
    2,
    { preset: 'mariadb-semisync' },
    `50ms request n2 pause-apply; ${WRITE}; 250ms crash n1; 300ms crash n2; 350ms restart n2; 600ms request n2 promote`,
  ],
  [
    'small-quorum',
    5,
    { preset: 'mongodb-majority', electionTimeoutMillis: 300 },
    `50ms partition n1,n2,c1 | n3,n4,n5; ${WRITE} w=2`,
  ],
])('a lost write is not a violation: %s', (reason, count, config, plan) => {
  const found = failures('replication-lag', { servers: servers(count), config, plan: planOf(plan) });
  expect(found['AcknowledgedWritesSurvive']).toBe(reason);
});

test('the outcome counts all lost writes, including those that an old primary acknowledges later', () => {
  const plan = planOf(`50ms partition n1,c1 | n2,n3; ${WRITE}; 200ms request n2 promote; 300ms request c1 put y 2`);
  const branch = playedBranch(plugin, 'replication-lag', { plan });
  expect(outcomeAt(branch, branch.moments.length - 1, 'en').text).toBe(
    '2 acknowledged writes were lost. This configuration does not guarantee durability because replication is asynchronous.',
  );
});

test.each(['request n2 follow n3', 'crash n2; 600ms restart n2'])(
  'after %s, the old primary is the one that counts',
  (step) => {
    const config = { preset: 'mariadb-semisync', 'init-rpl-role': 'SLAVE' };
    const plan = planOf(`50ms request n2 promote; 200ms request c1 put x 1; 500ms ${step}`);
    expect(failures('replication-lag', { config, plan })['AcknowledgedWritesSurvive']).toBe('manual-promotion');
  },
);

test('a write that is lost with a disk is not blamed on the settings', () => {
  const plan = [WRITE, '300ms crash n1', '400ms restart n1 empty'];
  const branch = playedBranch(plugin, 'replication-lag', { config: SYNC, plan: planOf(plan.join('; ')) });
  const observed = branch.moments.reduce(
    (known, moment, i) => plugin.observer.observe(known, moment, branch.moments[Math.max(0, i - 1)]!.world),
    plugin.observer.initial(branch.scenario),
  );
  expect(plugin.lostWrites!(observed, () => true).map(({ why }) => why.en)).toEqual([
    expect.stringContaining('after n1 restarts with an empty disk'),
  ]);
});

test('a write whose acknowledgement never reached the client is not lost', () => {
  const plan = planOf(`50ms cut n1>n2,n1>n3; ${WRITE}; 112ms cut n1>c1; ${FAIL_OVER}`);
  expect(failures('replication-lag', { plan })).toEqual({});
});

test('a lease keeps an old primary from acknowledging writes, unless its clock is wrong', () => {
  const { config, plan } = plugin.scenarios.find(({ id }) => id === 'wrong-monitor')!.scenario;
  const leased = { config: { ...config, fencing: 'lease' } };
  expect(failures('wrong-monitor', leased)).toEqual({});
  const slow = [...plan, ...planOf('320ms clock n1 rate 0.1')].sort(([a], [b]) => a - b);
  expect(failures('wrong-monitor', { ...leased, plan: slow })['OnePrimary']).toBe('clock-fault');
});

test('a diverged server that does not catch up is reported, with the reason', () => {
  const { plan } = plugin.scenarios.find(({ id }) => id === 'split-brain')!.scenario;
  const later = { plan: [...plan, ...planOf('1000ms heal; 1100ms request n1 follow n2')], until: 10_000 };
  expect(failures('split-brain', later)['ReplicasCatchUp']).toBe('diverged');
});

test('read-your-writes is not guaranteed at a replica whose log has diverged past the write', () => {
  const config = { readFrom: 'replica', readYourWrites: true };
  const diverge = '10ms partition n1,n3 | n2; 20ms request n2 promote; 40ms request n2 rewind n3';
  const plan = planOf(`${diverge}; 100ms request c1>n1 put x 1; 300ms request c1>n2 get x`);
  expect(failures('stale-replica', { servers: servers(3), config, plan, until: 500 })).toEqual({
    ReadYourWrites: 'diverged-read',
    linearizability: 'settings',
  });
});

test('only majority writes with linearizable reads guarantee linearizability', () => {
  const guarantee = (config: Scenario['config']) => plugin.guarantee({ ...plugin.scenarios[0]!.scenario, config });
  expect(guarantee({ preset: 'mongodb-majority', readConcern: 'linearizable' })).toBe('linearizable');
  expect(guarantee({ preset: 'mongodb-w1', readConcern: 'linearizable' })).toBeNull();
  expect(guarantee({ preset: 'postgres-sync' })).toBeNull();
});

describe('planted faults', () => {
  /** Changes each message before its receiver handles it, or drops it if `change` returns null. */
  function tampered(change: (message: Message) => Message | null): ProtocolPlugin {
    const protocol: Protocol<State, Message, Durable> = {
      ...primaryBackup,
      step(state, input) {
        if (input.type !== 'message') return primaryBackup.step(state, input);
        const message = change(input.message);
        return message === null ? [state, []] : primaryBackup.step(state, { ...input, message });
      },
    };
    return { ...plugin, protocol: protocol as Protocol };
  }

  test('replicas that ignore the log violate ReplicasCatchUp', () => {
    const deaf = tampered((message) => (message.type === 'Append' ? { ...message, entries: [] } : message));
    expect(failures('replication-lag', { plan: planOf(WRITE), until: 10_000 }, deaf)).toEqual({
      ReplicasCatchUp: 'violated',
    });
  });

  test('a replica that ignores the position of a read violates ReadYourWrites', () => {
    const hasty = tampered((message) => (message.type === 'ClientRequest' ? { ...message, seen: 0 } : message));
    const config = { readFrom: 'replica', readYourWrites: true };
    expect(failures('stale-replica', { config })).toEqual({});
    expect(failures('stale-replica', { config }, hasty)['ReadYourWrites']).toBe('violated');
  });

  sweep(plugin.rules)('without $id, a property that depends on it is violated', ({ id, guards }) => {
    const fuzzer = new Fuzzer(plugin, primaryBackupTests, { off: [id], from: 2, step: 2, properties: guards });
    fuzzer.last = 40;
    expect(guards).toContain(fuzzer.advance(Infinity)?.verdict.property);
  });
});
