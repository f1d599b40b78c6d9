/**
 * Examples of which fault excuses a failure. `causes.property.test.ts` checks the same for random faults.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { violatedAt } from '#app/run/branch.ts';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { exemptionOf } from '#model/property.ts';
import { parsePlan } from '#model/text.ts';
import { excusedByMistake, failuresOf, hiddenViolations, withChange } from '#testing/checkers/fault-replays.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { withWrongResults } from '#testing/checkers/planted-bug.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import chubby from '#protocols/chubby/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import recovery from '#protocols/recovery/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import redlock from '#protocols/redlock/index.ts';
import ring from '#protocols/ring/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';

describe('a Redis lock', () => {
  const TWO_REQUESTS = '5500ms request c1 lock x; 5700ms request c2 lock x';
  const run = (plan: string, off: readonly string[] = []) =>
    planOutcome(redisLock, plan, { servers: 4, clients: 2, off });

  test.each([
    ['a crash of a replica that had no key', `10ms crash n3; 11ms restart n3; ${TWO_REQUESTS}`],
    ['a crash of the master before it had a key', `10ms crash n1; 11ms restart n1; ${TWO_REQUESTS}`],
    ['an erased disk that had nothing', `10ms crash n3; 11ms restart n3 empty; ${TWO_REQUESTS}`],
    ['a jump of a clock before the key was set', `10ms clock n1 jump 10s; ${TWO_REQUESTS}`],
    ['a crash of a replica that had the key', '500ms request c1 lock x; 600ms crash n3; 700ms request c2 lock x'],
  ])('%s does not excuse two holders that a switched-off rule causes', (_fault, plan) => {
    expect(run(plan, ['set-if-absent']).outcome).toMatchObject({ state: 'violated', property: 'OneHolder' });
  });

  test('the crash that lost the key is named, and not a later one', () => {
    const plan = '500ms request c1 lock x; 600ms crash n1; 610ms restart n1; 650ms crash n3; 800ms request c2 lock x';
    expect(run(plan).propertyDetails['OneHolder']!.cause).toEqual({ kind: 'server-crash', node: 'n1', at: 600 });
  });

  test('a rule that is switched off is named as well as the fault', () => {
    const plan = '500ms request c1 lock x; 600ms crash n1; 610ms restart n1; 800ms request c2 lock x';
    const { cause, reason } = run(plan, ['set-if-absent']).propertyDetails['OneHolder']!;
    expect(cause).toEqual({ kind: 'server-crash', node: 'n1', at: 600, rules: ['set-if-absent'] });
    expect(reason).toContain(redisLock.strings.en.rules['set-if-absent']!.title);
  });

  test('a lease that a jump of the clock has ended is said to have expired', () => {
    const { failure } = run('500ms request c1 lock x; 900ms clock n1 jump 10s').propertyDetails['LeaseInside']!;
    expect(failure).toMatch(/but its lease has already expired at the service\.$/);
  });
});

/** Plays a scenario with more lines in its plan. */
function failureIn(plugin: ProtocolPlugin, id: string, lines: string, property: string, extra = 0) {
  const { scenario, until } = presetOf(plugin, id);
  const plan = [...scenario.plan, ...parsePlan(lines)].toSorted(([a], [b]) => a - b);
  return failuresOf(plugin, { scenario: { ...scenario, plan }, until: until + extra }).find(
    ({ name }) => name === property,
  )!;
}

test.each([
  ['row-lock', 'ignores-lost-lock', '1384ms clock c1 jump 1490ms', 'BeliefInside', rowLock],
  ['row-lock', 'work-outlasts-lease', '850ms clock n1 jump 2s', 'BeliefInside', rowLock],
  ['row-lock', 'paused-holder-unprotected', '2398ms clock c2 jump 1208ms', 'ResourceExclusive', rowLock],
  ['chubby', 'ignores-lost-lock', '746ms clock c1 jump 3157ms', 'BeliefInside', chubby],
  ['etcd-lock', 'paused-holder-unprotected', '2388ms pause c2\n2624ms resume c2', 'ResourceExclusive', etcdLock],
  ['redlock', 'paused-holder-unprotected', '2300ms clock c2 jump 1208ms', 'ResourceExclusive', redlock],
  ['redlock', 'pause-before-the-look', '1615ms clock c1 jump 3206ms', 'OneHolder', redlock],
  ['redis-lock', 'ignores-lost-lock', '700ms pause c1\n943ms resume c1', 'BeliefInside', redisLock],
  ['redis-lock', 'paused-holder-unprotected', '1s pause c2\n1244ms resume c2', 'ResourceExclusive', redisLock],
  ['redlock', 'default-restart', '618ms crash n1\n618ms restart n1', 'OneHolder', redlock],
] as const)('%s, %s: %j changes neither the state nor the cause of %s', (_name, id, lines, property, plugin) => {
  const { state, exemption } = failureIn(plugin, id, '', property);
  expect(failureIn(plugin, id, lines, property)).toMatchObject({ state, exemption });
});

describe('of two replaced disks, the one that the failure depends on is named', () => {
  test('Raft', () => {
    const plan =
      '900ms backup n3; 1200ms crash n3; 1300ms restart n3 from backup; 1800ms crash n2; 1900ms restart n2 empty';
    const { outcome } = planOutcome(raft, plan, { servers: 3 });
    expect(outcome.state).toBe('failed-not-guaranteed');
    expect(outcome.text).toMatch(/after n2 restarts with an empty disk\.$/);
  });

  test.each([
    ['primary-backup', primaryBackup, 2],
    ['recovery', recovery, 3],
  ] as const)('%s', (_name, plugin, servers) => {
    const plan = '100ms request c1 put a 1; 1s crash n2; 1100ms restart n2 empty; 4s crash n1; 4100ms restart n1 empty';
    const { propertyDetails } = planOutcome(plugin, `${plan}; 4200ms crash n2; 4300ms restart n2 empty`, { servers });
    expect(propertyDetails['AcknowledgedWritesSurvive']!.cause).toMatchObject({ kind: 'empty-disk' });
    expect(propertyDetails['AcknowledgedWritesSurvive']!.cause!.at).toBeGreaterThan(4_000);
    const { outcome } = planOutcome(plugin, plan, { servers });
    expect(outcome.text).not.toContain('n2 restarts');
  });
});

test('a synced write that was erased is blamed on the disk, and not on a missing fsync', () => {
  const { propertyDetails, record } = planOutcome(
    primaryBackup,
    '100ms request c1 put a 1; 3s crash n1; 4s restart n1 empty',
    { servers: 2, settings: { preset: 'redis', appendonly: 'yes' } },
  );
  expect(propertyDetails['AcknowledgedWritesSurvive']!.cause).toEqual({ kind: 'empty-disk', node: 'n1', at: 4_000 });
  expect(record.whyLost('c1.1')).toMatch(/after n1 restarts with an empty disk\.$/);
});

test('a write that Raft loses with all its disks is blamed on the last of them', () => {
  const erased = ['n1', 'n2', 'n3'].map((id, i) => `${2_000 + i}ms restart ${id} empty; ${2_000 + i}ms crash ${id}`);
  const plan = ['1s request c1 put x lost; 1900ms crash n1; 1900ms crash n2; 1900ms crash n3', ...erased].join('; ');
  const { propertyDetails } = planOutcome(raft, plan, { servers: 3 });
  expect(propertyDetails['durability']!.cause).toEqual({ kind: 'empty-disk', node: 'n3', at: 2_002 });
});

test('a backup that replaces a blank disk loses nothing', () => {
  const plan = '900ms backup n3; 1s crash n3; 1100ms restart n3 empty; 1100ms crash n3; 1200ms restart n3 from backup';
  const { propertyDetails } = planOutcome(raft, plan, { servers: 3 });
  const causes = Object.values(propertyDetails).flatMap(({ cause }) => cause?.kind ?? []);
  expect(new Set(causes)).toEqual(new Set(['empty-disk']));
});

describe('a stale local read in Raft', () => {
  const run = (plan: string) =>
    planOutcome(raft, `20ms fire n1 election; ${plan}`, { servers: 3, settings: { reads: 'local' } });
  const erasing = (node: string) => `400ms request c1>n1 put x 1; 700ms crash ${node}; 710ms restart ${node} empty`;

  test.each(['n1', 'n2', 'n3'])('is a violation behind a partition, although %s has lost its disk', (node) => {
    const { outcome } = run(`300ms partition n3 | n1,n2; ${erasing(node)}; 1s request c1>n3 get x`);
    expect(outcome).toMatchObject({ state: 'violated', property: 'ReadSafety' });
  });

  test('is excused at a server that is behind only because it has lost its disk', () => {
    const { propertyDetails } = run(`${erasing('n2')}; 1s request c1>n2 get x`);
    expect(propertyDetails['ReadSafety']!.cause).toEqual({ kind: 'empty-disk', node: 'n2', at: 710 });
  });
});

test.each([
  ['raft', 'lease-clock-skew', 'n4', 318, 'Lease', raft],
  ['raft', 'lease-clock-skew', 'n4', 318, 'linearizability', raft],
  ['multi-paxos', 'stale-read', 'n5', 691, 'ReadSafety', multiPaxos],
  ['multi-paxos', 'lease-clock-skew', 'n4', 654, 'Lease', multiPaxos],
  ['redis-lock', 'paused-holder-unprotected', 'n3', 2_498, 'linearizability', redisLock],
  ['zab', 'zk-3911', 'n2', 344, 'ProcessConsistency', zab],
  ['two-phase', 'heuristic-wrong', 'n4', 652, 'HeuristicDamage', twoPhase],
  ['three-phase', 'split-brain', 'n1', 444, 'AC1', threePhase],
  ['three-phase', 'naive-torn', 'n4', 165, 'NB2', threePhase],
] as const)('%s, %s: the disk that %s loses at %i ms does not excuse %s', (_name, id, node, at, property, plugin) => {
  expect(failureIn(plugin, id, `${at}ms crash ${node}\n${at}ms restart ${node} empty`, property).state).toBe(
    'violated',
  );
});

test('an earlier lack of progress does not turn the harm of a lost disk into a violation', () => {
  const lines = '164ms backup n3\n4055ms crash n2\n4085ms crash n3\n4085ms restart n3 from backup';
  expect(failureIn(paxos, 'duelling-proposers', lines, 'VotesSafe', 3_000).exemption).toMatchObject({
    kind: 'older-disk',
  });
});

test.each([
  ['three-phases', 'unanimous', 'NB1', threePhase],
  ['phantom-read', 'wait-for-replicas', 'AcknowledgedWritesSurvive', primaryBackup],
  ['synchronous-commit', 'hide-until-acknowledged', 'ReadValuesSurvive', primaryBackup],
] as const)('%s without the rule %s violates %s', (id, rule, name, plugin) => {
  const failures = failuresOf(plugin, withChange(presetOf(plugin, id), { off: [rule] }));
  expect(failures).toContainEqual(expect.objectContaining({ name, state: 'violated' }));
});

test('asynchronous replication does not excuse the loss of a write that a failover could have kept', () => {
  const preset = primaryBackup.scenarios.find(({ scenario }) => scenario.off.includes('promote-most-advanced'))!;
  const run = withChange(preset, { config: { ...preset.scenario.config, synchronous_commit: 'local' } });
  expect(failuresOf(primaryBackup, run)[0]).toMatchObject({ name: 'AcknowledgedWritesSurvive', state: 'violated' });
});

/** The protocol with a bug that makes one read return nothing. */
function withEmptyRead(plugin: ProtocolPlugin, op: string): ProtocolPlugin {
  const step: typeof plugin.protocol.step = (state, input) => {
    const [next, effects] = plugin.protocol.step(state, input);
    return [next, effects.map((one) => (one.type === 'reply' && one.op === op ? { ...one, result: null } : one))];
  };
  return { ...plugin, protocol: { ...plugin.protocol, step } };
}

describe('without sessions, a duplicate excuses only later results for its key', () => {
  const parts = {
    servers: 3,
    clients: 2,
    network: { latency: '10ms' },
    settings: { followers: 'forward', sessions: false },
  };
  const STALE = `0s fire n1 election; 1s request c1 put x 1; 1s request c1>n2 get x; 1025ms cut n1>n2;
    1075ms mend n1>n2; 1085ms crash n1`;
  const TWICE = '500ms request c2>n1 append y a; 501ms duplicate c2>n1#1';

  test.each([
    ['a setting that changes nothing', '2900ms duplication 0%'],
    ['duplicates after the read', '2s duplication 100%; 2s request c1 put x 2'],
  ])('a stale read is a violation in spite of %s', (_, lines) => {
    const outcome = planOutcome(raft, `${STALE}; ${lines}`, { ...parts, uncorrected: ['restart-reads-when-elected'] });
    expect(outcome.properties['linearizability']).toBe('violated');
    expect(outcome.record.verdicts().violated).toContainEqual(expect.objectContaining({ property: 'linearizability' }));
  });

  test.each([
    ['x', 'violated'],
    ['y', 'failed-not-guaranteed'],
  ])('after a duplicated write of y, a wrong read of %s is %s', (key, state) => {
    const plan = `0s fire n1 election; 400ms request c1 put x 1; ${TWICE}; 1s request c1 get ${key}`;
    const plugin = withEmptyRead(raft, 'c1.2');
    expect(planOutcome(plugin, plan, parts).properties['linearizability']).toBe(state);
    const { scenario } = assemble(plugin, { ...parts, plan: plan.split('; ') });
    const branch = playedBranch(plugin, 'first-election', { ...scenario, until: 1_500 });
    const last = branch.moments.length - 1;
    expect([outcomeAt(branch, last, 'en').state, violatedAt(branch, last)]).toEqual([state, state === 'violated']);
  });

  test.each([
    ['request', TWICE, 510],
    ['redirect', '500ms request c1>n2 append y a; 505ms duplication 100%; 511ms duplication 0%', 530],
  ])('a duplicated %s excuses an append that is executed twice', (_, lines, at) => {
    const plan = `0s fire n1 election; ${lines}; 1s request c1 get y`;
    const { propertyDetails, record } = planOutcome(raft, plan, { ...parts, settings: { sessions: false } });
    expect(record.report().operations.at(-1)!.result).toBe('aa');
    expect(propertyDetails['linearizability']!.cause).toEqual({ kind: 'duplicate-write', node: null, at });
    expect(record.verdicts().violated).toEqual([]);
  });
});

test('a leader that only former members have elected does not violate a Multi-Paxos lease', () => {
  const plan = `0s fire n3 election; 1s request c1>n3 members n1,n3,n4; 1025ms cut n3>n1,n3>n2; 2s cut n3-n4,n1-n3,n2-n3;
    2030ms fire n1 election; 2300ms request c2>n3 get x`;
  const settings = { lease: true, reads: 'lease', sessions: false, electionTimeout: 1_000, members: 'n1,n2,n3' };
  const { properties } = planOutcome(multiPaxos, plan, {
    servers: 4,
    clients: 2,
    network: { latency: '10ms' },
    settings,
  });
  expect(properties).toMatchObject({ Lease: 'holds', ReadSafety: 'holds' });
});

describe('Multi-Paxos without sessions', () => {
  const parts = { servers: 3, clients: 2, network: { latency: '10ms' }, settings: { sessions: false } };
  const TWICE = `0s fire n1 election; 400ms request c1 put x 1; 500ms request c2>n1 append y a; 501ms duplicate c2>n1#1;
    502ms delay c2>n1#1 200ms`;

  test('a duplicated write excuses the results for its key', () => {
    const { propertyDetails, record } = planOutcome(multiPaxos, `${TWICE}; 1s request c1 get y`, parts);
    expect(record.report().operations.at(-1)!.result).toBe('aa');
    expect(propertyDetails['linearizability']!.cause).toMatchObject({ kind: 'duplicate-write' });
  });

  test('a wrong result for another key is a violation', () => {
    const { properties } = planOutcome(withEmptyRead(multiPaxos, 'c1.2'), `${TWICE}; 1s request c1 get x`, parts);
    expect(properties['linearizability']).toBe('violated');
  });
});

test.each([
  ['raft', 'ReadSafety', raft],
  ['multi-paxos', 'ReadSafety', multiPaxos],
  ['zab', 'SameState', zab],
])('%s: a lost disk does not excuse a value that does not follow from the log', (_name, property, plugin) => {
  const faulty = withWrongResults(plugin, (result) => (result === '1' ? 'never-written' : result));
  const plan = '1s request c1 put x 1; 2s crash n2; 2s restart n2 empty; 2s crash n2; 4s request c1 get x';
  expect(planOutcome(faulty, plan, { servers: 3 }).properties[property]).toBe('violated');
});

test('a lost disk may still explain a read of an older value', () => {
  const stale = withWrongResults(raft, () => null);
  const plan = '1s request c1 put x 1; 2s crash n2; 2s restart n2 empty; 2s crash n2; 4s request c1 get x';
  expect(planOutcome(stale, plan, { servers: 3 }).properties['ReadSafety']).toBe('failed-not-guaranteed');
});

test('a lost disk excuses the different data of a Raft server that repeats a term', () => {
  const plan = `1s request c1 put x 1; 1s request c1 put x 2; 2s crash n1; 2s restart n1 empty;
    3s request c1 put y 1; 3s request c1 put y 2; 3s request c1 put y 3`;
  const { outcome } = planOutcome(raft, plan, { servers: 1, settings: { sessions: false } });
  expect(outcome.state).toBe('failed-not-guaranteed');
});

test('a disk that is lost later does not excuse a result that is not sequentially consistent', () => {
  const plan = '1s request c1 put x 1; 1s request c1 get x; 2s crash n1; 2s restart n1 empty; 2s request c1 get y';
  const { properties, propertyDetails } = planOutcome(withEmptyRead(zab, 'c1.2'), plan, {
    servers: 3,
  });
  expect(properties['sequential-consistency']).toBe('violated');
  expect(propertyDetails['sequential-consistency']!.at).toBeLessThan(2_000);
});

describe('a stale read on the ring', () => {
  const PLAN = '50ms hold n3>n1; 100ms request c1>n3 put x 1; 160ms request c2>n1 get x';
  const run = (settings: ScenarioParts['settings'] & object, off: readonly string[] = [], plan = PLAN, servers = 3) =>
    planOutcome(ring, plan, { servers, clients: 2, network: { latency: [10, 10] }, settings, off });

  test.each([{}, { writeQuorum: 1 }])(
    'is a violation if a full read quorum would have prevented it: %j',
    (settings) => {
      expect(run(settings, ['read-quorum']).outcome).toMatchObject({ state: 'violated', property: 'Fresh' });
      expect(run(settings).outcome.state).toBe('holds');
    },
  );

  test('is a violation if there are fallback servers but none was used', () => {
    const { outcome } = run({}, ['read-quorum'], PLAN.replaceAll('n1', 'n4'), 5);
    expect(outcome).toMatchObject({ state: 'violated', property: 'Fresh' });
  });

  test('is excused by quorums that did not overlap', () => {
    expect(run({ readQuorum: 1 }).propertyDetails['Fresh']!.cause).toMatchObject({ kind: 'small-quorums' });
  });

  test('is blamed on the disk if the quorums did overlap', () => {
    const plan = '100ms request c1>n3 put x 1; 150ms crash n3; 151ms restart n3 empty; 160ms request c2>n3 get x';
    expect(run({ readQuorum: 1 }, [], plan).propertyDetails['Fresh']!.cause).toMatchObject({ kind: 'empty-disk' });
  });

  test('the replays catch a ring that excuses every failure by its settings', () => {
    const exemption = () => exemptionOf('sloppy-quorums');
    const lenient = { ...ring, properties: ring.properties.map((property) => ({ ...property, exemption })) };
    const preset = ring.scenarios.find(({ scenario }) => scenario.off.includes('read-quorum'))!;
    expect(excusedByMistake(lenient, preset)).toMatchObject([{ name: 'Fresh' }]);
    expect(hiddenViolations(lenient, preset, () => failuresOf(ring, preset))).toMatchObject([{ name: 'Fresh' }]);
  });
});
