/** Follows the open requests of a run under load, so that a failure can be traced to the node where it happened. */
import type { Unserved } from './load-headline.ts';
import type { LoadClaims } from './load.ts';
import type { Draft, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';

export interface OpenRequest {
  readonly client: NodeId;
  readonly begun: Millis;
  readonly lastNode: NodeId | null;
}

/** The messages that take a request towards a server. Each has the request's `id`. */
type Forward = { readonly type: 'Request' | 'Call'; readonly id: OpId };

export class OpenRequests {
  private readonly open: Map<OpId, Draft<OpenRequest>>;

  constructor(saved: Iterable<readonly [OpId, OpenRequest]> = []) {
    this.open = new Map(Array.from(saved, ([id, request]) => [id, { ...request }]));
  }

  save(): readonly (readonly [OpId, OpenRequest])[] {
    return Array.from(this.open, ([id, request]) => [id, { ...request }]);
  }

  /** Passes the requests that the event ended without success to `onUnserved`, except those of a client that stopped. */
  add({ node, effects, world }: Moment, onUnserved: (request: Unserved) => void): void {
    const { open } = this;
    for (const effect of effects) {
      if (effect.type === 'send') {
        const message = effect.message as Forward;
        const { type } = message;
        if (type === 'Request' || type === 'Call') this.moveTo(message.id, effect.to);
      } else if (effect.type === 'note') {
        // A balancer sends nothing to a server that refuses the connection.
        if (effect.note === 'picks-server') this.moveTo(effect.with['id'] as OpId, effect.with['server'] as NodeId);
      } else if (effect.type === 'fact' && effect.fact.type === 'claims') {
        const { claim, with: params } = effect.fact;
        if (claim === 'request-begun')
          open.set((params as LoadClaims['request-begun']).id, { client: node!, begun: world.now, lastNode: null });
        if (claim !== 'request-ended') continue;
        const { id, outcome, latency } = params as LoadClaims['request-ended'];
        if (outcome !== 'ok') {
          const lastNode = open.get(id)?.lastNode ?? null;
          onUnserved({ from: world.now - latency, to: world.now, outcome, lastNode, count: 1 });
        }
        open.delete(id);
      }
    }
    if (node !== null && world.nodes[node]!.state === null)
      for (const [id, { client }] of open) if (client === node) open.delete(id);
  }

  private moveTo(id: OpId, lastNode: NodeId): void {
    const known = this.open.get(id);
    if (known !== undefined) known.lastNode = lastNode;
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
