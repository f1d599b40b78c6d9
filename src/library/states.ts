/** The states of properties as the library and JSON documents report them. */
import { describeOutcome, failureText, reasonText } from '#app/narration/verdicts/outcome.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { LANGUAGE, strings } from './input.ts';
import type { PropertyDetail, PropertyStates } from './types.ts';

/** `timeOf` returns the virtual time of an event. It is given only if the results come from a single run. */
export function statesOf(
  plugin: ProtocolPlugin,
  results: readonly PropertyResult[],
  timeOf?: (event: number) => Millis,
): PropertyStates {
  const { state, text, worst } = describeOutcome(plugin, LANGUAGE, results);
  const detailOf = (result: PropertyResult): PropertyDetail => {
    const event = timeOf === undefined ? null : (result.failure?.seq ?? null);
    return {
      event,
      at: event === null ? null : timeOf!(event),
      failure: failureText(plugin, LANGUAGE, result),
      reason: reasonText(plugin, LANGUAGE, result),
      cause: result.exemption,
    };
  };
  return {
    properties: Object.fromEntries(results.map((result) => [result.name, result.state])),
    propertyDetails: Object.fromEntries(
      results.filter((result) => result.state !== 'holds').map((result) => [result.name, detailOf(result)]),
    ),
    outcome: { state, property: worst?.name ?? null, text },
  };
}

/** The `laws` field has no value for a property that failed without being guaranteed, so it reports `unjudged`. */
export function withUnjudged<T>(
  laws: { readonly [property: string]: T },
  { properties }: Pick<PropertyStates, 'properties'>,
): { readonly [property: string]: T | 'unjudged' } {
  return Object.fromEntries(
    Object.entries(laws).map(([name, value]) => [
      name,
      properties[name] === 'failed-not-guaranteed' ? 'unjudged' : value,
    ]),
  );
}

/** After a search has failed with this error, no property is known to hold. The failures that it found still count. */
export function withSearchError<T extends SearchStates>(states: T, error: string | null): T {
  return error === null ? states : withoutVerdict(states, strings.searchFailed(error));
}

/** Nor does a search that was interrupted show that any property holds. */
export function withInterruption<T extends SearchStates>(states: T, isInterrupted: boolean): T {
  return isInterrupted ? withoutVerdict(states, strings.searchInterrupted) : states;
}

type SearchStates = Pick<PropertyStates, 'properties'> & { readonly outcome?: PropertyStates['outcome'] | undefined };

function withoutVerdict<T extends SearchStates>(states: T, text: string): T {
  const properties = Object.fromEntries(
    Object.entries(states.properties).map(([name, state]) => [name, state === 'holds' ? 'not-checked' : state]),
  );
  if (states.outcome?.state === 'violated') return { ...states, properties };
  return {
    ...states,
    properties,
    outcome: { state: 'not-checked', property: null, text },
  };
}
