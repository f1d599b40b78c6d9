/**
 * The query of the storage pipeline page, such as `experiment=fixed&sample=inserted-byte`. It names an experiment, a built-in
 * sample and any settings that differ. The user's files and typed text never enter it.
 */
import { CHUNK_SIZES, REDUNDANCY, type PipelineSettings, type StageName } from '#chunking/pipeline.ts';
import { DEFAULT_SETTINGS, EXPERIMENTS, sampleOf, SAMPLES, settingsOf } from './experiments.ts';
import type { Experiment, Sample } from './experiments.ts';

export interface Addressed {
  readonly source: Sample | 'files';
  readonly settings: PipelineSettings;
  /** The experiment that the settings come from, until one of them is changed. */
  readonly experiment: Experiment | null;
}

/** `value` is null if the parameter itself is unknown. */
export interface AddressProblem {
  readonly kind: 'address';
  readonly name: string;
  readonly value: string | null;
  readonly allowed: readonly string[];
}

/** How much of an unknown name or value an error message repeats. */
const MAX_QUOTED_LENGTH = 40;

const OPTIONS = {
  experiment: EXPERIMENTS,
  sample: SAMPLES,
  chunker: ['cdc', 'fixed'],
  chunkSize: CHUNK_SIZES,
  hash: ['sha256', 'md5'],
  compression: ['deflate', 'none'],
  encryption: ['random', 'convergent', 'none'],
  redundancy: Object.keys(REDUNDANCY),
} as const;

const NAMES = [...Object.keys(OPTIONS), 'order', 'failed'];

export function encodePipelineQuery({ source, settings, experiment }: Addressed): string {
  const base = experiment ?? 'edit';
  // The page numbers the servers from 1.
  const written = { ...settings, failed: settings.failed.map((server) => server + 1).toSorted((a, b) => a - b) };
  const changes = Object.entries(experiment === null ? written : {}).filter(
    ([name, value]) => String(value) !== String(DEFAULT_SETTINGS[name as keyof PipelineSettings]),
  );
  return [
    ...(base === 'edit' ? [] : [`experiment=${base}`]),
    ...(source === 'files' || source === sampleOf(base) ? [] : [`sample=${source}`]),
    ...changes.map(([name, value]) => `${name}=${String(value)}`),
  ].join('&');
}

export function decodePipelineQuery(query: string): Addressed | AddressProblem {
  const { order, failed, ...others } = Object.fromEntries(new URLSearchParams(query));
  const chosen: Record<string, string | number> = {};
  for (const [name, value] of Object.entries(others)) {
    if (!NAMES.includes(name)) return problem(name, null, NAMES);
    const allowed: readonly (string | number)[] = OPTIONS[name as keyof typeof OPTIONS];
    const option = allowed.find((one) => String(one) === value);
    if (option === undefined) return problem(name, value, allowed.map(String));
    chosen[name] = option;
  }
  const { experiment = 'edit', sample, ...changes } = chosen as { experiment?: Experiment; sample?: Sample };
  const base = settingsOf(experiment);
  const settings: PipelineSettings = { ...base, ...changes };
  const stages = (order?.split(',') ?? base.order) as readonly StageName[];
  if (String(stages.toSorted()) !== String(base.order.toSorted())) return problem('order', order!, base.order);
  const { data, parity } = REDUNDANCY[settings.redundancy];
  const servers = Array.from({ length: data + parity }, (_, server) => String(server + 1));
  const named = failed?.split(',').filter((server) => server !== '');
  if (named?.some((server) => !servers.includes(server)) === true) return problem('failed', failed!, servers);
  const down = named?.map((server) => Number(server) - 1) ?? base.failed.filter((server) => server < servers.length);
  const source = sample ?? sampleOf(experiment);
  const isCustom = order !== undefined || failed !== undefined || Object.keys(changes).length > 0;
  return {
    source,
    settings: { ...settings, order: stages, failed: [...new Set(down)] },
    experiment: isCustom || !appliesTo(experiment, source) ? null : experiment,
  };
}

/** The collision needs its own texts, and the other experiments need anything else. */
export function appliesTo(experiment: Experiment | null, source: Addressed['source']): boolean {
  return (experiment === 'collision') === (source === 'collision');
}

function problem(name: string, value: string | null, allowed: readonly string[]): AddressProblem {
  const quote = (text: string): string => text.slice(0, MAX_QUOTED_LENGTH);
  return { kind: 'address', name: quote(name), value: value === null ? null : quote(value), allowed };
}
