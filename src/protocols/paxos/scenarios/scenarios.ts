/** The scenarios, in the order of the picker. A test replays each to its end and checks what its texts claim. */
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { PaxosRule } from '#protocols/paxos/node/rules.ts';
import { without } from '#protocols/shared/kit/scenarios/scenarios.ts';
import { FIXED_LATENCY, servers, presetMaker, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { PaxosProperty } from '#protocols/paxos/verify/properties.ts';
import { PAXOS_SETTINGS } from '#protocols/paxos/node/settings.ts';
import { STORY_SPECS } from './stories.ts';

/**
 * `slower` slows everything in the plan down by this factor (3 by default). A decision takes four messages, and would
 * otherwise be too quick to follow.
 */
type PaxosSpec = PresetSpec<PaxosRule, PaxosProperty> & { readonly slower?: number };

/** Two proposers, n1 and n2, and three acceptors. Only n1 is a learner, so n2 has to find out the value itself. */
const TWO_PROPOSERS: Partial<PaxosSpec> = {
  servers: servers(5),
  config: { proposers: 'n1,n2', acceptors: 'n3,n4,n5', learners: 'n1' },
};

/** Three proposers, n1 to n3, and three acceptors. */
const THREE_PROPOSERS: Partial<PaxosSpec> = {
  servers: servers(6),
  clients: ['c1', 'c2', 'c3'],
  config: { proposers: 'n1,n2,n3', acceptors: 'n4,n5,n6', learners: 'n1' },
};

/** n4 promises ballot 1.2 to n2 after it promised 1.1 to n1, and before n1's accept request arrives. */
const BETWEEN = `
  5ms  cut n1-n5,n2-n3
  10ms request c1>n1 propose tea
  22ms request c2>n2 propose cake`;

const THREE_PROPOSALS = `
  5ms  request c1>n1 propose tea
  25ms request c2>n5 propose cake
  45ms request c3>n3 propose soup`;

const DUEL = `
  10ms request c1>n1 propose tea
  25ms request c2>n2 propose cake`;

/** The rows cannot reach each other: each row is a quorum of phase 1, and no column is complete. */
const SPLIT_GRID: PaxosSpec = {
  servers: servers(6),
  config: { quorums: 'grid' },
  plan: `
    5ms   partition n1,n2,n3,c1 | n4,n5,n6,c2
    10ms  request c1>n1 propose tea
    30ms  request c2>n4 propose cake
    250ms heal`,
  until: 600,
};

const SPECS = {
  /** n1 has no rival, and only n1 learns what is chosen. */
  'one-proposer': {
    unlisted: true,
    clients: ['c1', 'c2'],
    config: { learners: 'n1' },
    plan: '10ms request c1>n1 propose tea',
    until: 100,
  },
  /** Three proposals almost at once. n1's value has a vote when n5's higher ballot arrives, and n3's follows soon. */
  'three-wishes': {
    servers: servers(5),
    clients: ['c1', 'c2', 'c3'],
    seed: 345,
    network: DEFAULT_NETWORK,
    slower: 2,
    plan: THREE_PROPOSALS,
    formerly: {
      plan: `${THREE_PROPOSALS}
        180ms request c1 workload 150ms
        220ms request c2 workload 175ms
        260ms request c3 workload 200ms`,
    },
    until: 750,
  },
  /**
   * Each proposer sends its prepare requests just before the other's votes arrive. All messages take the same time, so
   * the duel never ends.
   */
  duel: {
    unlisted: true,
    slower: 1,
    config: { phaseTimeout: 50, backoff: 20, retryAfter: 2_000 },
    off: ['back-off'],
    violates: 'DecidedInTime',
    plan: DUEL,
    until: 1_300,
  },
  /** Short back-off at first, so that they interrupt each other three times. */
  'duel-cured': {
    seed: 56,
    config: { phaseTimeout: 50, backoff: 5, retryAfter: 2_000 },
    plan: DUEL,
    until: 250,
  },
  /** n1 is the leader, and crashes after one other acceptor has voted for tea. */
  failover: {
    servers: servers(5),
    clients: ['c1'],
    slower: 2,
    config: { distinguished: true, electionTimeout: 200 },
    panels: ['acceptors'],
    plan: `
      20ms  fire n1 election
      100ms request c1>n1 propose tea
      105ms cut n1-n3,n1-n4,n1-n5
      125ms crash n1
      250ms fire n2 election`,
    until: 700,
  },
  /** The partition begins while n1's accept requests are in flight, so n5's quorum has no vote to report. */
  'accepted-value-loses': {
    servers: servers(5),
    plan: `
      10ms  request c1>n1 propose tea
      45ms  partition n1,n2,c1 | n3,n4,n5,c2
      70ms  request c2>n5 propose cake
      135ms heal`,
    until: 400,
  },
  /** All votes are cast, and every message about them is lost. */
  'chosen-unknown': {
    servers: servers(5),
    clients: ['c1'],
    config: { proposers: 'n1', acceptors: 'n2,n3,n4', learners: 'n5', queryEvery: 150, retryAfter: 2_000 },
    plan: `
      10ms  request c1>n1 propose tea
      45ms  cut n2>n1,n3>n1,n4>n1,n2>n5,n3>n5,n4>n5
      60ms  crash n1
      220ms mend n2>n5,n3>n5,n4>n5`,
    until: 400,
  },
  roles: {
    servers: servers(7),
    network: DEFAULT_NETWORK,
    seed: 2,
    slower: 2,
    config: { proposers: 'n1,n2', acceptors: 'n3,n4,n5', learners: 'n6,n7', learning: 'via-proposer' },
    plan: `
      10ms  request c1>n1 propose tea
      140ms request c2>n2 propose cake`,
    until: 400,
  },
  'below-promise': without('accept-not-below-promise', 'Agreement', {
    also: ['below-promise-cured'],
    ...TWO_PROPOSERS,
    plan: BETWEEN,
    until: 400,
  }),
  amnesia: without('acceptor-durable', 'Agreement', {
    also: ['amnesia-cured'],
    ...TWO_PROPOSERS,
    plan: `${BETWEEN}
      43ms crash n4
      46ms restart n4`,
    until: 400,
  }),
  /** n3 and n4 choose n1's tea; n2 asks n4 and n5, and n4 reports that vote. */
  'own-value': without('adopt-reported-value', 'Agreement', {
    also: ['own-value-cured'],
    ...TWO_PROPOSERS,
    plan: `
      5ms  cut n1-n5,n2-n3
      10ms request c1>n1 propose tea
      70ms request c2>n2 propose cake`,
    until: 200,
  }),
  /** Votes for tea on n4 in ballot 1.1, for cake on n5 in 1.2; n6's vote for cake is on its way. n3 hears of both. */
  'any-value': without('highest-reported-value', 'Agreement', {
    also: ['any-value-cured'],
    ...THREE_PROPOSERS,
    plan: `
      5ms  cut n1-n6,n2-n4,n3-n6
      10ms request c1>n1 propose tea
      35ms cut n1>n5
      50ms request c2>n2 propose cake
      75ms slow n2>n6 100ms
      82ms request c3>n3 propose soup`,
    until: 250,
  }),
  /** tea has one vote, on n4 in ballot 1.1; cake is chosen in 1.2 by n5 and n6. Then n3 asks n4 and n5. */
  'one-variable': without('separate-ballot-variables', 'Agreement', {
    also: ['one-variable-cured'],
    ...THREE_PROPOSERS,
    plan: `
      5ms   cut n1-n6,n2-n4,n3-n6
      10ms  request c1>n1 propose tea
      35ms  cut n1>n5
      50ms  request c2>n2 propose cake
      100ms request c3>n3 propose soup`,
    until: 250,
  }),
  /** n6 promised 1.1 only, votes for cake in 1.2, and then gets the late accept request of 1.1. */
  'unraised-promise': without('accept-raises-promise', 'Agreement', {
    also: ['unraised-promise-cured'],
    panels: ['acceptors'],
    ...THREE_PROPOSERS,
    plan: `
      5ms   cut n1-n5,n2>n6,n3-n5
      10ms  request c1>n1 propose tea
      22ms  request c2>n2 propose cake
      35ms  slow n1>n6 80ms
      45ms  cut n4>n1
      50ms  mend n2>n6
      50ms  cut n2>n4
      125ms request c3>n3 propose soup`,
    until: 250,
  }),
  /** n1 crashes with accept requests in flight, and restarts. */
  'ballot-reuse': without('fresh-ballot-after-restart', 'Agreement', {
    also: ['ballot-reuse-cured'],
    servers: servers(4),
    config: { proposers: 'n1', acceptors: 'n2,n3,n4', learners: 'n1', retryAfter: 1_000 },
    plan: `
      10ms request c1>n1 propose tea
      35ms slow n1>n2,n1>n3 200ms
      35ms cut n1>n4
      45ms crash n1
      50ms restart n1
      51ms slow n1>n2,n1>n3 off
      51ms mend n1>n4
      60ms request c2>n1 propose cake`,
    until: 300,
  }),
  /** n4's promise for ballot 1.1 is delayed. Meanwhile it votes for cake in 1.2, and n1 moves on to 2.1. */
  'stale-promise': without('count-own-ballot', 'Agreement', {
    also: ['stale-promise-cured'],
    ...TWO_PROPOSERS,
    config: { ...TWO_PROPOSERS.config, learners: 'n2', retryAfter: 1_000 },
    plan: `
      5ms   cut n1-n5,n2-n3
      6ms   slow n4>n1 200ms
      10ms  request c1>n1 propose tea
      40ms  request c2>n2 propose cake
      60ms  slow n4>n1 off
      145ms cut n1>n4
      150ms fire n1 retry
      200ms mend n1>n4`,
    until: 600,
  }),
  /**
   * tea has a vote on n4 in 1.1 and cake one on n5 in 1.2. n3 hears from n4 and n6, and proposes tea to n6 in 1.3. The
   * learner has two votes for tea, from two ballots. Then n1 asks n4 and n5, and the highest vote reported is for cake.
   */
  'mixed-ballots': without('count-one-ballot', 'Learned', {
    also: ['mixed-ballots-cured'],
    servers: servers(7),
    clients: ['c1', 'c2', 'c3'],
    config: {
      proposers: 'n1,n2,n3',
      acceptors: 'n4,n5,n6',
      learners: 'n7',
      retryAfter: 1_000,
      phaseTimeout: 1_000,
      queryEvery: 0,
    },
    plan: `
      5ms   cut n2-n4,n3-n5
      10ms  request c1>n1 propose tea
      35ms  cut n1>n5,n1>n6
      50ms  request c2>n2 propose cake
      75ms  cut n2>n6
      100ms request c3>n3 propose soup
      125ms cut n3>n4
      155ms mend n1>n5
      160ms fire n1 accept
      190ms fire n1 retry`,
    until: 300,
  }),
  /**
   * n1's ballot 1.1 is open with tea when the request for cake arrives. The accept request for tea reaches n2, and the
   * one for cake reaches n3.
   */
  'two-values': without('one-value-per-ballot', 'Agreement', {
    also: ['two-values-cured'],
    plan: `
      10ms request c1>n1 propose tea
      35ms request c2>n1 propose cake
      36ms cut n1>n3
      42ms mend n1>n3
      42ms slow n1>n2 500ms`,
    until: 250,
  }),
  /** tea has one vote, on n3, and its proposer is gone. The first read asks n3 and n4, the second n4 and n5. */
  'unfinished-read': without('read-finishes-round', 'ReadSafety', {
    also: ['unfinished-read-cured'],
    ...TWO_PROPOSERS,
    config: { ...TWO_PROPOSERS.config, learners: 'n2' },
    plan: `
      10ms  request c1>n1 propose tea
      35ms  cut n1>n4,n1>n5,n3>n2
      60ms  crash n1
      65ms  mend n3>n2
      65ms  cut n2-n5
      70ms  request c2>n2 read
      150ms mend n2-n5
      150ms cut n2-n3
      160ms request c2>n2 read`,
    until: 260,
  }),
  /**
   * Four promises, two votes. When n4 and n5 are down, the chosen value stays chosen, but no new ballot gets a quorum.
   */
  sizes: {
    servers: servers(5),
    config: { quorums: 'custom', phase1: 4, phase2: 2, learners: 'n1', retryAfter: 2_000 },
    plan: `
      10ms  request c1>n1 propose tea
      35ms  cut n1>n3,n1>n4,n1>n5
      60ms  crash n4
      60ms  crash n5
      65ms  mend n1>n3,n1>n4,n1>n5
      70ms  request c2>n2 propose cake
      250ms restart n4`,
    until: 450,
  },
  /** Two rows of three: n5 and n6 are down, and the column of n1 and n4 is enough. */
  grid: {
    servers: servers(6),
    config: { quorums: 'grid', learners: 'n1,n4' },
    panels: ['quorums'],
    plan: `
      5ms   crash n5
      5ms   crash n6
      10ms  request c1>n1 propose tea
      150ms request c2>n2 propose cake`,
    until: 350,
  },
  'split-grid-broken': without('quorums-intersect', 'Agreement', { ...SPLIT_GRID, also: ['split-grid'] }),
} satisfies { readonly [id: string]: PaxosSpec };

export type ScenarioId = keyof typeof SPECS | keyof typeof STORY_SPECS;

const toPreset = presetMaker<string, PaxosRule, PaxosProperty>({
  protocol: 'paxos',
  servers: servers(3),
  clients: ['c1', 'c2'],
  network: DEFAULT_NETWORK,
});

/** Slows a scenario down, because a decision takes only four messages and would otherwise be too fast to follow. */
function slowedPreset(
  id: string,
  { slower = 3, plan, until, network = FIXED_LATENCY, config = {}, formerly, ...spec }: PaxosSpec,
): ScenarioPreset {
  const [min, max] = network.latency;
  return toPreset(id, {
    ...spec,
    until: until * slower,
    config: slowed(config, slower),
    network: { ...network, latency: [min * slower, max * slower] },
    plan: slowedPlan(plan, slower),
    ...(formerly && { formerly: { ...formerly, plan: slowedPlan(formerly.plan ?? plan, slower) } }),
  });
}

function slowedPlan(plan: string, slower: number): string {
  return plan.replace(/(\d+)ms/g, (_, time: string) => `${Number(time) * slower}ms`);
}

function slowed(config: Scenario['config'], slower: number): Scenario['config'] {
  const times = PAXOS_SETTINGS.flatMap((setting) =>
    setting.kind === 'number' && setting.unit === 'ms' ? [setting] : [],
  );
  return {
    ...config,
    ...Object.fromEntries(times.map(({ key, value }) => [key, Number(config[key] ?? value) * slower])),
  };
}

export const PAXOS_SCENARIOS = [
  ...Object.entries<PaxosSpec>(SPECS).map(([id, spec]) => slowedPreset(id, spec)),
  ...Object.entries<PaxosSpec>(STORY_SPECS).map(([id, spec]) => toPreset(id, spec)),
];
