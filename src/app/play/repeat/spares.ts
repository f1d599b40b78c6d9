/** The servers that only one run of a comparison has: a ring's spares, or those that follow from a setting. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Setup } from './counterpart.ts';

type Nodes = readonly NodeId[];

export function firstMembersOf(setup: Setup): Nodes {
  return rosterOf(setup, initialWorld(setup.plugin.protocol, setup.scenario)).members;
}

/** The servers of one run that the other does not have, and that a network fault may therefore leave out. */
export function ownSpares(setup: Setup, other: Setup): Nodes {
  const own = setup.scenario.servers.filter((id) => !other.scenario.servers.includes(id));
  return setup.plugin.protocol.nodes === undefined ? own.filter((id) => !firstMembersOf(setup).includes(id)) : own;
}
