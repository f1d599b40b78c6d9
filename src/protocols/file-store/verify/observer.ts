/** Follows the committed metadata and the faults of a run, and inspects the disks whenever either of them changes. */
import { withKey, type Table } from '#base/table.ts';
import type { Observer } from '#model/property.ts';
import type { Millis } from '#model/protocol.ts';
import { checksumOf, encodeFile } from '#protocols/file-store/node/content.ts';
import { metadataLog, NO_METADATA } from '#protocols/file-store/node/metadata.ts';
import { listedCopies } from '#protocols/file-store/node/reports.ts';
import { layoutOf } from '#protocols/file-store/node/settings.ts';
import type { Durable, FileCommand, Message, Metadata, State } from '#protocols/file-store/node/state.ts';
import { projectionOf } from '#protocols/shared/kit/verify/group.ts';
import { updateSince, type Since } from '#protocols/shared/kit/verify/liveness.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import { raftGroupChecker, type RaftObserved } from '#protocols/raft/verify/group.ts';
import { NO_ACTIVITY, observeActivity, type Activity } from './activity.ts';
import { calmFrom, isDisturbance } from './calm.ts';
import { findProblems, NO_FINDINGS, type Evidence, type Findings } from './findings.ts';
import { copiesOn, dataById, type FileMoment, type FileWorld } from './health.ts';

export interface Observed extends Evidence {
  /** The log index of `metadata`. */
  readonly applied: number;
  /** Under MD5, the checksum of the first content that had each hash. */
  readonly contents: Table<number>;
  readonly findings: Findings;
  readonly log: RaftObserved;
  readonly activity: Activity;
  /** Null while faults continue. */
  readonly calmSince: Millis | null;
  readonly degradedSince: Since;
  readonly garbageSince: Since;
}

/** The run as the metadata service's Raft group sees it. */
export const logProjection = projectionOf<State, Message, Durable, RaftState, RaftMessage, RaftDisk>({
  state: (state) => (state.kind === 'server' && state.role === 'metadata' ? state.log : undefined),
  disk: (disk) => (disk.kind === 'server' && disk.role === 'metadata' ? disk.log : undefined),
  effect(effect) {
    if (effect.type === 'send')
      return effect.message.type === 'Log' ? { ...effect, message: effect.message.message } : undefined;
    return effect.type === 'fact' || effect.type === 'note' ? effect : undefined;
  },
});

export function isMetadataEvent({ node }: FileMoment, { layout }: Observed): boolean {
  return node !== null && layout.metadataNodes.includes(node);
}

function withMetadata(observed: Observed, metadata: Metadata): Observed {
  const { nextCopy, chunks, dead } = metadata;
  if (metadata === observed.metadata) return observed;
  const listed = listedCopies(chunks);
  // Copies may have been placed at any index since the last known one.
  const hadOutage = dead.length > 0 || observed.metadata.dead.length > 0;
  const placedInOutage = chunks.filter(
    ({ id, copies }) =>
      observed.placedInOutage.includes(id) ||
      (hadOutage && copies.some((copy) => copy.id >= observed.metadata.nextCopy)),
  );
  return {
    ...observed,
    metadata,
    damaged: observed.damaged.filter((id) => id >= nextCopy || listed.has(id)),
    placedInOutage: placedInOutage.map(({ id }) => id),
  };
}

function observeMetadata(observed: Observed, moment: FileMoment, was: FileWorld): Observed {
  if (moment.effects.some(({ type }) => type === 'fact'))
    observed = {
      ...observed,
      log: raftGroupChecker.observe(observed.log, logProjection.moment(moment), logProjection.world(was)),
    };
  const { state } = moment.world.nodes[moment.node!]!;
  if (state?.kind !== 'server' || state.role !== 'metadata') return observed;
  const { applied } = metadataLog.status(state.log);
  return applied > observed.applied ? withMetadata({ ...observed, applied }, metadataLog.machine(state.log)) : observed;
}

/** A power failure is not among them, because a server must not acknowledge what it could lose in one. */
function isDiskFault({ choice, effects }: FileMoment): boolean {
  if (choice?.type === 'restart') return choice.disk !== undefined;
  return effects.some((effect) => effect.type === 'note' && ['disk-destroyed', 'copy-corrupted'].includes(effect.note));
}

function observeDisk(observed: Observed, moment: FileMoment, was: FileWorld): Observed {
  const [before, after] = [copiesOn(was.nodes[moment.node!]), copiesOn(moment.world.nodes[moment.node!])];
  if (before === after) return observed;
  const [old, current] = [dataById(before), dataById(after)];
  const changed = [...new Set([...old.keys(), ...current.keys()])].filter((id) => old.get(id) !== current.get(id));
  const others = observed.damaged.filter((id) => !changed.includes(id));
  return { ...observed, damaged: isDiskFault(moment) ? [...others, ...changed] : others };
}

function observeHashes(observed: Observed, { effects }: FileMoment): Observed {
  for (const effect of effects) {
    const command = effect.type === 'invoke' ? (effect.command as FileCommand) : null;
    if (command?.op !== 'upload') continue;
    for (const { hash, parts } of encodeFile(command.content, observed.layout)) {
      const { contents, collisions } = observed;
      const checksum = checksumOf(parts.slice(0, observed.layout.code.data).join(''));
      if (contents[hash] === undefined) observed = { ...observed, contents: withKey(contents, hash, checksum) };
      else if (contents[hash] !== checksum && !collisions.includes(hash))
        observed = { ...observed, collisions: [...collisions, hash] };
    }
  }
  return observed;
}

/** Everything that does not depend on time. The model checker uses only this part. */
export function observeSafety(before: Observed, moment: FileMoment, was: FileWorld): Observed {
  const { node, choice, world } = moment;
  let observed = before;
  if (isMetadataEvent(moment, before)) observed = observeMetadata(before, moment, was);
  else if (node !== null && node in before.layout.rackOf) observed = observeDisk(before, moment, was);
  else if (before.layout.hash === 'md5') observed = observeHashes(before, moment);
  const hasChanged =
    observed.metadata !== before.metadata ||
    observed.damaged !== before.damaged ||
    observed.collisions !== before.collisions ||
    (node === null
      ? choice?.type === 'pause' || choice?.type === 'resume'
      : world.nodes[node]!.status !== was.nodes[node]!.status);
  return hasChanged ? { ...observed, findings: findProblems(observed, world) } : observed;
}

/** An upload can bring back parts of a lost chunk. Its repair cannot begin until there are enough of them. */
function updateDegraded({ findings, degradedSince, layout }: Observed, { degraded }: Findings, now: Millis): Since {
  const lost = findings.degraded.filter(({ parts }) => parts < layout.code.data).map(({ chunk }) => chunk);
  const revived = degraded.filter(({ chunk, parts }) => parts >= layout.code.data && lost.includes(chunk));
  const since = revived.reduce((all, { chunk }) => withKey(all, String(chunk), now), degradedSince);
  return updateSince(since, [...new Set(degraded.map(({ chunk }) => String(chunk)))], now);
}

export const fileStoreObserver: Observer<State, Message, Durable, Observed> = {
  initial: ({ config }) => ({
    layout: layoutOf(config),
    metadata: NO_METADATA,
    applied: 0,
    damaged: [],
    placedInOutage: [],
    collisions: [],
    contents: {},
    findings: NO_FINDINGS,
    log: raftGroupChecker.initial(layoutOf(config).metadataNodes),
    activity: NO_ACTIVITY,
    calmSince: null,
    degradedSince: {},
    garbageSince: {},
  }),
  observe(before, moment, was) {
    const { world, choice } = moment;
    let observed = observeSafety(before, moment, was);
    const { findings, layout } = observed;
    if (findings !== before.findings) {
      observed = {
        ...observed,
        degradedSince: updateDegraded(before, findings, world.now),
        garbageSince: updateSince(before.garbageSince, findings.garbage, world.now),
      };
    }
    const hasRecovered = before.findings.unavailable !== null && findings.unavailable === null;
    if (hasRecovered || isDisturbance(moment, was) || (choice?.type === 'request' && isDiskFault(moment))) {
      const calmSince = calmFrom(world, layout);
      if (calmSince !== observed.calmSince) observed = { ...observed, calmSince };
    }
    const activity = observeActivity(observed.activity, moment, was);
    return activity === observed.activity ? observed : { ...observed, activity };
  },
};
