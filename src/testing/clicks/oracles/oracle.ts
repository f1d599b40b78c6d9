/** What the test knows about one subject. An oracle reads the nodes' state, and uses none of the protocol’s logic. */
import type { ConcludedWrite, Conclusion } from '#model/story/conclusion.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { Evidence, Truth } from '#testing/clicks/evidence.ts';
import type { Badge } from '#testing/clicks/screen.ts';
import type { Story } from '#testing/clicks/visit.ts';

/** Something on the screen, and what it should be. The two are compared as JSON. */
export type Comparison = readonly [what: string, shown: unknown, expected: unknown];

export interface Oracle<X = unknown> {
  readonly quietMs: Story['quietMs'];
  /** The kinds of prediction that suggest that a request will succeed. */
  readonly hopes: readonly string[];
  comesTrue(expectation: X, evidence: Evidence): Truth;
  /** Whether each of these properties has failed by now. No other may fail, unless a disk was replaced. */
  failures?(evidence: Evidence): { readonly [property: string]: boolean };
  /** Whether the write has been committed or chosen by now. In the ring, whether a server stores it. */
  hasTakenEffect(write: Pick<ConcludedWrite, 'op' | 'command'>, evidence: Evidence): boolean;
  /** The epoch in which the server thinks it is the leader, or null. */
  leads?(world: World, node: NodeId): number | null;
  /** Whether two servers have decided differently, which some protocols allow in a partition. */
  hasDiverged?(evidence: Evidence): boolean;
  /** Compares the conclusion's sentences with the state at its event. */
  conclusion?(conclusion: Conclusion, evidence: Evidence): Iterable<Comparison>;
  picture?(panel: Panel, evidence: Evidence, companions: readonly Panel[]): Iterable<Comparison>;
  badge?(badge: Badge, evidence: Evidence, picture: Panel): Iterable<Comparison>;
}
