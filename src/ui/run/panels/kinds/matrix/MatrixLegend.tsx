import type { MatrixCell, MatrixPanel } from '#model/panels.ts';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import styles from './Matrix.module.css';

const SAMPLES: { readonly [mark in MatrixCell['state'] | 'promised' | 'force']: React.ReactNode } = {
  promised: <span className={styles.sampleBar} aria-hidden />,
  accepted: <Cell state="accepted" />,
  chosen: <Cell state="chosen" />,
  learned: <Cell state="learned" />,
  applied: <Cell state="applied" />,
  doomed: <Cell state="doomed" />,
  force: (
    <Sample wide>
      <path d="M-12 3C-4 -6 4 -6 10 0" fill="none" stroke="var(--ink)" strokeWidth={1.8} />
      <path d="M12 2.500L6 1L10 -4Z" fill="var(--ink)" />
    </Sample>
  ),
};

export function MatrixLegend({ rows }: Pick<MatrixPanel, 'rows'>) {
  const epochs = rows.flatMap(({ promised, cells }) => [promised?.epoch ?? null, ...cells.map(({ epoch }) => epoch)]);
  return <PanelLegend samples={SAMPLES} epochs={epochs} />;
}

function Cell({ state }: { readonly state: MatrixCell['state'] }) {
  return (
    <span className={styles.sample} data-state={state} aria-hidden>
      <span className={styles.text}>x</span>
    </span>
  );
}
