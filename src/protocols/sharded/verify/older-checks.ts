/** How the checks of format 7 differed. They had no reference store, and any server's disk could excuse a group's failure. */
import type { OlderChecks } from '#model/older-checks.ts';
import type { Durable, Message, State } from '#protocols/sharded/node/state.ts';
import { withOlderPremise } from '#protocols/shared/kit/verify/older-checks.ts';
import type { ShardedObserved } from './observer.ts';

const withPremise = withOlderPremise(100, 2);

export const olderChecks: OlderChecks<State, Message, Durable, ShardedObserved> = {
  partsOf: () => ({ isBystander: () => false }),
  adjust(observed, before, moment) {
    // The entries that a server had committed in a step that ended in its crash went unnoticed.
    const hasCrashed = moment.world.nodes[moment.node ?? '']?.state === null;
    const seen = hasCrashed ? { ...before, raft: observed.raft, fresh: [] } : observed;
    return withPremise({ ...seen, reference: null }, before, moment);
  },
};
