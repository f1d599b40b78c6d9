/** The state of every property at the event on screen, with its texts: what the Properties tab and the status bar show. */
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { failureText, reasonText, type RunOutcome } from '#app/narration/verdicts/outcome.ts';
import type { Property } from '#model/property.ts';
import { useNow } from '#ui/run/now.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

export type PropertyStatus = RunOutcome['results'][number] & {
  /** Undefined for checks that apply to every protocol, such as linearizability. */
  readonly property: Property | undefined;
  readonly title: string;
  /** What went wrong. */
  readonly what: string | null;
  /** Why it is not guaranteed, not applicable or not checked. */
  readonly why: string | null;
};

export function useOutcome(): RunOutcome & { readonly statuses: readonly PropertyStatus[] } {
  const { branch, cursor } = useNow();
  const language = useLabState((state) => state.language);
  const { plugin } = branch;
  const outcome = outcomeAt(branch, cursor, language);
  const named = (text: string | null) => text && nameOperations(text, branch, cursor, language);
  const statuses = outcome.results.map((result) => ({
    ...result,
    property: plugin.properties.find(({ name }) => name === result.name),
    title: propertyTitle(plugin, language, result.name),
    what: named(failureText(plugin, language, result)),
    why: reasonText(plugin, language, result),
  }));
  return { ...outcome, text: named(outcome.text)!, statuses };
}
