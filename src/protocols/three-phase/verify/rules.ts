/**
 * The rules that a scenario can switch off, the properties that guard them, and the model checking setups.
 * Without quorums, a timer that fires early makes a running site look crashed, and all guarantees are lost. Model
 * checking would find only that, so it uses E3PC.
 */
import type { SearchConfig } from '#model/search-config.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/node/rules.ts';
import { countsVotes } from '#protocols/three-phase/node/settings.ts';
import { UNANSWERED, type Durable, type Message, type State } from '#protocols/three-phase/node/state.ts';
import { INITIAL_OBSERVED, type ThreePhaseObserved } from './observer.ts';
import type { ThreePhaseProperty } from './properties.ts';
import type { SeenTransaction } from './seen.ts';

const RULES = {
  'terminate-by-protocol': { source: 'Skeen §5, BHG §7.5', guards: ['AC1', 'NB1', 'NB2'] },
  unanimous: { source: 'BHG §7.3, AC3', guards: ['AC2', 'AC1', 'NB1', 'NB2', 'Quorum'] },
  'wait-for-acks': { source: 'BHG §7.5, step 4', guards: ['NB1', 'NB2', 'AC1', 'Quorum'] },
  'ack-timeout': { source: 'BHG §7.5, step 4', guards: ['NB'] },
  'tr4-precommits-first': { source: 'BHG §7.5, TR4', guards: ['AC1', 'NB1', 'NB2'] },
  'obey-newest-coordinator': { source: 'BHG §7.5; E3PC, last_elected', guards: ['Rank', 'AC1', 'Quorum'] },
  'decide-once': { source: 'BHG §7.3, AC2', guards: ['AC4', 'AC1'] },
  'recovery-never-decides-alone': { source: 'BHG §7.5, recovery', guards: ['AC1', 'NB1', 'NB2'] },
  'recovered-stay-out': { source: 'BHG §7.5, recovery', guards: ['AC1', 'NB1', 'NB2'] },
  'last-to-fail-decides': { source: 'BHG §7.5, total failure', guards: ['AC1', 'NB1', 'NB2'] },
  'yes-durable': { source: 'BHG §7.5, step 2', guards: ['WAL', 'AC1', 'InDoubtLocks'] },
  'precommit-durable': { source: 'Skeen ’82; BHG §7.5, recovery', guards: ['WAL', 'AC1', 'Quorum'] },
  'retake-locks': { source: 'BHG §7.5, recovery', guards: ['InDoubtLocks'] },
  'quorum-needed': { source: 'Skeen ’82', guards: ['Quorum', 'AC1'] },
  'last-attempt-decides': { source: 'E3PC, step 3', guards: ['AC1', 'Quorum'] },
  'elected-durable': { source: 'E3PC, last_elected', guards: ['WAL', 'Rank', 'AC1'] },
} as const satisfies RuleTable<ThreePhaseRule, ThreePhaseProperty>;

export const THREE_PHASE_RULES = rulesIn(RULES);

const USUAL = {
  servers: 3,
  clients: 1,
  config: { variant: 'e3pc' },
  commands: ['add x 5; add y 5; add z 5', 'add x 1; add y -9'],
  asks: ['n1'],
  timers: ['wait'],
  bounds: { epochs: 2, timeouts: 2, crashes: 1, requests: 1 },
};

const SPECIALS: SetupsByRule<ThreePhaseRule> = {
  whole: { bounds: { timeouts: 1 } },
  default: { bounds: { inflight: 4 } },
  'last-attempt-decides': { bounds: { timeouts: 4, crashes: 0 } },
};

export const threePhaseSearch: SearchConfig<State, Message, Durable, ThreePhaseObserved> = {
  ...setupsOf('three-phase', USUAL, SPECIALS),
  // Sites are not symmetric, because their order determines which one takes over.
  symmetric: () => [],
  sets: ['said', 'up', 'absent'],
  epochs: ['elected', 'attempt', 'rank'],
  epochOf: (state) =>
    state.kind === 'server' ? Math.max(0, ...Object.values(state.live).map(({ entry }) => roundOf(entry.elected))) : 0,
  plainer(state, setup) {
    if (state.kind !== 'server' || !countsVotes(state.env)) return withoutOwnServer(state, setup);
    // A timer may fire at any moment, so its length makes no difference.
    const live = Object.entries(state.live).map(([tid, one]) => [tid, { ...one, backOff: UNANSWERED.backOff }]);
    return { ...state, live: Object.fromEntries(live) };
  },
  forget: ({ firsts, seen }) => ({ ...INITIAL_OBSERVED, firsts, seen: seen.map(plain) }),
};

/** Keeps only what the properties need: whether each site was ever down, and whether there was a false suspicion. */
function plain(seen: SeenTransaction): SeenTransaction {
  const lanes = Object.fromEntries(
    Object.entries(seen.lanes).map(([site, { spans }]) => [
      site,
      { spans: spans.filter(({ status }) => status === 'down').slice(0, 1), marks: [], locks: [] },
    ]),
  );
  return { ...seen, lanes, misjudged: seen.misjudged.slice(0, 1), coordinators: [] };
}
