/** The warnings about a typed plan, as the library and the command line give them. */
import { findPlanWarnings } from '#app/play/plan-warnings/plan-warnings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { LANGUAGE } from './input.ts';

export function planWarningsOf(
  { protocol }: ProtocolPlugin,
  scenario: Scenario,
  events?: number | Iterable<Moment>,
): readonly string[] {
  return findPlanWarnings(protocol, scenario, events).map((warning) => warning[LANGUAGE]);
}
