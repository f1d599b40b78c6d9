/** How properties are written down, and what several of them ask. */
import { propertiesOnClaims, claimsOf } from '#protocols/kit/verify/claims.ts';
import { propertyMakers } from '#protocols/kit/verify/properties.ts';
import { timedProperties } from '#protocols/kit/verify/liveness.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { recordChange, memoryOf, type RaftMoment, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { lastIndex } from '#protocols/raft/node/log.ts';
import type { Claims, Durable, Log, Message, State } from '#protocols/raft/node/state.ts';

export const { always, timed, sometimes, where } = propertyMakers<State, Message, Durable, RaftObserved>();
export const onClaims = propertiesOnClaims<State, Message, Durable, RaftObserved, Claims>();
export const timedProperty = timedProperties<State, Message, Durable, RaftObserved>();

/** What servers claim in a moment, in order. */
export const claimed = claimsOf<Claims>();

/** The server that this moment changed, as its memory was and is; null: it changed none that is up now. */
export function memoryChange(moment: RaftMoment, was: RaftWorld) {
  const change = recordChange(moment, was);
  const after = memoryOf(change?.after);
  return change === null || after === null ? null : { node: change.id, before: memoryOf(change.before), after };
}

/** The first index at which `now` has something that `was` had not; beyond its end if there is nothing new. On one server entries of the same term and place are the same. */
export function firstNewIndex(was: Log | undefined, now: Log): number {
  const from = now.base + 1;
  if (was === undefined || was.base > now.base) return from;
  const end = Math.min(lastIndex(was), lastIndex(now));
  let index = from;
  while (index <= end && was.entries[index - was.base - 1]!.term === now.entries[index - now.base - 1]!.term)
    index += 1;
  return index;
}
