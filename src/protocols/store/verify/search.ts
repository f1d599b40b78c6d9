/**
 * Model checking: one router and one Raft shard, whose work takes no time. Time stands still, so nothing times out, and
 * requests are repeated only by duplicating messages. Random tests cover the other layers.
 */
import type { SearchConfig } from '#model/search-config.ts';
import { CRASH_VARIANT, setupOf } from '#protocols/shared/kit/verify/search.ts';
import { MAX_COPIES, storeConfig, withDefaults } from '#protocols/store/node/settings.ts';
import { replicaIn, type Durable, type State } from '#protocols/store/node/state.ts';
import { topologyOf } from '#protocols/store/node/topology.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { remember } from './findings.ts';
import { LOG_CHECKERS } from './log-checkers.ts';
import type { Observed } from './observer.ts';

const CONFIG = { shards: 1, routers: 1, serviceTime: 0, linger: 0 };
/** The balancer, the router and the monitor. */
const OTHER_NODES = 3;

export const storeSearch: SearchConfig<State, Message, Durable, Observed> = {
  variants: [CRASH_VARIANT],
  usual: () => ({ servers: OTHER_NODES + 1, clients: 1 }),
  setup(count, clients, off, variant) {
    const config = withDefaults({ ...CONFIG, copies: Math.min(MAX_COPIES, Math.max(1, count - OTHER_NODES)) });
    const usual = {
      config,
      commands: ['post /x', 'get /x'],
      timers: ['election'],
      bounds: { requests: 2, timeouts: 1, ...(off.length > 0 ? { duplicates: 1 } : { crashes: 1 }) },
    };
    const specials = { default: { bounds: { crashes: 0, duplicates: 1 } } };
    const { scenario, ...setup } = setupOf('store', count, clients, off, usual, specials, variant);
    return { ...setup, asks: ['lb1'], scenario: { ...scenario, servers: topologyOf(config).servers } };
  },
  fixed: [...Object.keys(CONFIG), 'replication', 'spareShards', 'copies', 'cache', 'diskLatency', 'backup'],
  symmetric: () => [],
  sets: [],
  epochs: [],
  // The model checker duplicates messages without telling the observer, so it must assume that it has.
  forget: (observed) => ({ ...observed, answers: remember({ ...observed.answers }, 'duplicates') }),
  epochOf(state) {
    const replica = replicaIn(state);
    return replica === null ? 0 : LOG_CHECKERS[storeConfig(replica.env).replication].epochOf(replica.log);
  },
};
