/** Adds what a run's final state does not show: the point of an unchanged scenario, or that a rule is off without harm. */
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { RuleOff } from '#app/narration/rules/rules-off.ts';
import { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import { findRisksOnly, findUntestedRules } from '#app/narration/rules/untested-rules.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Conclusion } from '#model/story/conclusion.ts';

export interface ToldConclusion {
  readonly told: Conclusion;
  /** Whether the headline is the scenario's description, which may take two lines. */
  readonly isPoint: boolean;
  readonly untested: readonly RuleOff[];
}

/** The page's last step after `finaleAt`. `isFree` is false in lessons and exercises, which draw their own conclusions. */
export function tellConclusion(
  reading: Reading | null,
  branch: Branch,
  conclusion: Conclusion,
  isFree: boolean,
): ToldConclusion {
  const { text, rank, facts, event } = conclusion;
  const plain = { told: conclusion, isPoint: false, untested: [] };
  if (reading === null || !isFree) return plain;
  const { language } = reading.voice;
  const strings = rulesOffStrings[language];
  const risky = findRisksOnly(branch, conclusion, language);
  if (risky.length > 0) {
    const warning = { rank: 'state', text: strings.onlyRisk(risky[0]!.title), isEssential: true } as const;
    const { cause: _, ...harmless } = conclusion;
    const told = { ...harmless, rank: warning.rank, text: strings.noHarm, facts: [warning, { rank, text }, ...facts] };
    return { ...plain, untested: risky, told };
  }
  if (rank === 'harm') return plain;
  const point = reading.point(branch, event);
  if (point !== null)
    return { ...plain, isPoint: true, told: { ...conclusion, text: point.text, facts: [{ rank, text }, ...facts] } };
  const untested = findUntestedRules(branch, conclusion, language);
  if (untested.length === 0) return plain;
  const warning = strings.untested(untested.map(({ title }) => title));
  return {
    ...plain,
    untested,
    told: { ...conclusion, facts: [{ rank, text: warning, isEssential: true }, ...facts] },
  };
}
