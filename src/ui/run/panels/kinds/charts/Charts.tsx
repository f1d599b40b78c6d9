/** Time series and heat maps of the run on screen. A click on a chart moves the run back to that time. */
import { latestAt } from '#app/run/branch.ts';
import type { TimeCharts as Data } from '#model/panels/charts.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import { TimeCharts } from '#ui/shared/charts/TimeCharts.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';

const PLOT_HEIGHT_PX = 72;

interface Props {
  readonly panel: Data;
  readonly height?: number;
  /** The charts are a panel of their own, and not the foot of another one. */
  readonly isPanel?: boolean;
}

export function Charts({ panel, height = PLOT_HEIGHT_PX, isPanel = false }: Props) {
  const lab = useLab();
  const { goTo } = useStrings(chartStrings);
  const open = async (at: number): Promise<void> => {
    const { plugin, branch } = lab.store.getState();
    const { origin, scenario } = branch;
    if (origin === undefined || at >= origin.world.now) return lab.seek(latestAt(branch, at), at);
    const { openSecond } = await import('#app/tool-pages/load/open-second.ts');
    await openSecond(lab, plugin, { scenario, duration: origin.duration }, at);
  };
  return (
    <TimeCharts
      data={panel}
      plotHeight={height}
      revealsFirst={isPanel}
      action={{ label: goTo, open: (at) => void open(at) }}
    />
  );
}
