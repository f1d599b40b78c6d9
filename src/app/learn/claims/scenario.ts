/** The scenario of a claim's run. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { presetUnderName } from '#model/preset-versions.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { RunEvidence } from './claim.ts';

const names = (letter: string, count: number) => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

export function scenarioOf(plugin: ProtocolPlugin, { protocol, scenario }: RunEvidence): Scenario {
  if (typeof scenario === 'string') return presetUnderName(presetNamed(plugin, scenario)!, scenario).scenario;
  const { servers, clients = 1, config = {}, plan } = scenario;
  return {
    protocol,
    servers: names('n', servers),
    clients: names('c', clients),
    config,
    off: [],
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [10, 10] },
    plan: parsePlan(plan),
    disks: {},
  };
}
