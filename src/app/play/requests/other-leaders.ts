/** Finds the servers that a user may have meant when the lab chooses where a request goes. */
import type { Lab } from '#app/lab.ts';
import { routeOf } from '#app/run/address-request.ts';
import { momentOf } from '#app/state.ts';
import type { ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { routeTyped, type TypedRequest } from './send.ts';

export interface OtherLeaders {
  /** Null if the request waits for a new leader. */
  readonly destination: NodeId | null;
  /** They think that they lead, but do not get the request. */
  readonly others: readonly NodeId[];
}

/** Returns null if the user or the client chooses the server, or if there is no doubt about the leader. */
export function findOtherLeaders(lab: Lab, typed: TypedRequest): OtherLeaders | null {
  const state = lab.store.getState();
  const { plugin, scenario } = state.branch;
  const { world } = momentOf(state);
  const { to, held } = routeTyped(lab, typed).choices.at(-1) as ChoiceOf<'request'>;
  const { protocol } = plugin;
  if (typed.to !== null || (to === undefined && !held)) return null;
  const leaders = runningAmong(world, serversIn(world, scenario)).filter(
    (id) => protocol.leads(world.nodes[id]!.state) !== null,
  );
  const destination = held ? null : to!;
  const isRival = (id: NodeId): boolean =>
    destination === null
      ? routeOf({ plugin, scenario, world }, typed.command)?.servers.includes(id) === false
      : id !== destination &&
        leaders.includes(destination) &&
        protocol.shardOf?.(id) === protocol.shardOf?.(destination);
  const others = leaders.filter(isRival);
  return others.length === 0 ? null : { destination, others };
}
