/**
 * The model-checking set-up for the sharded store. Each group has one server, so that the search explores this layer
 * and not Raft.
 */
import type { SearchConfig } from '#model/search-config.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { setupsOf, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { observeLogs, type ShardedObserved } from './observer.ts';
import type { Durable, Message, State } from '#protocols/sharded/node/state.ts';

const MOVE = ['move 0 g2'];
const TRANSFER = ['put a 1; put b 2'];

const USUAL = {
  servers: 3,
  clients: 1,
  config: { replicas: 1, groups: 2, joined: 2, shards: 2 },
  commands: [...MOVE, ...TRANSFER],
  asks: ['n1', 'n2', 'n3'],
  timers: ['election', 'poll'],
  bounds: { epochs: 1, timeouts: 5, crashes: 0, requests: 2 },
};

/**
 * A one-server group commits immediately, so rules about replication cannot fail here. Random tests and scenarios cover
 * them.
 */
const SPECIALS: SetupsByRule<ShardedRule> = {
  'configs-in-order': { commands: ['move 0 g2', 'move 0 g1'] },
  'balance-minimal': {
    servers: 4,
    config: { groups: 3, shards: 4 },
    commands: ['join g3'],
    bounds: { timeouts: 1, requests: 1 },
  },
  'sessions-move-with-shard': { commands: ['put b 1', ...MOVE] },
  'moves-wait-for-prepared': { commands: [...TRANSFER, ...MOVE] },
  'session-table': { commands: ['append b 1'], bounds: { duplicates: 1, requests: 1 } },
  'end-after-acks': { commands: TRANSFER, bounds: { requests: 1 } },
  'late-prepare-refused': { commands: TRANSFER, bounds: { requests: 1, duplicates: 2 } },
};

export const shardedSearch: SearchConfig<State, Message, Durable, ShardedObserved> = {
  ...setupsOf('sharded', USUAL, SPECIALS),
  // Servers are not interchangeable, because each belongs to different groups.
  symmetric: () => [],
  sets: [],
  epochs: ['term', 'currentTerm'],
  goals: ['Moved', 'Committed'],
  epochOf: (state) =>
    state.kind === 'server'
      ? Math.max(0, ...Object.values(state.groups).map(({ raft }) => raftGroupChecker.epochOf(raft)))
      : 0,
  // The reference store would distinguish states that are otherwise equal.
  observe: (observed, moment, was) =>
    observeLogs(observed.reference === null ? observed : { ...observed, reference: null }, moment, was),
  forget: (observed) =>
    observed.fresh.length === 0 && observed.reference === null ? observed : { ...observed, fresh: [], reference: null },
};
