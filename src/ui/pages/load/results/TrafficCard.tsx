/** The card with the responses by status, the balancer's retries, and what went wrong at each server. */
import { describeTraffic } from '#app/tool-pages/load/results.ts';
import type { Traffic } from '#model/load/traffic.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './results.module.css';

export function TrafficCard({ traffic }: { readonly traffic: Traffic }) {
  const strings = useStrings(loadPageStrings).traffic;
  const language = useLabState((state) => state.language);
  const { responses, balancer, servers } = describeTraffic(traffic, language);
  const rows = [[strings.clients, responses], [strings.balancer, balancer], ...servers] as const;
  return (
    <section className={styles.card} aria-label={strings.title}>
      <h3>{strings.title}</h3>
      <dl className={styles.traffic}>
        {rows.map(([name, text]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      <p className={styles.note}>{strings.note}</p>
    </section>
  );
}
