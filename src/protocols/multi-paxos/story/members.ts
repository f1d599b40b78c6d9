/** Which configuration of a Multi-Paxos cluster is in force. */
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { Configuration, Durable, State } from '#protocols/multi-paxos/node/state.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';

/** The members of all undecided slots, or null if a change is in progress or no server knows how it ended. */
export function settledConfig(world: World, servers: readonly NodeId[]): Configuration | null {
  const { nodes } = world as World<State, unknown, Durable>;
  const states = servers.flatMap((node) => memoryOf(nodes[node]) ?? []);
  const [ahead] = states.toSorted((a, b) => b.commitUpTo - a.commitUpTo);
  if (ahead === undefined) return null;
  const config = ahead.configs.at(-1)!;
  const hasLaterChange = servers
    .flatMap((node) => latestOf(nodes[node]) ?? [])
    .some(
      ({ accepted, snapshot }) =>
        snapshot.configs.at(-1)!.from > config.from ||
        knownSlots(accepted).some(([slot, { value }]) => slot > ahead.commitUpTo && value.kind === 'config'),
    );
  const isChanging = states.some(
    ({ queue, role, env }) =>
      queue.some(({ kind }) => kind === 'config') || (role === 'leading' && !config.members.includes(env.self)),
  );
  return hasLaterChange || isChanging || config.from > ahead.commitUpTo + 1 ? null : config;
}
