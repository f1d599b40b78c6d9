/** What a restarted Multi-Paxos server keeps, loses and forgets, and what it does next. */
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, ServerDurable, ServerState } from '#protocols/multi-paxos/node/state.ts';
import { inSlot, knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { state, timers, memory, oldDisk }: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
): Recovery {
  const { forgets, next } = strings;
  return {
    kept: describeSurplus(state, null, strings),
    lost: describeSurplus(memory ?? oldDisk ?? state, state, strings),
    forgotten:
      memory === null
        ? []
        : [
            memory.role === 'leading' && forgets.leading,
            memory.role === 'preparing' && forgets.campaigning,
            memory.commitUpTo > state.commitUpTo && forgets.chosenSlots,
            memory.leader > 0 && forgets.leader,
          ],
    next: timers.includes('election') ? next.follows : next.waits,
  };
}

/** What the first disk has and the `other` one lacks. */
function describeSurplus(
  { promised, promises, accepted, snapshot }: ServerDurable,
  other: ServerDurable | null,
  strings: RestartStrings,
): Recovery['kept'] {
  const votes = knownSlots(accepted).filter(
    ([slot, { ballot }]) => other === null || inSlot(other.accepted, slot)?.ballot !== ballot,
  );
  const promisedSlots = knownSlots(promises).filter(
    ([slot, ballot]) => other === null || inSlot(other.promises, slot) !== ballot,
  );
  return [
    promised > (other?.promised ?? 0)
      ? strings.promise(ballotLabel(promised))
      : promisedSlots.length > 0 && strings.slotPromises(promisedSlots.length),
    snapshot.upTo > (other?.snapshot.upTo ?? 0) && strings.snapshot(snapshot.upTo),
    votes.length > 0 && strings.slots(votes.length),
  ];
}
