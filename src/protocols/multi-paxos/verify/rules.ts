/**
 * The rules that a scenario can switch off. Each has its source, the properties that detect its absence, and a setup in
 * which model checking finds the violation.
 */
import type { SearchConfig } from '#model/search-config.ts';
import type { MultiPaxosRule } from '#protocols/multi-paxos/node/rules.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { CRASH_VARIANT, setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { Durable, Message, State } from '#protocols/multi-paxos/node/state.ts';
import { observeSlots, type PaxosObserved } from './observer.ts';
import type { PaxosProperty } from './properties.ts';

const ABOUT = {
  // Acceptors
  'promise-covers-all-slots': guarded(
    'PMMC, acceptor; PML §4.2',
    'Agreement',
    'PromisedByQuorum',
    'MessageOnDisk',
    'LogAgreement',
  ),
  'accept-not-below-promise': guarded('PMS §2.2, P1a', 'Agreement', 'PromiseMonotone', 'PrepareComplete', 'VotesSafe'),
  'accept-raises-promise': guarded('PMMC, acceptor: p2b', 'VoteIsPromise', 'Agreement'),
  'persist-promise': guarded('PMS §2.5', 'MessageOnDisk', 'PromisedByQuorum', 'PromiseMonotone', 'Agreement'),
  'persist-accept': guarded('PMS §2.5', 'MessageOnDisk', 'CommittedOnQuorum', 'PromiseMonotone', 'Agreement'),
  'report-votes': guarded(
    'PMS §2.2, phase 1b',
    'PrepareComplete',
    'VotesSafe',
    'Agreement',
    'LogAgreement',
    'ReadSafety',
  ),
  'report-truncation': guarded('PML §5, snapshots', 'Agreement', 'PrepareComplete', 'VotesSafe', 'LogAgreement'),
  // Proposers
  'majority-quorum': guarded('PMS §2.2', 'CommittedOnQuorum', 'PromisedByQuorum', 'Agreement'),
  'count-own-promises': guarded('PMS §2.2, phase 2a', 'PromisedByQuorum', 'PrepareComplete', 'Agreement'),
  'adopt-reported': guarded('PMS §2.2, P2c', 'PrepareComplete', 'VotesSafe', 'Agreement', 'LogAgreement'),
  'adopt-highest': guarded('PMS §2.2, P2c; PMMC, leader: pmax', 'PrepareComplete', 'VotesSafe', 'Agreement'),
  'prepare-all-slots': guarded('PMS §3; PML §4.2', 'Agreement', 'PrepareComplete', 'VotesSafe'),
  'fill-holes': guarded('PMS §3; PML §4.2', 'HolesFilled'),
  'count-own-ballot': guarded('PMS §2.3; PMMC, commander', 'CommittedOnQuorum', 'Agreement'),
  'fresh-ballot-after-restart': guarded('PMS §2.5', 'BallotOwner', 'SlotValue', 'LogAgreement'),
  'window-enforced': guarded('PMMC, replica: WINDOW', 'ConfigWindow'),
  'resend-proposals': guarded('PMMC, liveness', 'DecidedInTime'),
  'back-off': guarded('PMS §2.4', 'DecidedInTime'),
  // Replicas
  'commit-own-ballot-only': guarded('PMS §2.3', 'LogAgreement', 'PrefixExec'),
  'apply-in-order': guarded('PMMC, replica: perform', 'NoGapApply', 'PrefixExec'),
  deduplicate: guarded('PMMC, replica: perform', 'ExactlyOnce'),
  'snapshot-sessions': guarded('PML §5, snapshots', 'ExactlyOnce'),
  'reconfigure-at-window': guarded('PMMC, replica: WINDOW', 'ConfigWindow', 'PromisedByQuorum', 'CommittedOnQuorum'),
  // Reads
  'read-own-ballot': guarded('PML §5.2', 'ReadSafety'),
  'read-round': guarded('PML §5.2', 'ReadSafety'),
  'lease-holds-promises': guarded('PML §5.2', 'Lease', 'ReadSafety'),
} satisfies RuleTable<MultiPaxosRule, PaxosProperty>;

export const MULTI_PAXOS_RULES = rulesIn(ABOUT);

/** Allows a deposed leader that still thinks it is the leader. */
const TWO_LEADERS = { bounds: { crashes: 0 } };
/** Two commands in progress at the same time. */
const AT_ONCE = { clients: 2, bounds: { epochs: 1, timeouts: 1, crashes: 0, requests: 2 } };

const SPECIALS: SetupsByRule<MultiPaxosRule> = {
  whole: { bounds: { epochs: 1, timeouts: 1 } },
  // Two servers compete for the leadership, with one ballot each.
  default: { timers: ['election'], bounds: { timeouts: 2, crashes: 0, inflight: 4 } },
  'report-truncation': { config: { snapshotEvery: 1 }, ...TWO_LEADERS },
  'adopt-highest': { bounds: { timeouts: 3, crashes: 0 } },
  'prepare-all-slots': { clients: 2, bounds: { crashes: 0, requests: 2 } },
  'fill-holes': { clients: 2, bounds: { crashes: 0, requests: 2 } },
  'count-own-ballot': { bounds: { timeouts: 3, crashes: 0 } },
  'window-enforced': { config: { window: 1 }, ...AT_ONCE },
  'commit-own-ballot-only': { bounds: { timeouts: 3, crashes: 0 } },
  'apply-in-order': AT_ONCE,
  deduplicate: {
    config: { sessions: true },
    commands: ['append x 1'],
    bounds: { epochs: 1, timeouts: 1, crashes: 0, duplicates: 1 },
  },
  'reconfigure-at-window': { commands: ['members n1,n2', 'put x 1'], ...AT_ONCE },
  'read-own-ballot': { commands: ['get x'], ...TWO_LEADERS },
  'read-round': { commands: ['get x'], ...TWO_LEADERS },
};

const USUAL = {
  servers: 3,
  clients: 1,
  config: { variant: 'full', sessions: false, snapshotEvery: 0, window: 2 },
  commands: ['put x 1', 'put x 2'],
  timers: ['election', 'heartbeat'],
  bounds: { epochs: 2, timeouts: 2, crashes: 1, requests: 1 },
};

export const multiPaxosSearch: SearchConfig<State, Message, Durable, PaxosObserved> = {
  ...setupsOf('multi-paxos', USUAL, SPECIALS, undefined, [CRASH_VARIANT]),
  // A ballot contains the index of its server, so the order of the list matters.
  symmetric: () => [],
  sets: ['prepared', 'refused', 'acks', 'voters'],
  epochs: ['ballot', 'promised', 'round', 'seen', 'leader', 'bootRound'],
  epochOf: (state) => (state.kind === 'server' ? roundOf(Math.max(state.seen, state.promised, state.ballot)) : 0),
  plainer: withoutOwnServer,
  observe: observeSlots,
};
