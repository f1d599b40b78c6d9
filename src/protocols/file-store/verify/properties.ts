/** The file store's properties, and the rules that they depend on. */
import { cachedPerObject } from '#base/maps.ts';
import { firstDifference, fromHex } from '#chunking/bytes.ts';
import { exemptionOf, type Assumption, type Exemption, type Property } from '#model/property.ts';
import type { Millis, Params } from '#model/protocol.ts';
import { contentBytes, encodeFile } from '#protocols/file-store/node/content.ts';
import { SOURCES, type FileStoreRule } from '#protocols/file-store/node/notes.ts';
import { layoutOf } from '#protocols/file-store/node/settings.ts';
import type { Durable, Message, Metadata, State } from '#protocols/file-store/node/state.ts';
import { propertiesOfGroup } from '#protocols/shared/kit/verify/group.ts';
import { hasEnded, overdue } from '#protocols/shared/kit/verify/liveness.ts';
import {
  firstViolation,
  propertiesFromTable,
  propertyMakers,
  type Cases,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { guarded, rulesIn } from '#protocols/shared/kit/verify/rules.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { commandBefore, fileClaims, isCorrectRead } from './activity.ts';
import { calmFrom, detectionLimit, repairLimit } from './calm.ts';
import { worstOf, type Cause } from './findings.ts';
import { inspectFiles, type FileMoment, type FileWorld } from './health.ts';
import { isMetadataEvent, logProjection, type Observed } from './observer.ts';

const { always, timed, sometimes, where } = propertyMakers<State, Message, Durable, Observed>();

const hasFiles = (_moment: FileMoment, _was: FileWorld, { metadata }: Observed): boolean => metadata.files.length > 0;
const exemptionFor = (cause: Cause | null): Exemption | null => (cause === null ? null : exemptionOf(cause));

/** For a property whose failure names its own `cause`. */
const excusable = (severity: number) => ({
  severity,
  exemption: ({ cause }: Params) => exemptionFor(cause as Cause | null),
});

function findWrongRead(moment: FileMoment, _was: FileWorld, { layout, collisions }: Observed) {
  return firstViolation(fileClaims(moment, 'reads-file'), (read) => {
    if (isCorrectRead(read)) return null;
    const [written, returned] = [contentBytes(read.content), fromHex(read.data)];
    let end = 0;
    const wrong = encodeFile(read.content, layout).filter(({ size }) => {
      const start = (end += size) - size;
      return firstDifference(written.subarray(start, end), returned.subarray(start, end)) !== null;
    });
    const isCollision = wrong.length > 0 && wrong.every(({ hash }) => collisions.includes(hash));
    const cause: Cause | null = isCollision ? 'md5-collision' : null;
    return { client: moment.node!, file: read.file, offset: firstDifference(written, returned)!, cause };
  });
}

function findSpreadCorruption(moment: FileMoment, _was: FileWorld, { metadata, layout, collisions }: Observed) {
  const rebuilt = fileClaims(moment, 'rebuilds-copy').map(({ id }) => id);
  if (rebuilt.length === 0) return null;
  const wrong = inspectFiles(moment.world, metadata, layout).flatMap(({ name: file, chunks }) =>
    chunks.flatMap(({ hash, copies }) => {
      const cause: Cause | null = collisions.includes(hash) ? 'md5-collision' : null;
      const isWrong = copies.some(({ id, state }) => rebuilt.includes(id) && state === 'corrupt');
      return isWrong ? [{ server: moment.node!, file, hash, cause }] : [];
    }),
  );
  return worstOf(wrong);
}

const findDuplicate = cachedPerObject(({ chunks }: Metadata) => {
  const hashes = new Set<string>();
  return firstViolation(chunks, ({ hash, storedAt }) => {
    if (storedAt === null) return null;
    if (hashes.has(hash)) return { hash };
    hashes.add(hash);
    return null;
  });
});

const findWrongCount = cachedPerObject(({ files, chunks }: Metadata) => {
  const listed = files.flatMap((file) => file.chunks);
  return firstViolation(new Set([...chunks.map(({ id }) => id), ...listed]), (id) => {
    const { hash = null, references = 0 } = chunks.find((chunk) => chunk.id === id) ?? {};
    const uses = listed.filter((other) => other === id).length;
    return references === uses ? null : { hash, references, uses };
  });
});

function findUnrepaired({ world }: FileMoment, _was: FileWorld, observed: Observed) {
  const { findings, degradedSince, calmSince, layout } = observed;
  const limit = repairLimit(layout);
  const dueSince: Millis = world.now - limit;
  if (findings.degraded.length === 0) return null;
  const isCalm = calmSince !== null && calmSince < dueSince;
  const late = worstOf(findings.degraded.filter(({ chunk }) => degradedSince[chunk]! < dueSince));
  return late && { ...late, limit, cause: late.cause ?? (isCalm ? null : ('ongoing-faults' as const)) };
}

function findOldGarbage({ world }: FileMoment, _was: FileWorld, { garbageSince, calmSince, layout }: Observed) {
  const limit = repairLimit(layout) + 2 * layout.collectInterval;
  const dueSince: Millis = world.now - limit;
  if (calmSince === null || calmSince >= dueSince) return null;
  for (const item in garbageSince) {
    const isUpload = !item.includes('/');
    const allowed = isUpload ? limit + layout.giveUpAfter + layout.uploadTimeout : limit;
    const lasted = overdue(world.now, allowed, garbageSince[item], calmSince);
    if (lasted !== null) return { node: item.split(/[./]/, 1)[0]!, isUpload, lasted };
  }
  return null;
}

/** The limit on files is not a failure of the store. */
function findFailedRequest(moment: FileMoment, was: FileWorld) {
  return firstViolation(moment.effects, (effect) => {
    if (effect.type !== 'reply' || effect.outcome === 'ok' || effect.result === 'too-many-files') return null;
    const [client, { op, file }] = [moment.node!, commandBefore(moment, was)!];
    const invokedAt = was.nodes[client]!.timers['deadline']?.set ?? 0;
    return { client, op, file, why: effect.result as string | null, invokedAt };
  });
}

function excuseFailedRequest(params: Params, observed: Observed, { world }: FileMoment): Exemption | null {
  const { op, file, why, invokedAt } = params as NonNullable<ReturnType<typeof findFailedRequest>>;
  const { findings, calmSince, layout } = observed;
  if (findings.unavailable?.cause === 'no-metadata-majority') return exemptionFor('no-metadata-majority');
  // Uploads of two chunks with the same hash can each write some of the parts.
  if (why === 'wrong-hash' && observed.collisions.length > 0) return exemptionFor('md5-collision');
  const chunks = observed.metadata.files.find(({ name }) => name === file)?.chunks ?? [];
  const unreadable = findings.degraded.find(({ chunk, parts }) => chunks.includes(chunk) && parts < layout.code.data);
  if (op === 'read' && unreadable !== undefined) return exemptionFor(unreadable.cause);
  const running = layout.chunkServers.filter((id) => world.nodes[id]?.status === 'up');
  if (op === 'upload' && running.length < layout.parts) return exemptionFor('too-few-servers');
  if (calmSince === null || calmSince + detectionLimit(layout) > invokedAt) return exemptionFor('ongoing-faults');
  return layout.giveUpAfter < (layout.metadataServers + 4) * layout.retryAfter ? exemptionOf('settings') : null;
}

const PROPERTIES = {
  ReadsReturnWrittenBytes: {
    ...where(
      (moment) => fileClaims(moment, 'reads-file').length > 0,
      always(SOURCES.integrity, 'facts', findWrongRead),
    ),
    ...excusable(3),
    // A replaced disk can lose a file, but cannot give it other contents.
    isBystander: () => true,
  },
  FilesSurvive: {
    ...where(
      hasFiles,
      always(SOURCES.replication, (_moment, _was, { findings }) => findings.lost),
    ),
    ...excusable(4),
  },
  FilesAvailable: {
    ...where(
      hasFiles,
      always(SOURCES.placement, (_moment, _was, { findings }) => findings.unavailable),
    ),
    ...excusable(2),
  },
  RedundancyRestored: { ...timed(SOURCES.repair, findUnrepaired), ...excusable(0) },
  CorruptionDoesNotSpread: {
    ...where(
      (moment) => fileClaims(moment, 'rebuilds-copy').length > 0,
      always(SOURCES.integrity, 'facts', findSpreadCorruption),
    ),
    ...excusable(0),
  },
  ChunksStoredOnce: where(
    hasFiles,
    always(SOURCES.deduplication, (_moment, _was, { metadata }) => findDuplicate(metadata)),
  ),
  ReferenceCountsCorrect: where(
    hasFiles,
    always(SOURCES.references, (_moment, _was, { metadata }) => findWrongCount(metadata)),
  ),
  GarbageCollected: timed(SOURCES.references, findOldGarbage),
  RequestsSucceed: {
    ...where(({ effects }) => effects.some(({ type }) => type === 'reply'), always(SOURCES.repair, findFailedRequest)),
    severity: 1,
    exemption: excuseFailedRequest,
  },
  FileStored: sometimes(SOURCES.replication, (_moment, _was, { metadata: { files } }) =>
    files[0] === undefined ? null : { file: files[0].name },
  ),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type FileStoreProperty = keyof PropertyParams;

/** Most events happen on other nodes, and skipping them saves projecting the world. */
const LOG_PROPERTIES = propertiesOfGroup(raftGroupChecker, logProjection, ({ log }: Observed) => log).map(
  (property): Property<State, Message, Durable, Observed> => ({
    ...property,
    appliesTo: (moment, was, observed) =>
      isMetadataEvent(moment, observed) && property.appliesTo!(moment, was, observed),
    check: (moment, was, observed) =>
      isMetadataEvent(moment, observed) ? property.check(moment, was, observed) : null,
  }),
);

const CASES: Cases<State, Message, Durable, Observed, FileStoreProperty> = {
  RedundancyRestored: {
    meetsDeadline: (_moment, _was, { degradedSince, metadata }, before) =>
      metadata.files.length >= before.metadata.files.length && hasEnded(before.degradedSince, degradedSince),
  },
  GarbageCollected: {
    meetsDeadline: (_moment, _was, { garbageSince }, before) => hasEnded(before.garbageSince, garbageSince),
    unmetPremise: (world, { layout }) => (calmFrom(world, layout) === null ? exemptionOf('ongoing-faults') : null),
  },
};

export const FILE_STORE_PROPERTIES = [...propertiesFromTable(PROPERTIES, CASES), ...LOG_PROPERTIES];

/**
 * A wrong read is not linearizable either. This assumption excuses only that, and `ReadsReturnWrittenBytes` decides
 * whether a collision really was the cause.
 */
export const FILE_STORE_ASSUMPTIONS: readonly Assumption<State, Message, Durable>[] = [
  {
    kind: 'md5-collision',
    except: [...FILE_STORE_PROPERTIES.map(({ name }) => name), 'no-error', 'audit'],
    isBrokenBy: (moment, was) =>
      fileClaims(moment, 'reads-file').some(
        (read) => layoutOf(was.nodes[moment.node!]!.state!.env.config).hash === 'md5' && !isCorrectRead(read),
      ),
  },
];

export const FILE_STORE_RULES = rulesIn<FileStoreRule>({
  'store-before-commit': guarded(SOURCES.commit, 'FilesSurvive', 'FilesAvailable'),
  'sync-before-ack': guarded(SOURCES.sync, 'FilesSurvive'),
  'count-references': guarded(SOURCES.references, 'ReferenceCountsCorrect', 'FilesSurvive'),
  'protect-uploads': guarded(SOURCES.collection, 'FilesSurvive', 'ReferenceCountsCorrect'),
  'index-atomically': guarded(SOURCES.deduplication, 'ChunksStoredOnce'),
  'rack-awareness': guarded(SOURCES.placement, 'FilesAvailable', 'FilesSurvive', 'RedundancyRestored'),
  'one-part-per-server': guarded(SOURCES.placement, 'FilesAvailable', 'FilesSurvive', 'RedundancyRestored'),
  repair: guarded(SOURCES.repair, 'RedundancyRestored'),
  'copy-before-remove': guarded(SOURCES.repair, 'FilesSurvive'),
  'verify-checksums': guarded(SOURCES.integrity, 'CorruptionDoesNotSpread', 'ReadsReturnWrittenBytes'),
  scrub: guarded(SOURCES.integrity, 'RedundancyRestored'),
});
