/** What a moment made of a server, whether it is up or down. */
import type { NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { recordChange, latestOf } from './records.ts';

type Kind = { readonly kind: 'server' | 'client' };
type Latest<S extends Kind, D extends Kind> = ReturnType<typeof latestOf<S, D>>;

/** The server that this moment changed, as memory or disk knew it before and after; null if it changed none. */
export function changedServer<S extends Kind, M, D extends Kind>(
  moment: Moment<S, M, D>,
  was: World<S, M, D>,
): { readonly id: NodeId; readonly before: Latest<S, D>; readonly after: Latest<S, D> } | null {
  const change = recordChange(moment, was);
  return change && { id: change.id, before: latestOf(change.before), after: latestOf(change.after) };
}
