/**
 * The model checking setup for ZAB. It has no ticks, because they never stop, and disks have no latency. The epoch
 * bound also limits election rounds.
 */
import type { SearchConfig } from '#model/search-config.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import { observeClaims, type ZabObserved } from './observer.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';

const USUAL = {
  servers: 3,
  clients: 1,
  config: { diskLatency: 0, sessions: false, clientConnections: false, fuzzySnapshots: false, snapshotEvery: 200 },
  commands: ['put x 1', 'put x 2'],
  timers: ['init', 'read', 'connect'],
  freeTimers: ['finalize', 'sync'],
  bounds: { epochs: 2, timeouts: 1, crashes: 0, requests: 1 },
};

const SPECIALS: SetupsByRule<ZabRule> = {
  whole: { bounds: { epochs: 1, timeouts: 0, requests: 0 } },
  // A crash leads to a second epoch. The elections of three servers have too many states.
  default: { servers: 2, bounds: { epochs: 2, crashes: 1, requests: 1 } },
};

export const zabSearch: SearchConfig<State, Message, Durable, ZabObserved> = {
  ...setupsOf('zab', USUAL, SPECIALS),
  // Servers are not symmetric, because the higher id wins a tie.
  symmetric: () => [],
  sets: ['electing', 'newLeaderAcks', 'acks', 'supporters'],
  epochs: ['acceptedEpoch', 'currentEpoch', 'peerEpoch', 'newEpoch', 'epoch'],
  epochOf: (state) => (state.kind === 'server' ? Math.max(state.acceptedEpoch, state.round) : 0),
  plainer: withoutOwnServer,
  observe: observeClaims,
  forget: (observed) => ({ ...observed, deliveries: [], syncs: {}, syncedReads: {} }),
};
