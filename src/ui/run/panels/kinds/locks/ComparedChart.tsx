/** The lock chart of one of two runs. Both have the same time axis, omit empty lanes and say how long each wait took. */
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { roughDuration } from '#base/english.ts';
import type { LockBar, LockLane } from '#model/panels/lock-chart.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import { useNow } from '#ui/run/now.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Chart } from './Chart.tsx';
import { sharedWindow } from './window.ts';

const isUsed = ({ rows, outages }: LockLane): boolean =>
  outages.length > 0 || rows.some(({ bars, marks, lines = [] }) => bars.length + marks.length + lines.length > 0);

export function ComparedChart({ panel, other }: { readonly panel: LockPanel; readonly other: LockPanel }) {
  const { waited } = useStrings(kindStrings);
  const { branch, cursor } = useNow();
  const language = useLabState((state) => state.language);
  const window = sharedWindow(panel.window, other.window);
  const whole = panelsOf(branch, cursor, language, { spanMs: window.length }).find((one) => one.type === 'locks')!;
  const labelWait = (bar: LockBar): LockBar => {
    if (bar.kind !== 'waiting' || bar.to === null) return bar;
    const short = roughDuration(bar.to - bar.from);
    return { ...bar, label: waited(short), short };
  };
  const lanes = whole.lanes
    .filter(isUsed)
    .map((lane) => ({ ...lane, rows: lane.rows.map((row) => ({ ...row, bars: row.bars.map(labelWait) })) }));
  return <Chart panel={{ ...whole, window, lanes }} />;
}
