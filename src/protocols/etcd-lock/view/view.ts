/** etcd's additions to the lock view: keys by revision, leases and watches. */
import type { NodeId } from '#model/protocol.ts';
import type { EtcdObserved } from '#protocols/etcd-lock/verify/checker.ts';
import { checkpointEvery } from '#protocols/etcd-lock/node/settings.ts';
import { nameOf, type EtcdTypes } from '#protocols/etcd-lock/node/state.ts';
import { etcdLog, modRevisionOf, queueOf } from '#protocols/etcd-lock/node/store.ts';
import type { EtcdStrings } from '#protocols/etcd-lock/strings/en.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { clientOf, serverOf, type LockRecord, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { newestCopy } from '#protocols/shared/locks/verify/sessions.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { KnownHolder, ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { callFields, callLooks, sessionCells, sessionRows } from '#protocols/shared/locks/view/sessions.ts';
import { rulerPanel } from './ruler.ts';

const KEY_COLUMNS = ['key', 'value', 'createRevision', 'modRevision'] as const;
const COLUMNS = ['lease', 'client', 'renewed', 'ends'] as const;

export function etcdView({ view: strings }: EtcdStrings): ServiceView<EtcdTypes, EtcdObserved> {
  const { labels, none } = strings;
  return {
    server(record) {
      const state = serverOf(record);
      if (state === null) return {};
      const { revision, keys, leases } = etcdLog.machine(state.log);
      const { primary, watches } = state.local;
      const fields = titled(strings.fields, 'memory', {
        revision: String(revision),
        keys: keys.map((key) => strings.key(nameOf(key), key.createRevision)).join(', ') || none,
        leases:
          Object.entries(leases)
            .map(([lease, { client }]) => `${lease} (${client})`)
            .join(', ') || none,
        lessor: primary ? strings.primary : strings.secondary,
        watches:
          Object.entries(watches)
            .map(([client, { key }]) => `${client} → ${nameOf(key)}`)
            .join(', ') || none,
      });
      const clients = new Set(Object.values(leases).map(({ client }) => client));
      return { fields, acts: primary ? endSessionActs([...clients]) : [] };
    },
    holders,
    client: ({ library }) => ({ fields: callFields(library, strings.calls, none) }),
    messages: callLooks<EtcdTypes['message']>(strings.calls, {
      LeaseGrant: { label: () => labels.grant },
      LeaseKeepAlive: { label: ({ lease }) => labels.keepAlive(lease), kind: 'heartbeat' },
      LeaseRevoke: { label: ({ lease }) => labels.revoke(lease) },
      Txn: { label: (own) => labels.put(nameOf(own)) },
      TxnResult: {
        label: ({ owner }) => (owner === null ? labels.noLease : labels.owner(nameOf(owner))),
        answer: ({ mine, owner }) => (mine !== null && mine.createRevision === owner?.createRevision ? 'yes' : 'no'),
      },
      Get: { label: ({ which, mine }) => labels[which](nameOf(mine)) },
      GetResult: { label: ({ key }) => (key === null ? labels.noKey : nameOf(key)) },
      Watch: { label: ({ key }) => labels.watch(nameOf(key)) },
      WatchEvent: { label: ({ key }) => labels.gone(nameOf(key)) },
      WatchCancelled: { label: () => labels.cancelled, answer: () => 'no' },
      Ping: { label: () => labels.ping, kind: 'heartbeat' },
      Pong: { label: () => labels.pong, kind: 'heartbeatReply' },
      Delete: { label: (own) => labels.delete(nameOf(own)) },
      Deleted: { label: () => labels.done, answer: () => 'yes' },
      GuardedTxn: {
        label: ({ request }) => labels.guarded(request.type === 'ResourceWrite', request.lock),
      },
    }),
    place: (id) => ({
      name: strings.place.name(id.slice(0, id.lastIndexOf('@'))),
      detail: strings.place.detail(Number(id.slice(id.lastIndexOf('@') + 1))),
    }),
    watches: (world, { cluster, own }) =>
      watchesIn(world, cluster.servers).flatMap(({ client, at, key, call }) => {
        const on = own.sessions.find(({ session }) => session === key.lease)?.client;
        const waits = clientOf(world.nodes[client])?.library.calls['lock']?.request.call === call;
        return on !== undefined && waits ? [{ lock: key.lock, client, on, at }] : [];
      }),
    rows: ({ world }, { own, cluster }) => sessionRows(world, own, cluster, strings.leaseBar),
    panels: ({ world }, observed) => panelsOf(world, observed, strings),
  };
}

/** The watches that servers have stored, and those that are on their way to one. */
function watchesIn({ nodes, packets }: LockWorld<EtcdTypes>, servers: readonly NodeId[]) {
  const stored = servers.flatMap((at) =>
    Object.entries(serverOf(nodes[at])?.local.watches ?? {}).map(([client, watch]) => ({ ...watch, client, at })),
  );
  const sent = packets.flatMap(({ from, to, message }) =>
    message.type === 'Watch' ? [{ ...message, client: from, at: to }] : [],
  );
  return [...stored, ...sent];
}

/** The oldest key of a lock holds it. */
function holders(record: LockRecord<EtcdTypes>): readonly KnownHolder[] | null {
  const state = serverOf(record);
  if (state === null) return null;
  const store = etcdLog.machine(state.log);
  return store.keys.map((key) => ({
    lock: key.lock,
    client: store.leases[key.lease]!.client,
    waits: queueOf(store, key.lock)[0] !== key,
  }));
}

function panelsOf(world: LockWorld, { own, cluster }: LockObserved<EtcdObserved>, strings: EtcdStrings['view']) {
  const copy = newestCopy(etcdLog, world);
  const leases = sessionCells(world, own, strings).map(({ node, cells }) => {
    const remaining = copy?.store.leases[Number(cells[0])]?.remaining;
    const checkpoint = remaining === undefined ? strings.none : strings.left(remaining);
    return { node, cells: checkpointEvery(cluster) > 0 ? [...cells, checkpoint] : cells };
  });
  const columns = checkpointEvery(cluster) > 0 ? ([...COLUMNS, 'checkpoint'] as const) : COLUMNS;
  const keys = (copy?.store.keys ?? []).map((key) => ({
    node: copy!.store.leases[key.lease]!.client,
    cells: [
      nameOf(key),
      key.value ?? strings.none,
      String(key.createRevision),
      String(modRevisionOf(copy!.store, key)),
    ],
  }));
  return [
    { ...rulerPanel(copy, cluster.clients, strings.ruler), tab: strings.tab },
    { ...tablePanel(strings, 'values', KEY_COLUMNS, keys), tab: strings.tab },
    { ...tablePanel(strings, 'leases', columns, leases), tab: strings.tab },
  ];
}

export function etcdReport(record: LockRecord<EtcdTypes>): Report {
  const log = serverOf(record)?.log;
  if (log === undefined) return { role: 'down' };
  const { role, epoch } = etcdLog.status(log);
  const { revision, keys, leases } = etcdLog.machine(log);
  return { role, term: epoch, revision, keys, leases: Object.keys(leases).map(Number) };
}
