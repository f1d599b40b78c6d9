import { FIXED_LANGUAGE } from '#model/language.ts';

/** A measured value and its target. */
export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly goal: number;
  readonly sense: 'at least' | 'at most';
}

/** What a part reports: a figure, or a line that is printed as it is. */
export type Result = Figure | string;

export function figure(name: string, value: number, unit: string, goal: number, sense: Figure['sense']): Figure {
  return { name, value, unit, goal, sense };
}

/** Formats a figure with `ok` or `MISSED`, its target and their ratio. A ratio of 1 or more means that the target is met. */
export function line({ name, value, unit, goal, sense }: Figure): string {
  const ratio = sense === 'at least' ? value / goal : goal / value;
  return `${ratio >= 1 ? 'ok    ' : 'MISSED'} ${name}: ${round(value)} ${unit} (${sense} ${round(goal)}; ratio ${ratio.toFixed(2)})`;
}

/** Formats a value of the summary that the full part's target does not apply to. `reason` says what was reduced. */
export function lineWithoutTarget(name: string, value: number, unit: string, reason: string): string {
  return `info   ${name}: ${round(value)} ${unit} (${reason}; not comparable with the full part's target)`;
}

export function median(runs: number, measure: () => number): number {
  return medianOf(Array.from({ length: runs }, measure));
}

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

function round(value: number): string {
  return value >= 100 ? Math.round(value).toLocaleString(FIXED_LANGUAGE) : value.toPrecision(3);
}
