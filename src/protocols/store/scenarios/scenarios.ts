/** The scenarios and the measured runs. */
import type { Experiment } from '#model/load.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { commandsIn, DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { preset } from '#protocols/kit/scenarios/scenario-spec.ts';
import { defineScenarios } from '#protocols/kit/scenarios/scenarios.ts';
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

export const STORE_SCENARIOS: readonly ScenarioPreset[] = defineScenarios(storeScenario({ shards: 2, routers: 2 }), {
  'one-request': preset(700)`
      500ms request c1 post /cart
      600ms request c1 get /cart`,
});

export const STANDARD_LOAD = { loop: 'closed', users: 1_000, think: 1_000 } as const;
export const STANDARD_PLAN = '20s crash leader:s1\n40s restart crashed:s1';

export const STANDARD_RUN: Experiment = {
  id: 'standard',
  scenario: storeScenario(STANDARD_LOAD, STANDARD_PLAN),
  until: 60_000,
  warmUp: 5_000,
};
