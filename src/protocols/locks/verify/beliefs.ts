/** What each client believes to hold, over time: read from its memory whenever that changes. */
import { rememberLatest } from '#base/latest.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Belief } from '#protocols/locks/node/client-turn.ts';
import type { Mode } from '#protocols/locks/node/commands.ts';
import { clientOf, remember, type LockMoment, type LockWorld } from './records.ts';

/** A stretch in which a client is sure of a grant, or in doubt about it. */
export interface BeliefSpan {
  readonly client: NodeId;
  readonly lock: string;
  readonly grant: string;
  readonly mode: Mode;
  readonly token: number | null;
  readonly doubt: boolean;
  /** See `Grant.timer`. */
  readonly timer: string | null;
  readonly from: Millis;
  /** null: it goes on. */
  readonly to: Millis | null;
}

export const isSure = ({ to, doubt }: BeliefSpan): boolean => to === null && !doubt;

/** Properties ask at every moment, and most of the spans are over. */
export const sureAmong = rememberLatest((spans: readonly BeliefSpan[]): readonly BeliefSpan[] => spans.filter(isSure));

const NONE = {};

/** The same list if no belief has changed. */
export function withBeliefs(
  spans: readonly BeliefSpan[],
  { node: client, world }: LockMoment,
  was: LockWorld,
): readonly BeliefSpan[] {
  if (client === null) return spans;
  const beliefs: { readonly [lock: string]: Belief } = clientOf(world.nodes[client])?.beliefs ?? NONE;
  if (beliefs === (clientOf(was.nodes[client])?.beliefs ?? NONE)) return spans;
  let next: readonly BeliefSpan[] = spans.map((span) =>
    isOpenAt(client, span) && !shows(span, beliefs[span.lock]) ? ended(span, world.now) : span,
  );
  for (const [lock, { attempt, grant, doubt }] of Object.entries(beliefs)) {
    if (next.some((span) => isOpenAt(client, span) && span.lock === lock)) continue;
    const { id, token, timer } = grant;
    const span = { client, lock, grant: id, mode: attempt.mode, token, doubt, timer, from: world.now, to: null };
    next = remember<BeliefSpan>(next, span, ({ to }) => to !== null);
  }
  return next;
}

function isOpenAt(client: NodeId, span: BeliefSpan): boolean {
  return span.to === null && span.client === client;
}

function shows(span: BeliefSpan, belief: Belief | undefined): boolean {
  return belief?.grant.id === span.grant && belief.doubt === span.doubt;
}

/** Spelled out: a spread would give it another hidden class, and slow all that look through the list. */
function ended({ client, lock, grant, mode, token, doubt, timer, from }: BeliefSpan, to: Millis): BeliefSpan {
  return { client, lock, grant, mode, token, doubt, timer, from, to };
}
