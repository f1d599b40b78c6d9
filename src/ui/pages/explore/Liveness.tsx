/**
 * The liveness check, which asks whether the protocol can run forever without a result, and offers a counterexample to
 * watch.
 */
import { Infinity as Endlessly, Play } from 'lucide-react';
import type { Job } from '#app/tool-pages/explore/job.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { watchFinding } from '#app/tool-pages/explore/watch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';

export function Liveness({
  job: { request, status, forever },
  plugin,
}: {
  readonly job: Job;
  readonly plugin: ProtocolPlugin;
}) {
  const lab = useLab();
  const { forever: strings, watch: watchWord } = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  if (request.kind === 'fuzz' || status === 'running' || status === 'paused') return null;
  // Without a goal, every run would count as a failure.
  if (!plugin.properties.some(({ kind }) => kind === 'sometimes')) return null;
  if (forever === null)
    return (
      <div>
        <button type="button" className={controls.button} onClick={() => void exploration.checkLiveness()}>
          <Endlessly size={14} aria-hidden />
          {strings.ask}
        </button>
      </div>
    );
  if (forever === 'asking') return <p role="status">{strings.asking}</p>;
  if ('why' in forever)
    return (
      <p className={styles.error} role="alert">
        {strings.failed(forever.why)}
      </p>
    );
  const { goals, verdict, early, states, stem, loop, trace } = forever;
  const goal = goals.map((property) => propertyTitle(plugin, language, property));
  if (trace === null)
    return (
      <p className={styles.answer}>
        {verdict === 'reached' ? strings.reached(goal, states) : strings.unknown(goal, states)}
      </p>
    );
  return (
    <section className={styles.finding}>
      <Endlessly size={20} aria-hidden />
      <div>
        <h3>{loop.length > 0 ? strings.lasso(goal) : strings.ends(goal)}</h3>
        <p>{early ? strings.early : strings.patient}</p>
        <p className={styles.soft}>{strings.length(stem.length, loop.length)}</p>
      </div>
      <div className={styles.findingActions}>
        <button type="button" className={controls.primary} onClick={() => void watchFinding(lab, plugin, { trace })}>
          <Play size={14} aria-hidden />
          {watchWord}
        </button>
      </div>
    </section>
  );
}
