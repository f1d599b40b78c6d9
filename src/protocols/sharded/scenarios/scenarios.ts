/**
 * All scenarios, in display order. By default there are four shards and two groups with their own servers, whose leaders
 * the plan elects at the start. Of the four shards, 0 holds b and f, 1 holds c and g, 2 holds d and h, and 3 holds a and
 * e. g1 starts with the even ones.
 */
import type { Scenario } from '#model/trace.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { defineScenarios } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { ShardedProperty } from '#protocols/sharded/verify/properties.ts';
import { formerOf, overlapping } from './former.ts';

type ShardedSpec = PresetSpec<ShardedRule, ShardedProperty>;
/** `until` defaults to 2,500 ms. */
type Spec = Omit<ShardedSpec, 'until'> & Partial<ShardedSpec>;

/** n1 is the controller, and each group has `size` servers, of which the first leads. */
function separate(size: number, spec: Spec): Spec {
  const config: Scenario['config'] = { shards: 4, groups: 2, ownServers: true, ...spec.config };
  const groups = Number(config['groups']);
  const leaders = [1, ...Array.from({ length: groups }, (_, index) => 2 + index * size)];
  const elections = leaders.map((server, group) => `1ms fire n${server} election:g${group}\n`);
  return { ...spec, servers: servers(1 + groups * size), config, plan: elections.join('') + spec.plan };
}

/** g1 is n2, g2 is n3, and g3 is n4. */
const single = (spec: Spec): Spec => separate(1, spec);
/** g1 is n2 to n4, and g2 is n5 to n7. */
const replicated = (spec: Spec): Spec => separate(3, spec);

/** A transfer from g2 to g1. */
const TRANSFER = `100ms request c1 put a 10
  100ms request c2 put b 10
  300ms request c1 transfer a b 4`;

/** Writes the keys a to l. */
const TWELVE_KEYS = `100ms request c1 ${Array.from('abcdefghijkl', (key, index) => `put ${key} ${index + 1}`).join('; ')}`;

/** Switches a rule off and names the property that is then violated. */
const without = (rule: ShardedRule, violates: ShardedProperty) => ({ off: [rule], violates });

const SPECS = {
  'two-groups': single({
    formerly: { config: { shards: 4, groups: 2, replicas: 1 } },
    variesFormer: true,
    until: 400,
    plan: `100ms request c1 put a 1
      200ms request c2 put b 2`,
  }),

  // Moving shards while clients write
  'first-join': single({
    config: { joined: 0 },
    until: 1_200,
    plan: `150ms request c1 put a 1
      320ms request c2 join g1
      900ms request c1 get a`,
  }),
  'second-join': single({
    config: { groups: 3, joined: 1 },
    plan: `100ms request c1 put a 1; put b 2; put c 3; put d 4
      250ms request c2 join g2
      348ms request c2 put a 5`,
  }),
  leave: single({
    config: { groups: 3, joined: 3 },
    until: 2_200,
    plan: `100ms  request c1 put b 1
      200ms  request c1 put c 2
      500ms  request c2 leave g1
      1500ms request c1 get b`,
  }),
  'stale-client': single({
    until: 1_600,
    plan: `100ms  request c1 put a 1
      250ms  request c2 move 3 g1
      1000ms request c1 put a 2`,
  }),
  'leader-dies-pulling': replicated({
    until: 3_500,
    plan: `100ms  request c1 put b 1; put f 2
      200ms  request c1 put a 3
      300ms  request c2 move 0 g2
      430ms  crash n5
      1500ms request c1 get b`,
  }),
  'controller-partition': {
    until: 3_500,
    ...overlapping({
      config: {},
      plan: `100ms  request c1 workload 60ms
        300ms  cut n1-n2,n1-n3,n2-n3
        500ms  request c2 join g3
        1800ms heal
        3000ms request c1 workload off`,
    }),
  },
  'hot-shard': single({
    panels: ['ring'],
    until: 2_200,
    plan: `100ms  request c1 put b 1
      100ms  request c2 put d 1
      200ms  request c1 put b 2
      200ms  request c2 put d 2
      550ms  request c2 move 2 g2
      1400ms request c1 put b 3
      1400ms request c2 put d 3`,
  }),
  'range-split': single({
    config: { placement: 'range', shards: 2 },
    panels: ['ring'],
    until: 3_000,
    plan: `100ms  request c1 put a 1; put d 2; put j 3
      280ms  request c1 put z 4
      500ms  request c2 split 0 f
      1000ms request c2 move 2 g2
      1700ms request c1 get j
      2000ms request c2 merge 2
      2600ms request c1 get j`,
  }),
  'ring-join': single({
    config: { placement: 'ring', groups: 3, shards: 10 },
    panels: ['ring'],
    until: 2_000,
    plan: `${TWELVE_KEYS}
      550ms request c2 join g3`,
  }),

  // Transactions across groups: two-phase commit with a replicated coordinator
  transfer: single({
    until: 1_400,
    plan: `${TRANSFER}
      315ms request c2 get a`,
  }),
  'coordinator-dies': replicated({
    until: 3_500,
    plan: `${TRANSFER}
      375ms  crash n5
      1500ms request c2 get b`,
  }),
  'move-waits': single({
    until: 3_000,
    plan: `${TRANSFER}
      290ms  cut n2>n3
      350ms  request c2 move 0 g2
      900ms  heal
      2400ms request c2 get b`,
  }),

  // One scenario for each rule that can be switched off
  'needless-moves': single({
    config: { groups: 3, shards: 10 },
    ...without('balance-minimal', 'FewestMoves'),
    until: 1_500,
    plan: `${TWELVE_KEYS}
      400ms request c2 join g3`,
  }),
  'skipped-config': single({
    config: { groups: 3, joined: 3 },
    ...without('configs-in-order', 'ConfigsInOrder'),
    plan: `100ms  request c1 put b 1
      200ms  cut n4-n1
      210ms  request c2 move 0 g2
      700ms  request c2 move 1 g2
      1500ms heal`,
  }),
  'old-map': {
    ...without('newer-map-only', 'MapForward'),
    ...overlapping({
      plan: `100ms  request c1 put b 1
        200ms  cut n3-n1,n3-n2
        300ms  request c2 move 0 g2
        1000ms request c1 append b 2
        1300ms request c2 move 0 g1
        1900ms request c1 append b 3`,
    }),
  },
  'two-owners': single({
    ...without('install-before-serve', 'ServedByOne'),
    until: 1_500,
    plan: `100ms request c1 put a 1
      240ms cut n1-n3
      250ms request c2 move 3 g1
      410ms request c2 get a
      600ms heal`,
  }),
  'lost-shard': single({
    ...without('delete-after-ack', 'ShardKept'),
    plan: `100ms  request c1 put b 1
      250ms  request c2 move 0 g2
      355ms  cut n2>n3
      900ms  heal
      1500ms request c1 get b`,
  }),
  'forgotten-session': single({
    ...without('sessions-move-with-shard', 'ExactlyOnce'),
    plan: `100ms  request c1 put b 1
      200ms  cut n2>c1
      210ms  request c1 append b 2
      250ms  request c2 move 0 g2
      400ms  heal
      1800ms request c1 get b`,
  }),
  'done-twice': single({
    ...without('session-table', 'ExactlyOnce'),
    until: 1_500,
    plan: `100ms  request c1 put b 1
      290ms  duplication 100%
      300ms  request c1 append b 2
      305ms  duplication 0%
      1000ms request c1 get b`,
  }),
  'late-write': replicated({
    ...without('check-owner-at-apply', 'OwnerExecutes'),
    until: 2_000,
    plan: `100ms  request c1 put b 1
      300ms  request c2 move 0 g2
      375ms  request c1 put b 2
      1000ms request c1 get b`,
  }),
  'unlogged-vote': replicated({ ...without('prepare-logged-before-vote', 'VoteIsLogged'), plan: TRANSFER }),
  'unlogged-decision': replicated({ ...without('decision-logged-before-told', 'ToldIsDecided'), plan: TRANSFER }),
  'early-unlock': single({
    ...without('locks-until-decision', 'PreparedLocked'),
    plan: `${TRANSFER}
      315ms request c2 get a`,
  }),
  'forgotten-commit': single({
    ...without('end-after-acks', 'Atomic'),
    plan: `${TRANSFER}
      325ms  cut n3>n2
      400ms  heal
      1800ms request c2 get b`,
  }),
  'hasty-abort': replicated({
    ...without('presume-through-log', 'ToldIsDecided'),
    plan: `${TRANSFER}
      325ms  cut n5>n6
      365ms  crash n5
      690ms  fire n6 election:g2
      742ms  cut n6-n7
      1000ms heal`,
  }),
  'late-request': single({
    ...without('late-prepare-refused', 'Atomic'),
    plan: `${TRANSFER}
      305ms  slow n3>n2 300ms
      315ms  slow n3>n2 off
      355ms  cut n2>n3
      900ms  heal
      1800ms request c2 get b`,
  }),
  'late-decision': single({
    ...without('latest-answer-kept', 'ExactlyOnce'),
    config: { giveUpAfter: 400 },
    plan: `${TRANSFER}
      305ms  crash n2
      710ms  request c1 append e 2
      715ms  cut n3>c1
      720ms  restart n2
      721ms  fire n2 election:g1
      760ms  heal
      1800ms request c1 get e`,
  }),
  'torn-transfer': single({
    ...without('moves-wait-for-prepared', 'Atomic'),
    plan: `${TRANSFER}
      290ms  cut n2>n3
      350ms  request c2 move 0 g2
      900ms  heal
      1800ms request c2 get b`,
  }),
} satisfies { readonly [id: string]: Spec };

export type ScenarioId = keyof typeof SPECS;

export const SHARDED_SCENARIOS = defineScenarios(
  { protocol: 'sharded', servers: [], clients: ['c1', 'c2'], network: FIXED_LATENCY },
  Object.fromEntries(Object.entries<Spec>(SPECS).map(([id, spec]) => [id, { until: 2_500, ...spec, ...formerOf(id) }])),
);
