/** How a scenario is written: a plan as text, and whatever differs from the cluster that the plugin usually shows. */
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { Network } from '#model/world.ts';

export interface PresetSpec<R extends RuleId, L extends string> extends Partial<
  Omit<Scenario, 'plan' | 'off' | 'protocol'>
> {
  readonly plan: string;
  readonly until: number;
  readonly off?: readonly R[];
  readonly violates?: L;
  /** Names of earlier scenarios that showed the same (`Lesson.also`). */
  readonly also?: readonly string[];
}

/** Every message takes exactly 10 ms: for scenarios about the order of events. */
export const FIXED_LATENCY: Network = { ...DEFAULT_NETWORK, latency: [10, 10] };

/** n1 to n(count). */
export function servers(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}

/** Makes scenarios of specs, on the plugin's usual cluster. */
export function presetMaker<Id extends string, R extends RuleId, L extends string>(
  usual: Pick<Scenario, 'protocol' | 'servers' | 'clients' | 'network'>,
) {
  return (id: Id, { plan, until, violates, also = [], ...scenario }: PresetSpec<R, L>): ScenarioPreset => ({
    id,
    scenario: { config: {}, off: [], seed: 1, disks: {}, ...usual, ...scenario, plan: parsePlan(plan) },
    until,
    violates: violates ?? null,
    also,
  });
}

/** A scenario by its plan: `lesson(500, { clients: ['c1'] })` and, as a template, what happens until 500 ms, line by line. */
export function preset<R extends RuleId = never, L extends string = never>(
  until: Millis,
  parts: Omit<PresetSpec<R, L>, 'plan' | 'until'> = {},
) {
  return (lines: TemplateStringsArray, ...terms: readonly string[]): PresetSpec<R, L> => ({
    ...parts,
    until,
    plan: String.raw({ raw: lines }, ...terms),
  });
}
