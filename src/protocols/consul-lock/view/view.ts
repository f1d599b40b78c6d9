/** Consul's additions to the lock view: keys, sessions, lock-delays, and the clients woken by each release. */
import { joinPhrases, withLabel } from '#base/prose.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { ConsulObserved } from '#protocols/consul-lock/verify/checker.ts';
import { booleanSetting } from '#protocols/consul-lock/node/settings.ts';
import type { ConsulTypes, Key } from '#protocols/consul-lock/node/state.ts';
import { consulLog } from '#protocols/consul-lock/node/store.ts';
import type { ConsulStrings } from '#protocols/consul-lock/strings/en.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import { grantNamed, type Ledger } from '#protocols/shared/locks/verify/ledger.ts';
import { clientOf, serverOf, type LockRecord, type LockWorld } from '#protocols/shared/locks/verify/records.ts';
import { newestCopy } from '#protocols/shared/locks/verify/sessions.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { KnownHolder, ServiceRow, ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { callFields, callLooks, sessionCells, sessionRows } from '#protocols/shared/locks/view/sessions.ts';

type Strings = ConsulStrings['view'];

/** The number of releases shown in the table of wake-ups. */
const RELEASES_SHOWN = 5;

export function consulView({ view: strings }: ConsulStrings): ServiceView<ConsulTypes, ConsulObserved> {
  const { labels, none } = strings;
  const listed = <T>(record: { readonly [name: string]: T }, text: (name: string, value: T) => string) =>
    joinPhrases(Object.entries(record).map(([name, value]) => text(name, value))) || none;
  return {
    server(record) {
      const state = serverOf(record);
      if (state === null) return {};
      const { keys, sessions } = consulLog.machine(state.log);
      const fields = titled(strings.fields, 'memory', {
        keys: listed(keys, (lock, { session }) => withLabel(lock, labels.holder(session))),
        sessions: listed(sessions, (session, { client }) => `${session} (${client})`),
        delays: listed(state.local.delays, (lock) => lock),
        blocked: listed(state.local.blocked, (_, { client, lock }) => `${client} → ${lock}`),
      });
      const clients = [...new Set(Object.values(sessions).map(({ client }) => client))];
      const removals = booleanSetting(state.env, 'nodeCheck') ? ['remove-check', 'remove-node'] : ['remove-node'];
      const acts = [
        ...endSessionActs(clients),
        ...removals.flatMap((op) => clients.map((client) => `${op} ${client}`)),
      ];
      return { fields, acts: consulLog.status(state.log).ready ? acts : [] };
    },
    holders,
    client: ({ library }) => ({ fields: callFields(library, strings.calls, none) }),
    messages: callLooks<ConsulTypes['message']>(strings.calls, {
      SessionCreate: { label: () => labels.create },
      SessionRenew: { label: ({ session }) => labels.renew(session), kind: 'heartbeat' },
      KeyRead: {
        label: ({ lock, seen, consistent }) =>
          labels[consistent ? 'consistent' : seen === null ? 'read' : 'block'](lock),
      },
      KeyValue: { label: ({ key }) => labels.holder(key.session) },
      ReadFailed: { label: () => labels.readFailed, answer: () => 'no' },
      Acquire: { label: ({ lock }) => labels.acquire(lock) },
      AcquireResult: {
        label: ({ acquired }) => (acquired ? labels.acquired : labels.refused),
        answer: ({ acquired }) => (acquired ? 'yes' : 'no'),
      },
      Release: { label: ({ lock }) => labels.release(lock) },
      Released: { label: () => labels.done, answer: () => 'yes' },
      Probe: { label: () => labels.probe, kind: 'heartbeat' },
      ProbeAck: { label: () => labels.alive, kind: 'heartbeatReply' },
    }),
    watches: (world, { cluster, own }) =>
      cluster.servers.flatMap((at) =>
        Object.values(serverOf(world.nodes[at])?.local.blocked ?? {}).flatMap(({ client, lock, seen, call }) => {
          const on = own.sessions.find(({ session }) => session === seen?.session)?.client;
          const waits = clientOf(world.nodes[client])?.library.calls['lock']?.request.call === call;
          return on !== undefined && waits ? [{ lock, client, on, at }] : [];
        }),
      ),
    rows: ({ world }, { own, cluster }) => [
      ...delayRows(own, strings),
      ...sessionRows(world, own, cluster, strings.sessionBar),
    ],
    panels: ({ world }, { own, ledger }) => [
      keysPanel(world, strings),
      tablePanel(strings, 'sessions', ['session', 'client', 'renewed', 'ends'], sessionCells(world, own, strings)),
      wakeupsPanel(ledger, strings),
    ],
  };
}

function holders(record: LockRecord<ConsulTypes>): readonly KnownHolder[] | null {
  const state = serverOf(record);
  if (state === null) return null;
  const { keys, sessions } = consulLog.machine(state.log);
  return Object.entries<Key>(keys).flatMap(([lock, { session }]) =>
    session === null ? [] : [{ lock, client: sessions[session]?.client ?? null }],
  );
}

function delayRows({ delays }: ConsulObserved, { delayBar }: Strings): readonly ServiceRow[] {
  return [...new Set(delays.map(({ lock }) => lock))].map((lock) => ({
    node: null,
    label: delayBar.row(lock),
    bars: delays
      .filter((span) => span.lock === lock)
      .flatMap(({ node, from, to, due }): ServiceRow['bars'] => {
        const kept = {
          from,
          to,
          kind: 'closed',
          client: null,
          label: delayBar.label,
          text: delayBar.text(lock, node),
        } as const;
        if (due === undefined) return [kept];
        return [
          kept,
          { from: to, to: due, kind: 'unknown', client: null, label: delayBar.forgotten, text: delayBar.rest(lock) },
        ];
      }),
  }));
}

function keysPanel(world: LockWorld, strings: Strings): Panel {
  const store = newestCopy(consulLog, world)?.store;
  const rows = Object.entries<Key>(store?.keys ?? {}).map(([lock, { session, lockIndex, modifyIndex, value }]) => ({
    node: session === null ? null : (store!.sessions[session]?.client ?? null),
    cells: [lock, value ?? strings.none, String(session ?? strings.none), String(lockIndex), String(modifyIndex)],
  }));
  return tablePanel(strings, 'keys', ['key', 'value', 'session', 'lockIndex', 'modifyIndex'], rows);
}

function wakeupsPanel(ledger: Ledger, strings: Strings): Panel {
  const rows = ledger.wakeups.slice(-RELEASES_SHOWN).flatMap(({ lock, by, clients }) => {
    const ended = grantNamed(ledger, by);
    if (ended === undefined) return [];
    const winner = ledger.grants.find((grant) => grant.lock === lock && grant.serial > ended.serial)?.client ?? null;
    const woken = clients.map(({ client }) => client).join(', ');
    return [{ node: winner, cells: [lock, ended.client, woken, winner ?? strings.none] }];
  });
  return tablePanel(strings, 'wakeups', ['key', 'holder', 'woken', 'next'], rows);
}

export function consulReport(record: LockRecord<ConsulTypes>): Report {
  const log = serverOf(record)?.log;
  if (log === undefined) return { role: 'down' };
  const { role, epoch } = consulLog.status(log);
  const { keys, sessions } = consulLog.machine(log);
  return { role, term: epoch, keys, sessions: Object.keys(sessions).map(Number) };
}
