/** Explores every schedule within the bounds, splitting the states among workers. */
import { unguaranteedIn } from '#checks/search-states.ts';
import { NO_BOUNDS } from '#checks/explore/search.ts';
import type { Proof } from '#checks/explore/plugin/trace.ts';
import { Exploration, type ExploreProgress, type ExploreResult } from '#hosts/explore/pool.ts';
import { drawStateGraph } from '#hosts/explore/questions.ts';
import { DRAWABLE, type StateGraph } from './graph.ts';
import type { Finding, Job, SearchRequest, RunningSearch } from './job.ts';

/** The memory limit for all workers together, in bytes, so that the browser does not kill the page. */
const MOST = 2_000_000_000;
/** The seed for random walks. */
const SEED = 1;

export function startExploring(
  { setup, order, symmetry, workers }: Extract<SearchRequest, { readonly kind: 'explore' }>,
  update: (change: Partial<Job>) => void,
): RunningSearch {
  const options = {
    subject: { type: 'plugin', setup, symmetric: symmetry },
    order,
    bounds: { ...NO_BOUNDS, bytes: MOST },
    all: false,
    seed: SEED,
    workers,
  } as const;
  let over = false;
  const exploration = new Exploration(options, (progress) => {
    if (!over) update(soFar(progress, false));
  });
  void exploration.result.then((result) => {
    if (over) return;
    update({ ...soFar(result, result.complete), ...ended(result) });
    exploration.dispose();
  });
  return {
    pause: () => exploration.pause(),
    resume: () => exploration.resume(),
    stop: () => {
      over = true;
      exploration.dispose();
    },
  };
}

/** Resolves with the whole state graph, or null if it is too large to draw. Rejects if the worker fails. */
export function stateGraphOf({
  setup,
  symmetry,
}: Extract<SearchRequest, { readonly kind: 'explore' }>): Promise<StateGraph | null> {
  return drawStateGraph({ type: 'plugin', setup, symmetric: symmetry }, DRAWABLE);
}

function soFar(progress: Omit<ExploreProgress, 'violations'>, complete: boolean): Partial<Job> {
  const { distinct, generated, depth, frontier, bytes, milliseconds, statesPerSecond, coverage, cases, sightings } =
    progress;
  return {
    figures: { kind: 'explore', distinct, generated, depth, frontier, bytes, complete },
    seconds: milliseconds / 1000,
    perSecond: statesPerSecond,
    coverage,
    cases,
    sighted: Object.keys(sightings),
    unguaranteed: unguaranteedIn(sightings),
  };
}

function ended({ end, error, violations: [first] }: ExploreResult): Partial<Job> {
  const finding = first === undefined ? null : findingOf(first.property, first.proof as unknown as Proof | null);
  if (end === 'failed') return { status: 'failed', why: error, finding };
  if (first !== undefined && finding === null)
    return { status: 'failed', why: `a violation of ${first.property} could not be replayed` };
  return { status: 'done', finding, full: end === 'bytes' };
}

function findingOf(property: string, proof: Proof | null): Finding | null {
  if (proof === null) return null;
  const {
    trace,
    verdict: { params },
  } = proof;
  return { property, params, trace, events: trace.length, choices: trace.script.length, shrinking: false };
}
