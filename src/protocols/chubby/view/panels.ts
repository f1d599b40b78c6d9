/**
 * Tables of sessions, files and handles, and the chart rows for masters, lock-delays, blocked writes, caches, handles
 * and jeopardy.
 */
import { joinPhrases } from '#base/prose.ts';
import type { Panel, TableCell } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { masterIn, type Observed, type Span, type World } from '#protocols/chubby/verify/observer.ts';
import { FREE } from '#protocols/chubby/node/database.ts';
import { metadataOf, NO_FILE } from '#protocols/chubby/node/files.ts';
import type { LibraryState } from '#protocols/chubby/node/state.ts';
import type { ChubbyStrings } from '#protocols/chubby/strings/en.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { clientOf, dueOf } from '#protocols/shared/locks/verify/records.ts';
import type { ServiceRow } from '#protocols/shared/locks/view/service-view.ts';
import { masterOf } from './keep-alives.ts';

type Strings = ChubbyStrings['view'];

export const standingOf = ({ session, jeopardy }: LibraryState) =>
  session === null ? 'none' : jeopardy ? 'jeopardy' : 'safe';

export function cacheText({ cache, dropped, jeopardy }: LibraryState, strings: Strings): string {
  const files = Object.entries(cache).map(([file, { contents }]) => strings.contents(file, contents));
  return jeopardy ? strings.cacheOff : joinPhrases([...files, ...dropped.map(strings.dropped)]) || strings.none;
}

export function sessionsPanel(world: World, observed: Observed, strings: Strings): Panel {
  const { sessions, files } = observed.own.database;
  const master = masterIn(world, observed);
  const end = (node: NodeId | undefined, timer: string) => {
    const due = node === undefined ? null : dueOf(world, node, timer);
    return due === null ? strings.none : strings.time(due);
  };
  const rows = Object.entries(sessions).map(([id, { client }]) => {
    const library = clientOf(world.nodes[client])?.library;
    const known = master?.local.sessions[id];
    const atMaster = [
      end(master?.env.self, `session:${id}`),
      known === undefined ? strings.none : strings.keepAlive(known.held !== null, known.events.length),
    ];
    if (library?.session !== id)
      return { node: client, cells: [`${client} ${id}`, strings.notInUse, strings.none, ...atMaster, strings.none] };
    const stale = Object.entries(library.cache).some(
      ([file, one]) => one.generation < (files[file] ?? NO_FILE).generation,
    );
    const standing: TableCell = library.jeopardy
      ? { text: strings.graceUntil(end(client, 'grace')), mood: 'warn' }
      : { text: strings.standings.safe };
    const cache: TableCell = { text: cacheText(library, strings), ...(stale && { mood: 'warn' }) };
    return { node: client, cells: [`${client} ${id}`, standing, end(client, 'local-lease'), ...atMaster, cache] };
  });
  return tablePanel(strings, 'sessions', ['session', 'standing', 'localLease', 'lease', 'keepAlive', 'cache'], rows);
}

export function filesPanel({ own: { database } }: Observed, strings: Strings): Panel {
  const rows = Object.keys({ ...database.locks, ...database.files, ...database.metadata }).flatMap((file) => {
    const found = metadataOf(database, file);
    if (found === null) return [];
    const { holders, mode, generation, closed } = database.locks[file] ?? FREE;
    const lock = strings.lock(
      holders.map(({ client }) => client),
      mode === 'shared',
      closed !== null,
    );
    return {
      node: null,
      cells: [
        strings.file(file, found.ephemeral),
        database.files[file]?.contents ?? strings.none,
        lock,
        String(generation),
        strings.acl(found.acl),
      ],
    };
  });
  return tablePanel(strings, 'files', ['file', 'contents', 'lock', 'generation', 'acl'], rows);
}

/** Returns no panel while no client has a handle. */
export function handlesPanels(world: World, observed: Observed, strings: Strings): readonly Panel[] {
  const master = masterIn(world, observed);
  const rows = observed.cluster.clients.flatMap((client) => {
    const library = clientOf(world.nodes[client])?.library;
    return Object.values(library?.handles ?? {}).map(({ file, instance, number, rights, events }) => {
      const isKnown = master?.local.sessions[library!.session!]?.handles[file]?.number === number;
      const isValid = metadataOf(observed.own.database, file)?.instance === instance;
      const standing: TableCell = isValid
        ? { text: strings.handle[master === null ? 'noMaster' : isKnown ? 'known' : 'unknown'] }
        : { text: strings.handle.invalid, mood: 'warn' };
      const latest = library!.notified[file];
      const event = latest ? strings.event(latest.kind, latest.file) : events ? strings.none : strings.handle.noEvents;
      return { node: client, cells: [client, file, rights.join(', '), standing, event] };
    });
  });
  return rows.length === 0
    ? []
    : [tablePanel(strings, 'handles', ['client', 'file', 'rights', 'atMaster', 'event'], rows)];
}

/** The appearance of each kind of span, and the timer that ends it. */
const BARS: {
  readonly [kind in Span['kind']]: readonly [ServiceRow['bars'][number]['kind'], ((about: string) => string)?];
} = {
  master: ['latest-master'],
  'lock-delay': ['closed', (file) => `lock-delay:${file}`],
  write: ['request'],
  cache: ['lease', () => 'local-lease'],
  jeopardy: ['unknown', () => 'grace'],
  handle: ['lease'],
  refresh: ['lease', () => 'refresh'],
};

/** Spans with the same label share a row. */
export function spanRows(world: World, { own, cluster }: Observed, strings: Strings): readonly ServiceRow[] {
  const rows = new Map<string, ServiceRow>();
  for (const { kind, about, contents = null, node, from, to } of own.spans) {
    const [usual, timer] = BARS[kind];
    const look = kind === 'master' ? masterOf(own, Number(about)) : usual;
    const { row: label, ...said } = strings.spans[kind](node, about, strings.contents(about, contents));
    const due = timer === undefined ? null : dueOf(world, node, timer(about));
    const end = to ?? (due !== null && (kind === 'cache' || due > world.now) ? Math.max(due, from) : null);
    const bar = { from, to: end, kind: look, client: cluster.clients.includes(node) ? node : null, ...said };
    rows.set(label, { node: null, label, bars: [...(rows.get(label)?.bars ?? []), bar] });
  }
  return [...rows.values()];
}
