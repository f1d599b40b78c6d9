/** How the checks of format 7 differed. */
import type { OlderChecks } from '#model/older-checks.ts';
import { duplicatesWithoutSessions, isWrongValue } from '#protocols/shared/kit/verify/older-checks.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';
import type { ZabObserved } from './observer.ts';

export const olderChecks: OlderChecks<State, Message, Durable, ZabObserved> = {
  missed: { ClientOrder: () => true, SameState: isWrongValue, SyncBarrier: isWrongValue },
  // Any fault, even a client's, suspended the deadlines.
  adjust(observed, _before, { world: { links, nodes } }) {
    const isFaulty = Object.values(nodes).some(({ status, clock }) => status === 'paused' || clock.rate !== 1);
    if (!isFaulty && Object.keys(links).length === 0) return observed;
    const { liveness } = observed;
    return { ...observed, liveness: { ...liveness, health: { ...liveness.health, groups: [] } } };
  },
  lacksGuarantee: (scenario) => scenario.config['clientConnections'] !== true && duplicatesWithoutSessions(scenario),
};
