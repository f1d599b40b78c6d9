/** Property factories for Raft, and helpers that several properties share. */
import { propertiesOnClaims, claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { propertyMakers } from '#protocols/shared/kit/verify/properties.ts';
import { timedProperties } from '#protocols/shared/kit/verify/liveness.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { recordChange, memoryOf, type RaftMoment, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { lastIndex } from '#protocols/raft/node/log.ts';
import type { Claims, Durable, Log, Message, State } from '#protocols/raft/node/state.ts';

export const { always, timed, sometimes, where, withBystanders } = propertyMakers<
  State,
  Message,
  Durable,
  RaftObserved
>();
export const onClaims = propertiesOnClaims<State, Message, Durable, RaftObserved, Claims>();
export const timedProperty = timedProperties<State, Message, Durable, RaftObserved>();

/** Returns the claims that servers made in an event, in order. */
export const claimed = claimsOf<Claims>();

/**
 * Returns the in-memory state, before and after, of the server that this event changed. Returns null if no running
 * server changed.
 */
export function memoryChange(moment: RaftMoment, was: RaftWorld) {
  const change = recordChange(moment, was);
  const after = memoryOf(change?.after);
  return change === null || after === null ? null : { node: change.id, before: memoryOf(change.before), after };
}

/**
 * Returns the first index at which `now` differs from `was`, or an index past the end if nothing is new. On a single
 * server, entries with the same index and term are identical.
 */
export function firstNewIndex(was: Log | undefined, now: Log): number {
  const from = now.base + 1;
  if (was === undefined || was.base > now.base) return from;
  const end = Math.min(lastIndex(was), lastIndex(now));
  let index = from;
  while (index <= end && was.entries[index - was.base - 1]!.term === now.entries[index - now.base - 1]!.term)
    index += 1;
  return index;
}
