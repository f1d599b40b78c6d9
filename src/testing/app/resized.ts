import { fitCluster } from '#app/play/repeat/resize-scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';

/** The scenario that the menu of sizes gives, or the reason why it refuses. */
export async function withSize(plugin: ProtocolPlugin, scenario: Scenario, size: number): Promise<Scenario | Sentence> {
  const fitted = await fitCluster(plugin, scenario, { size });
  return 'scenario' in fitted ? fitted.scenario : fitted;
}
