import type { GridPanel } from '#model/panels.ts';
import { ANSWERS } from '#ui/run/panels/kinds/parts/AnswerGlyph.tsx';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';

const SAMPLES = {
  ...ANSWERS,
  phase1: <Quorum stroke="var(--accent)" />,
  phase2: <Quorum stroke="var(--warn)" dashes="4 2.500" />,
};

export function GridLegend({ cells }: Pick<GridPanel, 'cells'>) {
  return <PanelLegend samples={SAMPLES} epochs={cells.map(({ epoch }) => epoch)} />;
}

function Quorum({ stroke, dashes }: { readonly stroke: string; readonly dashes?: string }) {
  return (
    <Sample wide>
      <rect
        x={-11}
        y={-5}
        width={22}
        height={10}
        rx={4}
        fill="none"
        stroke={stroke}
        strokeWidth={2}
        strokeDasharray={dashes}
      />
    </Sample>
  );
}
