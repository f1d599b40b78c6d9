/** What a search checks, beside what it leaves out. */
import { Check, CircleDashed, History, Minus, Shield, TimerOff, TriangleAlert, type LucideIcon } from 'lucide-react';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { isActive } from '#app/tool-pages/explore/job.ts';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import type { JobProps } from './job-props.ts';
import { exploreStrings } from './strings/en.ts';
import { useVariants } from './use-variants.ts';

const GROUPS = [
  ['failed-not-guaranteed', TriangleAlert],
  ['no-case', CircleDashed],
  ['timed', TimerOff],
  ['no-history', History],
  ['not-applicable', Minus],
] as const;
const LIMITED = ['requests', 'timeouts', 'crashes', 'drops', 'duplicates', 'partitions', 'tears'] as const;

type Gap = readonly [icon: LucideIcon, title: string, lines: readonly string[]];

export function Scope({ job, plugin }: JobProps) {
  const { scope: strings, summary } = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const variants = useVariants(plugin);
  const { request, figures } = job;
  const isComplete = figures.kind === 'explore' && figures.complete;
  const results = jobResults(plugin, job).map(({ name, state, unchecked }) => ({
    title: propertyTitle(plugin, language, name),
    // Until the search ends, a property may still get something to check.
    group: unchecked === 'no-case' && isActive(job) ? 'pending' : (unchecked ?? state),
  }));
  const checked = results.filter(({ group }) => group === 'holds' || group === 'pending');
  const gaps = GROUPS.map(([group, icon]): Gap => {
    const titles = results.filter((result) => result.group === group).map(({ title }) => title);
    return [icon, strings.groups[group](titles.length), titles];
  }).filter(([, , titles]) => titles.length > 0);
  if (request.kind === 'fuzz') gaps.unshift([Minus, strings.untried, [summary.noProof]]);
  else {
    const absent = LIMITED.filter((bound) => request.setup.bounds[bound] === 0);
    const others = variants.filter(([name]) => name !== request.variant).map(([, label]) => label);
    gaps.unshift([Minus, strings.beyond, absent.length > 0 ? [strings.absent(absent)] : []]);
    if (!isComplete && !isActive(job)) gaps.unshift([TriangleAlert, strings.untried, []]);
    if (others.length > 0) gaps.push([Minus, strings.variants, others]);
  }
  const ended = isComplete ? strings.proven : strings.soFar;
  return (
    <div className={styles.scope}>
      <section>
        <div className={`${tool.row} ${styles.title}`}>
          <h3>{isActive(job) ? strings.checks : ended}</h3>
        </div>
        <ul className={styles.checks}>
          {checked.map(({ title, group }) => (
            <li key={title}>
              {group === 'holds' ? (
                <Check size={16} className={tool.good} />
              ) : (
                <Shield size={16} className={tool.note} />
              )}
              {title}
            </li>
          ))}
        </ul>
      </section>
      <section>
        <div className={`${tool.row} ${styles.title}`}>
          <h3>{strings.uncovered}</h3>
        </div>
        <ul className={styles.checks}>
          {gaps.map(([Icon, title, lines]) => (
            <li key={title}>
              <Icon size={16} className={styles.soft} aria-hidden />
              <div>
                <b>{title}</b>
                {lines.map((line) => (
                  <p key={line}>{line}</p>
                ))}
              </div>
            </li>
          ))}
        </ul>
      </section>
    </div>
  );
}
