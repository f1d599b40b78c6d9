/** The scenarios that are written for stepping through rounds. Their chapters are in `story/chapters.ts`. */
import { DEFAULT_NETWORK } from '#model/trace.ts';
import { FIXED_LATENCY, servers, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';

/** Raft as in the paper's Figure 2. With this seed, one server clearly times out first, and no heartbeat interferes. */
export const CALM = {
  isStory: true,
  servers: servers(3),
  seed: 54_105,
  network: { ...DEFAULT_NETWORK, latency: [13, 21] },
  config: {
    preVote: false,
    checkQuorum: false,
    electionTimeout: 400,
    heartbeat: 150,
    sessions: false,
    retryAfter: 3_000,
    giveUpAfter: 60_000,
    diskLatency: 10,
    waitForLeader: true,
  },
} as const;

/** A client gives up after three attempts. In a minute, an isolated server would raise its term to over 100. */
export const FEW_ATTEMPTS = {
  config: { ...CALM.config, giveUpAfter: 8_000 },
  formerly: { config: CALM.config },
} as const;

const FIRST_ENTRY = { currentTerm: 1, log: [{ term: 1, command: 'put x 1' }] };

export const STORY_SPECS = {
  'election-and-write': { ...CALM, ...FEW_ATTEMPTS, plan: '600ms request c1>leader put x 1', until: 900 },
  'new-leader': {
    ...CALM,
    ...FEW_ATTEMPTS,
    plan: `
      600ms  request c1>leader put x 1
      800ms  crash leader
      1600ms request c1>leader put y 2
      2000ms restart n3`,
    until: 2_600,
  },
  /**
   * Each write stores the number of its term, as in the figure's boxes. As in the paper, a new leader appends no no-op.
   * A restarted server is one term behind, so it needs a second election to win.
   */
  'figure-8-panels': {
    isStory: true,
    network: FIXED_LATENCY,
    config: { preVote: false, checkQuorum: false, electionTimeout: 2_000, sessions: false, retryAfter: 80 },
    off: ['noop-at-start'],
    disks: Object.fromEntries(servers(5).map((id) => [id, FIRST_ENTRY])),
    plan: `
      20ms   fire n1 election
      100ms  partition n1,n2 | n3,n4,n5
      110ms  request c1>n1 put x 2
      300ms  crash n1
      320ms  fire n5 election
      400ms  partition n5 | n2,n3,n4
      410ms  request c1>n5 put x 3
      600ms  crash n5
      600ms  restart n1
      600ms  partition n4 | n1,n2,n3
      640ms  fire n1 election
      680ms  fire n1 election
      900ms  partition n1 | n2,n3,n4,n5
      910ms  request c1>n1 put x 4
      1100ms crash n1
      1100ms heal
      1100ms restart n5
      1140ms fire n5 election
      1180ms fire n5 election
      1400ms request c1>n5 put x 5
      1600ms crash n5
      1600ms restart n1
      1640ms fire n1 election
      1680ms fire n1 election
      1750ms fire n2 election`,
    until: 2_000,
  },
} satisfies { readonly [id: string]: PresetSpec<'noop-at-start', never> };
