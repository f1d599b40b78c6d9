/** The state of the storage pipeline page. It outlives the page. */
import { createStore } from 'zustand/vanilla';
import { PIPELINE_LIMITS, type PipelineSettings, type StageName } from '#chunking/pipeline.ts';
import { MD5_COLLISION, sampleLog } from '#chunking/samples.ts';
import { startPipelineRunner } from '#hosts/pipeline/pipeline-runner.ts';
import type { PipelineJob, PipelineOutcome } from '#hosts/pipeline/run-pipeline.ts';
import { DEFAULT_SETTINGS, settingsOf, type Experiment, type Sample } from './experiments.ts';
import { appliesTo, decodePipelineQuery, encodePipelineQuery } from './pipeline-address.ts';
import type { Addressed, AddressProblem } from './pipeline-address.ts';

type Source = Addressed['source'];

/** Why the user's last input was refused. The previous input is kept. */
export type Refusal =
  | AddressProblem
  | { readonly kind: 'tooLarge'; readonly bytes: number }
  | { readonly kind: 'tooMany' | 'tooLong' }
  | { readonly kind: 'unreadable'; readonly name: string };

export interface PageJob extends PipelineJob {
  readonly source: Source;
}

export interface PipelineState extends Addressed {
  /** The second version of each sample, which the user can edit. */
  readonly copies: Readonly<Record<Sample, string>>;
  readonly files: readonly File[];
  readonly refusal: Refusal | null;
  /** The latest finished job. It lags behind the fields above while `isBusy` is set. */
  readonly shown: { readonly job: PageJob; readonly outcome: PipelineOutcome } | null;
  readonly isBusy: boolean;
}

const LOG = sampleLog(1_000);
export const ORIGINALS = { log: LOG, 'inserted-byte': LOG, collision: MD5_COLLISION[0] };

export const pipeline = createStore<PipelineState>(() => ({
  source: 'log',
  copies: {
    log: LOG.replace('\n00003', '\nThis line was inserted.\n00003'),
    'inserted-byte': LOG.replace('\n00003', '\n*00003'),
    collision: MD5_COLLISION[1],
  },
  files: [],
  settings: DEFAULT_SETTINGS,
  experiment: 'edit',
  refusal: null,
  shown: null,
  isBusy: false,
}));

/** Whether the figures come from the user's files, or from a sample that the user has edited. */
export function hasOwnInput({ source, copies }: PipelineState): boolean {
  return source === 'files' || copies[source] !== pipeline.getInitialState().copies[source];
}

/** Runs the pipeline now and after every change. Returns a function that stops doing so. */
export function watchPipeline(start = startPipelineRunner<PageJob>): () => void {
  let latest: PageJob | undefined;
  const runner = start((job, outcome) => pipeline.setState({ shown: { job, outcome }, isBusy: job !== latest }));
  const run = ({ source, copies, files, settings }: PipelineState): void => {
    const blobs = source === 'files' ? files : [ORIGINALS[source], copies[source]].map((text) => new Blob([text]));
    runner.run((latest = { source, files: blobs, settings }));
    pipeline.setState({ isBusy: true });
  };
  run(pipeline.getState());
  const unsubscribe = pipeline.subscribe((state, previous) => {
    if ((['source', 'copies', 'files', 'settings'] as const).some((key) => state[key] !== previous[key])) run(state);
  });
  return () => {
    unsubscribe();
    runner.close();
  };
}

/** Experiments use the user's files if those are on screen, except for the collision, which needs its own texts. */
export function openExperiment(experiment: Experiment): void {
  const { source, copies } = pipeline.getState();
  pipeline.setState({
    experiment,
    settings: settingsOf(experiment),
    refusal: null,
    ...(experiment === 'collision'
      ? { source: 'collision', copies: { ...copies, collision: MD5_COLLISION[1] } }
      : { source: source === 'collision' ? 'log' : source }),
  });
}

/** An empty query keeps the settings of an earlier visit to the page. The user's files and text are always kept. */
export function openPipelineQuery(query: string): void {
  const state = pipeline.getState();
  if (query === '' || query === encodePipelineQuery(state)) {
    if (state.refusal?.kind === 'address') pipeline.setState({ refusal: null });
    return;
  }
  const decoded = decodePipelineQuery(query);
  pipeline.setState('kind' in decoded ? { refusal: decoded } : { ...decoded, refusal: null });
}

export function changeSettings(change: Partial<PipelineSettings>): void {
  pipeline.setState(({ settings }) => ({ settings: { ...settings, ...change }, experiment: null, refusal: null }));
}

export function moveStage(stage: StageName, by: -1 | 1): void {
  const { order } = pipeline.getState().settings;
  const from = order.indexOf(stage);
  const other = order[from + by];
  if (other !== undefined) changeSettings({ order: order.with(from, other).with(from + by, stage) });
}

export function toggleServer(server: number): void {
  const { failed } = pipeline.getState().settings;
  changeSettings({
    failed: failed.includes(server) ? failed.filter((other) => other !== server) : [...failed, server],
  });
}

export function chooseSource(source: Source): void {
  const { experiment } = pipeline.getState();
  pipeline.setState({ source, refusal: null, experiment: appliesTo(experiment, source) ? experiment : null });
}

export function editCopy(sample: Sample, text: string): void {
  if (text.length > PIPELINE_LIMITS.typedCharacters) return pipeline.setState({ refusal: { kind: 'tooLong' } });
  pipeline.setState(({ copies }) => ({ copies: { ...copies, [sample]: text }, refusal: null }));
}

function refusalOf(added: readonly File[]): Refusal | null {
  const files = [...pipeline.getState().files, ...added];
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (bytes > PIPELINE_LIMITS.bytes) return { kind: 'tooLarge', bytes };
  return files.length > PIPELINE_LIMITS.files ? { kind: 'tooMany' } : null;
}

/** Adds all files or none. They are copied, so that the user can edit one on disk and add it again as a second version. */
export async function addFiles(chosen: readonly File[]): Promise<void> {
  if (chosen.length === 0) return;
  const copies: File[] = [];
  let refusal = refusalOf(chosen);
  for (const file of chosen) {
    if (refusal !== null) break;
    const bytes = await file.arrayBuffer().catch(() => null);
    if (bytes === null) refusal = { kind: 'unreadable', name: file.name };
    else copies.push(new File([bytes], file.name));
  }
  // Other files may have been added while these were being read.
  refusal ??= refusalOf(copies);
  if (refusal !== null) return pipeline.setState({ refusal });
  pipeline.setState(({ files }) => ({ files: [...files, ...copies] }));
  chooseSource('files');
}

export function removeFile(file: Blob): void {
  pipeline.setState(({ files }) => ({ files: files.filter((other) => other !== file), refusal: null }));
}
