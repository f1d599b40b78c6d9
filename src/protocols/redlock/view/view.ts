/**
 * Redlock's additions to the lock view: each client's attempts, the key on each master, and how many masters have a
 * holder's key.
 */
import type { Panel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { isGranted, isInForce } from '#protocols/shared/locks/verify/ledger.ts';
import { serverOf, type LockRecord } from '#protocols/shared/locks/verify/records.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { ServiceRow, ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { endOfKey, type KeySpan } from '#protocols/shared/redis/verify/keys.ts';
import { persistenceOf } from '#protocols/shared/redis/node/settings.ts';
import { majorityOf } from '#protocols/shared/redis/node/state.ts';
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
import { isSilent, keeps } from '#protocols/redlock/verify/properties.ts';
import type { Observed, Seen, World } from '#protocols/redlock/verify/observer.ts';
import { usesWallClock, type RedlockTypes } from '#protocols/redlock/node/state.ts';
import type { RedlockStrings } from '#protocols/redlock/strings/en.ts';

type Strings = RedlockStrings['view'];

export function redlockView({ view: strings }: RedlockStrings): ServiceView<RedlockTypes, Seen> {
  return {
    server(record) {
      const state = serverOf(record);
      const isVolatile =
        state !== null && persistenceOf(state.env) === 'none' && state.env.config['recovery'] !== 'fsync';
      const fields = keyFields(latestOf(record)?.keys ?? {}, isVolatile ? 'memory' : 'disk', strings);
      if (state === null) return { fields };
      const look = { fields, acts: keyActs(state.keys) };
      return state.silent
        ? { ...look, role: strings.roles.silent, tone: 'learning', timer: 'silence' }
        : { ...look, role: strings.roles.master };
    },
    holders: (record) => keyHolders(latestOf(record)?.keys ?? {}),
    hasExpired: (record, lock, { now, cluster }) =>
      hasKeyExpired(record, lock, latestOf(record)!.keys[lock]!, now, usesWallClock(cluster)),
    client(state) {
      const of = lockServers(state.env).length;
      const tries = Object.values(state.library.rounds).filter((round) => round.of === 'Set');
      return { ...libraryView(state, strings), badges: tries.map(({ agreed }) => strings.count(agreed, of)) };
    },
    counter({ env, library, beliefs }, { own, ledger }) {
      const open = Object.values(library.rounds).find((round) => round.of === 'Set');
      const won = own.rounds[env.self]?.findLast(
        ({ of, lock, grant }) => of === 'Set' && beliefs[lock]?.grant.id === grant && isGranted(ledger, grant),
      );
      const count = open?.agreed ?? won?.done;
      if (count === undefined) return null;
      const servers = lockServers(env);
      const of = servers.length;
      // A majority that the client has won is shown only for as long as it lasts.
      if (open === undefined && count >= majorityOf(of) && countKeepers(servers, won!.grant, own) < majorityOf(of))
        return null;
      // A client counts the replies without noting who sent them, so the pips have no names.
      return { unit: 'lock', nodes: Array.from({ length: count }, () => ''), need: majorityOf(of), of };
    },
    messages: commandLooks(strings),
    needsMajority: true,
    rows: ({ world }, observed) => [
      ...lockServers(observed.cluster).map((node) => masterRow(world, node, observed, strings)),
      ...observed.cluster.clients.map((client) => triesRow(client, observed, strings)),
    ],
    panels: ({ world }, observed) => [majoritiesPanel(world, observed, strings)],
    legend: [
      { mark: 'following', text: strings.roles.master },
      { mark: 'learning', text: strings.legend.silent },
    ],
  };
}

function countKeepers(servers: readonly NodeId[], grant: string, { keys, expired }: Seen): number {
  const hasKey = (node: NodeId) => keys[node]?.some(({ key, to }) => to === null && key.grant === grant);
  return servers.filter((node) => hasKey(node) && !expired[node]?.includes(grant)).length;
}

/** Each bar runs from the client's first clock check to its decision. */
function triesRow(client: NodeId, { own, cluster }: Observed, strings: Strings): ServiceRow {
  const of = lockServers(cluster).length;
  const bars = (own.rounds[client] ?? []).map(({ of: command, lock, from, to, done }) => ({
    from,
    to,
    kind: 'request' as const,
    client,
    label: strings.count(done, of),
    text: strings.roundBar(client, lock, command === 'Extend', done, of),
  }));
  return { node: client, label: strings.triesRow, bars };
}

function masterRow(world: World, node: NodeId, { own, cluster }: Observed, strings: Strings): ServiceRow {
  const end = ({ lock, key }: KeySpan) => endOfKey(world, node, lock, key, usesWallClock(cluster))!;
  const silences = (own.silences[node] ?? []).map(({ from, to }) => ({
    from,
    to: to ?? world.nodes[node]!.timers['silence']!.due,
    kind: 'closed' as const,
    client: null,
    label: strings.roles.silent,
    text: strings.silenceBar(node),
  }));
  return {
    node,
    label: strings.keyRow,
    bars: [...keyBars(world, node, own.keys[node] ?? [], end, strings), ...silences],
  };
}

function majoritiesPanel(world: World, { ledger, cluster }: Observed, strings: Strings): Panel {
  const servers = lockServers(cluster);
  const named = (nodes: readonly NodeId[]) => nodes.join(' ') || strings.none;
  const silent = servers.filter((node) => isSilent(world, node));
  const rows = ledger.grants.filter(isInForce).map((grant) => {
    const kept = servers.filter((node) => !silent.includes(node) && keeps(world, node, grant, cluster));
    const lacking = majorityOf(servers.length) - kept.length;
    const mood = lacking <= 0 ? 'good' : lacking <= silent.length ? 'warn' : 'bad';
    const count = { text: strings.count(kept.length, servers.length), mood } as const;
    return { node: grant.client, cells: [grant.lock, grant.client, count, named(kept), named(silent)] };
  });
  return tablePanel(strings, 'majorities', ['lock', 'holder', 'count', 'kept', 'silent'], rows);
}

export function redlockReport(record: LockRecord<RedlockTypes>): Report {
  const state = serverOf(record);
  return { role: state === null ? 'down' : state.silent ? 'silent' : 'master', keys: latestOf(record)?.keys ?? {} };
}
