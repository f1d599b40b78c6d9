/** The tests of a design. Those of correctness use their own load, and those of speed and stability use the design's. */
import type { ChecklistKind, ChecklistRun } from '#model/load/design-review.ts';
import type { ChecklistItem } from '#model/load/load.ts';
import type { Scenario } from '#model/trace.ts';
import { hasPrimaries, MAX_NODES } from '#protocols/store/node/settings.ts';
import { CACHE, MONITOR, topologyOf } from '#protocols/store/node/topology.ts';
import { reviewSentence, type ReviewStrings } from '#protocols/store/strings/review.ts';
import {
  contended,
  fullestZone,
  isolate,
  links,
  restoreRun,
  slowBackupRun,
  slowMoveRun,
  troubledRequestsRun,
} from './checklist-faults.ts';
import * as criteria from './checklist-results.ts';
import {
  FAULT_MS,
  leftOutLines,
  ownLoadRuns,
  runOf,
  slackOf,
  testUsers,
  type Line,
  type Target,
} from './checklist-runs.ts';
import { longestDelayOf, settingsOf, type Settings } from './figures.ts';

type Reason = keyof ReviewStrings['notApplicable'];
type Context = ReturnType<typeof ownLoadRuns> & { readonly design: Scenario; readonly settings: Settings };

interface Test {
  readonly kind: ChecklistKind;
  /** The properties whose wrong answers fail the test, even if the design does not guarantee them. */
  readonly checked?: readonly string[];
  readonly criterion: criteria.Criterion;
  runs(context: Context): readonly ChecklistRun[] | Reason;
}

const DURABILITY = ['AcknowledgedWritesSurvive'];
const LONGEST_LEASE_MS = 500;
/** More than any log leaves unsynced. */
const ALL_UNSYNCED = 1_000;

const TESTS: { readonly [id in keyof ReviewStrings['tests']]: Test } = {
  'fresh-reads': {
    kind: 'functional',
    checked: ['NoStaleReads', 'ValidResponses'],
    criterion: criteria.linearizable,
    runs(context) {
      const least = Math.max(1, longestDelayOf(context.design) - 1);
      const delay = `${least}-${least + 49}ms`;
      return contended(context, 0, ({ copies }) => [
        ...(copies.length > 1 ? [[0, `slow ${links(copies, copies.slice(-1))} ${delay}`] as const] : []),
        ...(context.settings.cache ? [[0, `slow r1>${CACHE} ${delay}`] as const] : []),
      ]);
    },
  },
  'retried-writes': {
    kind: 'functional',
    checked: ['ValidResponses'],
    criterion: criteria.appliedOnce,
    runs: (context) => contended(context, 0, ({ copies }) => [[-500, `lossy ${links(copies, ['r1'])} 30%`]]),
  },
  'request-outcomes': { kind: 'functional', criterion: criteria.endsOnce, runs: troubledRequestsRun },
  'concurrent-updates': {
    kind: 'functional',
    checked: ['NoLostUpdates'],
    criterion: criteria.noUpdateLost,
    runs(context) {
      if (context.settings.workload !== 'ycsb-f') return 'noUpdates';
      // The requests must outlast the lease. Otherwise they time out before they write, and any design would pass.
      const lease = Math.min(context.settings.lease, LONGEST_LEASE_MS);
      const delay = lease + 200;
      const patient = { lease, clientTimeout: 10 * delay, clientDeadline: 0 };
      const plan = ({ copies }: Target): readonly Line[] => [
        [0, `slow ${links(['r1'], copies)} ${delay}ms`],
        [3 * delay, `slow ${links(['r1'], copies)} off`],
      ];
      return contended(context, 3 * delay, plan, patient);
    },
  },
  deduplication: {
    kind: 'functional',
    checked: ['FilesReadBackIntact', 'NoDanglingReferences'],
    criterion: criteria.chunksShared,
    runs: (context) =>
      context.settings.deduplication ? contended(context, 0, () => [], { distinctChunks: 20 }) : 'noDeduplication',
  },
  latency: { kind: 'performance', criterion: criteria.fastEnough, runs: ({ baseline }) => [baseline] },
  headroom: {
    kind: 'performance',
    criterion: criteria.fastEnough,
    runs({ withMoreLoad }) {
      const run = withMoreLoad(criteria.TARGETS.moreLoad);
      return run === null ? 'tooMuchLoad' : [run];
    },
  },
  balance: {
    kind: 'performance',
    criterion: criteria.evenlyLoaded,
    runs({ design, settings: { shards, sharding } }) {
      const slack = slackOf(design);
      const plan: readonly Line[] = sharding === 'directory' ? [[2_000 + slack, `request ${MONITOR} rebalance`]] : [];
      return shards === 1 ? 'oneShard' : [runOf(design, testUsers(24), () => plan, 5_500 + slack, 2_500 + slack)];
    },
  },
  'leader-crash': {
    kind: 'stability',
    checked: DURABILITY,
    criterion: criteria.staysAvailable,
    runs: ({ baseline, withFault }) => [baseline, withFault(({ leader }) => [[0, `crash ${leader}`]])],
  },
  'router-crash': {
    kind: 'stability',
    criterion: criteria.staysAvailable,
    runs: ({ baseline, withFault }) => [baseline, withFault(() => [[0, 'crash r1']])],
  },
  'silent-router': {
    kind: 'stability',
    criterion: criteria.recovers,
    runs: ({ withSilentFault }) => withSilentFault(() => [[0, 'pause r1']]),
  },
  'zone-loss': {
    kind: 'stability',
    checked: DURABILITY,
    criterion: criteria.staysAvailable,
    runs: ({ baseline, withFault, design, settings }) =>
      settings.zones === 1 ? 'oneZone' : [baseline, withFault(() => [[0, `crash zone:${fullestZone(design)}`]])],
  },
  partition: {
    kind: 'stability',
    checked: DURABILITY,
    criterion: criteria.recovers,
    runs: ({ baseline, withFault, settings }) =>
      settings.copies === 1
        ? 'oneCopy'
        : [
            baseline,
            withFault((target) => [
              [0, isolate(target, MONITOR)],
              [FAULT_MS, 'heal'],
            ]),
          ],
  },
  overload: {
    kind: 'stability',
    criterion: criteria.recovers,
    runs: ({ baseline, withFault }) => [
      baseline,
      withFault(({ copies }) => [
        ...copies.map((node): Line => [0, `request ${node} slowdown 20`]),
        ...copies.map((node): Line => [FAULT_MS, `request ${node} slowdown off`]),
      ]),
    ],
  },
  'add-shard': {
    kind: 'stability',
    checked: DURABILITY,
    criterion: criteria.newShardServes,
    runs(context) {
      const { baseline, withFault, settings } = context;
      const spareShards = Math.max(1, settings.spareShards);
      if (topologyOf({ ...settings, spareShards }).servers.length > MAX_NODES) return 'tooManyNodes';
      const grown = withFault(() => [[0, `request ${MONITOR} add-shards 1`]], { spareShards });
      return [baseline, ...slowMoveRun(context), grown];
    },
  },
  failover: {
    kind: 'recovery',
    checked: DURABILITY,
    criterion: criteria.noWriteLost,
    runs(context) {
      if (context.settings.copies === 1) return 'oneCopy';
      // Consensus would soon elect another leader, which the alias would then name. A primary stays while the monitor hears it.
      const [crash, failover] = hasPrimaries(context.settings) ? [1_000, context.settings.failureTimeout] : [90, 0];
      const back = crash + failover + 1_000 + slackOf(context.design);
      return contended(context, back, (target) => [
        [0, isolate(target)],
        [crash, `crash ${target.leader}`],
        [crash, 'heal'],
        [back, `restart ${target.crashed}`],
      ]);
    },
  },
  'power-failure': {
    kind: 'recovery',
    checked: DURABILITY,
    criterion: criteria.noWriteLost,
    runs(context) {
      const nodes = topologyOf(context.design.config).shards.flat();
      const interval = 1_500 + slackOf(context.design);
      return contended(context, 2 * interval + 1_000, () =>
        [0, interval, 2 * interval].flatMap((at) => [
          ...nodes.map((node): Line => [at, `crash ${node} lose ${ALL_UNSYNCED}`]),
          ...nodes.map((node): Line => [at + 300, `restart ${node}`]),
        ]),
      );
    },
  },
  'cache-restart': {
    kind: 'recovery',
    criterion: criteria.recovers,
    runs: ({ baseline, withFault, settings }) =>
      settings.cache
        ? [
            baseline,
            withFault(() => [
              [FAULT_MS, `crash ${CACHE}`],
              [FAULT_MS, `restart ${CACHE}`],
            ]),
          ]
        : 'noCache',
  },
  restore: {
    kind: 'recovery',
    checked: [...DURABILITY, 'RestoredStateExisted'],
    criterion: criteria.keysRestored,
    runs: (context) =>
      context.settings.backup === 'none' ? 'noBackups' : [...slowBackupRun(context), ...restoreRun(context)],
  },
};

export function storeChecklist(design: Scenario): readonly ChecklistItem[] {
  const context = { ...ownLoadRuns(design), design, settings: settingsOf(design) };
  return (Object.keys(TESTS) as (keyof typeof TESTS)[]).map((id): ChecklistItem => {
    const { kind, checked = [], criterion } = TESTS[id];
    const title = reviewSentence(({ tests }) => tests[id].title);
    const item = { id, kind, title, criterion: reviewSentence(({ tests }) => tests[id].text) };
    const runs = TESTS[id].runs(context);
    if (typeof runs === 'string')
      return { ...item, notApplicable: reviewSentence((strings) => strings.notApplicable[runs]) };
    const { scenario } = runs.at(-1)!;
    return {
      ...item,
      notApplicable: null,
      runs,
      evaluate: (reports) =>
        criteria.evaluate(reports, scenario, checked, criterion, id === 'latency' ? leftOutLines(design) : []),
    };
  });
}
