/** Runs a plan with and without one correction, so that a regression test shows both the fix and the bug. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { planOutcome } from './plan-outcome.ts';

export interface PlanResults {
  /** The result of each operation that succeeded, and the outcome of any other. */
  readonly results: readonly Plain[];
  readonly violated: readonly string[];
  readonly world: World;
}

/** A semicolon ends a line only before a time, so the plan may contain transactions. */
export function planResults(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = {}): PlanResults {
  const { record } = planOutcome(plugin, '', { plan: plan.split(/;\s*(?=\d)/), ...parts });
  return {
    results: record.report().operations.map(({ outcome, result }) => (outcome === 'ok' ? result : outcome)),
    violated: record.verdicts().violated.map(({ property }) => property),
    world: record.world,
  };
}

export function correctionPair(
  plugin: ProtocolPlugin,
  correction: string,
  plan: string,
  parts: ScenarioParts = {},
): { readonly fixed: PlanResults; readonly old: PlanResults } {
  return {
    fixed: planResults(plugin, plan, parts),
    old: planResults(plugin, plan, { ...parts, uncorrected: [correction] }),
  };
}
