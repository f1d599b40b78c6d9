/** What the subjects' routes share. */
import type { Route, RouteContext } from '#model/actions.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';

/** The route to any running server. */
export function anyServer({ world, scenario }: RouteContext): Route {
  return { servers: runningAmong(world, serversIn(world, scenario)) };
}

/** The route to the running servers for which `isEnough` holds. `contacts` includes the server itself. */
export function serversWithQuorum<S extends { readonly kind: string }>(
  { world, scenario }: RouteContext<S>,
  isEnough: (state: Extract<S, { readonly kind: 'server' }>, contacts: readonly NodeId[]) => boolean,
): Route {
  const running = runningAmong(world, serversIn(world, scenario));
  const stateOf = (id: NodeId) => world.nodes[id]!.state as Extract<S, { readonly kind: 'server' }>;
  return { servers: running.filter((id) => isEnough(stateOf(id), contactsOf(world, id, running))), fallbacks: running };
}

/** The environment of any node that has started. All nodes have the same servers and settings. */
export function anyEnv({ world }: RouteContext<{ readonly env: Env }>): Env | null {
  return Object.values(world.nodes).find(({ state }) => state !== null)?.state!.env ?? null;
}
