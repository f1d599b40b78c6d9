/** The write and the read that every server of a key-value store offers. */
import { nextNumber, type ActionContext, type ActionOffer } from '#model/actions.ts';
import { clientsIn, hasSession, isSendingTraffic } from '#model/clients.ts';
import type { NodeId } from '#model/protocol.ts';
import { isInMinority } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';

export function keyValueOffers(to: NodeId, { scenario, world, used, keys }: ActionContext): readonly ActionOffer[] {
  if (world.nodes[to]!.status === 'down') return [];
  const key = keys?.[0] ?? 'x';
  const next = nextNumber(used);
  const hasTraffic = clientsIn(world, scenario).some((id) => isSendingTraffic(world, id));
  // Traffic writes 1, 4, 7 and so on to x, and the user's write should be told apart from those.
  const value = hasTraffic && next % 3 === 1 ? next + 1 : next;
  // A minority cannot open a session, so only a client that has one gets as far as sending its write.
  const preferred = isInMinority(world, to, serversIn(world, scenario))
    ? clientsIn(world, scenario).filter((id) => hasSession(world, id))
    : [];
  return [
    { kind: 'write', about: `${key} = ${value}`, request: { to, command: `put ${key} ${value}`, preferred } },
    { kind: 'read', about: key, request: { to, command: `get ${key}` } },
  ];
}

/** A membership change goes to the newest leader, if there is one. */
export function membershipOffer(server: NodeId, to: NodeId | undefined, members: readonly NodeId[]): ActionOffer {
  if (to === undefined) return { kind: 'remove', refused: { kind: 'no-leader' } };
  return members.includes(server)
    ? { kind: 'remove', request: { to, command: `remove ${server}` } }
    : { kind: 'join', request: { to, command: `add ${server}` } };
}
