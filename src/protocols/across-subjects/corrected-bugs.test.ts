/**
 * The checkers find the bugs that earlier releases had: without its correction, each run fails a property or the audit.
 * Only a regression test catches the bug behind `registration-follows-redirects`, because the audit repeats a request
 * that fails.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { Run } from '#checks/fuzz/run.ts';
import { NODE_THREW, PROMISES } from '#checks/properties.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { withUncorrected } from '#model/corrections.ts';
import { openSaved } from '#testing/saved-runs/replayed.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { plugins } from '#protocols/index.ts';
import { lateAttempt } from '#testing/subjects/admin-copies.ts';

/** A frozen run, the check that fails, and another scenario if the frozen one does not show the harm. */
type Bug = readonly [run: string, check: string, parts?: ScenarioParts];

const BUGS: readonly Bug[] = [
  ['multi-paxos/step-down-when-overruled', 'LogAgreement'],
  ['multi-paxos/reconfigure-once', 'ExactlyOnce'],
  [
    'multi-paxos/persist-members',
    AUDIT,
    { servers: 5, seed: 2, settings: { members: 'n1,n2,n3' }, plan: ['1s request c1 members n3,n4,n5'] },
  ],
  ['multi-paxos/propose-unprotected-writes-once', 'linearizability'],
  [
    'multi-paxos/former-members-campaign',
    'LeaderInTime',
    {
      servers: 4,
      clients: 2,
      network: { latency: '10ms' },
      settings: { variant: 'multi', members: 'n1,n2' },
      plan: `0s fire n1 election; 1s partition n1,n2 | n3,n4; 1s request c1>n1 members n3; 1s request c2>n1 members n4;
        1055ms mend n2-n3; 1055ms fire n2 election; 1066ms cut n2>n3; 1110ms mend n2>n3; 1126ms cut n2>n3;
        1500ms crash n1,n2; 1500ms restart n1,n2; 2s heal`.split(/;\s*/),
    },
  ],
  ['multi-paxos/restart-reads-with-new-members', 'ReadSafety'],
  ['multi-paxos/former-members-only-inform', 'LeaderInTime'],
  ['two-phase/acceptors-remember', 'ForgetSafe'],
  ['two-phase/forgotten-work-refused', 'AC1'],
  ['two-phase/readers-not-asked', 'AC1'],
  ['two-phase/takeovers-wait-longer', 'AC5'],
  ['raft/restart-reads-when-elected', 'ReadSafety'],
  ['raft/log-admin-outcomes', 'ExactlyOnce'],
  [
    'raft/log-unknown-server',
    'ExactlyOnce',
    { servers: 3, plan: `0s fire n1 election; ${lateAttempt('add n4')}; 2s server n4 at n1; 6s heal`.split(/;\s*/) },
  ],
  ['zab/client-order', 'ClientOrder'],
  ['zab/replay-in-batches', NODE_THREW],
  ['zab/register-after-expiry', AUDIT],
  ['zab/resend-missed-votes', 'LeaderInTime'],
  ['ring/name-after-restart', 'ExactSiblings'],
  ['ring/transfer-replies', 'Durable'],
  ['ring/transfer-replies', 'QuorumMoved'],
  [
    'ring/hand-over-everything',
    AUDIT,
    {
      servers: 3,
      settings: { copies: 1, readQuorum: 1, writeQuorum: 1, positions: 'n1:300 n2:100 n3:200' },
      plan: ['0s crash n2', '100ms request c1>n3 put x 1', '1s request c1 leave n3'],
    },
  ],
  ['ring/reads-count-current-replicas', 'Fresh'],
  ['ring/ring-commands-once', 'RingForward'],
  ['primary-backup/switchover-epoch-from-monitor', 'AcknowledgedWritesSurvive'],
  ['primary-backup/new-epoch-after-restart', 'AcknowledgedWritesSurvive'],
  ['primary-backup/attempts-outlast-restart', 'LogMatching'],
  ['primary-backup/step-down-before-takeover', 'OnePrimary'],
  ['primary-backup/one-lease-at-a-time', 'OnePrimary'],
  ['primary-backup/failback-abandons-epoch', AUDIT],
  ['file-store/copies-keep-their-identity', 'ReadsReturnWrittenBytes'],
  ['store/one-number-per-command', 'AcknowledgedWritesSurvive'],
  ['store/archive-follows-failover', 'RestoredStateExisted'],
  [
    'store/failover-keeps-monitor-commands',
    'AcknowledgedWritesSurvive',
    {
      settings: { shards: 1, spareShards: 1, copies: 2, replication: 'primary-async', rate: 5 },
      plan: ['1s crash s2b', '2s request monitor add-shards 1', '3s crash s2a', '3s restart s2b', '5s restart s2a'],
    },
  ],
  ['chubby/lone-master-notices-pause', 'SessionOutlivesMaster'],
  ['chubby/acknowledge-without-lease', 'PromptInvalidation'],
  ['row-lock/late-take-ignored', AUDIT],
  ['row-lock/notice-every-lost-connection', AUDIT],
  ['sharded/transactions-read-any-key', 'ExactlyOnce'],
];

/** Later corrections that keep a run from reaching its bug. Both runs of such a bug go without them. */
const HIDDEN_BY: Record<string, readonly string[]> = {
  'primary-backup/attempts-outlast-restart': ['notice-every-lost-connection'],
};

/** The audit begins this long after the plan's last line. */
const SETTLING_MS = 3_000;

test.for(BUGS)('%s: without the correction, %s fails', async ([name, check, parts]) => {
  const { plugin, trace } = await openSaved(savedIn('corrections.txt').find((saved) => saved.name === name)!);
  const { audit } = await plugin.randomTests();
  const given = parts === undefined ? trace.scenario : assemble(plugin, parts).scenario;
  const failureWithout = (...corrections: string[]): string | undefined => {
    const scenario = withUncorrected(given, [...corrections, ...(HIDDEN_BY[name] ?? [])]);
    const until = scenario.plan.at(-1)![0] + SETTLING_MS;
    // Another property may notice the bug first.
    const options = { audit, ...(corrections.length > 0 && { properties: [check] }) };
    const run = new Run(plugin, { scenario, until }, clockScheduler(scenario), new Set(), options);
    return run.advance(Infinity)!.violation?.property;
  };
  expect(failureWithout(name.split('/')[1]!)).toBe(check);
  expect(failureWithout()).toBeUndefined();
});

test('the corrections claim to protect exactly the properties that these runs violate', async () => {
  const declared = (await Promise.all(plugins.map(({ load }) => load())))
    .flatMap(({ protocol }) => Object.entries(protocol.corrections ?? {}))
    .flatMap(([name, { protects = [] }]) => protects.map((property) => `${name} ${property}`));
  const general: readonly string[] = [AUDIT, NODE_THREW, ...Object.values(PROMISES)];
  const shown = BUGS.flatMap(([run, check]) => (general.includes(check) ? [] : `${run.split('/')[1]} ${check}`));
  expect(new Set(declared)).toEqual(new Set(shown));
});
