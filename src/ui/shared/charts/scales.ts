/** Scales, colours and number formats that all charts share. */
import { format, scaleLinear, scaleLog, type ScaleContinuousNumeric } from 'd3';
import { displayWidth } from '#base/display-width.ts';
import type { Series, TimeMark } from '#model/panels/charts.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';

export type Scale = ScaleContinuousNumeric<number, number>;

/** The space on both sides of a plot, in pixels. The labels of the value axis are on the left. */
export const MARGIN = { left: 48, right: 12 } as const;

const [whole, threeDigits] = [format(',.0f'), format('.3~r')];

/** Rounds to three significant digits, but keeps all digits before the decimal point. */
export function formatNumber(value: number): string {
  return Math.abs(value) >= 100 ? whole(value) : threeDigits(value);
}

export function formatValue(value: number | null | undefined, unit: string): string {
  if (value === null || value === undefined) return '–';
  return `${formatNumber(value)}${unit === '' || unit.startsWith('/') ? '' : ' '}${unit}`;
}

/** Like `formatValue`, for a unit that may be `%`, which languages space differently. */
export function formatIn(
  strings: { readonly percent: (number: string) => string },
  value: number | null | undefined,
  unit: string,
): string {
  return unit === '%' && typeof value === 'number' ? strings.percent(formatNumber(value)) : formatValue(value, unit);
}

export function colourOf(tone: Series['tone']): string {
  return typeof tone === 'number' ? memberColour(tone) : `var(--${tone === 'plain' ? 'ink-soft' : tone})`;
}

export interface ValueAxis {
  readonly y: Scale;
  readonly ticks: readonly number[];
}

export function linearAxis(high: number, height: number): ValueAxis {
  const count = height < 100 ? 2 : 3;
  const y = scaleLinear([0, high > 0 ? high : 1], [height, 0]).nice(count * 2);
  return { y, ticks: y.ticks(count) };
}

const LOG_STOPS = Array.from({ length: 10 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat();

const LABEL_HEIGHT_PX = 12;

/** The axis runs between round numbers, which are labelled. It starts at 1 or above, and spans at least a factor of ten. */
export function logAxis(low: number, high: number, height: number): ValueAxis {
  const bottom = LOG_STOPS.findLast((stop) => stop <= low) ?? 1;
  const top = LOG_STOPS.find((stop) => stop >= Math.max(high, bottom * 10)) ?? high;
  const stops = LOG_STOPS.filter((stop) => stop >= bottom && stop <= top);
  const y = scaleLog([bottom, top], [height, 0]).clamp(true);
  const isClear = (stop: number) => Math.min(y(stop), height - y(stop)) >= LABEL_HEIGHT_PX;
  const powers = stops.filter((stop) => String(stop).startsWith('1') && isClear(stop));
  return { y, ticks: stops.length * 18 <= height ? stops : [bottom, ...powers, top] };
}

export interface MarkLabel {
  /** The marks that share the label. It shows the first of them. */
  readonly marks: readonly TimeMark[];
  readonly left: number;
  readonly length: number;
  readonly row: 0 | 1;
}

const COLUMN_WIDTH_PX = 6.2;

/** Centres the labels over their marks, in two rows. A mark joins the previous label if it has the same time or finds no room. */
export function placeMarks(marks: readonly TimeMark[], x: (at: number) => number, width: number): readonly MarkLabel[] {
  const labels: MarkLabel[] = [];
  const ends = [-Infinity, -Infinity];
  for (const mark of marks) {
    const length = (displayWidth(mark.label) + 3) * COLUMN_WIDTH_PX;
    const left = Math.max(0, Math.min(x(mark.at) - length / 2, width - length));
    const row = ([0, 1] as const).find((candidate) => ends[candidate]! <= left);
    const last = labels.at(-1);
    if (last !== undefined && (row === undefined || last.marks[0]!.at === mark.at))
      labels[labels.length - 1] = { ...last, marks: [...last.marks, mark] };
    else {
      labels.push({ marks: [mark], left, length, row: row! });
      ends[row!] = left + length;
    }
  }
  return labels;
}
