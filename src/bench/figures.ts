import { FIXED_LANGUAGE } from '#model/language.ts';

type Sense = 'at least' | 'at most';

/** A measured value. It has a target unless it depends on the machine's speed. */
export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly target?: { readonly goal: number; readonly sense: Sense };
}

/** What a part reports: a figure, or a line that is printed as it is. */
export type Result = Figure | string;

export function figure(name: string, value: number, unit: string, goal: number, sense: Sense): Figure {
  return { name, value, unit, target: { goal, sense } };
}

/** An absolute time or speed. */
export function timing(name: string, value: number, unit: string): Figure {
  return { name, value, unit };
}

/** Formats a figure with `ok` or `MISSED`, its target and their ratio. A ratio of 1 or more means that the target is met. */
export function line({ name, value, unit, target }: Figure): string {
  if (target === undefined) return `info   ${name}: ${round(value)} ${unit}`;
  const { goal, sense } = target;
  const ratio = sense === 'at least' ? value / goal : goal / value;
  return `${ratio >= 1 ? 'ok    ' : 'MISSED'} ${name}: ${round(value)} ${unit} (${sense} ${round(goal)}; ratio ${ratio.toFixed(2)})`;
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
