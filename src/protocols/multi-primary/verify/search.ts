/** The model-checking set-up: three servers, and a few conflicting writes that may go to any of them. */
import type { SearchConfig } from '#model/search-config.ts';
import { setupsOf, withoutOwnServer, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { RuleName } from '#protocols/multi-primary/node/settings.ts';
import type { Durable, Message, State } from '#protocols/multi-primary/node/state.ts';
import { observeStores, type Observed } from './observer.ts';

const USUAL = {
  servers: 3,
  clients: 1,
  config: { conflicts: 'siblings' },
  commands: ['put x 1', 'put x 2', 'delete x'],
  asks: ['n1', 'n2', 'n3'],
  timers: ['sync'],
  bounds: { epochs: 1, requests: 2 },
};

const BY_RULE: SetupsByRule<RuleName> = {
  'tie-break': { config: { conflicts: 'last-writer-wins' } },
  tombstones: { commands: ['put x 1', 'delete x'] },
  'per-server-counts': { commands: ['increment likes', 'increment likes'] },
  'separate-decrements': { commands: ['increment tickets', 'decrement tickets'] },
  'observed-remove': { commands: ['add cart milk', 'remove cart milk'] },
  'persist-before-ack': { bounds: { requests: 1, crashes: 1 } },
};

export const search: SearchConfig<State, Message, Durable, Observed> = {
  ...setupsOf('multi-primary', USUAL, BY_RULE, undefined, [
    { name: 'last-writer-wins', config: { conflicts: 'last-writer-wins' } },
  ]),
  // Servers are not interchangeable, because their names are part of the IDs that order versions.
  symmetric: () => [],
  sets: [],
  epochs: [],
  epochOf: () => 1,
  plainer: withoutOwnServer,
  observe: (observed, moment, was) => ({ ...observeStores(observed, moment, was), faultFreeSince: null }),
  forget: (observed) => ({ ...observed, change: null, lost: [] }),
};
