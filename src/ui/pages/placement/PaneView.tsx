/** One scheme's chart, and the figures for comparing it with other schemes. */
import { appStrings } from '#app/strings/en.ts';
import type { Pane } from '#placement/lab/plan.ts';
import type { Answer, PlacementStats, StatsError } from '#placement/lab/stats.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import page from '#ui/shared/page/page.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { ChartView } from './ChartView.tsx';
import { SchemeFigures } from './SchemeFigures.tsx';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

export function PaneView({
  name,
  pane,
  index,
  answer,
}: {
  readonly name: string;
  /** The pane that the answer belongs to, once there is an answer. */
  readonly pane: Pane;
  readonly index: number;
  readonly answer: Answer | null;
}) {
  const schemes = useStrings(placementStrings);
  const { text } = schemes.schemes[pane.scheme]!;
  const stats: PlacementStats | StatsError | undefined = answer?.paneStats[index];
  return (
    <section className={styles.pane} aria-label={name}>
      <header className={styles.paneHead}>
        <h3>{name}</h3>
        <p>{text}</p>
      </header>
      <Drawn name={name} stats={stats} answer={answer} index={index} />
    </section>
  );
}

/** Shows the chart, a placeholder during the first computation, or the reason why it cannot be computed. */
function Drawn({
  name,
  stats,
  answer,
  index,
}: {
  readonly name: string;
  readonly stats: PlacementStats | StatsError | undefined;
  readonly answer: Answer | null;
  readonly index: number;
}) {
  const { errors } = useStrings(placementStrings);
  const { sentence } = useStrings(appStrings);
  const strings = useStrings(placementViewStrings);
  if (stats === undefined || answer === null)
    return (
      <p className={styles.soft} role="status">
        {strings.working}
      </p>
    );
  if ('id' in stats)
    return (
      <p className={page.problem} role="alert">
        {sentence(errors[stats.id]!(stats.params))}
      </p>
    );
  return (
    <>
      <ChartView name={name} stats={stats} answer={answer} index={index} />
      <SchemeFigures stats={stats} />
    </>
  );
}
