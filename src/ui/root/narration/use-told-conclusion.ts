/** Adds what a run's final state does not show: the point of an unchanged scenario, or that a rule is off without harm. */
import { useMemo } from 'react';
import type { RuleOff } from '#app/narration/rules/rules-off.ts';
import { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import { findUntestedRules } from '#app/narration/rules/untested-rules.ts';
import { offersRule } from '#app/play/stepping/experiments.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Conclusion } from '#model/conclusion.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';

interface ToldConclusion {
  readonly told: Conclusion;
  /** Whether the headline is the scenario's description, which may take two lines. */
  readonly isPoint: boolean;
  readonly untested: readonly RuleOff[];
}

export function useToldConclusion(branch: Branch, conclusion: Conclusion): ToldConclusion {
  const reading = useReading();
  // Lessons and exercises draw their own conclusions.
  const isFree = useControl(offersRule);
  return useMemo(() => {
    const { text, rank, facts, event } = conclusion;
    const plain = { told: conclusion, isPoint: false, untested: [] };
    if (reading === null || !isFree || rank === 'harm') return plain;
    const point = reading.point(branch, event);
    if (point !== null)
      return { ...plain, isPoint: true, told: { ...conclusion, text: point.text, facts: [{ rank, text }, ...facts] } };
    const { language } = reading.voice;
    const untested = findUntestedRules(branch, conclusion, language);
    if (untested.length === 0) return plain;
    const warning = rulesOffStrings[language].untested(untested.map(({ title }) => title));
    return {
      ...plain,
      untested,
      told: { ...conclusion, facts: [{ rank, text: warning, isEssential: true }, ...facts] },
    };
  }, [reading, isFree, branch, conclusion]);
}
