/** Terms over time as step lines: each node's segments of equal term and role, with gaps where it was down. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Tone } from '#model/panels/panels.ts';
import type { Lane } from '#app/play/tracks/tracks.ts';

export interface EpochSpan {
  readonly seq: number;
  readonly from: Millis;
  readonly to: Millis;
  readonly epoch: number;
  readonly tone: Tone;
  readonly role: string;
}

export interface Steps {
  readonly node: NodeId;
  readonly stretches: readonly EpochSpan[];
}

/** The maximum number of spans drawn per node. Older ones are omitted, and the chart says so. */
export const MAX_SPANS = 400;

/** `end` is the time up to which the run has been computed. */
export function stepsOf({ id, segments }: Lane, end: Millis): Steps {
  const first = Math.max(0, segments.length - MAX_SPANS);
  const stretches = segments.slice(first).flatMap((segment, index): readonly EpochSpan[] => {
    const { seq, at, status, epoch, tone, role } = segment;
    if (status === 'down' || status === 'unborn' || epoch === null) return [];
    return [{ seq, from: at, to: segments[first + index + 1]?.at ?? Math.max(at, end), epoch, tone, role }];
  });
  return { node: id, stretches };
}

/**
 * Returns all epochs in ascending order. A line's height is the rank of its epoch, because ballot numbers can skip
 * values.
 */
export function epochsOf(all: readonly Steps[]): readonly number[] {
  return [...new Set(all.flatMap(({ stretches }) => stretches.map(({ epoch }) => epoch)))].sort((a, b) => a - b);
}
