/** The states of a run's properties as lines of text. */
import type { PropertyState, PropertyStates } from '#library/types.ts';
import { cli } from './strings/strings.ts';

const strings = cli.summary;

export function namesIn({ properties }: Pick<PropertyStates, 'properties'>, state: PropertyState): readonly string[] {
  return Object.keys(properties).filter((name) => properties[name] === state);
}

/** One line for each property that failed without being guaranteed: when it failed, how, and why that is allowed. */
export function unguaranteedLines(states: PropertyStates): readonly string[] {
  return namesIn(states, 'failed-not-guaranteed').map((name) =>
    strings.unguaranteed(name, states.propertyDetails[name]!),
  );
}

/** One line for each reason why the premise of some properties is not met. */
export function unmetPremiseLines(states: PropertyStates): readonly string[] {
  const names = new Map<string, readonly string[]>();
  for (const name of namesIn(states, 'not-checked')) {
    const { cause, reason } = states.propertyDetails[name]!;
    if (cause !== null) names.set(reason!, [...(names.get(reason!) ?? []), name]);
  }
  return [...names].map(([reason, properties]) => `${properties.join(', ')}: ${reason}`);
}

/** Counts the properties by state, for example `5 hold; 1 failed but not guaranteed; nothing to check: Lease`. */
export function stateCounts(states: PropertyStates): string {
  const unchecked = namesIn(states, 'not-checked');
  const hadNoCase = (name: string): boolean => {
    const detail = states.propertyDetails[name]!;
    return detail.unchecked === 'no-case' && detail.cause === null;
  };
  return strings.stateCounts(
    namesIn(states, 'holds').length,
    namesIn(states, 'failed-not-guaranteed').length,
    namesIn(states, 'not-applicable'),
    unchecked.filter(hadNoCase),
    unchecked.filter((name) => !hadNoCase(name)),
  );
}
