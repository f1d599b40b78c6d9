/** The states of properties over many runs: those of the model checker, or random tests. */
import { isOwnPlugin } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { exemptionOf, NO_CLOCK } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { initialCheckState, PROMISES, type Verdict } from './properties.ts';
import { notApplicable, type PropertyResult } from './property-states.ts';

/** A property that failed without being guaranteed, and the `Exemption.kind` of the fault or setting that allowed it. */
export interface Unguaranteed {
  readonly property: string;
  readonly cause: string;
}

export interface UnguaranteedRuns extends Unguaranteed {
  readonly runs: number;
}

export interface SearchFindings {
  readonly violated: readonly Pick<Verdict, 'property' | 'params'>[];
  readonly unguaranteed: readonly Unguaranteed[];
  /** Whether a property had something to check. */
  readonly wasTried: (property: string) => boolean;
  /** The scenario of a model-checking run, which skips timed properties; null for random tests, whose settings vary. */
  readonly scenario: Scenario | null;
}

export function searchResults(
  plugin: ProtocolPlugin,
  { violated, unguaranteed, wasTried, scenario }: SearchFindings,
): readonly PropertyResult[] {
  const always = plugin.properties.filter(({ kind }) => kind === 'always');
  const observed = scenario === null ? null : initialCheckState(plugin, scenario).observed;
  const names = [...always.map(({ name }) => name), ...[...violated, ...unguaranteed].map(({ property }) => property)];
  const results = [...new Set(names)].map((name): PropertyResult => {
    const plain = { name, failure: null, exemption: null, unchecked: null };
    const violation = violated.find(({ property }) => property === name);
    if (violation !== undefined) return { ...plain, state: 'violated', failure: { ...violation, seq: null } };
    const cause = unguaranteed.find(({ property }) => property === name)?.cause;
    if (cause === NO_CLOCK) return { ...plain, state: 'not-checked', unchecked: 'timed' };
    if (cause !== undefined) return { ...plain, state: 'failed-not-guaranteed', exemption: exemptionOf(cause) };
    const property = always.find((one) => one.name === name)!;
    // This comes first, because a search may turn off the settings that only timed properties need.
    if (scenario !== null && property.timed === true) return { ...plain, state: 'not-checked', unchecked: 'timed' };
    const exemption = scenario === null ? null : notApplicable(plugin, scenario, property, observed);
    if (exemption !== null) return { ...plain, state: 'not-applicable', exemption };
    return wasTried(name) ? { ...plain, state: 'holds' } : { ...plain, state: 'not-checked', unchecked: 'no-case' };
  });
  return scenario === null ? results : [...results, ...uncheckedHistories(plugin, scenario)];
}

/** The model checker keeps no history of the clients' operations, except in a user's protocol, which has a property for it. */
function uncheckedHistories(plugin: ProtocolPlugin, scenario: Scenario): readonly PropertyResult[] {
  if (plugin.spec === null || isOwnPlugin(plugin)) return [];
  const names = [PROMISES.linearizable, ...(plugin.guarantee(scenario) === 'sequential' ? [PROMISES.sequential] : [])];
  return names.map((name) => ({ name, state: 'not-checked', failure: null, exemption: null, unchecked: 'no-history' }));
}

/** The model checker records such a failure as a sighting under the name of the property that failed. */
export function unguaranteedIn(sightings: { readonly [property: string]: Params }): readonly Unguaranteed[] {
  return Object.entries(sightings).flatMap(([property, { exemptedBy }]) =>
    typeof exemptedBy === 'string' ? [{ property, cause: exemptedBy }] : [],
  );
}

/** Adds up the counts of each property and cause. The most frequent come first. */
export function sumUnguaranteed(counts: readonly UnguaranteedRuns[]): readonly UnguaranteedRuns[] {
  const sums = new Map<string, UnguaranteedRuns>();
  for (const { property, cause, runs } of counts) {
    const key = `${property} ${cause}`;
    sums.set(key, { property, cause, runs: runs + (sums.get(key)?.runs ?? 0) });
  }
  return [...sums].sort(([a, one], [b, other]) => other.runs - one.runs || (a < b ? -1 : 1)).map(([, sum]) => sum);
}
