/** Tests that a property of a built-in subject holds only after it has had a real case. */
import { describe, expect, test } from 'vitest';
import { playRun } from '#library/run.ts';
import type { PropertyStates, RunOptions } from '#library/types.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const subjects = await Promise.all([...plugins, ...draftPlugins()].map(({ load }) => load()));
const named = subjects.map((plugin): [string, ProtocolPlugin] => [plugin.protocol.name, plugin]);

/** A plan has a semicolon between its lines. */
const run = (name: string, { plan = '', ...options }: RunOptions) =>
  playRun(new Map(named).get(name)!, { ...options, plan: plan.replaceAll('; ', '\n') });
const holding = ({ properties }: PropertyStates) =>
  Object.keys(properties).filter((name) => properties[name] === 'holds');

test.each(named)('every property of %s says what counts as a case', (_name, plugin) => {
  const variants = new Set([plugin, ...plugin.scenarios.map(({ scenario }) => pluginFor(plugin, scenario))]);
  const properties = [...variants].flatMap((variant) => variant.properties).filter(({ kind }) => kind === 'always');
  const silent = properties.filter((one) => one.appliesTo === undefined && one.meetsDeadline === undefined);
  expect(silent.map(({ name }) => name)).toEqual([]);
});

test.each(named)('no property of %s holds after one millisecond', (name) => {
  expect(holding(run(name, { until: 1 }))).toEqual([]);
});

const RAFT_LOG = 'ElectionSafety LogMatching StateMachineSafety';

/** Without clients or faults, only elections and a leader's own entries give a property something to check. */
const HOLDING_WHEN_IDLE: { readonly [subject: string]: string } = {
  raft: `${RAFT_LOG} LeaderAppendOnly VoteOnce Electable CommittedOnQuorum MatchTruth CommitInLog MessageOnDisk Monotone
    NoNeedlessElection TimeoutSinceLeader LeaderInTime OwnTermCommits`,
  'multi-paxos': `Agreement LogAgreement PrefixExec SlotValue PromisedByQuorum CommittedOnQuorum
    NoGapApply BallotOwner PromiseMonotone VoteIsPromise MessageOnDisk HolesFilled LeaderInTime DecidedInTime`,
  zab: `Leadership1 Leadership2 LeaderNewest ProcessConsistency SyncOrder Epochs MessageOnDisk BestVote BestElected
    LeaderInTime JoinInTime`,
  sharded: RAFT_LOG,
  'zookeeper-lock': 'OwnSession Leadership2 TotalOrder Agreement',
  'etcd-lock': RAFT_LOG,
  'consul-lock': RAFT_LOG,
  chubby: 'OneMaster Agreement LogAgreement PrefixExec CommittedOnQuorum',
  store: RAFT_LOG,
  'file-store': RAFT_LOG,
};

sweep(named)('in an idle cluster of %s, only the properties of its log hold', (name) => {
  const expected = HOLDING_WHEN_IDLE[name]?.split(/\s+/) ?? [];
  expect(holding(run(name, { until: 1_500 })).toSorted()).toEqual(expected.toSorted());
});

sweep<[string, string[]]>([
  ['raft', ['LeaderCompleteness']],
  ['multi-paxos', ['PrepareComplete', 'VotesSafe']],
  ['zab', ['LeaderLogCompleteness', 'GlobalPrimaryOrder', 'PrimaryIntegrity']],
])('in %s, %j hold only once a leader has had a predecessor', (name, properties) => {
  const plan = '500ms request c1 put x 1; 1s crash leader; 2500ms request c1 put x 2';
  const heldAt = (until: number) =>
    holding(run(name, { servers: 3, plan, until })).filter((one) => properties.includes(one));
  expect([heldAt(990), heldAt(4_000)]).toEqual([[], properties]);
});

test('in Paxos, VotesSafe holds only once there has been a lower ballot', () => {
  const stateAfter = (plan: string) => run('paxos', { plan, until: 500 }).properties['VotesSafe'];
  expect(stateAfter('0s request c1>n1 propose a')).toBe('not-checked');
  expect(stateAfter('0s request c1>n1 read; 0s request c1>n2 propose a')).toBe('holds');
});

const latency = (millis: number) => ({ network: { latency: `${millis}ms` } });

describe('a replica that never gets a write', { tags: 'slow' }, () => {
  const plan = '500ms crash n2; 1s request c1>n3 put x 1; 2s restart n2';
  const settings = { replyTimeout: 1_000, retryAfter: 3_000 };
  const ring = (options: RunOptions) =>
    run('ring', { servers: 3, until: 12_000, settings, plan, ...options }).properties;
  const off = ['anti-entropy', 'hinted-handoff'];

  test.each([30, 31, 300])('violates the ring’s convergence at %i ms of latency, unless it is repaired', (millis) => {
    expect(ring({ off, ...latency(millis) })['TreesEqual']).toBe('violated');
    expect(ring(latency(millis))['TreesEqual']).toBe('holds');
  });

  test.each(['2s crash c1', '2s cut c1-n1', '2s slow c1>n1 5s', '2s slow n1>n2 1s; 2500ms slow n1>n2 off'])(
    'still violates it after %s',
    (action) => {
      expect(ring({ off, plan: `${plan}; ${action}` })['TreesEqual']).toBe('violated');
    },
  );

  test('leaves it not checked before the deadline', () => {
    expect(ring({ off, until: 3_000 })['TreesEqual']).toBe('not-checked');
  });

  test.each([100, 101, 400])('violates multi-primary’s convergence at %i ms of latency', (millis) => {
    const options = { plan: '0s crash n2; 1s request c1>n1 put x 1; 3s restart n2', until: 20_000, ...latency(millis) };
    expect(run('multi-primary', { ...options, off: ['anti-entropy'] }).properties['Convergence']).toBe('violated');
    expect(run('multi-primary', options).properties['Convergence']).toBe('holds');
  });
});

describe('a premise that is not met', { tags: 'slow' }, () => {
  const twoDown = { servers: 3, plan: '0s crash n2,n3' };
  const oneDown = { plan: '0s crash n2' };

  test.each<[string, string, string, RunOptions]>([
    ['zab', 'LeaderInTime', 'slow-network', { servers: 3, ...latency(600) }],
    ['zab', 'LeaderInTime', 'no-connected-quorum', twoDown],
    ['raft', 'LeaderInTime', 'slow-network', latency(600)],
    ['raft', 'LeaderInTime', 'no-connected-quorum', twoDown],
    ['raft', 'NoNeedlessElection', 'no-pre-vote', { settings: { preVote: false } }],
    ['paxos', 'DecidedInTime', 'slow-network', latency(600)],
    ['multi-paxos', 'LeaderInTime', 'no-connected-quorum', twoDown],
    ['two-phase', 'AC5', 'lasting-fault', oneDown],
    ['three-phase', 'AC5', 'slow-network', latency(600)],
    ['ring', 'TreesEqual', 'lasting-fault', oneDown],
    ['primary-backup', 'ReplicasCatchUp', 'lasting-fault', oneDown],
    ['sharded', 'MovesEnd', 'slow-network', latency(600)],
    ['etcd-lock', 'HandedOn', 'lasting-fault', oneDown],
  ])('leaves %s’s %s not checked because of %s', (subject, property, kind, options) => {
    const { properties, propertyDetails } = run(subject, { until: 1_500, ...options });
    expect([properties[property], propertyDetails[property]!.cause?.kind]).toEqual(['not-checked', kind]);
    expect(propertyDetails[property]!.reason).toMatch(/^It cannot be checked (while|without) /);
  });
});

describe('a deadline holds only once its outcome has happened', { tags: 'slow' }, () => {
  const leader = '0s fire n1 election';

  test.each<[string, string, number, number, RunOptions]>([
    ['raft', 'LeaderInTime', 5, 500, { plan: leader, settings: { preVote: false } }],
    ['raft', 'TransferInTime', 1_515, 2_000, { plan: `${leader}; 1500ms request c1>n1 transfer n2` }],
    ['raft', 'LeaderInReach', 520, 1_500, { plan: `${leader}; 500ms crash n2,n3` }],
    ['zab', 'LeaderInReach', 1_020, 4_000, { plan: '1s cut n3-n1; 1s cut n3-n2' }],
    ['paxos', 'DecidedInTime', 115, 500, { plan: '100ms request c1 propose x' }],
    ['ring', 'HintsHome', 1_990, 3_000, { plan: '0s crash n2; 1s request c1 put x 1; 2s restart n2', servers: 4 }],
  ])('%s’s %s', (subject, property, waiting, done, options) => {
    const stateAt = (until: number) =>
      run(subject, { servers: 3, ...latency(10), ...options, until }).properties[property];
    expect([stateAt(waiting), stateAt(done)]).toEqual(['not-checked', 'holds']);
  });
});

test('a ZAB server that has accepted a later epoch is not guaranteed to join', { tags: 'slow' }, () => {
  const { properties, propertyDetails } = planOutcome(
    new Map(named).get('zab')!,
    '0s crash n3; 2s restart n3; 16s request c1 get x',
    { servers: 3, disks: { n3: { acceptedEpoch: 5 } } },
  );
  expect(properties['JoinInTime']).toBe('failed-not-guaranteed');
  expect(propertyDetails['JoinInTime']!.cause).toMatchObject({ kind: 'later-epoch', node: 'n3' });
});
