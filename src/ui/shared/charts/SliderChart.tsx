/** Charts that fill their room and select a time, like a slider. */
import { scaleLinear } from 'd3';
import { useRef, useState, type PointerEvent, type ReactNode } from 'react';
import { displayWidth } from '#base/display-width.ts';
import type { TimeCharts } from '#model/panels/charts.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { Caption, Figure, Plot } from './Figure.tsx';
import { describeColumn } from './read-out.ts';
import { MARGIN } from './scales.ts';
import { chartStrings } from './strings/en.ts';
import { Marks, Ticks } from './TimeCharts.tsx';

interface Props {
  readonly data: TimeCharts;
  /** Replaces the title of the first chart. */
  readonly title: ReactNode;
  readonly time: Millis;
  readonly onChange: (time: Millis, isByPointer: boolean) => void;
  /** What Enter does. */
  readonly action: { readonly label: string; readonly run: () => void };
}

const CAPTION_PX = { plain: 54, stack: 92 };
const PADDING_PX = 12;
const MIN_PLOT_PX = 48;

export function SliderChart({ data, title, time, onChange, action }: Props) {
  const strings = useStrings(chartStrings);
  const ref = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const { width, height } = useSize(ref) ?? { width: 0, height: 0 };
  const [column, setColumn] = useState<number | null>(null);
  const [first, ...others] = data.charts;
  const band = first!.type === 'lines' ? data.bands?.[0] : undefined;
  const x = scaleLinear([data.from, data.to], [MARGIN.left, width - MARGIN.right]).clamp(true);
  const columnAt = (at: Millis): number => Math.max(0, Math.ceil((at - data.from) / data.step) - 1);
  const captions = PADDING_PX + others.length * CAPTION_PX[first!.type === 'stack' ? 'stack' : 'plain'];
  const plotHeight = Math.max(MIN_PLOT_PX, (height - captions) / data.charts.length);
  const plot = { data, width, plotHeight };
  const point = ({ clientX, currentTarget, pointerId }: PointerEvent): void => {
    const at = Math.ceil(x.invert(clientX - currentTarget.getBoundingClientRect().left) / BUCKET_MS) * BUCKET_MS;
    setColumn(columnAt(at));
    if (currentTarget.hasPointerCapture(pointerId)) onChange(at, true);
  };
  const track = {
    onPointerDown(event: PointerEvent): void {
      if (event.button === 0) event.currentTarget.setPointerCapture(event.pointerId);
      point(event);
    },
    onPointerMove: point,
    onPointerLeave: () => setColumn(null),
    onClick: () => input.current!.focus({ preventScroll: true }),
  };
  const centre = (at: Millis, reach: number) => ({ left: Math.max(reach, Math.min(x(at), width - reach)) });
  return (
    <figure className={`${styles.charts} ${styles.figure} ${styles.slider}`} data-chart={first!.type}>
      <Caption {...plot} chart={first!} column={column} title={title} />
      {width > 0 && <Marks data={data} x={x} width={width} />}
      <div ref={ref} className={styles.plots} style={{ minHeight: captions + data.charts.length * MIN_PLOT_PX }}>
        <input
          ref={input}
          type="range"
          className={controls.hidden}
          aria-label={strings.time}
          aria-valuetext={describeColumn(data, time, columnAt(time), strings)}
          title={strings.keys(action.label)}
          max={data.to}
          step={BUCKET_MS}
          value={time}
          onChange={({ target }) => onChange(target.valueAsNumber, false)}
          onKeyDown={({ key }) => key === 'Enter' && action.run()}
          onKeyUp={() => setColumn(columnAt(time))}
          onBlur={() => setColumn(null)}
        />
        {width > 0 && (
          <div {...track} data-part="plots">
            <Plot {...plot} chart={first!} />
            {others.map((chart) => (
              <Figure key={chart.title} {...plot} chart={chart} column={column} />
            ))}
            {band && <b style={centre((band.from + band.to) / 2, 4 * displayWidth(band.label))}>{band.label}</b>}
            <i className={styles.playhead} style={{ left: x(time) }} />
          </div>
        )}
      </div>
      <div {...track} className={styles.clock} aria-hidden>
        <Ticks except={time} x={x} width={width} />
        <b style={centre(time, 26)}>{strings.seconds((time / 1000).toFixed(1))}</b>
      </div>
    </figure>
  );
}
