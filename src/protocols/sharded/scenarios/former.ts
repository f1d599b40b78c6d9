/**
 * The scenarios as they were until 1.9.0, on six servers in overlapping groups. Old links contain them, and lessons
 * still start from them, so they must not change.
 */
import type { Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

interface Former {
  readonly config?: Scenario['config'];
  readonly plan: string;
}

/** Elects n2 in the controller, n4 in g1, n6 in g2 and n3 in g3, all within 60 ms. */
const ELECTED = `
  1ms fire n2 election:g0
  1ms fire n4 election:g1
  1ms fire n6 election:g2
  1ms fire n3 election:g3
  `;

const FOUR = { shards: 4 };

const TRANSFER = `100ms request c1 put a 10
  300ms request c1 transfer a b 4`;

const FORMER: { readonly [id: string]: Former } = {
  'first-join': {
    config: { joined: 0 },
    plan: `150ms request c1 put a 1
      400ms request c2 join g1
      900ms request c1 get a`,
  },
  'second-join': {
    config: { joined: 1 },
    plan: `100ms  request c1 workload 50ms
      700ms  request c2 join g2
      2000ms request c1 workload off
      2000ms request c2 query`,
  },
  leave: {
    config: { joined: 3 },
    plan: `100ms  request c1 put b 1
      200ms  request c1 put d 2
      300ms  request c1 put f 3
      500ms  request c2 leave g1
      1500ms request c1 get b
      1600ms request c1 get d
      1700ms request c2 query`,
  },
  'stale-client': {
    plan: `100ms  request c1 put a 1
      300ms  request c2 move 3 g1
      1000ms request c1 append a 2
      1300ms request c1 get a`,
  },
  'leader-dies-pulling': {
    plan: `100ms  request c1 put b 1
      200ms  request c1 put f 2
      300ms  request c2 move 0 g2
      450ms  crash n6
      1000ms request c1 append b 2
      2500ms restart n6
      3000ms request c1 get b`,
  },
  'hot-shard': {
    plan: `100ms  request c1 put b 1
      100ms  request c2 put d 1
      200ms  request c1 append b 2
      260ms  request c1 append b 3
      320ms  request c1 append b 4
      200ms  request c2 append d 2
      260ms  request c2 append d 3
      600ms  request c2 move 2 g2
      1400ms request c1 append b 5
      1400ms request c2 append d 4`,
  },
  'range-split': {
    config: { placement: 'range', shards: 2 },
    plan: `100ms  request c1 put a 1
      160ms  request c1 put d 2
      220ms  request c1 put j 3
      280ms  request c1 put z 4
      500ms  request c2 split 0 f
      1000ms request c2 move 2 g2
      1700ms request c1 get d
      1760ms request c1 get j
      2000ms request c2 merge 2
      2600ms request c1 get j
      2700ms request c2 query`,
  },
  'ring-join': {
    config: { placement: 'ring' },
    plan: `100ms  request c1 workload 50ms
      600ms  request c2 join g3
      1700ms request c1 workload off`,
  },
  transfer: {
    plan: `100ms  request c1 put a 10
      250ms  request c1 transfer a b 4
      260ms  request c2 get a; get b
      900ms  request c2 get a; get b`,
  },
  'coordinator-dies': {
    plan: `${TRANSFER}
      400ms  crash n6
      600ms  request c2 append b 0
      2500ms restart n6
      3000ms request c2 get a; get b`,
  },
  'move-waits': {
    plan: `100ms  request c1 put a 10
      290ms  cut n4>n6
      300ms  request c1 transfer a b 4
      350ms  request c2 move 0 g2
      900ms  heal
      2400ms request c2 get a; get b`,
  },
  'needless-moves': {
    config: { joined: 2 },
    plan: `100ms  request c1 put b 1
      300ms  request c2 join g3`,
  },
  'skipped-config': {
    config: { ...FOUR, joined: 3 },
    plan: `100ms  request c1 put b 1
      200ms  cut n3-n1,n3-n2
      210ms  request c2 move 0 g2
      700ms  request c2 move 1 g2
      1500ms heal`,
  },
  'two-owners': {
    plan: `100ms  request c1 put a 1
      300ms  request c2 move 3 g1
      410ms  request c2 get a
      1000ms request c1 get a`,
  },
  'lost-shard': {
    plan: `100ms  request c1 put b 1
      300ms  request c2 move 0 g2
      450ms  lossy n4>n6 100%
      900ms  lossy n4>n6 off
      1500ms request c1 get b`,
  },
  'forgotten-session': {
    plan: `100ms  request c1 put b 1
      300ms  cut n4>c1
      310ms  request c1 append b 2
      330ms  request c2 move 0 g2
      900ms  heal
      1800ms request c1 get b`,
  },
  'done-twice': {
    plan: `100ms  request c1 put b 1
      290ms  duplication 100%
      300ms  request c1 append b 2
      305ms  duplication 0%
      1000ms request c1 get b`,
  },
  'late-write': {
    plan: `100ms  request c1 put b 1
      300ms  request c2 move 0 g2
      380ms  request c1 put b 2
      1000ms request c1 get b`,
  },
  'unlogged-vote': { plan: TRANSFER },
  'unlogged-decision': { plan: TRANSFER },
  'early-unlock': {
    plan: `${TRANSFER}
      340ms  request c2 get a; get b`,
  },
  'forgotten-commit': {
    plan: `${TRANSFER}
      395ms  cut n6>n4
      700ms  heal
      1800ms request c2 get a; get b`,
  },
  'hasty-abort': {
    plan: `${TRANSFER}
      325ms  cut n6>n1
      375ms  crash n6
      690ms  fire n1 election:g2
      742ms  cut n1-n5
      1000ms heal`,
  },
  'late-request': {
    plan: `${TRANSFER}
      325ms  slow n6>n3 300ms
      460ms  slow n6>n3 off
      475ms  cut n4>n6
      900ms  heal
      1800ms request c2 get a; get b`,
  },
  'late-decision': {
    config: { ...FOUR, giveUpAfter: 400 },
    plan: `100ms  request c1 put a 10
      300ms  request c1 transfer a b 4
      320ms  crash n4
      710ms  request c1 append e 2
      715ms  cut n6>c1
      760ms  heal
      1800ms request c1 get e`,
  },
  'torn-transfer': {
    plan: `100ms  request c1 put a 10
      290ms  cut n4>n6
      300ms  request c1 transfer a b 4
      350ms  request c2 move 0 g2
      900ms  heal
      1800ms request c2 get a; get b`,
  },
};

/** The controller is n1 to n3, g1 is n3 to n5, g2 is n5, n6 and n1, and g3 is n2 to n4. */
export function overlapping({ config = FOUR, plan }: Former) {
  return { servers: servers(6), config, plan: ELECTED + plan };
}

export function formerOf(id: string) {
  return id in FORMER ? { formerly: overlapping(FORMER[id]!), variesFormer: true as const } : {};
}
