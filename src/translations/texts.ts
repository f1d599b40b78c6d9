/**
 * The helpers of `#protocols/shared/kit/strings/texts.ts`, for translations. Here every key is optional, so that adding
 * an English text never stops a translation from compiling.
 */
import type { RuleId } from '#model/protocol.ts';
import {
  noteTexts as allNoteTexts,
  propertyTexts as allPropertyTexts,
  type NoteTexts,
} from '#protocols/shared/kit/strings/texts.ts';

export { allOn, asTyped, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';

export function noteTexts<N extends object, R extends RuleId = RuleId>(
  texts: Partial<NoteTexts<N, R>>,
): Partial<ReturnType<typeof allNoteTexts<N, R>>> {
  return allNoteTexts(texts as NoteTexts<N, R>);
}

type PropertyArguments<L extends object> = Parameters<typeof allPropertyTexts<L>>;

export function propertyTexts<L extends object>(
  promises: Partial<PropertyArguments<L>[0]>,
  violations: Partial<PropertyArguments<L>[1]>,
): Partial<ReturnType<typeof allPropertyTexts<L>>> {
  return allPropertyTexts<L>(promises as PropertyArguments<L>[0], violations as PropertyArguments<L>[1]);
}
