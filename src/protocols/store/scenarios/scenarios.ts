/** The scenarios and the measured runs. */
import type { Experiment } from '#model/load/load.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { commandsIn, DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { FIXED_LATENCY, preset } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { defineScenarios } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { withDefaults } from '#protocols/store/node/settings.ts';
import { topologyOf } from '#protocols/store/node/topology.ts';
import { withSparesFor } from '#protocols/store/text/commands.ts';

/** A store with one load generator, on the network of a data centre. */
export function storeScenario(settings: Scenario['config'], plan = '', seed = 1): Scenario {
  const lines = parsePlan(plan);
  const config = withSparesFor(withDefaults(settings), commandsIn(lines));
  const nodes = { servers: topologyOf(config).servers, clients: ['c1'] };
  const network = { ...DEFAULT_NETWORK, latency: [1, 2] } as const;
  return { protocol: 'store', ...nodes, config, off: [], seed, network, disks: {}, plan: lines };
}

/** The load begins when the first elections are over. Health checks would only add messages to the picture. */
const small = (settings: Scenario['config']) => {
  const usual = {
    routers: 2,
    check: false,
    startAfter: 500,
    arrivals: 'even',
    serviceDistribution: 'constant',
    serviceTime: 20,
  };
  const { config, servers } = storeScenario({ ...usual, ...settings });
  return { config, servers };
};

/** In an overload, a router's own resends would hide what the scenario is about. */
const PATIENT_ROUTERS = { routerTimeout: 5_000 };

/** The scenarios have slow nodes and little load, so that single requests can be followed. */
export const STORE_SCENARIOS: readonly ScenarioPreset[] = defineScenarios(
  { protocol: 'store', clients: ['c1'], network: FIXED_LATENCY, ...small({}) },
  {
    'one-request': preset(1_100, { clients: ['c1', 'c2', 'c3'], seed: 2, panels: ['requests', 'path'] })`
      500ms request c1 post /cart
      700ms request c2 get /cart
      900ms request c3 post /photo`,
    'leader-crash': preset(5_000, small({ rate: 30, keys: 30, keyDistribution: 'uniform' }))`
      2s crash leader:s1
      4s restart crashed:s1`,
    'hot-key': preset(10_000, {
      ...small({
        ...PATIENT_ROUTERS,
        spareShards: 3,
        workload: 'custom',
        writes: 25,
        keys: 12,
        rate: 18,
        serviceTime: 100,
      }),
      seed: 7,
    })`
      3500ms request monitor add-shards 3
      5s request c1 load 36/s`,
    'retry-storm': preset(
      8_000,
      small({ ...PATIENT_ROUTERS, shards: 1, rate: 18, serviceTime: 40, clientTimeout: 600, clientRetries: 2 }),
    )`
      2s request leader:s1 slowdown 10
      3s request leader:s1 slowdown off`,
    'cold-cache': preset(
      11_000,
      small({
        ...PATIENT_ROUTERS,
        shards: 1,
        cache: true,
        cacheTtl: 60_000,
        workload: 'ycsb-c',
        keys: 30,
        keyDistribution: 'uniform',
        rate: 50,
        rampUp: 5_000,
        serviceTime: 80,
        clientTimeout: 600,
      }),
    )`
      7s crash cache
      7010ms restart cache`,
    'lost-write': preset(2_600, {
      ...small({ shards: 1, replication: 'primary-async', replicationLag: 500 }),
      clients: ['c1', 'c2'],
    })`
      600ms request c1 post /cart
      750ms crash leader:s1
      2s request c2 get /cart`,
    'unfenced-lock': preset(1_900, {
      ...small({ shards: 1, workload: 'ycsb-f', locks: 'fenced', lease: 300 }),
      off: ['check-fencing-token'],
      violates: 'NoLostUpdates',
      clients: ['c1', 'c2'],
    })`
      500ms request c1 post /stock
      580ms pause r1
      1s request c2 post /stock
      1400ms resume r1`,
    'restore-backup': preset(3_000, { ...small({ shards: 2 }), clients: ['c1', 'c2'] })`
      500ms request c1 post /cart
      800ms request monitor backup
      1200ms request c1 post /photo
      1600ms request monitor delete-keys *
      2s request monitor restore
      2700ms request c2 get /photo`,
  },
);

export const STANDARD_LOAD = { loop: 'closed', users: 1_000, think: 1_000 } as const;
export const STANDARD_PLAN = '20s crash leader:s1\n40s restart crashed:s1';

export const STANDARD_RUN: Experiment = {
  id: 'standard',
  scenario: storeScenario(STANDARD_LOAD, STANDARD_PLAN),
  until: 60_000,
  warmUp: 5_000,
};
