/** The set-ups for model checking. Time is not modelled, so only the timers that a write or a failover needs may fire. */
import type { SearchConfig } from '#model/search-config.ts';
import { setupsOf, type SetupChange, type SetupsByRule } from '#protocols/shared/kit/verify/search.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { observeSafety, withoutFresh, type Observed } from './observer.ts';

/** A primary, a synchronous replica and a monitor are the smallest cluster that guarantees a failover without loss. */
const USUAL = {
  servers: 3,
  clients: 1,
  config: { preset: 'postgres-sync', failover: 'monitor' },
  commands: ['put x 1'],
  timers: ['election'],
  freeTimers: ['fsync', 'votes'],
  bounds: { epochs: 2, timeouts: 1, crashes: 1, requests: 1, inflight: 8 },
};

/** With more messages in flight, a search has millions of states. */
const FEW_MESSAGES: SetupChange = { bounds: { inflight: 4 } };

const SPECIALS: SetupsByRule<PrimaryBackupRule> = {
  default: FEW_MESSAGES,
  'hide-until-acknowledged': { clients: 2, commands: ['put x 1', 'get x'], bounds: { requests: 2, crashes: 0 } },
  'check-divergence': { commands: ['put x 1', 'put x 2'], clients: 2, bounds: { requests: 2, crashes: 0 } },
  'snapshot-with-position': { config: { preset: 'redis' }, bounds: { timeouts: 0 } },
  'promote-most-advanced': { servers: 4, bounds: { crashes: 0 } },
  'failover-quorum': { servers: 4, bounds: { crashes: 0 } },
  'reject-old-epoch': { config: { fencing: 'none' }, bounds: { crashes: 0 } },
  'apply-before-promotion': { config: { applyDelay: 100 }, bounds: { crashes: 0 } },
};

/** Fewer than three servers leave no room for a monitor, and a single one has no replica to wait for. */
const sized = (servers: number): SetupChange =>
  servers >= 3 ? {} : { config: { failover: 'operator', ...(servers === 1 && { preset: 'postgres-async' }) } };

const VARIANTS = [
  { name: 'asynchronous', config: { preset: 'postgres-async' }, ...FEW_MESSAGES },
  { name: 'election', config: { preset: 'mongodb-majority', failover: 'election' }, bounds: { inflight: 3 } },
];

export const primaryBackupSearch: SearchConfig<State, Message, Durable, Observed> = {
  ...setupsOf('primary-backup', USUAL, SPECIALS, sized, VARIANTS),
  // The first server starts as the primary, and ties in a failover depend on the order of the others.
  symmetric: () => [],
  sets: [],
  epochs: [],
  goals: ['WriteAcknowledged'],
  epochOf: ({ epoch }) => epoch,
  observe: (observed, moment, was) => observeSafety({ ...observed, faults: null }, moment, was),
  forget: withoutFresh,
};
