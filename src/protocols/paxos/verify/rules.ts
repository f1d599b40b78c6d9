/**
 * The rules that a scenario can switch off. Each has its source, the properties that detect its absence, and a setup in
 * which model checking finds the violation.
 */
import type { SearchConfig } from '#model/search-config.ts';
import type { PaxosRule } from '#protocols/paxos/node/rules.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { Durable, Message, State } from '#protocols/paxos/node/state.ts';
import { observeVotes, type PaxosObserved } from './observer.ts';
import type { PaxosProperty } from './properties.ts';

const ABOUT = {
  'quorums-intersect': guarded('Flexible Paxos; Paxos Made Simple §2.2', 'Agreement', 'VotesSafe'),
  'record-promise': guarded('Paxos Made Simple §2.2, P1b', 'Agreement', 'MsgInv', 'VotesSafe'),
  'accept-not-below-promise': guarded(
    'Paxos Made Simple §2.2, P1a',
    'Agreement',
    'AccInv',
    'PromiseMonotone',
    'VotesSafe',
  ),
  'accept-raises-promise': guarded('Paxos.tla, Phase2b', 'Agreement', 'AccInv', 'PromiseMonotone', 'MsgInv'),
  'acceptor-durable': guarded('Paxos Made Simple §2.5', 'Agreement', 'PromiseMonotone', 'MsgInv'),
  'separate-ballot-variables': guarded('Sutra 2020, arXiv:1906.10917', 'Agreement', 'AccInv', 'MsgInv'),
  'fresh-ballot-after-restart': guarded('Paxos Made Simple §2.5', 'OneValuePerBallot', 'OneVote', 'Agreement'),
  'count-own-ballot': guarded('Paxos Made Simple §2.2, P2c; MyPaxos#18', 'ShowsSafe', 'VotesSafe', 'Agreement'),
  'adopt-reported-value': guarded('Paxos Made Simple §2.2, P2c', 'Agreement', 'ShowsSafe', 'VotesSafe'),
  'highest-reported-value': guarded('Paxos Made Simple §2.2, P2c', 'Agreement', 'ShowsSafe', 'VotesSafe'),
  'one-value-per-ballot': guarded('Paxos Made Simple §2.2', 'OneValuePerBallot', 'OneVote', 'Agreement'),
  'count-one-ballot': guarded('Paxos Made Simple §2.1; MyPaxos#18', 'Learned', 'ReadSafety'),
  'read-finishes-round': guarded('Paxos Made Simple §2.3', 'ReadSafety'),
  'back-off': guarded('Paxos Made Simple §2.4', 'DecidedInTime'),
} satisfies RuleTable<PaxosRule, PaxosProperty>;

/** One rule per row of the table of published bugs. The last one is about liveness. */
export const PAXOS_RULES = rulesIn(ABOUT);

const SPECIALS: SetupsByRule<PaxosRule> = {
  whole: { bounds: { requests: 1 } },
  // Two proposers with one ballot each and different values.
  default: { config: { learning: 'via-proposer' }, bounds: { epochs: 1, timeouts: 0, requests: 2, inflight: 4 } },
  'fresh-ballot-after-restart': { asks: ['n1'], bounds: { epochs: 1, timeouts: 0, crashes: 1 } },
  'read-finishes-round': { commands: ['propose x', 'read'] },
};

const USUAL = {
  servers: 3,
  clients: 2,
  config: { learning: 'broadcast', queryEvery: 0 },
  commands: ['propose x', 'propose y'],
  asks: ['n1', 'n2'],
  timers: ['retry', 'prepare', 'accept'],
  bounds: { epochs: 2, timeouts: 1, crashes: 0, requests: 2 },
};

export const paxosSearch: SearchConfig<State, Message, Durable, PaxosObserved> = {
  ...setupsOf('paxos', USUAL, SPECIALS, (servers) => ({ config: { proposers: servers > 1 ? 'n1,n2' : 'n1' } })),
  symmetric: ({ scenario: { servers }, clientTimers }) => (clientTimers.length === 0 ? [servers.slice(2)] : []),
  sets: ['promises', 'accepts', 'refusals', 'votes', 'proposals', 'from', 'acceptors', 'learners'],
  epochs: ['ballot', 'promised', 'vBal', 'seen', 'reign', 'asked', 'round'],
  epochOf: (state) => (state.kind === 'server' ? roundOf(Math.max(state.seen, state.promised, state.ballot)) : 0),
  // Timeouts grow with the number of attempts, but model checking ignores time, so the number does not matter.
  plainer: (state, setup) => (state.kind === 'server' ? { ...state, tries: 0 } : withoutOwnServer(state, setup)),
  observe: observeVotes,
};
