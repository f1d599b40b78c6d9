/** Checks that a guide's position in a link belongs to the link's run. */
import { findDifference } from '#app/share/scenario-difference.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { versionsOf } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import { parsePlace, type GuidePlace } from './place.ts';

/**
 * Returns the position if the run belongs to its scenario, allowing for a task that dropped the plan or switched a
 * rule.
 */
export function placeIn(
  { protocol, scenarios }: ProtocolPlugin,
  scenario: Scenario,
  text: string | null,
): GuidePlace | null {
  if (text === null) return null;
  const place = parsePlace(text);
  const preset = scenarios.find(({ id }) => id === place.scenarioId);
  if (preset === undefined) return null;
  const begun = versionsOf(preset).map((one) => ({ ...one, plan: one.plan.slice(0, scenario.plan.length) }));
  return begun.some((one) => findDifference(protocol, scenario, one, ['network', 'off', 'config']) === null)
    ? place
    : null;
}
