/** The outcome of a transaction as the pictures show it. It can be abort although no coordinator has decided so. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Decision } from '#protocols/two-phase/node/state.ts';
import type { KnownTransaction } from '#protocols/two-phase/verify/observer.ts';
import type { TwoPhaseWorld } from '#protocols/two-phase/verify/records.ts';
import type { Timeline } from '#protocols/two-phase/verify/timeline.ts';

interface Outcome {
  readonly outcome: Decision;
  readonly at: Millis;
  readonly by: NodeId | null;
  readonly presumed: boolean;
}

export function outcomeOf(world: TwoPhaseWorld, known: KnownTransaction, timeline: Timeline): Outcome | null {
  const { outcome, decidedAt, decidedBy, presumed, coordinator, votes } = known;
  if (timeline.abandoned !== null && outcome !== 'commit')
    return { outcome: 'abort', at: timeline.abandoned, by: coordinator, presumed: true };
  if (outcome !== null) return { outcome, at: decidedAt!, by: decidedBy, presumed };
  // A single no vote rules out a commit, even if the coordinator never gets it.
  const by = Object.keys(votes).find((node) => votes[node]?.vote === 'no');
  if (by === undefined || isCountingNo(world, known)) return null;
  const at = timeline.lanes[by]?.marks.find(({ kind }) => kind === 'no')?.at ?? timeline.from;
  return { outcome: 'abort', at, by, presumed: false };
}

/** True if the coordinator has a no vote or is about to get one, so that the decision is left to it. */
function isCountingNo({ nodes, packets, now }: TwoPhaseWorld, { tid, coordinator }: KnownTransaction): boolean {
  const { status, state } = nodes[coordinator]!;
  const coordination = status === 'up' && state?.kind === 'server' ? state.coordinating[tid] : undefined;
  if (coordination === undefined) return false;
  return (
    coordination.votes.some(([, vote]) => vote === 'no') ||
    packets.some(
      ({ message, due }) => message.type === 'VOTE' && message.tid === tid && message.vote === 'no' && due >= now,
    )
  );
}
