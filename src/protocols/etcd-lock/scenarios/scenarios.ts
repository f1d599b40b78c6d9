/** The etcd lock's scenarios. */
import { FIXED_LATENCY, preset, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { defineScenarios, without } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { commonScenarios, leaderOutOfReach } from '#protocols/shared/locks/scenarios/scenarios.ts';

const common = commonScenarios(1_200, true, 3);
const THREE = { clients: ['c1', 'c2', 'c3'] };

const queue = preset(1_900, { clients: ['c1', 'c2', 'c3', 'c4'] })`
  500ms request c1 lock x
  600ms request c2 lock x
  700ms request c3 lock x
  800ms request c4 lock x
  1100ms request c1 unlock x
  1500ms request c2 unlock x`;

const leaderCrashes = preset(2_800)`
  500ms request c1 lock x
  700ms request c2 lock x
  1500ms crash leader`;

const TWO_LEADERS_CRASH = `500ms request c1 lock x
  650ms crash c1
  700ms request c2 lock x
  1000ms crash n1
  1500ms restart n1
  1800ms crash n2
  2300ms restart n2`;

const FOUR_SERVERS_CRASH = `${TWO_LEADERS_CRASH}
  2600ms crash n3
  3100ms restart n3
  3400ms crash n1
  3900ms restart n1`;

const SPECS = {
  ...common,
  queue,
  'all-watch-the-holder': without('wait-for-next-older', 'OneWake', queue),
  'first-by-name': without(
    'oldest-owns',
    'OneHolder',
    preset(1_100)`
      500ms request c2 lock x
      700ms request c1 lock x`,
  ),
  'missed-deletion': without(
    'watch-from-revision',
    'Watched',
    preset(1_300)`
      500ms request c1 lock x
      700ms request c2 lock x
      750ms request c1 unlock x`,
  ),
  'waits-for-itself': without(
    'create-once',
    'HandedOn',
    preset(4_200)`
      500ms request c1 lock x
      520ms cut n1>c1
      560ms mend n1>c1`,
  ),
  'expired-while-waiting': without(
    'check-key-after-wait',
    'TakenWithKey',
    preset(3_400, THREE)`
      500ms request c1 lock x
      600ms request c2 lock x
      700ms request c3 lock x
      900ms cut c2-n1,c2-n2,c2-n3
      2400ms mend c2-n1,c2-n2,c2-n3
      2900ms request c1 unlock x`,
  ),
  'unguarded-write': without('guard-writes', 'NoStaleWrite', {
    ...common['paused-holder'],
    config: { protection: 'transaction' },
  }),
  'leader-crashes': leaderCrashes,
  'no-extension': without('extend-on-promotion', 'EndsRightly', leaderCrashes),
  'renewed-for-ever': preset(5_400, { config: { dialKeepAlive: true }, formerly: { plan: FOUR_SERVERS_CRASH } })`
    ${TWO_LEADERS_CRASH}
    2600ms crash leader
    3100ms restart crashed
    3400ms crash leader
    3900ms restart crashed`,
  'lease-checkpoints': { plan: TWO_LEADERS_CRASH, config: { checkpointEvery: 200 }, until: 2_900 },
  'through-a-follower': leaderOutOfReach(2_600, 'n2'),
  'follower-hangs': preset(3_000)`
    500ms request c1>n2 lock x
    700ms request c2 lock x
    1500ms pause n2`,
  'stuck-watch': preset(4_500, THREE)`
    500ms request c1 lock x
    600ms request c2>n3 lock x
    700ms request c3 lock x
    1000ms cut n3-n1,n3-n2
    3000ms request c1 unlock x`,
  'mixed-tokens': preset(1_900, { ...THREE, config: { headerTokens: 'c2' } })`
    500ms request c1 lock x
    600ms request c2 cycle x
    700ms request c3 cycle x
    900ms request c1 unlock x`,
  'revoked-on-one-server': without('revoke-by-log', 'RevisionRises', common['holder-crashes']),
  'late-keep-alive': without(
    'expired-is-expired',
    'KeptAliveLives',
    preset(2_200)`
      500ms request c1 lock x
      700ms request c2 lock x
      800ms hold c1>n1,c1>n2,c1>n3
      1665ms release c1>n1,c1>n2,c1>n3`,
  ),
  'old-leader-revokes': without(
    'revoke-only-as-leader',
    'EndsRightly',
    preset(3_000, { config: { dialKeepAlive: true } })`
      500ms request c1 lock x
      700ms pause n1
      2300ms resume n1`,
  ),
};

export type ScenarioId = keyof typeof SPECS;

export const ETCD_SCENARIOS = defineScenarios(
  { protocol: 'etcd-lock', servers: servers(4), clients: ['c1', 'c2'], network: FIXED_LATENCY, seed: 3 },
  SPECS,
);
