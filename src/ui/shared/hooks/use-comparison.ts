import { useStore } from 'zustand';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import type { Comparison } from '#app/play/compare/comparison.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export interface ComparisonProps {
  readonly comparison: Comparison;
}

/** Returns null if only one run is on screen. */
export function useComparison(): Comparison | null {
  return useStore(comparisonOf(useLab()));
}
