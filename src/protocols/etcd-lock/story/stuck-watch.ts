/** Finds out whether a client's wait is due to the server that has its watch. */
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Moment } from '#model/world.ts';
import type { EtcdTypes } from '#protocols/etcd-lock/node/state.ts';
import { etcdLog } from '#protocols/etcd-lock/node/store.ts';
import type { etcdStoryStrings } from '#protocols/etcd-lock/strings/en-story.ts';
import type { Service } from '#protocols/shared/locks/story/service.ts';
import { clientOf, serverOf, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { copyAt, newestCopy } from '#protocols/shared/locks/verify/sessions.ts';

type Causes = (typeof etcdStoryStrings)['en']['causes'];

export function watchBlamer(causes: Causes): NonNullable<Service['blameWatch']> {
  return (moments, client, outcome) => {
    const stuckIn = ({ world }: Moment) =>
      tellStuckWatch(causes, world as LockWorld<EtcdTypes>, client, outcome === 'open');
    if (outcome === 'open') return stuckIn(moments.at(-1)!);
    if (outcome === 'granted') return moments.map(stuckIn).find(Boolean) ?? null;
    const server = cancellerIn(moments.at(-1)!, client);
    return server === undefined ? stuckIn(moments.at(-2) ?? moments[0]!) : causes.cancelled(server);
  };
}

/** Describes the watch if no older key is left, but its server cannot report that. Otherwise returns null. */
function tellStuckWatch(causes: Causes, world: LockWorld<EtcdTypes>, client: NodeId, isNow: boolean): string | null {
  const library = clientOf(world.nodes[client])?.library;
  const open = library?.calls['lock'];
  if (open?.request.type !== 'Watch') return null;
  const { mine } = open.request;
  const store = newestCopy(etcdLog, world)?.store;
  if (store === undefined || store.revision < mine.createRevision) return null;
  if (store.keys.some((key) => key.lock === mine.lock && key.createRevision < mine.createRevision)) return null;
  const server = open.pinnedTo ?? library!.server;
  if (!canDeliverEvent(world, client, server)) return causes.unreachable(client, server, isNow);
  return copyAt(etcdLog, world, server)?.status.leader === null ? causes.leaderless(client, server, isNow) : null;
}

/** The client needs to reach the server only if its watch is not registered there and has not fired. */
function canDeliverEvent(world: LockWorld<EtcdTypes>, client: NodeId, server: NodeId): boolean {
  if (world.nodes[server]?.status !== 'up' || !reaches(world, server, client)) return false;
  const isRegistered = client in (serverOf(world.nodes[server])?.local.watches ?? {});
  const hasFired = world.packets.some(({ to, message }) => to === client && message.type === 'WatchEvent');
  return isRegistered || hasFired || reaches(world, client, server);
}

/** Returns the server whose cancellation of the client's watch ends its wait in this event, if any. */
function cancellerIn({ node, packet, effects }: Moment, client: NodeId): NodeId | undefined {
  const fails = node === client && effects.some((one) => one.type === 'note' && one.note === 'watch-fails');
  return fails ? packet!.from : undefined;
}
