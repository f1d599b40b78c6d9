/** What the observer must know of a ZooKeeper lock: when a session ends, who will be woken, and what is promised. */
import type { Millis, NodeId } from '#model/protocol.ts';
import { MOST_DRIFT, MOST_LATENCY } from '#protocols/locks/verify/disturbances.ts';
import type { ServiceChecker } from '#protocols/locks/verify/observed.ts';
import { clientOf, dueOf, serverOf, type LockWorld } from '#protocols/locks/verify/records.ts';
import { tickOf, ticksOfTerm, timeoutOf } from '#protocols/zookeeper-lock/node/settings.ts';
import { isSameWatch, statusOf, treeOf } from '#protocols/zookeeper-lock/node/state.ts';
import type { ServerState, ZookeeperTypes } from '#protocols/zookeeper-lock/node/state.ts';
import { directoryOf, nameOf, type Session } from '#protocols/zookeeper-lock/node/tree.ts';
import { connectionOf, observer, type Observed } from './observer.ts';

type World = LockWorld<ZookeeperTypes>;

/** Of those that time sessions, the one of the latest epoch. */
export function leaderIn({ nodes }: World): ServerState | null {
  let leader: ServerState | null = null;
  for (const id in nodes) {
    const state = serverOf(nodes[id]);
    if (state?.local.tracker != null && (leader === null || statusOf(state).epoch > statusOf(leader).epoch))
      leader = state;
  }
  return leader;
}

/** In true time; null: that leader is closing the session. */
export function endOfSession(world: World, { env, local }: ServerState, session: Session): Millis | null {
  const [ticks, next] = [local.tracker!.sessions[session]?.ticks, dueOf(world, env.self, 'expiry')];
  if (ticks === undefined || next === null) return null;
  return next + Math.ceil(((ticks - 1) * tickOf(env)) / world.nodes[env.self]!.clock.rate);
}

/** A client whose connection is gone will notice that, and set its watch again or not: it is checked then. */
function willWake(world: World, client: NodeId): boolean {
  const { pending, watch } = clientOf(world.nodes[client])!.library;
  const connection = connectionOf(world, client);
  if (connection === null || pending !== null) return true;
  if (watch === null) return false;
  return (
    connection.watches.some((one) => isSameWatch(one, watch)) ||
    world.packets.some(
      ({ from, to, message: { type } }) =>
        (from === client && type === 'SetWatches') || (to === client && type === 'WatchEvent'),
    )
  );
}

/** A server that is out of touch with the leader, or has been replaced as leader, goes on answering its clients. */
const OUT_OF_TOUCH = ['server-cut', 'server-pause', 'delay'] as const;

export const zookeeperChecker: ServiceChecker<ZookeeperTypes, Observed> = {
  // A follower answers a ping before the leader has heard of it, so the client may count from later than the leader.
  without: ['LeaseInside'],
  assumes: { BeliefInside: OUT_OF_TOUCH, EndsRightly: [...OUT_OF_TOUCH, 'clock-rate'] },
  // Half a tick and two messages until the leader hears of the holder; a commit, an event and a list after the expiry.
  handOver(cluster, { own }) {
    const longest = Math.max(timeoutOf(cluster), ...Object.values(own.timeouts).flat());
    return (ticksOfTerm(cluster, longest) + 0.5) * tickOf(cluster) + 8 * MOST_LATENCY;
  },
  deadline(world, { lock, id }) {
    const leader = leaderIn(world);
    const node = leader && directoryOf(treeOf(leader), lock).children.find((one) => nameOf(one) === id);
    return node ? endOfSession(world, leader, node.owner) : null;
  },
  willWake,
  serves: (world) => leaderIn(world) !== null,
  // A grant may begin at any point of its session's timeout.
  expiredEarly: ({ client, from, renewed }, { world }, { cluster, own }) =>
    renewed > from &&
    world.now - renewed < Math.min(timeoutOf(cluster), ...(own.timeouts[client] ?? [])) * (1 - 2 * MOST_DRIFT),
  observer,
};
