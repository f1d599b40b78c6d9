import { joinClauses, withLabel, withRemark } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { valueText } from '#ui/shared/format/value-text.ts';
import { placementViewStrings } from './strings/en.ts';

/** The name of a pane's scheme. Two panes with the same scheme add the settings that differ, or else a letter. */
export function paneTitle(panes: Plan['panes'], index: number, language: Language): string {
  const strings = placementStrings[language];
  const [pane, other] = [panes[index]!, panes[1 - index]];
  const { name } = strings.schemes[pane.scheme]!;
  if (other === undefined || other.scheme !== pane.scheme) return name;
  const different = schemeNamed(pane.scheme)!.settings.flatMap(({ key, kind, value: usual }) => {
    const value = pane.settings[key] ?? usual;
    // A text, such as a list of tokens, is too long for a title.
    return kind === 'text' || value === (other.settings[key] ?? usual) ? [] : { key, value };
  });
  if (pane.scheme === 'ring' && different.length === 1 && different[0]!.key === 'points')
    return placementViewStrings[language].pointsEach(Number(different[0]!.value));
  const differences = different.map(({ key, value }) =>
    withLabel(strings.settings[key]!.title, valueText(strings, String(value))),
  );
  return withRemark(name, differences.length > 0 ? joinClauses(differences) : 'AB'[index]!);
}
