/** Which scenarios the lists mark as being without a rule. */
import type { ScenarioPreset } from '#model/scenario-preset.ts';

/** True of a scenario that shows what breaks without a rule; some do without one because their paper does. */
export function violatesWithoutRule({ scenario, violates }: Pick<ScenarioPreset, 'scenario' | 'violates'>): boolean {
  return violates !== null && scenario.off.length > 0;
}
