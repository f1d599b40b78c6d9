/** The drawer with the statistics of a search. */
import type { Job } from '#app/tool-pages/explore/job.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';

export function Statistics({ job }: { readonly job: Job }) {
  const strings = useStrings(exploreStrings);
  return (
    <dl className={styles.list}>
      {figuresOf(job, strings).map(([name, value, more]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value}
            {more !== undefined && <p className={styles.soft}>{more}</p>}
          </dd>
        </div>
      ))}
      {job.finding !== null && (
        <div>
          <dt>{strings.schedule.title}</dt>
          <dd>{strings.length(job.finding.events, job.finding.choices)}</dd>
        </div>
      )}
    </dl>
  );
}

/** Below this number of states, the fixed-size tables account for most of the memory. */
const ENOUGH = 10_000;

function figuresOf(
  { figures, perSecond, seconds }: Job,
  strings: ExplorePageStrings,
): readonly (readonly [name: string, value: string, more?: string])[] {
  const { figures: names, count } = strings;
  if (figures.kind === 'fuzz') {
    return [
      [names.runs, count(figures.runs)],
      [names.events, count(figures.events)],
      [names.simulated, strings.hours(figures.simulated)],
      [names.eventsPerSecond, count(Math.round(perSecond))],
      [names.time, strings.seconds(seconds)],
    ];
  }
  return [
    [names.distinct, count(figures.distinct), strings.generated(figures.generated)],
    [names.perSecond, count(Math.round(perSecond))],
    [names.depth, count(figures.depth)],
    [names.frontier, count(figures.frontier)],
    figures.distinct < ENOUGH
      ? [names.memory, strings.bytes(figures.bytes)]
      : [names.memory, strings.bytes(figures.bytes), strings.perState(figures.bytes / figures.distinct)],
    [names.time, strings.seconds(seconds)],
  ];
}
