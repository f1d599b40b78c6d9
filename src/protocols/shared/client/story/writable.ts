/** Where clients can write, for the outlooks and conclusions of stores that have no single replicated log. */
import type { Statement } from '#model/story/conclusion.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Prediction } from '#model/story/story.ts';

/** A new write succeeds, does not succeed, or at least has to wait for a timeout or another server. */
export interface WriteExpectation {
  readonly kind: 'writable' | 'unwritable' | 'stalled';
  /** The servers to which it is sent. Without them, its client looks for one. */
  readonly nodes?: readonly NodeId[];
  /** Without them, it can be a write to any key. */
  readonly keys?: readonly string[];
  /** It holds once a timeout has passed. */
  readonly isDelayed?: true;
}

export function obstaclesIn(outlook: readonly Prediction<{ readonly kind: string }>[]): readonly Statement[] {
  return outlook
    .filter(({ expects }) => expects?.kind === 'unwritable' || expects?.kind === 'stalled')
    .map(({ text, expects }) => ({ rank: 'blocked', text, isLasting: expects?.kind === 'unwritable' }));
}
