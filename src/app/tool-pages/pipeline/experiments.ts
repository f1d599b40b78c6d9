/** The ready-made settings and samples of the storage pipeline page. Their names appear in addresses. */
import type { PipelineSettings } from '#chunking/pipeline.ts';

export const DEFAULT_SETTINGS: PipelineSettings = {
  order: ['chunk', 'deduplicate', 'compress', 'encrypt'],
  chunker: 'cdc',
  chunkSize: 1_024,
  hash: 'sha256',
  compression: 'deflate',
  encryption: 'random',
  redundancy: 'rs-6-3',
  failed: [],
};

const CHANGES = {
  edit: {},
  fixed: { chunker: 'fixed' },
  'encrypt-first': { order: ['encrypt', 'chunk', 'deduplicate', 'compress'] },
  convergent: { order: ['chunk', 'compress', 'encrypt', 'deduplicate'], encryption: 'convergent' },
  collision: { hash: 'md5' },
  failures: { failed: [0, 3, 7] },
} as const satisfies Record<string, Partial<PipelineSettings>>;

export type Experiment = keyof typeof CHANGES;

export const EXPERIMENTS = Object.keys(CHANGES) as readonly Experiment[];

export const SAMPLES = ['log', 'inserted-byte', 'collision'] as const;

export type Sample = (typeof SAMPLES)[number];

export function sampleOf(experiment: Experiment): Sample {
  return experiment === 'collision' ? 'collision' : 'log';
}

export function settingsOf(experiment: Experiment): PipelineSettings {
  return { ...DEFAULT_SETTINGS, ...CHANGES[experiment] };
}
