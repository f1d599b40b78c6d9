/** Helpers for defining ZAB's properties. */
import { claimsOf, propertiesOnClaims } from '#protocols/shared/kit/verify/claims.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import { begunEpoch, firstViolation, propertyMakers } from '#protocols/shared/kit/verify/properties.ts';
import type { Delivery, ZabObserved } from './observer.ts';
import { memoryOf, type ZabMoment, type ZabWorld } from './records.ts';
import type { ClaimParams } from '#protocols/zab/node/notes.ts';
import type { Durable, Message, State } from '#protocols/zab/node/state.ts';

export const { always, timed, sometimes, where, withBystanders } = propertyMakers<
  State,
  Message,
  Durable,
  ZabObserved
>();

export const claims = claimsOf<ClaimParams>();
export const eachClaim = propertiesOnClaims<State, Message, Durable, ZabObserved, ClaimParams>();

/** The server that establishes an epoch in this event, or null if none does. */
export function newLeader(moment: ZabMoment) {
  const epoch = begunEpoch(moment);
  return epoch === null ? null : { epoch, leader: moment.node!, state: memoryOf(moment.world.nodes[moment.node!]) };
}

/** Builds a property that checks each delivery in an event. */
export const eachDelivery = <const T extends Params>(
  source: string,
  ask: (delivery: Delivery, node: NodeId, observed: ZabObserved, world: ZabWorld) => T | null,
) =>
  where(
    (_moment, _was, { deliveries }) => deliveries.length > 0,
    always(source, 'facts', ({ node, world }, _was, observed) =>
      firstViolation(observed.deliveries, (delivery) => ask(delivery, node!, observed, world)),
    ),
  );
