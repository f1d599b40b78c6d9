/** Describes what the first wrong operation returned, and what it should have returned. */
import type { WrongOperation } from '#app/narration/verdicts/verdict.ts';
import { resultText } from '#model/result.ts';
import type { VerdictStrings } from '#ui/run/panels/strings/drawers.ts';

export function wrongText(
  { client, command, result, refused, instead, mayHaveOthers }: WrongOperation,
  strings: VerdictStrings,
): string {
  return refused
    ? strings.refused(client, command)
    : strings.returned(client, command, resultText(result), instead.map(resultText), mayHaveOthers === true);
}
