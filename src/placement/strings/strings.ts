import { defineStrings, type Language } from '#model/language.ts';
import type { LookupStep, PlacementError, Scheme } from '#placement/placement.ts';
import type { Assumption } from './en-assumptions.ts';
import { en } from './en.ts';

export const placementStrings = defineStrings('placement', en);

/** Describes a step of a lookup. */
export function stepText({ id }: Scheme, { step, with: params }: LookupStep, language: Language): string {
  const { steps } = placementStrings[language];
  return (steps[`${id} ${step}`] ?? steps[step])!(params);
}

/** The error as a one-line message, which starts with its `source` and `line` if it has them. */
export function errorText({ id, params }: PlacementError, language: Language): string {
  const { errors, onLine } = placementStrings[language];
  const { source, line } = params;
  const problem = errors[id]!(params).replace(/\s+/g, ' ');
  const text = typeof line === 'number' ? onLine(line, problem) : problem;
  return source ? `${String(source)}: ${text}` : text;
}

/** The assumptions of an answer in one line, or null if it has none. */
export function assumptionsText(ids: readonly Assumption[], language: Language): string | null {
  const { assumes, assumptions } = placementStrings[language];
  return ids.length === 0 ? null : assumes(ids.map((id) => assumptions[id]));
}
