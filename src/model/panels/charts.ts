/** Charts over virtual time, as data. A run's panels and the load test page draw them with the same components. */
import type { PanelBase } from './panel-base.ts';
import type { Millis } from '#model/protocol.ts';

export interface ChartsPanel extends PanelBase, TimeCharts {
  readonly type: 'charts';
}

/** Charts that share one time axis. Column `i` of each chart covers `step` ms, starting at `from + i * step`. */
export interface TimeCharts {
  readonly from: Millis;
  /** The end of the axis. While a run is in progress, the columns do not reach it yet. */
  readonly to: Millis;
  readonly step: Millis;
  /** The time before this is shaded, and its values do not stretch the scales. */
  readonly warmUp?: Millis;
  readonly marks: readonly TimeMark[];
  /** The most important band comes first, and only its label is drawn. */
  readonly bands?: readonly TimeBand[];
  readonly charts: readonly Chart[];
}

/** A shaded interval, such as an outage. */
export interface TimeBand {
  readonly from: Millis;
  readonly to: Millis;
  readonly label: string;
}

/** An event that is drawn as a vertical line through all charts. */
export interface TimeMark {
  readonly at: Millis;
  readonly kind: 'fault' | 'repair' | 'change' | 'violation';
  /** A short label, such as 'crash s2'. */
  readonly label: string;
}

export type Chart = LineChart | StackChart | HeatMap | RowChart;

export interface Series {
  readonly label: string;
  /** A number selects a colour of the palette, for series that stand for nodes or variants. */
  readonly tone: 'plain' | 'accent' | 'good' | 'warn' | 'bad' | number;
  /** `area` also shades the space below the line. So does `bursts`, which is not drawn while it stays at zero. */
  readonly stroke?: 'dashed' | 'dotted' | 'area' | 'bursts';
  /** Written beside the peak. */
  readonly note?: string | null;
  /** One value per column. Null leaves a gap, such as the latency of an interval without responses. */
  readonly values: readonly (number | null)[];
}

interface ChartBase {
  readonly title: string;
  /** The unit that follows each value, such as 'ms' or '/s'. It can be empty. */
  readonly unit: string;
}

export interface LineChart extends ChartBase {
  readonly type: 'lines';
  /** The default is a linear scale that starts at zero. */
  readonly scale?: 'log';
  readonly series: readonly Series[];
}

/** Parts of a whole, stacked from the first one upwards. */
export interface StackChart extends ChartBase {
  readonly type: 'stack';
  /** The scale reaches at least `max`, and a full bar of means is `maxMean`. Charts that are compared share both. */
  readonly max: number;
  readonly maxMean: number;
  readonly layers: readonly Layer[];
}

export interface Layer extends Pick<Series, 'label' | 'values'> {
  /** Selects a colour and a pattern. Neighbouring numbers can be told apart without their colours. */
  readonly texture: number;
  /** It is drawn in a bar above the plot, and the legend shows it while the cursor is elsewhere. */
  readonly mean: number | null;
}

/** The distribution of a value in each column, on a logarithmic scale. */
export interface HeatMap extends ChartBase {
  readonly type: 'heat';
  /** Positive and ascending. Bin `j` holds the values from `edges[j]` up to `edges[j + 1]`. */
  readonly edges: readonly number[];
  /** For each column, the number of values in each bin. */
  readonly counts: readonly (readonly number[])[];
}

/** One row per node, shaded by its value in each column. */
export interface RowChart extends ChartBase {
  readonly type: 'rows';
  /** The value that gets the strongest shade. The default is the largest value. */
  readonly max?: number;
  /** Null means that the node was not running, and is drawn hatched. */
  readonly rows: readonly Pick<Series, 'label' | 'values'>[];
}
