/**
 * The rules that a scenario can switch off, the properties that guard them, and the smallest clusters in which a
 * model checker finds a violation.
 */
import type { SearchConfig } from '#model/search-config.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/node/rules.ts';
import type { Durable, Message, State } from '#protocols/two-phase/node/state.ts';
import { observeFacts, type TwoPhaseObserved } from './observer.ts';
import type { TwoPhaseProperty } from './properties.ts';

const RULES = {
  unanimous: { source: 'BHG §7.4', guards: ['AC2', 'AC1'] },
  'count-each-vote-once': { source: 'BHG §7.4', guards: ['AC2', 'AC1'] },
  'decision-irreversible': { source: 'BHG §7.3, AC2', guards: ['DecidedOnce', 'AC1'] },
  'no-unilateral-abort-after-yes': { source: 'BHG §7.4', guards: ['NoUnilateral', 'AC1'] },
  'force-prepared-record': { source: 'R* §2.1', guards: ['WAL', 'EndSafe', 'AC1'] },
  'force-commit-record': { source: 'R* §2.1', guards: ['WAL', 'ForgetSafe', 'AC1'] },
  'force-collecting-record': { source: 'R* §4, presumed commit', guards: ['ForgetSafe', 'AC1'] },
  'ack-after-durable': { source: 'R* §2.1', guards: ['WAL', 'EndSafe', 'AC4'] },
  'remember-until-all-acks': { source: 'R* §2.1', guards: ['EndSafe', 'ForgetSafe', 'AC1'] },
  'presume-rightly': { source: 'R* §3, §4', guards: ['ForgetSafe', 'AC1'] },
  'recovery-retakes-locks': { source: 'R* §2.2; CUBRID PR#7554', guards: ['InDoubtLocks', 'Serializable'] },
  'locks-until-decision': { source: 'BHG chapter 3', guards: ['InDoubtLocks', 'Serializable'] },
  'recovery-skips-live': { source: 'citus#1030', guards: ['NoUnilateral', 'AC1'] },
  'late-prepare-refused': { source: 'BHG §7.4', guards: ['AC4', 'AC1', 'AC2'] },
  'abort-answer-binds': { source: 'BHG §7.4, cooperative termination', guards: ['NoUnilateral', 'AC1'] },
  'fresh-tid': { source: 'BHG §7.4', guards: ['BegunOnce', 'AC1', 'AC4'] },
  'resend-decision': { source: 'R* §2.2', guards: ['EndInTime'] },
  inquire: { source: 'R* §2.2', guards: ['AC5'] },
  'backup-checks-committed': { source: 'Paxos Commit §4.2', guards: ['DecidedOnce', 'AC1', 'WAL'] },
  'acceptor-majority': { source: 'Paxos Commit §4', guards: ['WAL', 'DecidedOnce', 'AC1'] },
  'acceptor-promise': { source: 'Paxos Commit §4.2', guards: ['WAL', 'DecidedOnce', 'AC1'] },
  'ask-one-coordinator': { source: 'R* §2.1', guards: ['BegunOnce', 'DecidedOnce', 'AC1'] },
  'answer-after-durable': { source: 'R* §2.1', guards: ['AnsweredOnce', 'AC1', 'AC4', 'ForgetSafe'], since: 2 },
  'guesses-stay-local': { source: 'R*, heuristic decisions', guards: ['AC1'], since: 2 },
} as const satisfies RuleTable<TwoPhaseRule, TwoPhaseProperty>;

export const TWO_PHASE_RULES = rulesIn(RULES);

const NO_FAULT = { timeouts: 0, crashes: 0 };

const PAXOS_COMMIT = { config: { paxosCommit: true } };

const USUAL = {
  servers: 3,
  clients: 1,
  config: { presumption: 'abort' },
  commands: ['add x 5; add y 5', 'add x 1; add y -9'],
  timers: ['votes', 'resend', 'prepare', 'decision', 'locks'],
  bounds: { epochs: 2, timeouts: 2, crashes: 1, requests: 1 },
};

/** Each client asks one of the coordinators, and both transactions need a key of n3. */
const TWO_COORDINATORS = {
  name: 'two-coordinators',
  clients: 2,
  config: { otherCoordinators: 'n2' },
  bounds: { timeouts: 1, requests: 2 },
};

const SPECIALS: SetupsByRule<TwoPhaseRule> = {
  unanimous: { servers: 4, commands: ['add x 1; add y 1; add z -9'], bounds: NO_FAULT },
  'count-each-vote-once': { bounds: { ...NO_FAULT, duplicates: 1 } },
  'decision-irreversible': { bounds: { timeouts: 1, crashes: 0 } },
  'force-collecting-record': { config: { presumption: 'commit' } },
  'fresh-tid': { clientTimers: ['retry'], bounds: { timeouts: 1 } },
  'backup-checks-committed': PAXOS_COMMIT,
  'acceptor-majority': { servers: 4, commands: ['add x 1; add y 1; add z 1'], ...PAXOS_COMMIT },
  'acceptor-promise': PAXOS_COMMIT,
  'ask-one-coordinator': { config: { otherCoordinators: 'n2' }, clientTimers: ['retry'], bounds: { timeouts: 1 } },
};

export const twoPhaseSearch: SearchConfig<State, Message, Durable, TwoPhaseObserved> = {
  ...setupsOf('two-phase', USUAL, SPECIALS, undefined, [TWO_COORDINATORS]),
  // Participants are not symmetric, because they own different keys.
  symmetric: () => [],
  sets: ['worked', 'recipients', 'acks', 'doubts', 'unended'],
  epochs: ['ballot', 'promised'],
  goals: ['Committed', 'Aborted'],
  epochOf: (state) =>
    state.kind === 'server' ? Math.max(0, ...Object.values(state.takeovers).map(({ ballot }) => roundOf(ballot))) : 0,
  plainer(state, setup) {
    if (state.kind !== 'server' || state.backOffs === undefined) return withoutOwnServer(state, setup);
    // A timer may fire at any moment, so its length makes no difference.
    const { backOffs: _, ...plain } = state;
    return plain;
  },
  observe: observeFacts,
  // Model checking does not advance time, so there is no fault-free period and `Blocked` checks the world directly.
  forget: (observed) =>
    observed.odd === null && observed.faultFreeSince === null
      ? observed
      : { ...observed, odd: null, faultFreeSince: null },
};
