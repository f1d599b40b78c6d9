/** Measures the runs of a design's checklist and sweep in their own workers, so that they do not delay the run on screen. */
import { createStore } from 'zustand/vanilla';
import { canonical } from '#base/fingerprint.ts';
import { Measurer } from '#hosts/measure/measurer.ts';
import type { ChecklistResult, ChecklistRun } from '#model/load/design-review.ts';
import { BUCKET_MS, LOAD_LIMITS, type ChecklistItem, type Report } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';

export interface Trial {
  readonly status: 'waiting' | 'running' | 'done' | 'failed';
  /** The virtual time that has been measured. */
  readonly reached: number;
  readonly report: Report | null;
  readonly error: string | null;
}

/** By what they measure. A result therefore never appears beside a design that it does not belong to. */
export const trials = createStore<ReadonlyMap<string, Trial>>(() => new Map());

const MOST_WORKERS = 4;
/** Finished runs are kept, so that going back to an earlier design shows its results again. */
const MOST_KEPT = 100;

const queue: (readonly [ProtocolPlugin, ChecklistRun])[] = [];
const workers = new Set<Measurer>();

export const runsOf = (item: ChecklistItem): readonly ChecklistRun[] => (item.notApplicable === null ? item.runs : []);

function update(run: ChecklistRun, trial: Partial<Trial> & Pick<Trial, 'status'>): void {
  const updated = { reached: 0, report: null, error: null, ...trial };
  trials.setState(new Map(trials.getState()).set(canonical(run), updated), true);
}

function work(measurer: Measurer): void {
  const [plugin, run] = queue.shift() ?? [];
  if (run === undefined) {
    workers.delete(measurer);
    return measurer.close();
  }
  update(run, { status: 'running' });
  measurer.start(plugin!, { type: 'trial', ...run }, ({ items, end }) => {
    if (end === null) return update(run, { status: 'running', reached: (items.at(-1) ?? 0) + BUCKET_MS });
    if ('error' in end) update(run, { status: 'failed', error: end.error });
    else update(run, { status: 'done', reached: run.until, report: end.result });
    work(measurer);
  });
}

export const trialOf = (run: ChecklistRun, known = trials.getState()): Trial | undefined => known.get(canonical(run));

export const isPending = (trial: Trial | undefined): boolean =>
  trial?.status === 'waiting' || trial?.status === 'running';

/** Measures those of the runs that have not been started. A run may be listed twice. */
export function runTrials(plugin: ProtocolPlugin, runs: readonly ChecklistRun[]): void {
  for (const run of runs) {
    if ((trialOf(run)?.status ?? 'failed') !== 'failed') continue;
    queue.push([plugin, run]);
    update(run, { status: 'waiting' });
  }
  const most = Math.max(1, Math.min(MOST_WORKERS, (globalThis.navigator?.hardwareConcurrency ?? 0) - 1));
  while (queue.length > 0 && workers.size < most) {
    const measurer = new Measurer();
    workers.add(measurer);
    work(measurer);
  }
}

/** The finished runs keep their results. */
export function cancelTrials(): void {
  queue.length = 0;
  for (const measurer of workers) measurer.close();
  workers.clear();
  const finished = [...trials.getState()].filter(([, { status }]) => status === 'done');
  trials.setState(new Map(finished.slice(-MOST_KEPT)), true);
}

const SWEEP_PERCENTAGES = [20, 45, 65, 80, 95, 110];
const SWEEP_RUN = { until: 4_000, warmUp: 1_500 };

/** The design at steady rates up to just past its capacity. The load starts after the first elections. */
export function sweepRuns({ measurable, livePicture }: ProtocolPlugin, scenario: Scenario): readonly ChecklistRun[] {
  const top = Math.min(LOAD_LIMITS.rate / 1.1, livePicture!.capacity(scenario));
  const steady = { ...scenario, plan: [], config: { ...scenario.config, startAfter: 500 } };
  return SWEEP_PERCENTAGES.map((percentage) => ({
    ...SWEEP_RUN,
    scenario: measurable!.atRate(steady, Number(((top * percentage) / 100).toPrecision(2))),
  }));
}

let design = '';

/** Cancels the pending runs if they belong to another design. Faults do not count, because trials have their own. */
export function keepTrialsOf(scenario: Scenario): void {
  const current = canonical({ ...scenario, plan: [] });
  if (current !== design) cancelTrials();
  design = current;
}

export type CheckStatus =
  | { readonly state: 'not-applicable' | 'not-run' | 'waiting' }
  /** `progress` is between 0 and 1. */
  | { readonly state: 'running'; readonly progress: number }
  | { readonly state: 'error'; readonly error: string }
  | ({ readonly state: 'passed' | 'failed' } & Pick<ChecklistResult, 'text' | 'run'>);

export function statusOf(item: ChecklistItem, known: ReadonlyMap<string, Trial>): CheckStatus {
  if (item.notApplicable !== null) return { state: 'not-applicable' };
  const own = item.runs.flatMap((run) => trialOf(run, known) ?? []);
  const error = own.find(({ status }) => status === 'failed')?.error;
  if (error != null) return { state: 'error', error };
  if (own.length < item.runs.length) return { state: 'not-run' };
  if (own.every(({ status }) => status === 'waiting')) return { state: 'waiting' };
  if (own.every(({ report }) => report !== null)) {
    const { passed, text, run } = item.evaluate(own.map(({ report }) => report!));
    return { state: passed ? 'passed' : 'failed', text, run };
  }
  const progress = own.reduce((sum, { reached }, index) => sum + reached / item.runs[index]!.until, 0) / own.length;
  return { state: 'running', progress };
}
