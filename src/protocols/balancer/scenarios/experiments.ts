/** The ready-made load tests. Each server takes 20 ms per request unless a test says otherwise. */
import type { Experiment } from '#model/load/load.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { nodesFor } from '#protocols/balancer/node/settings.ts';

type Config = Scenario['config'];

interface Setup {
  readonly config: Config;
  readonly plan?: readonly string[];
  readonly off?: readonly RuleId[];
}

interface Spec extends Setup {
  readonly until?: Millis;
  readonly warmUp?: Millis;
  /** The network latency in ms. The default is 1. */
  readonly latency?: Millis;
  /** A variant adds to the settings, and replaces the plan or the disabled rules if it has its own. */
  readonly variants?: { readonly [id: string]: Partial<Setup> };
}

const onAll = (line: string): readonly string[] => ['s1', 's2', 's3'].map((server) => `${line} ${server}`);

const LEAST = { config: { algorithm: 'least-connections' } };
const TWO = { config: { algorithm: 'two-choices' } };

const SPECS = {
  'slow-server': {
    config: { rate: 80 },
    plan: ['10s request s2 slowdown 3', '18s request s2 slowdown off'],
    variants: { 'least-connections': LEAST, 'two-choices': TWO, 'peak-ewma': { config: { algorithm: 'peak-ewma' } } },
  },
  'retry-storm': {
    config: { algorithm: 'two-choices', rate: 110, clientTimeout: 300, clientRetries: 2 },
    plan: [...onAll('8s pause'), ...onAll('9s resume')],
    variants: {
      backoff: { config: { clientBackoff: 100 } },
      'retry-budget': { config: { clientRetryBudget: 10 } },
      'bounded-queue': { config: { queueLimit: 10 } },
      'newest-first': { config: { queueOrder: 'lifo', dropExpired: true } },
      'circuit-breaker': { config: { clientBreaker: 50 } },
    },
  },
  'failing-fast': {
    config: { algorithm: 'least-connections', rate: 90 },
    plan: ['10s request s2 fail 100%', '20s request s2 fail off'],
    variants: {
      'round-robin': { config: { algorithm: 'round-robin' } },
      'passive-checks': { config: { maxFails: 3, failTimeout: 1_000 } },
      'active-checks': { config: { check: true, checkKind: 'http', checkInterval: 500 } },
    },
  },
  'stale-load': {
    config: { algorithm: 'least-connections', servers: 6, rate: 220, loadReportInterval: 500 },
    off: ['count-own-requests'],
    variants: { 'two-choices': TWO, 'count-own-requests': { off: [] } },
  },
  'drain-or-kill': {
    config: { rate: 60, serviceTime: 200, workers: 10, check: true, checkInterval: 500 },
    plan: ['10s crash s2', '20s restart s2'],
    variants: {
      'drain-first': {
        plan: ['9s request lb1 drain s2', '10s crash s2', '20s restart s2', '22s request lb1 enable s2'],
      },
      'balancer-retries': { config: { tries: 2 } },
    },
  },
  office: {
    config: { algorithm: 'source-hash', rate: 75, office: 55 },
    variants: { cookie: { config: { algorithm: 'round-robin', sticky: 'cookie' } } },
  },
  'coordinated-omission': {
    config: {
      servers: 1,
      serviceTime: 1,
      serviceDistribution: 'constant',
      loop: 'paced',
      users: 1,
      rate: 100,
      arrivals: 'even',
    },
    plan: ['4s pause s1', '5s resume s1'],
    until: 10_000,
    warmUp: 0,
    latency: 0,
    variants: { 'open-loop': { config: { loop: 'open' } } },
  },
  stalls: {
    config: { rate: 50 },
    plan: [8, 15, 22].flatMap((at, i) => [`${at}s pause s${i + 1}`, `${1_000 * at + 600}ms resume s${i + 1}`]),
    variants: { hedging: { config: { hedgeAfter: 80 } }, 'least-connections': LEAST },
  },
  ramp: {
    config: { rate: 200, rampUp: 30_000, clientTimeout: 1_000 },
    variants: { 'bounded-queue': { config: { queueLimit: 10 } } },
  },
  'single-queue': {
    config: { servers: 1, serviceTime: 10, serviceDistribution: 'exponential', rate: 80 },
    until: 300_000,
    latency: 0,
  },
} satisfies { readonly [id: string]: Spec };

export type ExperimentId = keyof typeof SPECS;
export type VariantId = {
  [id in ExperimentId]: (typeof SPECS)[id] extends { variants: infer V } ? keyof V : never;
}[ExperimentId];

function scenarioOf({ config, plan = [], off = [], latency = 1 }: Spec): Scenario {
  return {
    protocol: 'balancer',
    servers: nodesFor(config),
    clients: ['c1'],
    config,
    off,
    seed: 1,
    network: { ...DEFAULT_NETWORK, latency: [latency, latency] },
    disks: {},
    plan: parsePlan(plan.join('\n')),
  };
}

export const BALANCER_EXPERIMENTS: readonly Experiment[] = Object.entries<Spec>(SPECS).map(([id, spec]) => ({
  id,
  scenario: scenarioOf(spec),
  until: spec.until ?? 30_000,
  ...(spec.warmUp !== undefined && { warmUp: spec.warmUp }),
  variants: Object.entries(spec.variants ?? {}).map(([variant, changes]) => ({
    id: variant,
    scenario: scenarioOf({ ...spec, ...changes, config: { ...spec.config, ...changes.config } }),
  })),
}));
