/** The states of properties as the library and JSON documents report them. */
import { describeOutcome, failureText, reasonText } from '#app/narration/verdicts/outcome.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { LANGUAGE, strings } from './input.ts';
import type { PropertyDetail, PropertyStates } from './types.ts';

export const EMPTY_DETAIL: PropertyDetail = {
  event: null,
  at: null,
  failure: null,
  params: null,
  reason: null,
  cause: null,
  unchecked: null,
};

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
      params: result.failure?.params ?? null,
      reason: reasonText(plugin, LANGUAGE, result),
      cause: result.exemption,
      unchecked: result.unchecked,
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

/** Adds what the run that a search has found shows about its violation of `property`. */
export function withDetail(states: PropertyStates, property: string, detail: Partial<PropertyDetail>): PropertyStates {
  const { propertyDetails } = states;
  return {
    ...states,
    propertyDetails: { ...propertyDetails, [property]: { ...propertyDetails[property]!, ...detail } },
  };
}

/** After a search has failed with this error, no property is known to hold. The failures that it found still count. */
export function withSearchError<T extends PropertyStates>(states: T, error: string | null): T {
  return error === null ? states : withoutVerdict(states, strings.searchFailed(error));
}

/** Nor does a search that was interrupted show that any property holds. */
export function withInterruption<T extends PropertyStates>(states: T, isInterrupted: boolean): T {
  return isInterrupted ? withoutVerdict(states, strings.searchInterrupted) : states;
}

/** Nor does a run or a search that has stopped at a limit. `text` names the limit, and is null if none was reached. */
export function withLimit<T extends PropertyStates>(states: T, text: string | null): T {
  if (text === null) return states;
  const undecided = withoutVerdict(states, text);
  return states.outcome.state === 'failed-not-guaranteed' ? { ...undecided, outcome: states.outcome } : undecided;
}

function withoutVerdict<T extends PropertyStates>(states: T, text: string): T {
  const properties = { ...states.properties };
  const propertyDetails = { ...states.propertyDetails };
  for (const name of Object.keys(properties)) {
    if (properties[name] !== 'holds') continue;
    properties[name] = 'not-checked';
    propertyDetails[name] = { ...EMPTY_DETAIL, reason: text, unchecked: 'undecided' };
  }
  const outcome = states.outcome.state === 'violated' ? states.outcome : { state: 'not-checked', property: null, text };
  return { ...states, properties, propertyDetails, outcome };
}
