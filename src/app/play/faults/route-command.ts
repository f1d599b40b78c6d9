/** Finds a client for a typed command or for continuous traffic. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { clientsOf, type Branch } from '#app/run/branch.ts';
import { nextNumber } from '#model/actions.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { DEADLINE, usedIn, routeRequest, isConnected, type RoutedRequest } from './server-actions.ts';

/** Routes a typed command. It may be a write, so it prefers the same clients as the server's own offer to write. */
export function routeCommand(branch: Branch, seq: number, to: NodeId, command: string): RoutedRequest | null {
  const { plugin, scenario, moments } = branch;
  const offers = plugin.actions?.offers(to, { scenario, world: moments[seq]!.world, used: '' });
  const preferred = offers?.find(({ kind }) => kind === 'write')?.request?.preferred ?? [];
  return routeRequest(branch, seq, { to, command, preferred });
}

/** The choices that start traffic at an idle client on the largest side of the network. Its values are new to the run. */
export function routeTraffic(branch: Branch, seq: number, every: Millis, whenReady = false): readonly Choice[] {
  const { world } = branch.moments[seq]!;
  const { members } = rosterOf(branch, world);
  const reach = (id: NodeId): number => contactsOf(world, id, members).length;
  const to = serversIn(world, branch.scenario).toSorted((a, b) => reach(b) - reach(a))[0]!;
  const isReady = (id: NodeId): boolean => !world.nodes[id]!.timers[DEADLINE] && isConnected(branch, seq, id, to);
  const preferred = runningAmong(world, clientsOf(branch, seq)).filter(isReady).slice(0, 1);
  const command = `traffic ${every}ms from ${nextNumber(usedIn(branch, seq))}${whenReady ? ' when ready' : ''}`;
  const { choices = [] } = routeRequest(branch, seq, { to, command, preferred }) ?? {};
  return choices.map((choice) =>
    choice.type === 'request' ? { type: 'request', node: choice.node, command } : choice,
  );
}
