/** Chubby's additions to the lock view: the master, and each client's session and cache. */
import { joinPhrases } from '#base/prose.ts';
import { masterIn, type CellObserved } from '#protocols/chubby/verify/observer.ts';
import { cell } from '#protocols/chubby/node/database.ts';
import type { ChubbyTypes } from '#protocols/chubby/node/state.ts';
import type { ChubbyStrings } from '#protocols/chubby/strings/en.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import { serverOf, type LockRecord } from '#protocols/shared/locks/verify/records.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { Report } from '#protocols/shared/locks/view/report.ts';
import type { KnownHolder, ServiceView } from '#protocols/shared/locks/view/service-view.ts';
import { keepAliveLines } from './keep-alives.ts';
import { messageLooks } from './messages.ts';
import { cacheText, filesPanel, handlesPanels, sessionsPanel, spanRows, standingOf } from './panels.ts';

export function chubbyView({ view: strings }: ChubbyStrings): ServiceView<ChubbyTypes, CellObserved> {
  return {
    server(record) {
      const local = serverOf(record)?.local;
      if (local?.epoch == null) return {};
      const sessions = Object.entries(local.sessions);
      const listed = sessions.map(([id, { client, cached }]) => strings.session(id, client, cached));
      return {
        role: strings.master,
        fields: titled(strings.fields, 'memory', { sessions: listed.join('; ') || strings.none }),
        acts: endSessionActs([...new Set(sessions.map(([, { client }]) => client))]),
      };
    },
    holders: lockHolders,
    client({ library }) {
      const { session, master, jeopardy, cache, dropped } = library;
      const open = Object.keys(library.handles);
      const [standing, cached] = [strings.standings[standingOf(library)], cacheText(library, strings)];
      return {
        ...((jeopardy || Object.keys(cache).length + dropped.length > 0) && {
          chip: strings.caches(cached),
        }),
        acts: open.length > 0 ? open.map((file) => `close ${file}`) : ['open x events'],
        fields: titled(strings.fields, 'memory', {
          session: session === null ? standing : joinPhrases([String(session), standing]),
          master: master ?? strings.none,
          cache: cached,
          handles: joinPhrases(open) || strings.none,
        }),
      };
    },
    messages: messageLooks(strings),
    watches(world, observed) {
      const master = masterIn(world, observed);
      return (master?.local.calls ?? []).flatMap(({ call, stage }) => {
        const { client } = master!.local.sessions[call.session]!;
        const holders =
          call.type === 'Acquire' && stage === 'blocked' ? observed.own.database.locks[call.file]?.holders : [];
        const others = (holders ?? []).filter(({ session }) => session !== call.session);
        return others.map((holder) => ({ lock: call.file, client, on: holder.client, at: master!.env.self }));
      });
    },
    rows: ({ world }, observed) => spanRows(world, observed, strings),
    keepAlives: ({ own }, client) => keepAliveLines(own, client, strings),
    panels: ({ world }, observed) => [
      sessionsPanel(world, observed, strings),
      filesPanel(observed, strings),
      ...handlesPanels(world, observed, strings),
    ],
    legend: [{ mark: 'leading', text: strings.leading }],
  };
}

function lockHolders(record: LockRecord<ChubbyTypes>): readonly KnownHolder[] | null {
  const replica = serverOf(record);
  if (replica === null) return null;
  const locks = Object.entries(cell.machine(replica.log).locks);
  return locks.flatMap(([lock, { holders }]) => holders.map(({ client }) => ({ lock, client })));
}

export function chubbyReport(record: LockRecord<ChubbyTypes>): Report {
  const replica = serverOf(record);
  if (replica === null) return { role: 'replica' };
  const { epoch } = replica.local;
  const { sessions, locks, files, metadata = {} } = cell.machine(replica.log);
  return {
    role: epoch === null ? 'replica' : 'master',
    epoch,
    sessions: Object.keys(sessions),
    locks,
    files,
    metadata,
  };
}
