/** The model-checking set-up for the ring: three servers, one key, one or two writes and a read. */
import type { SearchConfig } from '#model/search-config.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import { ringObserver, type RingObserved } from './observer.ts';
import type { Durable, Message, State } from '#protocols/ring/node/state.ts';

/** Quorums are strict so that reads have a guarantee. There are no periodic timers, because time does not advance. */
const USUAL = {
  servers: 3,
  clients: 1,
  config: { sloppy: false, readRepair: false },
  commands: ['put x 1', 'get x'],
  asks: ['n1', 'n2', 'n3'],
  timers: ['request'],
  bounds: { epochs: 1, timeouts: 0, crashes: 0, requests: 2 },
};

const SPECIALS: SetupsByRule<RingRule> = {
  'write-quorum': { bounds: { requests: 1 } },
  'persist-before-ack': { bounds: { requests: 1 } },
  'read-quorum': { commands: ['put x 1', 'get x'] },
  'hints-do-not-count': { commands: ['put x 1'], bounds: { requests: 1, timeouts: 2 } },
  dots: { clients: 2, commands: ['put x 1', 'put x 2 blind'] },
  'client-context': { clients: 2, commands: ['put x 1', 'put x 2 blind'] },
  tombstones: { commands: ['put x 1', 'get x', 'delete x', 'get x'], bounds: { requests: 4 } },
  'greatest-timestamp': { config: { conflicts: 'last-writer-wins' }, commands: ['put x 1', 'put x 2'] },
};

export const ringSearch: SearchConfig<State, Message, Durable, RingObserved> = {
  ...setupsOf('ring', USUAL, SPECIALS),
  // Servers are not interchangeable, because each has its own position on the ring.
  symmetric: () => [],
  sets: ['suspects'],
  epochs: [],
  goals: ['Written'],
  epochOf: () => 1,
  plainer: withoutOwnServer,
  observe(observed, moment, was) {
    const { faultFreeSince, changed, latestKey } = observed;
    const next = ringObserver.observe(observed, moment, was);
    return next.faultFreeSince === faultFreeSince && next.changed === changed && next.latestKey === latestKey
      ? next
      : { ...next, faultFreeSince, changed, latestKey };
  },
  forget: (observed) => (observed.delivered === null ? observed : { ...observed, delivered: null }),
};
