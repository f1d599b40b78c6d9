/** What must be said of where a lost value went. */
import type { PacketId } from '#model/ids.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Loss } from '#model/world.ts';

/** `overtakenBy`: the first message that was sent later on the same link, and arrived earlier. */
export type Fate =
  | { readonly kind: 'arrived'; readonly after: Millis; readonly overtakenBy: PacketId | null }
  | { readonly kind: 'lost'; readonly why: Loss['why'] }
  | { readonly kind: 'held' | 'in-flight' };

export interface TrailStrings {
  readonly title: (value: string) => string;
  /** The title where no value can be followed. */
  readonly missed: (server: NodeId) => string;
  readonly origin: (server: NodeId, op: OpId, at: Millis) => string;
  readonly message: (id: PacketId, type: string, sent: Millis, fate: Fate) => string;
  readonly more: (count: number) => string;
  readonly notSent: (server: NodeId, reached: readonly NodeId[]) => string;
  readonly crashed: (node: NodeId, at: Millis) => string;
  readonly crashedWithIt: (node: NodeId, at: Millis) => string;
}
