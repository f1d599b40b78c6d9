import { useMemo } from 'react';
import { tellConclusion, type ToldConclusion } from '#app/play/stepping/told-conclusion.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';

export function useToldConclusion(branch: Branch, conclusion: Conclusion): ToldConclusion {
  const reading = useReading();
  const isFree = useControl(({ can }) => can.suggestRule);
  return useMemo(() => tellConclusion(reading, branch, conclusion, isFree), [reading, isFree, branch, conclusion]);
}
