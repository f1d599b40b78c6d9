import type { Scenario } from '#model/trace.ts';

/** What a table said about each server beyond its disk, such as `n1: commit 2`. No check sees it, and no link keeps it. */
export const leftOutFacts = new WeakMap<Scenario, readonly (readonly string[])[]>();

export const factsLeftOutOf = (scenario: Scenario): readonly string[] => [
  ...new Set(leftOutFacts.get(scenario)?.flat()),
];

/** For a scenario that was derived from `typed`, and has the same start. */
export function keepLeftOutFacts(typed: Scenario, derived: Scenario): void {
  leftOutFacts.set(derived, leftOutFacts.get(typed)?.slice(0, derived.servers.length) ?? []);
}
