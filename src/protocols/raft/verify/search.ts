/**
 * Model-checking setups for Raft. Pre-votes, leases, snapshots and slow disks are enabled only for the rules that
 * concern them.
 */
import type { Bounds, SearchConfig } from '#model/search-config.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import { CRASH_VARIANT, setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import { observeClaims, type RaftObserved } from './observer.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';

/** Three terms, without crashes or requests. */
const THREE_TERMS: Partial<Bounds> = { epochs: 3, timeouts: 3, crashes: 0, requests: 0 };
/** Enough timeouts for heartbeats and for a deposed leader that still thinks it is the leader. */
const TWO_LEADERS: Partial<Bounds> = { timeouts: 3, crashes: 0, requests: 0 };
const ONE_LEADER: Partial<Bounds> = { epochs: 1, timeouts: 1, crashes: 0 };

/** Overrides for rules whose absence the usual setup cannot expose. */
const SPECIALS: SetupsByRule<RaftRule> = {
  whole: { bounds: { epochs: 1, timeouts: 1 } },
  // Two elections, whose winners commit only their no-ops.
  default: { bounds: { epochs: 2, timeouts: 2, crashes: 0, requests: 0 } },
  'up-to-date-term': { bounds: { ...THREE_TERMS, requests: 1 } },
  // Two candidates with a vote each, counted twice.
  'count-each-vote-once': { servers: 4, bounds: { epochs: 1, timeouts: 2, crashes: 0, requests: 0, duplicates: 2 } },
  'count-own-term-votes': { bounds: TWO_LEADERS },
  'prev-log-check': { bounds: THREE_TERMS },
  'match-what-was-sent': { bounds: TWO_LEADERS },
  'clamp-commit': { bounds: TWO_LEADERS },
  // Figure 8 with three servers, sending one entry at a time.
  'current-term-commit': { config: { batch: 1 }, bounds: THREE_TERMS },
  'fsync-before-ack': { config: { diskLatency: 5 } },
  'config-after-own-commit': {
    servers: 4,
    clients: 2,
    commands: ['remove n4', 'remove n3'],
    bounds: { ...THREE_TERMS, requests: 2 },
  },
  'one-config-at-a-time': { clients: 2, commands: ['remove n3', 'remove n2'], bounds: { ...ONE_LEADER, requests: 2 } },
  'joint-both-majorities': {
    config: { voters: 'n1,n2' },
    commands: ['members n1,n3'],
    bounds: { ...ONE_LEADER, requests: 1 },
  },
  'removed-leader-not-counted': { commands: ['remove n1'], bounds: { ...ONE_LEADER, requests: 1 } },
  'read-own-term': { commands: ['get x'], bounds: { crashes: 0 } },
  'read-round': { commands: ['get x'], bounds: { crashes: 0 } },
  'read-own-context': { clients: 2, commands: ['get x', 'get x'], bounds: { timeouts: 3, crashes: 0, requests: 2 } },
  'session-table': {
    config: { sessions: true },
    commands: ['append x 1'],
    bounds: { ...ONE_LEADER, requests: 1, duplicates: 1 },
  },
  'snapshot-sessions': {
    config: { sessions: true, snapshotEvery: 1 },
    commands: ['append x 1'],
    bounds: { ...ONE_LEADER, epochs: 2, timeouts: 2, crashes: 1, requests: 1, duplicates: 1 },
  },
  'snapshot-config': { config: { snapshotEvery: 1 }, commands: ['remove n3'], bounds: { ...ONE_LEADER, requests: 1 } },
};

export const raftSearch: SearchConfig<State, Message, Durable, RaftObserved> = {
  ...setupsOf(
    'raft',
    {
      servers: 3,
      clients: 1,
      config: { preVote: false, checkQuorum: false, diskLatency: 0, snapshotEvery: 0, sessions: false },
      commands: ['put x 1', 'put x 2'],
      timers: ['election', 'heartbeat'],
      freeTimers: ['sync'],
      bounds: { epochs: 2, timeouts: 2, crashes: 1, requests: 1 },
    },
    SPECIALS,
    undefined,
    [CRASH_VARIANT],
  ),
  symmetric: ({ scenario: { servers, config }, commands, clientTimers }) => {
    const named = [...commands, String(config['voters'] ?? '')].join(' ');
    return clientTimers.length === 0 ? [servers.filter((id) => !named.includes(id))] : [];
  },
  sets: ['granted', 'refused', 'voters', 'old', 'learners'],
  epochs: [
    'term',
    'currentTerm',
    'entryTerm',
    'commitTerm',
    'lastTerm',
    'lastLogTerm',
    'prevLogTerm',
    'baseTerm',
    'hintTerm',
  ],
  epochOf: (state) => (state.kind === 'server' ? state.currentTerm : 0),
  plainer: withoutOwnServer,
  observe: observeClaims,
};
