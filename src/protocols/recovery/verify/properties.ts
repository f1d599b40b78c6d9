/** The properties of backups and recoveries, the rules that they depend on, and the model checker's setup. */
import { keyCount, valueAt } from '#base/key-table.ts';
import { differingKeysInOrder } from '#base/key-table-diff.ts';
import { at } from '#base/sequence.ts';
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import type { SearchConfig } from '#model/search-config.ts';
import type { Moment } from '#model/world.ts';
import { propertiesFromTable, propertyMakers, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { setupsOf } from '#protocols/shared/kit/verify/search.ts';
import { printTarget } from '#protocols/recovery/node/commands.ts';
import { SOURCES, type RecoveryRule } from '#protocols/recovery/node/notes.ts';
import { isRead, type Query } from '#protocols/recovery/node/queries.ts';
import { booleanSetting } from '#protocols/recovery/node/settings.ts';
import type { Durable, Message, State } from '#protocols/recovery/node/state.ts';
import { indexOfRecord, isMistake, pathTo } from './history.ts';
import type { News, Observed } from './observed.ts';
import { hasPassedTarget } from './targets.ts';

const { always, sometimes, where } = propertyMakers<State, Message, Durable, Observed>();

/** A property that has something to check whenever the observer reports one of these kinds of news. */
function onNews<const T extends Params>(
  source: string,
  kinds: readonly (keyof News)[],
  check: (news: News, observed: Observed) => T | null,
) {
  return where(
    (_moment, _was, { news }) => news !== null && kinds.some((kind) => news[kind] !== undefined),
    always(source, (_moment, _was, observed) => (observed.news === null ? null : check(observed.news, observed))),
  );
}

const exemptUnless = (kind: string | null): Exemption | null => (kind === null ? null : exemptionOf(kind));

const withoutArchiving = (cluster: Parameters<typeof booleanSetting>[0]): Exemption | null =>
  exemptUnless(booleanSetting(cluster, 'archive_mode') ? null : 'no-archiving');

/** The most writes that a failure names. */
const NAMED_WRITES = 5;

function wrongRestore({ news, entries }: Observed) {
  if (news?.replayed === undefined) return null;
  const { tip, rows } = news.replayed.reached!;
  const entry = at(entries, tip);
  const [key] = differingKeysInOrder(entry?.rows, rows);
  if (key === undefined) return null;
  const [found, expected] = [valueAt(rows, key) ?? null, valueAt(entry?.rows, key) ?? null];
  return { node: news.replayed.node, xid: entry?.record.xid ?? 0, key, found, expected };
}

/** Compares the response to a read with the rows that the primary had after the server's last transaction. */
function wrongRead({ node, packet, effects, world }: Moment<State, Message, Durable>, { entries }: Observed) {
  if (packet?.message.type !== 'ClientRequest' || !isRead(packet.message.command)) return null;
  const reply = effects.find((effect) => effect.type === 'send')?.message;
  const last = memoryOf(world.nodes[node ?? ''])?.db.last;
  if (last === undefined || reply?.type !== 'ClientReply' || reply.status !== 'ok') return null;
  const query = packet.message.command as Query;
  const rows = at(entries, indexOfRecord(entries, last.id))?.rows;
  const expected = 'key' in query ? (valueAt(rows, query.key) ?? null) : String(keyCount(rows));
  const found = reply.result === null ? null : String(reply.result as string | number);
  const key = 'key' in query ? query.key : query.op;
  return found === expected ? null : { node: node!, xid: last.xid, key, found, expected };
}

const PROPERTIES = {
  AcknowledgedWritesSurvive: {
    ...onNews(SOURCES.recovering, ['acknowledged', 'loss'], ({ loss, unlogged }, { primary }) => {
      if (unlogged !== undefined)
        return { node: primary, cause: 'disk' as const, fault: null, count: 1, ops: [unlogged] };
      if (loss === undefined) return null;
      const { node, writes, cause, fault = null } = loss;
      return {
        node,
        cause,
        fault,
        count: writes.length,
        ops: writes.slice(0, NAMED_WRITES).map(({ record }) => record.op!),
      };
    }),
    exemption: ({ cause, fault }: Params) =>
      (fault as Exemption | null) ??
      exemptUnless(cause === 'disk' || cause === 'not-replayed' ? null : `loss-${String(cause)}`),
    lostWriteExemption: ({ attempts }: Observed) =>
      exemptionOf(`loss-${attempts.findLast(({ opened }) => opened !== null)?.opened!.cause ?? 'end-of-log'}`),
    severity: 2,
  },
  MistakeUndone: {
    ...onNews(SOURCES.recovering, ['mistake'], ({ mistake }) =>
      mistake?.xid == null ? null : { node: mistake.node, xid: mistake.xid, isReplica: mistake.isReplica },
    ),
    exemption: ({ isReplica }: Params, { news, entries }: Observed) => {
      const attempt = news!.replayed!;
      if (isReplica === true) return exemptionOf('replica-promoted');
      return exemptUnless(hasPassedTarget(entries, attempt, attempt.reached!.tip) ? null : 'late-target');
    },
    outstanding({ entries, tip, primary, mistakeAt }: Observed) {
      if (mistakeAt === null) return null;
      const { xid } = pathTo(entries, tip).find(isMistake)!.record;
      return { params: { node: primary, xid }, exemption: exemptionOf('not-recovered') };
    },
    severity: 3,
  },
  RecoverySucceeds: {
    ...onNews(SOURCES.recovering, ['finished'], ({ finished }) =>
      finished?.problem == null
        ? null
        : { node: finished.node, problem: finished.problem, target: printTarget(finished.target) },
    ),
    exemption: (_params: Params, { news }: Observed) => exemptUnless(news!.isAvoidable ? null : 'unreachable-target'),
    severity: 1,
  },
  RestoredStateExisted: where(
    (_moment, _was, { news }) => news?.replayed !== undefined,
    always(SOURCES.backup, (moment, _was, observed) => wrongRestore(observed) ?? wrongRead(moment, observed)),
  ),
  NoArchiveGap: {
    ...onNews(SOURCES.archiving, ['archived'], ({ gap }) => gap ?? null),
    exemption: ({ cause }: Params) => exemptUnless(cause as string | null),
    notApplicable: withoutArchiving,
  },
  ArchiveNeverOverwritten: {
    ...onNews(SOURCES.timelines, ['archived'], ({ overwritten }) => overwritten ?? null),
    exemption: (_params: Params, { removed }: Observed) => exemptUnless(removed.history ? 'removed-file' : null),
    notApplicable: withoutArchiving,
  },
  Recovered: sometimes(SOURCES.recovering, (_moment, _was, { news }) =>
    news?.finished?.result === 'opened' ? { node: news.finished.node } : null,
  ),
  WriteAcknowledged: sometimes(SOURCES.archiving, (_moment, _was, { news }) => (news?.acknowledged ? {} : null)),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

export const RECOVERY_PROPERTIES = propertiesFromTable(PROPERTIES);

const RULES: RuleTable<RecoveryRule, keyof PropertyParams> = {
  'archive-before-recycle': guarded(SOURCES.archiving, 'NoArchiveGap'),
  'sync-archive': guarded(SOURCES.archiving, 'NoArchiveGap'),
  'replay-backup-log': guarded(SOURCES.backup, 'RestoredStateExisted'),
  'check-backup-chain': guarded(SOURCES.chain, 'RestoredStateExisted'),
  'stop-at-gap': guarded(SOURCES.recovering, 'RestoredStateExisted'),
  'new-timeline': guarded(SOURCES.timelines, 'ArchiveNeverOverwritten'),
};

export const RECOVERY_RULES = rulesIn(RULES);

/** The model checker sends only clients' commands, so it covers writing and archiving, but not recoveries. */
export const recoverySearch: SearchConfig<State, Message, Durable, Observed> = {
  ...setupsOf('recovery', {
    servers: 3,
    clients: 1,
    config: { wal_segment_size: 1 },
    commands: ['put a 1', 'put b 2', 'put c 3'],
    bounds: { requests: 3, crashes: 1 },
  }),
  symmetric: () => [],
  sets: [],
  epochs: [],
  epochOf: () => 0,
  forget: (observed) => ({ ...observed, news: null, downSince: null }),
};
