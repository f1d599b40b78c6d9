/**
 * Shows a search's progress: its statistics, its result so far, which properties hold and which rules were exercised.
 */
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { describeAudits } from '#app/narration/verdicts/audits.ts';
import { describeOutcome } from '#app/narration/verdicts/outcome.ts';
import { ChevronDown, Pause, Play, Share2, Square } from 'lucide-react';
import { useDeferredValue } from 'react';
import { DRAWABLE } from '#app/tool-pages/explore/graph.ts';
import type { Job } from '#app/tool-pages/explore/job.ts';
import { symmetricNodes } from '#app/tool-pages/explore/fits.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { joinSentences } from '#base/prose.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { StateGraph } from './StateGraph.tsx';
import { Coverage } from './Coverage.tsx';
import { FindingCard } from './FindingCard.tsx';
import { Liveness } from './Liveness.tsx';
import { PropertyList } from './PropertyList.tsx';
import { useVariants } from './use-variants.ts';
import styles from './explore.module.css';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';

interface Props {
  readonly job: Job;
  /** The protocol being searched. */
  readonly plugin: ProtocolPlugin;
}

export function Progress({ job, plugin }: Props) {
  const strings = useStrings(exploreStrings);
  // Defer the first render of the long lists, so that the click stays fast.
  const listed = useDeferredValue(true, false);
  return (
    <>
      <div className={styles.bar}>
        <span className={styles.status} data-status={job.status} role="status">
          {strings.status[job.status]}
        </span>
        <strong>{useLabState(({ language }) => plugin.strings[language].name)}</strong>
        <Off job={job} plugin={plugin} />
        <span className={styles.controls}>
          {job.status === 'running' && (
            <button type="button" className={controls.button} onClick={() => exploration.pause()}>
              <Pause size={14} aria-hidden />
              {strings.pause}
            </button>
          )}
          {job.status === 'paused' && (
            <button type="button" className={controls.button} onClick={() => exploration.resume()}>
              <Play size={14} aria-hidden />
              {strings.resume}
            </button>
          )}
          {(job.status === 'running' || job.status === 'paused') && (
            <button type="button" className={controls.button} onClick={() => exploration.stop()}>
              <Square size={14} aria-hidden />
              {strings.stop}
            </button>
          )}
        </span>
      </div>
      <dl className={styles.tiles}>
        {tilesOf(job, strings).map(([name, value, more]) => (
          <div key={name} className={styles.tile}>
            <dt>{name}</dt>
            <dd>{value}</dd>
            {more !== undefined && <dd className={styles.more}>{more}</dd>}
          </div>
        ))}
      </dl>
      {job.why !== null && (
        <p className={styles.error} role="alert">
          {strings.failed(job.why)}
        </p>
      )}
      {job.full && <p className={styles.answer}>{strings.full}</p>}
      {job.finding === null ? (
        <Answer job={job} plugin={plugin} />
      ) : (
        <FindingCard finding={job.finding} job={job} plugin={plugin} />
      )}
      <Picture job={job} plugin={plugin} />
      <Liveness job={job} plugin={plugin} />
      {listed && (
        <div className={styles.columns}>
          <PropertyList job={job} plugin={plugin} />
          <Coverage job={job} plugin={plugin} />
        </div>
      )}
    </>
  );
}

/** Shows the state graph, or a button that draws it, if the state space is small enough. */
function Picture({ job: { status, figures, graph }, plugin }: Props) {
  const { graph: strings } = useStrings(exploreStrings);
  if (figures.kind === 'fuzz' || status !== 'done' || !figures.complete || figures.distinct > DRAWABLE) return null;
  if (graph === null)
    return (
      <div>
        <button type="button" className={controls.button} onClick={() => void exploration.draw()}>
          <Share2 size={14} aria-hidden />
          {strings.draw}
        </button>
      </div>
    );
  if (graph === 'drawing') return <p role="status">{strings.drawing}</p>;
  return 'why' in graph ? (
    <p className={styles.error} role="alert">
      {strings.failed(graph.why)}
    </p>
  ) : (
    <StateGraph graph={graph} plugin={plugin} />
  );
}

function Off({ job: { request }, plugin }: Props) {
  const said = useLabState(({ language }) => plugin.strings[language].rules);
  const off = request.kind === 'fuzz' ? request.off : request.setup.scenario.off;
  return (
    <>
      {off.map((rule) => (
        <span key={rule} className={styles.offRule}>
          {said[rule]?.title ?? rule}
        </span>
      ))}
    </>
  );
}

/** Below this number of states, the fixed-size tables account for most of the memory. */
const ENOUGH = 10_000;

function tilesOf(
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

/** A collapsed section that lists what “every schedule” does not cover. */
function Uncovered({
  request: { setup, symmetry },
  plugin,
}: {
  readonly request: Extract<Job['request'], { readonly kind: 'explore' }>;
  readonly plugin: ProtocolPlugin;
}) {
  const { uncovered: strings } = useStrings(exploreStrings);
  const { timers, freeTimers, bounds } = setup;
  const absent = (['crashes', 'tears', 'drops', 'duplicates', 'partitions'] as const).filter(
    (bound) => bounds[bound] === 0,
  );
  return (
    <details className={styles.fold}>
      <summary>
        <ChevronDown size={14} aria-hidden />
        {strings.title}
      </summary>
      <ul className={styles.uncovered}>
        <li>{strings.time}</li>
        <li>{strings.timers([...timers, ...freeTimers])}</li>
        <li>{strings.bounds(absent)}</li>
        {symmetry && symmetricNodes(plugin, setup).sets.length > 0 && <li>{strings.symmetry}</li>}
      </ul>
    </details>
  );
}

/** The result of a search that has found no violation. */
function Answer({ job, plugin }: Props) {
  const { request, figures } = job;
  const strings = useStrings(exploreStrings);
  const epoch = useLabState(({ language }) => plugin.strings[language].epoch);
  const language = useLabState((state) => state.language);
  const variants = useVariants(plugin);
  const results = jobResults(plugin, job);
  const { state, text } = describeOutcome(plugin, language, results);
  const holding = results.filter((result) => result.state === 'holds').length;
  const untried = results.filter(({ unchecked }) => unchecked === 'no-case').length;
  const isAllowedFailure = state === 'failed-not-guaranteed';
  const summary = joinSentences([
    isAllowedFailure ? strings.unguaranteed(text) : strings.allHold(holding, untried),
    ...(results.some(({ unchecked }) => unchecked === 'no-history') ? [strings.noHistory] : []),
  ]);
  if (figures.kind === 'fuzz' || request.kind === 'fuzz') {
    return figures.kind === 'fuzz' && figures.runs > 0 ? (
      <p className={styles.answer}>
        {joinSentences([
          strings.randomTests(figures.runs, figures.events),
          summary,
          ...(figures.audit ? describeAudits(figures.audit, language) : []),
        ])}
      </p>
    ) : null;
  }
  if (figures.distinct === 0) return null;
  const {
    scenario: { servers },
    bounds,
  } = request.setup;
  const within = strings.within(servers.length, bounds, epoch);
  const others = variants.filter(([name]) => name !== request.variant).map(([, label]) => label);
  return (
    <div className={styles.answer} data-complete={(figures.complete && !isAllowedFailure) || undefined}>
      <p>{joinSentences([(figures.complete ? strings.covered : strings.sofar)(within, figures.distinct), summary])}</p>
      {figures.complete && others.length > 0 && <p>{strings.otherVariants(others)}</p>}
      {figures.complete && <Uncovered request={request} plugin={plugin} />}
    </div>
  );
}
