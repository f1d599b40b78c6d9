/** The database lock's additions to the lock view: the table and the statements. */
import type { Panel } from '#model/panels/panels.ts';
import { localTime } from '#model/world.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import { serverOf, type LockRecord } from '#protocols/shared/locks/verify/records.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { expiryOf, hasLease } from '#protocols/row-lock/node/settings.ts';
import { databaseOf, type DatabaseDisk, type RowTypes } from '#protocols/row-lock/node/state.ts';
import type { RowStrings } from '#protocols/row-lock/strings/en.ts';

/** Returns the rows in memory, or those that a restart would recover. */
function rowsOf({ state, durable, unsynced }: LockRecord<RowTypes>): DatabaseDisk['rows'] {
  const latest = state ?? unsynced.at(-1) ?? durable;
  return latest?.kind === 'server' ? latest.rows : {};
}

export function rowView({ view: strings }: RowStrings): ServiceView<RowTypes> {
  const { labels, none } = strings;
  return {
    server(record) {
      const state = serverOf(record);
      const rows = Object.entries(rowsOf(record));
      const stored = rowsOf({ ...record, state: null });
      const fields = rows.map(([lock, { owner, token, version }]) => ({
        name: strings.rowTitle(lock),
        value: strings.row(owner?.client ?? null, token, version),
        on: state?.needsFlush && stored[lock]?.version !== version ? ('memory' as const) : ('disk' as const),
      }));
      const look = { shape: 'database' } as const;
      if (state === null) return { ...look, fields };
      if (state.env.self !== databaseOf(state.env)) return { role: strings.roles.unused, tone: 'idle' };
      const owners = rows.flatMap(([lock, { owner }]) => (owner === null ? [] : [{ lock, ...owner }]));
      return {
        ...look,
        role: strings.roles.database,
        fields,
        acts: endSessionActs([...new Set(owners.map(({ client }) => client))]),
      };
    },
    holders: (record) =>
      Object.entries(rowsOf(record)).flatMap(([lock, { owner }]) =>
        owner === null ? [] : [{ lock, client: owner.client }],
      ),
    hasExpired: (record, lock, { now, cluster }) =>
      expiryOf(cluster) === 'database-clock' && rowsOf(record)[lock]!.until <= localTime(record.clock, now),
    client: ({ library: { seen } }) => ({ fields: titled(strings.fields, 'memory', { seen: String(seen ?? none) }) }),
    messages: {
      Select: { label: ({ lock }) => labels.select(lock) },
      Take: { label: ({ lock }) => labels.take(lock) },
      Renew: { label: ({ lock }) => labels.renew(lock), kind: 'heartbeat' },
      Release: { label: ({ lock }) => labels.release(lock) },
      Result: {
        label: ({ of, updated, row }) => (updated ? labels.updated[of] : labels.owner(row.owner?.client ?? null)),
        kind: ({ of }) => (of === 'Renew' ? 'heartbeatReply' : 'client'),
        answer: ({ of, updated }) => (of === 'Select' ? null : updated ? 'yes' : 'no'),
      },
      Transaction: {
        label: ({ request }) => labels.transaction(request.type === 'ResourceWrite', request.lock),
      },
    },
    panels({ world }, { cluster }): readonly Panel[] {
      const node = databaseOf(cluster);
      const rows = Object.entries(rowsOf(world.nodes[node]!)).map(([lock, { owner, token, version, until }]) => {
        const stamp = owner !== null && hasLease(cluster) ? `${until} ms` : none;
        return { node, cells: [lock, owner?.attempt ?? none, String(token), String(version), stamp] };
      });
      return [tablePanel(strings, 'rows', ['name', 'owner', 'token', 'version', 'until'], rows)];
    },
  };
}

export function rowReport(record: LockRecord<RowTypes>): Report {
  return { role: 'database', rows: rowsOf(record) };
}
