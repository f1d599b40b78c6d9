/** A node's counts, for the summary of a run on the command line. */
import type { Plain } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { isBalancer, type Durable, type State } from '#protocols/balancer/node/state.ts';

export function briefBalancerReport({ state }: NodeRecord<State, Durable>): { readonly [field: string]: Plain } {
  if (state === null || state.kind === 'client') return {};
  if (isBalancer(state)) return { role: 'balancer', received: state.received, open: state.requests.size };
  const { received, served, rejected, wasted, queue } = state;
  return { role: 'server', received, served, rejected, wasted, waiting: queue.size };
}
