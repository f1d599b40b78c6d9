/**
 * The ZooKeeper lock's additions to the lock view: sessions, nodes, watches, and the periods when a client is
 * disconnected.
 */
import type { Panel } from '#model/panels/panels.ts';
import type { Plain } from '#model/protocol.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { clientOf, serverOf, type LockRecord, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { conflict } from '#protocols/shared/locks/node/commands.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { KnownHolder, ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { endOfSession, leaderIn } from '#protocols/zookeeper-lock/verify/checker.ts';
import type { Observed } from '#protocols/zookeeper-lock/verify/observer.ts';
import { isSameWatch, LEADER_NODE, statusOf, treeOf } from '#protocols/zookeeper-lock/node/state.ts';
import type { ServerState, Watch, ZookeeperTypes } from '#protocols/zookeeper-lock/node/state.ts';
import {
  allNodes,
  directoryOf,
  nameOf,
  sequenceIn,
  timeoutIn,
  versionOf,
  type Transaction,
  type Znode,
} from '#protocols/zookeeper-lock/node/tree.ts';
import type { ZookeeperStrings } from '#protocols/zookeeper-lock/strings/en.ts';
import { zxidText } from '#protocols/zab/view/group.ts';
import { messageLooks } from './messages.ts';

type World = LockWorld<ZookeeperTypes>;
type Strings = ZookeeperStrings['view'];

const pathOf = (node: Znode) => `/${node.lock}/${nameOf(node)}`;

export function zookeeperView({ view: strings }: ZookeeperStrings): ServiceView<ZookeeperTypes, Observed> {
  const watchText = ({ lock, name }: Watch) =>
    name === LEADER_NODE ? strings.leaderNode(lock) : strings.node(lock, name === null ? null : sequenceIn(name));
  const nodeText = ({ lock, sequence }: Znode) => strings.node(lock, sequence);
  const withData = (node: Znode) =>
    node.revoked === undefined ? pathOf(node) : strings.revokedNode(pathOf(node), versionOf(node));
  const joined = (texts: readonly string[]) => texts.join(', ') || strings.none;
  return {
    server(record) {
      const state = serverOf(record);
      if (state === null) return {};
      const tree = treeOf(state);
      const connections = Object.entries(state.local.connections);
      const fields = titled(strings.fields, 'memory', {
        sessions: joined(Object.entries(tree.sessions).map(([id, client]) => strings.sessionOf(Number(id), client))),
        nodes: joined(allNodes(tree).map(withData)),
        leaders:
          tree.leaders && joined(Object.values(tree.leaders).map((node) => `/${node.lock}.leader → ${nameOf(node)}`)),
        clients: joined(connections.map(([client]) => client)),
        watches: joined(connections.flatMap(([id, { watches }]) => watches.map((one) => `${id} → ${watchText(one)}`))),
      });
      if (state.local.tracker === null) return { fields };
      return { fields, acts: endSessionActs([...new Set(Object.values(tree.sessions))].toSorted()) };
    },
    holders,
    client({ library: { session, password, server, connected, nodes, marks, watch }, beliefs, current }) {
      const held = Object.keys(beliefs);
      const watched = Object.values(nodes).filter(({ lock }) => connected && marks[lock]?.watched);
      const lock = held[0] ?? (current?.attempt.lock || 'x');
      return {
        badges: [
          ...(connected ? [] : [strings.states[session === null ? 'expired' : 'disconnected']]),
          ...held.filter((one) => marks[one]?.leader !== undefined).map(strings.leads),
          ...held.filter((one) => marks[one]?.revoked).map(strings.revoked),
        ],
        fields: titled(strings.fields, 'memory', {
          session: session === null ? strings.none : String(session),
          password: password ?? undefined,
          server: connected ? server! : strings.none,
          nodes: joined(Object.values(nodes).map(nodeText)),
          watches: joined([...(watch === null ? [] : [watchText(watch)]), ...watched.map(nodeText)]),
        }),
        ...(current?.phase === 'calling' && { doing: strings.doing(current.command) }),
        acts: [...(held.length === 0 ? [`elect ${lock}`, `revoke ${lock}`] : []), `leader ${lock}`],
      };
    },
    messages: messageLooks(strings),
    notation: { zxid: zxidText, czxid: zxidText, seen: zxidText },
    place: (id) => ({ name: strings.place(sequenceIn(id)) }),
    watches: watchesIn,
    rows: (_moment, { cluster, own }) =>
      cluster.clients.flatMap((node) => {
        const bars = own.stretches
          .filter(({ client }) => client === node)
          .map(({ state, from, to }) => {
            const texts = { label: strings.states[state], text: strings.stretches[state](node) };
            return { from, to, kind: 'unknown' as const, client: node, ...texts };
          });
        return bars.length === 0 ? [] : [{ node, label: strings.fields.session, bars }];
      }),
    panels: ({ world }) => [sessionsPanel(world, strings), electionsPanel(world, strings)],
  };
}

/** A znode holds its lock if none before it conflicts with it. */
function holders(record: LockRecord<ZookeeperTypes>): readonly KnownHolder[] | null {
  const state = serverOf(record);
  if (state === null) return null;
  return Object.values(treeOf(state).locks).flatMap(({ children }) =>
    children.map(({ lock, client, mode }, place) => ({
      lock,
      client,
      waits: children.slice(0, place).some((earlier) => conflict(earlier.mode, mode)),
    })),
  );
}

/** The watches that servers have stored, and those that are on their way to one. */
function watchesIn(world: World, { cluster, ledger }: LockObserved) {
  const stored = cluster.servers.flatMap((id) => {
    const state = serverOf(world.nodes[id]);
    return state === null ? [] : watchesAt(world, state);
  });
  const sent = world.packets.flatMap(({ from, to, message }) => {
    const place = message.type === 'Exists' ? ledger.queue.find(({ id }) => id === message.name) : undefined;
    return place === undefined ? [] : [{ lock: place.lock, client: from, on: place.client, at: to }];
  });
  return [...stored, ...sent];
}

/** Returns the watches that a client is still waiting on. A watch on a directory is drawn to its first node. */
function watchesAt(world: World, state: ServerState) {
  return Object.entries(state.local.connections).flatMap(([client, { watches }]) => {
    const library = clientOf(world.nodes[client])?.library;
    // Until the response arrives, the client knows only its predecessor.
    const watch = library?.watch ?? watches.find(({ name }) => name !== null && name === library?.predecessor);
    if (watch === undefined || !watches.some((one) => isSameWatch(one, watch))) return [];
    const { lock, name } = watch;
    const node = directoryOf(treeOf(state), lock).children.find((one) => name === null || nameOf(one) === name);
    return node === undefined ? [] : [{ lock, client, on: node.client, at: state.env.self }];
  });
}

function sessionsPanel(world: World, strings: Strings): Panel {
  const leader = leaderIn(world);
  const tree = leader === null ? null : treeOf(leader);
  const rows = Object.entries(tree?.sessions ?? {}).map(([id, client]) => {
    const session = Number(id);
    const end = endOfSession(world, leader!, session);
    const nodes = allNodes(tree!).filter(({ owner }) => owner === session);
    const cells = [
      id,
      client,
      leader!.local.tracker!.sessions[session]?.server ?? strings.none,
      `${timeoutIn(tree!, session, leader!.env)} ms`,
      end === null ? strings.closing : `${end} ms`,
      nodes.map(({ lock, sequence }) => strings.node(lock, sequence)).join(', ') || strings.none,
    ];
    return { node: client, cells };
  });
  return tablePanel(strings, 'sessions', ['session', 'client', 'server', 'timeout', 'expires', 'nodes'], rows);
}

/** A queue counts as an election while a client is in it through `elect`, or while it has a leader node. */
function electionsPanel(world: World, strings: Strings): Panel {
  const leader = leaderIn(world);
  const tree = leader === null ? null : treeOf(leader);
  const isCandidate = ({ client, lock, guid }: Znode) => {
    const state = clientOf(world.nodes[client]);
    const asks = state?.current?.command.op === 'elect' && state.current.attempt.id === guid;
    return asks || state?.library.marks[lock]?.leader !== undefined;
  };
  const rows = Object.entries(tree?.locks ?? {}).flatMap(([lock, { children }]) => {
    const [first, named] = [children[0], tree!.leaders?.[lock]];
    if (first === undefined || (named === undefined && !children.some(isCandidate))) return [];
    const knows = clientOf(world.nodes[first.client])?.beliefs[lock]?.grant.id === nameOf(first);
    return [
      {
        node: first.client,
        cells: [lock, first.client, knows ? strings.yes : strings.no, named?.client ?? strings.none],
      },
    ];
  });
  return tablePanel(strings, 'elections', ['election', 'first', 'knows', 'named'], rows);
}

export function zookeeperReport(record: LockRecord<ZookeeperTypes>): Report {
  const state = serverOf(record);
  if (state === null) return { role: 'down' };
  const { role, epoch, applied } = statusOf(state);
  const tree = treeOf(state);
  const nodes = allNodes(tree).map(pathOf);
  return { role, epoch, applied, sessions: tree.sessions, nodes, clients: Object.keys(state.local.connections) };
}

const SIGNS = { createSession: '+', closeSession: '−', create: '+', delete: '−', setData: '!', acknowledge: '=' };

/**
 * Labels a log cell: `+c1` and `−c1` for sessions, `x+c1` and `x−c1` for nodes, `x!c1` for a write, and `x=c1` for a
 * leader.
 */
export function transactionLabel(command: Plain): string {
  const txn = command as Transaction;
  return `${'lock' in txn ? txn.lock : ''}${SIGNS[txn.op]}${txn.client}`;
}
