/** The violations that the workers of a search have found, as one worker would report them. */
import type { Violation } from '#checks/explore/search.ts';

/** A violation, and the worker that found it. */
export interface Finding extends Violation {
  readonly worker: number;
}

/** The earliest of each property, earliest first. `found`: by worker, each in its own order. */
export function earliestOfEachProperty(found: readonly (readonly Violation[])[]): readonly Finding[] {
  const all = found.flatMap((violations, worker) => violations.map((violation) => ({ ...violation, worker })));
  // One worker has its order already, also where it does not go by levels.
  if (found.length > 1) all.sort(byOrigin);
  return all.filter(({ property }, at) => all.findIndex((other) => other.property === property) === at);
}

/** Those that follow from the same state as the first: a search that ends at a violation comes no further. */
export function ofFirstState(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter((finding) => byOrigin(finding, findings[0]!) === 0);
}

function byOrigin(a: Violation, b: Violation): number {
  return a.length - b.length || a.rank - b.rank;
}
