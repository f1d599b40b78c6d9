/** The requests on the cards of the primary and its replicas. */
import type { Actions } from '#model/actions.ts';
import { policyOf } from '#protocols/primary-backup/node/presets.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { mutates } from '#protocols/shared/client/node/key-value.ts';
import { keyValueOffers } from '#protocols/shared/client/view/actions.ts';
import { anyEnv, serversWithQuorum } from '#protocols/shared/client/view/routes.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { rejoinOffers } from './rejoin.ts';

export const primaryBackupActions: Actions<State, unknown, Durable> = {
  offers(server, context) {
    const state = memoryOf(context.world.nodes[server]);
    if (state === null || state.role === 'monitor') return [];
    const requests = [...keyValueOffers(server, context), ...rejoinOffers(state, context.world)];
    const canPromote = state.role === 'replica' && state.leaving === null;
    return canPromote ? [...requests, { kind: 'promote', operation: 'promote' }] : requests;
  },
  /** The client's own settings decide where it reads. It also waits for an operator to promote a replica. */
  route(command, context) {
    const env = anyEnv(context);
    if (env === null || !mutates(command)) return null;
    const { failover, members, monitor, quorum } = policyOf(env);
    const { servers } = serversWithQuorum(context, ({ role }, contacts) => {
      if (failover === 'operator') return role === 'primary';
      const canFailOver = members.filter((id) => contacts.includes(id)).length >= quorum;
      return role !== 'monitor' && canFailOver && (monitor === null || contacts.includes(monitor));
    });
    return { servers, electsLeader: failover !== 'operator' };
  },
};
