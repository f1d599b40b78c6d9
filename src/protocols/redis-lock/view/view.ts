/** The Redis lock's additions to the lock view: the keys on the master and replicas, and the replication messages. */
import type { Panel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { showLockValue } from '#protocols/shared/redis/strings/lock-value.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import { serverOf, trueTimeOf, type LockRecord, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { isMaster, usesWallClock, type RedisLockTypes } from '#protocols/redis-lock/node/state.ts';
import type { RedisLockStrings } from '#protocols/redis-lock/strings/en.ts';
import { persistenceOf } from '#protocols/shared/redis/node/settings.ts';
import { endOfKey, type KeySpan, type KeySpans } from '#protocols/shared/redis/verify/keys.ts';
import {
  commandLooks,
  hasKeyExpired,
  keyActs,
  keyBars,
  keyFields,
  keyHolders,
  latestOf,
  libraryView,
} from '#protocols/shared/redis/view/view.ts';

type Strings = RedisLockStrings['view'];

export function redisLockView({ view: strings }: RedisLockStrings): ServiceView<RedisLockTypes, KeySpans> {
  const { replication, roles } = strings;
  return {
    server(record) {
      const [state, latest] = [serverOf(record), latestOf(record)];
      if (latest === null) return {};
      const { keys, master, stream, offset } = latest;
      const on = state !== null && persistenceOf(state.env) === 'none' ? 'memory' : 'disk';
      const fields = [
        ...keyFields(keys, on, strings),
        ...titled(strings.fields, 'disk', { master }),
        ...titled(strings.fields, on, { stream: stream || strings.none, offset: String(offset) }),
      ];
      if (state === null) return { fields };
      return isMaster(state)
        ? { fields, role: roles.master, tone: 'leading', acts: keyActs(keys) }
        : { fields, role: roles.replica, acts: ['promote'] };
    },
    holders: (record) => keyHolders(latestOf(record)?.keys ?? {}),
    hasExpired: (record, lock, { now, cluster }) =>
      hasKeyExpired(record, lock, latestOf(record)!.keys[lock]!, now, usesWallClock(cluster)),
    client: (state) => libraryView(state, strings),
    messages: {
      ...commandLooks(strings),
      Replicate: {
        label: ({ lock, key }) => replication.change(lock, key?.client ?? null),
        kind: 'request',
      },
      Ping: { label: ({ offset }) => replication.ping(offset), kind: 'heartbeat' },
      Sync: { label: () => replication.sync, kind: 'reply' },
      Ack: { label: ({ offset }) => replication.ack(offset), kind: 'reply' },
      FullSync: { label: () => replication.fullSync, kind: 'snapshot' },
    },
    rows: ({ world }, { cluster, own }) =>
      lockServers(cluster).map((node) => {
        const record = world.nodes[node]!;
        const state = serverOf(record);
        // A replica keeps a key until its master deletes it, but the key is no longer a lock once it has expired.
        const untilExpiry = ({ key: { expireAt }, to }: KeySpan) =>
          Math.min(to ?? world.now, expireAt === null ? Infinity : trueTimeOf(record, expireAt));
        const end = (span: KeySpan) =>
          state !== null && isMaster(state)
            ? (endOfKey(world, node, span.lock, span.key, usesWallClock(cluster)) ?? world.now)
            : untilExpiry(span);
        // The present clock says nothing about the time before its last change.
        const spans = (own[node] ?? []).map((span) =>
          span.to === null || span.from < record.clock.at ? span : { ...span, to: untilExpiry(span) },
        );
        return { node, label: strings.keyRow, bars: keyBars(world, node, spans, end, strings) };
      }),
    panels: ({ world }, { cluster }): readonly Panel[] => [
      tablePanel(
        strings,
        'keys',
        ['server', 'role', 'keys', 'offset', 'behind'],
        lockServers(cluster).flatMap((node) => serverRow(world, node, strings)),
      ),
    ],
    legend: [
      { mark: 'leading', text: roles.master },
      { mark: 'following', text: roles.replica },
    ],
  };
}

function serverRow(world: LockWorld<RedisLockTypes>, node: NodeId, strings: Strings) {
  const own = latestOf(world.nodes[node]!);
  if (own === null) return [];
  const master = latestOf(world.nodes[own.master]!);
  const role = strings.roles[world.nodes[node]!.state === null ? 'down' : own.master === node ? 'master' : 'replica'];
  const keys = Object.entries(own.keys).map(([lock, { value }]) => `${lock} = ${showLockValue(value)}`);
  const missing = master?.stream === own.stream ? Math.max(0, master.offset - own.offset) : null;
  const behind =
    own.master === node
      ? strings.none
      : { text: strings.behind(missing), mood: missing === 0 ? ('good' as const) : ('warn' as const) };
  return [{ node, cells: [node, role, keys.join(', ') || strings.none, String(own.offset), behind] }];
}

export function redisLockReport(record: LockRecord<RedisLockTypes>): Report {
  const state = serverOf(record);
  const { keys = {}, offset = 0 } = latestOf(record) ?? {};
  return { role: state === null ? 'down' : isMaster(state) ? 'master' : 'replica', keys, offset };
}
