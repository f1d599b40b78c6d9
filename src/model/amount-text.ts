/** Prints and parses the time ranges and percentages in choices. */
import { PlanSyntaxError } from './plan-syntax-error.ts';
import type { Millis } from './protocol.ts';
import { millisIn, wholeMillisIn } from './time-text.ts';

/** Parses `40ms`, `5-40ms`, `1-2s` or `500ms-2s`. The last unit is required. */
export function parseRange(word = ''): readonly [Millis, Millis] {
  const [, first, last = '', unit = ''] = /^(?:([^-]+)-)?([\d.]+(m?s))$/.exec(word) ?? [];
  const max = wholeMillisIn(last);
  const min = first === undefined ? max : wholeMillisIn(first.endsWith('s') ? first : first + unit);
  const isTime = (time = last) => millisIn(time) !== null;
  if (min === null || max === null)
    throw new PlanSyntaxError((text) => (isTime() && isTime(first) ? text.notWholeRange(word) : text.notARange(word)));
  if (min > max) throw new PlanSyntaxError((text) => text.backwards(min, max));
  return [min, max];
}

export function range([min, max]: readonly [Millis, Millis]): string {
  return min === max ? `${min}ms` : `${min}-${max}ms`;
}

export function parsePercent(word: string | undefined): number {
  const match = /^(\d+(?:\.\d+)?)%$/.exec(word ?? '');
  if (match === null || Number(match[1]) > 100) throw new PlanSyntaxError((text) => text.notAShare(word ?? ''));
  return Math.round(Number(match[1]) * 100) / 10_000;
}

export function percent(share: number): string {
  return `${Math.round(share * 10_000) / 100}%`;
}
