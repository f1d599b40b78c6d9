/** The scenarios, in picker order. n1 is the primary, n2 the replica, n3 the archive and n4 a spare server. */
import { FIXED_LATENCY, preset, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { defineScenarios, without } from '#protocols/shared/kit/scenarios/scenarios.ts';

const WITH_SPARE = { servers: servers(4) };
/** For scenarios about how much time is lost. */
const AS_CHART = { panels: ['recovery'] };

const THREE_ROWS = `
    100ms request c1 put a 1
    200ms request c1 put b 2
    300ms request c1 put c 3`;

const SPECS = {
  'point-in-time': preset(2_200)`
    100ms request c1 put a 1
    200ms request n1 basebackup
    400ms request c1 put b 2
    550ms request c1 put c 3
    800ms request c1 delete-all
    1000ms request c1 put d 4
    1200ms request n1 switch-wal
    1400ms request n1 restore time=700ms action=promote
    1900ms request c1 count`,
  'replica-is-not-a-backup': preset(1_500)`${THREE_ROWS}
    400ms request n1 basebackup
    700ms request c1 delete-all
    900ms request c1>n2 count
    1000ms request n1 switch-wal
    1100ms crash n1
    1200ms request n2 promote`,
  'inclusive-target': preset(1_600, WITH_SPARE)`
    100ms request c1 put a 1
    200ms request n1 basebackup
    400ms request c1 put b 2
    600ms request c1 delete-all
    800ms request n1 switch-wal
    1000ms request n4 restore xid=3
    1300ms request c1>n4 count`,
  'unarchived-log': preset(2_500, { ...WITH_SPARE, ...AS_CHART, config: { wal_segment_size: 8 } })`
    50ms request c1 put k1 0
    100ms request n1 basebackup
    200ms request c1 workload 100ms
    1640ms request c1 workload off
    1650ms crash n1
    1650ms crash n2
    1900ms request n4 restore latest`,
  'archive-gap': preset(2_000, WITH_SPARE)`
    100ms request c1 put a 1
    200ms request n1 basebackup
    400ms request c1 put b 2
    500ms request n1 switch-wal
    600ms request c1 put c 3
    700ms request n1 switch-wal
    800ms request c1 put d 4
    900ms request n1 switch-wal
    1100ms request n3 remove segment=3
    1200ms crash n1
    1200ms crash n2
    1400ms request n4 restore latest`,
  'broken-chain': preset(2_200, WITH_SPARE)`${THREE_ROWS}
    400ms request c1 put d 4
    500ms request n1 basebackup
    800ms request c1 put a 5
    950ms request n1 basebackup incremental
    1200ms request c1 put b 6
    1400ms request n1 basebackup incremental
    1600ms request n3 remove backup=b2
    1700ms crash n1
    1700ms crash n2
    1900ms request n4 restore latest`,
  'delayed-replica': preset(2_400, { config: { recovery_min_apply_delay: 1_000 } })`${THREE_ROWS}
    1500ms request c1 delete-all
    1700ms request c1>n2 count
    1800ms crash n1
    1900ms request n2 promote
    2100ms request c1>n2 count`,
  'snapshot-loop': preset(3_300, { ...AS_CHART, config: { copyTime: 5 } })`
    0ms request c1 workload 100ms
    550ms request n1 snapshot
    930ms request n1 restore snapshot
    1550ms request n1 snapshot
    1930ms request n1 restore snapshot
    2550ms request n1 snapshot
    2930ms request n1 restore snapshot
    2950ms request c1 workload off`,
  'fuzzy-backup': without(
    'replay-backup-log',
    'RestoredStateExisted',
    preset(2_000, { ...WITH_SPARE, config: { copyTime: 200 } })`
    100ms request c1 put a 1
    200ms request c1 put b 1
    300ms request n1 basebackup
    520ms request c1 put a 2
    620ms request c1 put b 2
    900ms request n4 restore immediate`,
  ),
  'reused-timeline': without(
    'new-timeline',
    'ArchiveNeverOverwritten',
    preset(2_400)`
    100ms request c1 put a 1
    200ms request n1 basebackup
    400ms request c1 put b 2
    550ms request c1 put c 3
    700ms request n1 switch-wal
    900ms request n1 restore xid=2 action=promote
    1200ms request c1 put d 4
    1400ms request n1 switch-wal
    1700ms request n1 restore timeline=1
    2100ms request c1 get c`,
  ),
};

export type ScenarioId = keyof typeof SPECS;

export const RECOVERY_SCENARIOS = defineScenarios(
  { protocol: 'recovery', servers: servers(3), clients: ['c1'], network: FIXED_LATENCY },
  SPECS,
);
