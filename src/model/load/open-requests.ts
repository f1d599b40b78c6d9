/** Follows the open requests of a run under load, so that a failure can be traced to the node where it happened. */
import type { Unserved } from './load-headline.ts';
import type { LoadClaims } from './load.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

export interface OpenRequest {
  readonly client: NodeId;
  readonly begun: Millis;
  readonly lastNode: NodeId | null;
}

/** The messages that take a request towards a server. Each has the request's `id`. */
type Forward = { readonly type: 'Request' | 'Call'; readonly id: OpId };

export class OpenRequests {
  private readonly open: Map<OpId, OpenRequest>;

  constructor(saved: Iterable<readonly [OpId, OpenRequest]> = []) {
    this.open = new Map(saved);
  }

  save(): readonly (readonly [OpId, OpenRequest])[] {
    return [...this.open];
  }

  /** Passes the requests that the event ended without success to `onUnserved`, except those of a client that stopped. */
  add({ node, effects, world }: Moment, onUnserved: (request: Unserved) => void): void {
    const { open } = this;
    for (const effect of effects) {
      if (effect.type === 'send') {
        const { type, id } = effect.message as Forward;
        if (type === 'Request' || type === 'Call') this.moveTo(id, effect.to);
      } else if (effect.type === 'note') {
        // A balancer sends nothing to a server that refuses the connection.
        if (effect.note === 'picks-server') this.moveTo(effect.with['id'] as OpId, effect.with['server'] as NodeId);
      } else if (effect.type === 'fact' && effect.fact.type === 'claims') {
        const { claim, with: params } = effect.fact;
        if (claim === 'request-begun')
          open.set((params as LoadClaims['request-begun']).id, { client: node!, begun: world.now, lastNode: null });
        if (claim !== 'request-ended') continue;
        const { id, outcome, latency } = params as LoadClaims['request-ended'];
        const lastNode = open.get(id)?.lastNode ?? null;
        open.delete(id);
        if (outcome !== 'ok') onUnserved({ from: world.now - latency, to: world.now, outcome, lastNode, count: 1 });
      }
    }
    if (node !== null && world.nodes[node]!.state === null)
      for (const [id, { client }] of open) if (client === node) open.delete(id);
  }

  private moveTo(id: OpId, lastNode: NodeId): void {
    const known = this.open.get(id);
    if (known !== undefined && known.lastNode !== lastNode)
      this.open.set(id, { client: known.client, begun: known.begun, lastNode });
  }

  waiting(now: Millis): readonly Unserved[] {
    return [...this.open.values()].map(({ begun, lastNode }) => ({
      from: begun,
      to: now,
      outcome: 'waiting',
      lastNode,
      count: 1,
    }));
  }
}
