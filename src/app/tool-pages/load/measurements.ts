/**
 * The measurements of this page, by what they measure. They outlive the load test page, so that coming back to it from one
 * of its seconds measures nothing again.
 */
import { createStore } from 'zustand/vanilla';
import { canonical } from '#base/fingerprint.ts';
import { Measurer } from '#hosts/measure/measurer.ts';
import type { Outputs, Progress, Second } from '#hosts/measure/wire.ts';
import { BUCKET_MS, type Bucket } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { keyOf, type RunSpec } from './load-test.ts';

type Kind = 'measure' | 'sweep';

export interface Measurement<K extends Kind = 'measure'> {
  readonly job: number;
  readonly spec: RunSpec;
  readonly status: 'running' | 'stopping' | 'done' | 'stopped' | 'failed';
  /** The buckets of a run or the points of a sweep, as far as they are known. */
  readonly items: readonly Outputs[K]['item'][];
  readonly result: Outputs[K]['result'] | null;
  readonly error: string | null;
}

type Measurements = { readonly [K in Kind]: ReadonlyMap<string, Measurement<K>> };

export const measurements = createStore<Measurements>(() => ({ measure: new Map(), sweep: new Map() }));

let measurer: Measurer | null = null;

export const isRunning = ({ status }: Pick<Measurement, 'status'>): boolean =>
  status === 'running' || status === 'stopping';

function update<K extends Kind>(kind: K, key: string, measurement: Measurement<K> | null): void {
  const all = new Map<string, Measurement<K>>(measurements.getState()[kind]);
  if (measurement === null) all.delete(key);
  else all.set(key, measurement);
  measurements.setState({ [kind]: all });
}

/** The time before which two runs have the same events. It is 0 unless they differ only in their plans and lengths. */
function sameUntil({ scenario: a }: RunSpec, { scenario: b, duration }: RunSpec): Millis {
  if (canonical({ ...a, plan: [] }) !== canonical({ ...b, plan: [] })) return 0;
  const isSame = (line: Planned, index: number) => canonical([line]) === canonical(b.plan.slice(index, index + 1));
  const shared = a.plan.every(isSame) ? a.plan.length : a.plan.findIndex((line, index) => !isSame(line, index));
  return Math.min(duration - BUCKET_MS, a.plan[shared]?.[0] ?? Infinity, b.plan[shared]?.[0] ?? Infinity);
}

/** The measurement that has the most buckets in common with this run, and those buckets. */
function mostSimilar(spec: RunSpec): { readonly job: number; readonly items: readonly Bucket[] } | undefined {
  return [...measurements.getState().measure.values()]
    .map(({ job, items, spec: other }) => ({ job, items: items.slice(0, sameUntil(other, spec) / BUCKET_MS) }))
    .toSorted((a, b) => b.items.length - a.items.length)[0];
}

function start<K extends Kind>(kind: K, plugin: ProtocolPlugin, key: string, spec: RunSpec): void {
  const similar = kind === 'measure' ? mostSimilar(spec) : undefined;
  const known = (similar?.items ?? []) as Measurement<K>['items'];
  const like = similar && { like: { job: similar.job, at: known.length * BUCKET_MS } };
  const task = { type: kind, scenario: spec.scenario, until: spec.duration, warmUp: spec.warmUp, ...like };
  const listen = ({ items, end }: Progress<K>): void => {
    const before = (measurements.getState()[kind] as Measurements[K]).get(key)!;
    const grown = { ...before, items: [...before.items, ...items] };
    if (end === null) return update(kind, key, grown);
    if ('error' in end) return update(kind, key, { ...grown, status: 'failed', error: end.error });
    // A run that is stopped at once can end before the last of the buckets that it began with.
    const reached = grown.items.slice(0, (end.result?.duration ?? Infinity) / BUCKET_MS);
    update(kind, key, { ...grown, ...end, items: reached, status: before.status === 'stopping' ? 'stopped' : 'done' });
  };
  const job = (measurer ??= new Measurer()).start<K>(plugin, task, listen, known.length);
  update(kind, key, { job, spec, status: 'running', items: known, result: null, error: null });
}

/**
 * Makes these the only measurements of their kind. Complete and running ones are kept. The others resume from the last
 * checkpoint that they have in common with an earlier measurement.
 */
export function measureOnly<K extends Kind>(kind: K, plugin: ProtocolPlugin, specs: readonly RunSpec[]): void {
  const wanted = new Map(specs.map((spec) => [keyOf(spec), spec]));
  const before: Measurements[K] = measurements.getState()[kind];
  const isKept = (key: string) => wanted.has(key) && ['running', 'done'].includes(before.get(key)?.status ?? '');
  for (const [key, spec] of wanted) if (!isKept(key)) start(kind, plugin, key, spec);
  for (const [key, { job }] of before) {
    if (!isKept(key)) measurer!.forget(job);
    if (!wanted.has(key)) update(kind, key, null);
  }
}

export function prepareMeasuring(protocol: string): void {
  (measurer ??= new Measurer()).prepare(protocol);
}

/** Stops everything that is running. The results so far are kept. */
export function stopMeasuring(): void {
  for (const kind of ['measure', 'sweep'] as const)
    for (const [key, measurement] of measurements.getState()[kind]) {
      if (measurement.status !== 'running') continue;
      measurer!.stop(measurement.job);
      update(kind, key, { ...measurement, status: 'stopping' });
    }
}

export function measurementOf(scenario: Scenario): Measurement | undefined {
  const wanted = canonical(scenario);
  return [...measurements.getState().measure.values()].find(({ spec }) => canonical(spec.scenario) === wanted);
}

let seeking: { readonly job: number; readonly cancel: () => void } | null = null;

/** Finds the second that contains `at`. Resolves with an error message, or with null if another one is asked for first. */
export function findSecond(plugin: ProtocolPlugin, scenario: Scenario, at: Millis): Promise<Second | string | null> {
  measurer ??= new Measurer();
  if (seeking !== null) measurer.forget(seeking.job);
  seeking?.cancel();
  return new Promise((resolve) => {
    const task = { type: 'seek', scenario, at, run: measurementOf(scenario)?.job ?? null } as const;
    const job = measurer!.start(plugin, task, ({ end }) => {
      if (end !== null) resolve('error' in end ? end.error : end.result);
    });
    seeking = { job, cancel: () => resolve(null) };
  });
}
