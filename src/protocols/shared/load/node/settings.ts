/** The settings of the load generator and of `withWork`. Where a setting can be switched off, 0 does that. */
import { LOAD_LIMITS } from '#model/load/load.ts';
import type { Env, Setting } from '#model/protocol.ts';

const MINUTE_MS = 60_000;
const { rate: MOST_RATE, users: MOST_USERS, durationMs: LONGEST_MS } = LOAD_LIMITS;

/** How much load there is. It is divided between the clients. */
export const LOAD_SETTINGS = [
  { key: 'loop', kind: 'choice', value: 'open', options: ['open', 'closed', 'paced'] },
  { key: 'rate', kind: 'number', value: 0, min: 0, max: MOST_RATE, unit: '/s', fractions: true },
  { key: 'users', kind: 'number', value: 100, min: 1, max: MOST_USERS, unit: '' },
  { key: 'think', kind: 'number', value: 1_000, min: 0, max: 10 * MINUTE_MS, unit: 'ms' },
  { key: 'arrivals', kind: 'choice', value: 'poisson', options: ['poisson', 'even'] },
  { key: 'startAfter', kind: 'number', value: 0, min: 0, max: LONGEST_MS, unit: 'ms' },
  { key: 'rampUp', kind: 'number', value: 0, min: 0, max: LONGEST_MS, unit: 'ms' },
  { key: 'burstRate', kind: 'number', value: 0, min: 0, max: MOST_RATE, unit: '/s' },
  { key: 'burstEvery', kind: 'number', value: 10_000, min: 100, max: LONGEST_MS, unit: 'ms' },
  { key: 'burstFor', kind: 'number', value: 1_000, min: 10, max: LONGEST_MS, unit: 'ms' },
] as const satisfies readonly Setting[];

/** Who the users are and what they ask for. */
export const REQUEST_SETTINGS = [
  { key: 'office', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
  { key: 'sessionLength', kind: 'number', value: 0, min: 0, max: 100_000, unit: '' },
  { key: 'keys', kind: 'number', value: 1_000, min: 1, max: 100_000, unit: '' },
  { key: 'keyDistribution', kind: 'choice', value: 'uniform', options: ['uniform', 'zipf'] },
  { key: 'writes', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
] as const satisfies readonly Setting[];

const UNANSWERED = { timer: 'load', note: 'load-ends', with: { outcome: 'unknown' } } as const;

/** What a client does when a request does not succeed. */
export const RETRY_SETTINGS = [
  { key: 'clientTimeout', kind: 'number', value: 5_000, min: 1, max: 10 * MINUTE_MS, unit: 'ms', expiry: UNANSWERED },
  { key: 'clientDeadline', kind: 'number', value: 0, min: 0, max: 10 * MINUTE_MS, unit: 'ms', expiry: UNANSWERED },
  { key: 'clientCancels', kind: 'switch', value: false },
  { key: 'clientRetries', kind: 'number', value: 0, min: 0, max: 10, unit: '' },
  { key: 'clientBackoff', kind: 'number', value: 0, min: 0, max: MINUTE_MS, unit: 'ms' },
  { key: 'clientMaxBackoff', kind: 'number', value: 10_000, min: 1, max: MINUTE_MS, unit: 'ms' },
  { key: 'clientJitter', kind: 'switch', value: true },
  { key: 'clientRetryBudget', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
  { key: 'clientBreaker', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
  { key: 'clientBreakerOpenFor', kind: 'number', value: 1_000, min: 1, max: 10 * MINUTE_MS, unit: 'ms' },
] as const satisfies readonly Setting[];

export const GENERATOR_SETTINGS = [...LOAD_SETTINGS, ...REQUEST_SETTINGS, ...RETRY_SETTINGS] as const;

export const WORK_SETTINGS = [
  { key: 'serviceTime', kind: 'number', value: 20, min: 0, max: MINUTE_MS, unit: 'ms', fractions: true },
  {
    key: 'serviceDistribution',
    kind: 'choice',
    value: 'uniform',
    options: ['constant', 'uniform', 'exponential', 'lognormal'],
  },
  { key: 'workers', kind: 'number', value: 1, min: 1, max: 256, unit: '' },
  { key: 'queueLimit', kind: 'number', value: 0, min: 0, max: LOAD_LIMITS.backlog, unit: '' },
  { key: 'queueOrder', kind: 'choice', value: 'fifo', options: ['fifo', 'lifo', 'adaptive-lifo', 'codel', 'deadline'] },
  { key: 'dropExpired', kind: 'switch', value: false },
] as const satisfies readonly Setting[];

type ValueOf<S> = S extends { readonly options: readonly (infer O)[] }
  ? O
  : S extends { readonly kind: 'switch' }
    ? boolean
    : number;

export type ConfigOf<L extends readonly Setting[]> = { readonly [S in L[number] as S['key']]: ValueOf<S> };

export type GeneratorConfig = ConfigOf<typeof GENERATOR_SETTINGS>;
export type WorkConfig = ConfigOf<typeof WORK_SETTINGS>;

/** The settings must be complete, as they are in an `Env`. */
export function generatorConfig({ config }: Pick<Env, 'config'>): GeneratorConfig {
  return config as GeneratorConfig;
}

export function workConfig({ config }: Pick<Env, 'config'>): WorkConfig {
  return config as WorkConfig;
}

const DEFAULTS = Object.fromEntries([...GENERATOR_SETTINGS, ...WORK_SETTINGS].map(({ key, value }) => [key, value]));

/**
 * A scenario's settings with this file's defaults filled in. A protocol that wants other defaults must therefore put
 * them in its scenarios.
 */
export function completeConfig({ config }: Pick<Env, 'config'>): GeneratorConfig & WorkConfig {
  return { ...DEFAULTS, ...config } as GeneratorConfig & WorkConfig;
}
