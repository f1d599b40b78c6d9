/** The properties of ZooKeeper itself, on which the recipes rely, and those of its elections and revocable locks. */
import { firstViolation, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { MOST_LATENCY } from '#protocols/shared/locks/verify/disturbances.ts';
import { servicePropertyMakers } from '#protocols/shared/locks/verify/properties.ts';
import { clientOf, serverOf, type LockMoment, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { GUIDE, RECIPES, type NoteParams } from '#protocols/zookeeper-lock/node/notes.ts';
import { statusOf, treeOf, type ServerState, type ZookeeperTypes } from '#protocols/zookeeper-lock/node/state.ts';
import { allNodes, directoryOf } from '#protocols/zookeeper-lock/node/tree.ts';
import { awaitedBy, type Observed } from './observer.ts';
import { faultyWatch } from './watches.ts';

const { always, timed } = servicePropertyMakers<ZookeeperTypes, Observed>();

/** Returns the server that took this step, if it serves clients and its tree or connections changed. */
function changedServer({ node, world }: LockMoment<ZookeeperTypes>, was: LockWorld<ZookeeperTypes>) {
  const state = node === null ? null : serverOf(world.nodes[node]);
  if (state === null || !statusOf(state).ready) return null;
  const before = serverOf(was.nodes[node!]);
  const same =
    before !== null &&
    statusOf(before).ready &&
    treeOf(before) === treeOf(state) &&
    before.local.connections === state.local.connections;
  return same ? null : state;
}

function differ(a: ServerState, b: ServerState): boolean {
  const { ready, applied } = statusOf(b);
  return ready && applied === statusOf(a).applied && JSON.stringify(treeOf(a)) !== JSON.stringify(treeOf(b));
}

const PROPERTIES = {
  SameTree: always(GUIDE, (moment, was) => {
    const state = changedServer(moment, was);
    if (state === null) return null;
    return firstViolation(state.env.servers, (other) => {
      const theirs = serverOf(moment.world.nodes[other]);
      return theirs !== null && theirs !== state && differ(state, theirs) ? { server: state.env.self, other } : null;
    });
  }),

  EphemeralOwned: always(GUIDE, (moment, was) => {
    const state = changedServer(moment, was);
    if (state === null) return null;
    const tree = treeOf(state);
    return firstViolation(allNodes(tree), ({ lock, sequence, owner }) =>
      owner in tree.sessions ? null : { server: state.env.self, lock, sequence, session: owner },
    );
  }),

  SequenceOnce: always(GUIDE, (_moment, _was, { own, before }) => (before === null ? null : own.repeated)),

  WatchTruth: always(GUIDE, (moment, was) => {
    const { node: server, world } = moment;
    if (server === null) return null;
    const [before, state] = [serverOf(was.nodes[server]), serverOf(world.nodes[server])];
    const found = before && state && faultyWatch(moment, before, state);
    return found && { server, client: found.client, lock: found.watch.lock, fault: found.fault };
  }),

  /** Only checked when a client connects, because its server's zxid only increases after that. */
  NoOlderView: always(GUIDE, ({ node: client, world }, was) => {
    const library = client === null ? undefined : clientOf(world.nodes[client])?.library;
    if (library?.connected !== true || clientOf(was.nodes[client!])?.library.connected) return null;
    const server = serverOf(world.nodes[library.tried]);
    const behind = server !== null && client! in server.local.connections && statusOf(server).applied < library.seen;
    return behind ? { client: client!, server: library.tried } : null;
  }),

  /** A client does not read its predecessor while it waits for it, so only its own nodes need checking. */
  EventBeforeData: always(GUIDE, ({ packet }, was) => {
    if (packet?.message.type !== 'Answer') return null;
    const { to: client, message } = packet;
    const library = clientOf(was.nodes[client])?.library;
    if (library?.pending !== message.xid || (message.of !== 'Delete' && message.of !== 'SetData')) return null;
    return firstViolation(message.nodes, ({ lock, sequence, czxid }) =>
      library.marks[lock]?.watched && library.nodes[lock]!.czxid === czxid ? { client, lock, sequence } : null,
    );
  }),

  /** A connection only counts as served once the leader has accepted it. */
  OwnSession: always('ZooKeeperServer.java', (moment, was) => {
    const state = changedServer(moment, was);
    if (state === null) return null;
    return firstViolation(Object.entries(state.local.connections), ([client, { session, xid }]) => {
      const owner = session === null || xid !== null ? undefined : treeOf(state).sessions[session];
      return owner === undefined || owner === client ? null : { server: state.env.self, client, session, owner };
    });
  }),

  /** As with a waiting client, being without a watch is only a failure if it lasts longer than a round trip. */
  RevocationArrives: timed(RECIPES, ({ world: { now } }, _was, { cluster, own }) =>
    firstViolation(cluster.clients, (client) => {
      const unheard = own.unheard[client];
      return now - (unheard?.since ?? now) > 2 * MOST_LATENCY ? { client, lock: unheard!.lock } : null;
    }),
  ),

  LeaderIsFirst: always(RECIPES, (moment, was) => {
    const state = changedServer(moment, was);
    if (state === null) return null;
    const tree = treeOf(state);
    return firstViolation(Object.values(tree.leaders ?? {}), ({ lock, guid, client }) =>
      directoryOf(tree, lock).children[0]?.guid === guid ? null : { server: state.env.self, lock, leader: client },
    );
  }),

  /**
   * A candidate that learned of its election and then crashed may still be reported, because no recipe can prevent
   * that.
   */
  LeaderKnows: always(RECIPES, ({ node, effects, world }, _was, { own }) =>
    firstViolation(effects, (effect) => {
      if (effect.type !== 'note' || effect.note !== 'learns-leader') return null;
      const { lock, leader, guid } = effect.with as NoteParams['learns-leader'];
      const unaware = leader !== null && (awaitedBy(world, leader) === guid || own.abandoned.includes(guid!));
      return unaware ? { client: node!, lock, leader } : null;
    }),
  ),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

/** Makes a case of each change to a serving server that passes the test. */
const changesTo =
  (test: (state: ServerState, world: LockWorld<ZookeeperTypes>) => boolean) =>
  (moment: LockMoment<ZookeeperTypes>, was: LockWorld<ZookeeperTypes>): boolean => {
    const state = changedServer(moment, was);
    return state !== null && test(state, moment.world);
  };

const libraryOf = ({ nodes }: LockWorld<ZookeeperTypes>, node: string | null) => clientOf(nodes[node ?? ''])?.library;

export const ZOOKEEPER_PROPERTIES = propertiesFromTable(PROPERTIES, {
  SameTree: changesTo(
    (state, { nodes }) =>
      allNodes(treeOf(state)).length > 0 &&
      state.env.servers.some((other) => {
        const theirs = serverOf(nodes[other]);
        return theirs !== null && theirs !== state && statusOf(theirs).applied === statusOf(state).applied;
      }),
  ),
  EphemeralOwned: changesTo((state) => allNodes(treeOf(state)).length > 0),
  SequenceOnce: (_moment, _was, { ledger }) => ledger.queue.length > 0,
  WatchTruth: changesTo(({ local }) => Object.values(local.connections).some(({ watches }) => watches.length > 0)),
  NoOlderView({ node, world }, was) {
    const before = libraryOf(was, node);
    return before?.connected === false && before.seen > 0 && libraryOf(world, node)?.connected === true;
  },
  EventBeforeData: ({ packet }) =>
    packet?.message.type === 'Answer' && (packet.message.of === 'Delete' || packet.message.of === 'SetData'),
  OwnSession: changesTo(({ local }) => Object.values(local.connections).some(({ session }) => session !== null)),
  RevocationArrives: {
    meetsDeadline: ({ node, world }) =>
      Object.values(libraryOf(world, node)?.marks ?? {}).some(({ revoked }) => revoked),
  },
  LeaderIsFirst: changesTo((state) => Object.keys(treeOf(state).leaders ?? {}).length > 0),
  LeaderKnows: ({ effects }) =>
    effects.some(
      (effect) => effect.type === 'note' && effect.note === 'learns-leader' && effect.with['leader'] !== null,
    ),
});
