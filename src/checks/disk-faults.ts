/**
 * Every protocol assumes that a disk keeps what was synced to it. This follows each server that restarts with an empty
 * or older disk until it has caught up, so that only the failures that can depend on the loss are excused.
 */
import {
  diskFaultIn,
  findCause,
  findPossibleCause,
  namesNode,
  presumeCause,
  type DiskModel,
  type FoundFailure,
} from '#model/cause.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Exemption, ReplacedDisk } from '#model/property.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';

export interface DiskFault extends ReplacedDisk {
  /** The events in which the disk was replaced, and in which the server first acted without it. */
  readonly seq: number;
  readonly spread: number | null;
  /** The event by which it had caught up, and all the messages that it sent before had arrived. */
  readonly expired: number | null;
  /** Whether the protocol's `diskModel` decides `regained`. It compares positions, so the data may differ all the same. */
  readonly isEstimated: boolean;
}

const MAX_FAULTS = 64;

const diskOf = ({ unsynced, durable }: NodeRecord): unknown => unsynced.at(-1) ?? durable;

/** Returns the same list if this moment changes nothing. */
export function observeDisks(
  plugin: ProtocolPlugin,
  known: readonly DiskFault[],
  moment: Moment,
  was: World,
): readonly DiskFault[] {
  const fresh = newFault(plugin, moment, was);
  let faults = fresh === null ? known : [...known.slice(1 - MAX_FAULTS), fresh];
  for (let i = 0; i < faults.length; i++) {
    const fault = faults[i]!;
    const next = withExpiry(
      fault.node === moment.node ? follow(plugin.diskModel ?? {}, fault, moment, was) : fault,
      moment,
    );
    if (next !== fault) faults = faults.with(i, next);
  }
  return faults;
}

function newFault(plugin: ProtocolPlugin, moment: Moment, was: World): DiskFault | null {
  const fault = diskFaultIn(moment);
  if (fault === null || plugin.toleratesDiskLoss?.(fault.node) === true) return null;
  const { nodes, seq } = moment.world;
  const lost = diskOf(was.nodes[fault.node]!);
  const restored = fault.kind === 'older-disk' ? was.backups?.[fault.node] : null;
  if (lost === null || isEqual(restored, lost) || isEqual(diskOf(nodes[fault.node]!), lost)) return null;
  const isEstimated = plugin.diskModel !== undefined;
  return { ...fault, lost, seq, spread: null, regained: null, expired: null, harmed: null, isEstimated };
}

/** Updates a fault after a step of its server. */
function follow(model: DiskModel, fault: DiskFault, { effects, world }: Moment, was: World): DiskFault {
  const { node, lost } = fault;
  const [before, disk] = [diskOf(was.nodes[node]!), diskOf(world.nodes[node]!)];
  const used = fault.seq === world.seq ? disk : before;
  const spreads = effects.some((one) => {
    if (one.type === 'fact') return model.electsSilently && one.fact.type === 'leads' && fault.regained === null;
    if (one.type !== 'send') return false;
    return (used === null ? undefined : model.spreadsLoss?.(one.message, used, lost)) ?? fault.regained === null;
  });
  if (!spreads && (fault.regained !== null || disk === before)) return fault;
  const hasRegained = disk !== null && (model.hasRegained?.(disk, lost) ?? covers(disk, lost));
  const spread = fault.spread ?? (spreads ? world.seq : null);
  if (!hasRegained && fault.regained === null && spread === fault.spread) return fault;
  return { ...fault, spread, regained: hasRegained ? world.seq : null, expired: null };
}

function withExpiry(fault: DiskFault, { world }: Moment): DiskFault {
  const { node, spread, regained, expired } = fault;
  if (regained === null || expired !== null) return fault;
  const isInFlight = spread !== null && world.packets.some(({ from, seq }) => from === node && seq <= regained);
  return isInFlight ? fault : { ...fault, expired: world.seq };
}

function isEqual(one: unknown, other: unknown): boolean {
  return covers(one, other) && covers(other, one);
}

/** Whether `disk` has everything in `lost`. Numbers on disks are mostly epochs and positions, so a larger one counts. */
function covers(disk: unknown, lost: unknown): boolean {
  if (disk === lost || lost === null || lost === undefined) return true;
  if (typeof lost === 'number') return typeof disk === 'number' && disk >= lost;
  if (typeof lost !== 'object' || typeof disk !== 'object' || disk === null) return false;
  return Object.entries(lost).every(([key, part]) => covers((disk as Record<string, unknown>)[key], part));
}

function mentions(data: unknown, name: string): boolean {
  if (data === null || typeof data !== 'object') return data === name;
  return Object.entries(data).some(([key, part]) => key === name || mentions(part, name));
}

const isBy = (event: number | null, seq: number): boolean => event !== null && event <= seq;
const isBehind = ({ expired }: DiskFault, seq: number): boolean => expired === null || seq <= expired;

/** The disk fault behind a failure of which only the event is known, such as a result that is not linearizable. */
export function diskCauseAt(faults: readonly DiskFault[], seq: number): Exemption | null {
  return (
    findCause(faults, (fault) => fault.seq === seq) ??
    findPossibleCause(
      faults,
      (fault) => isBy(fault.harmed, seq),
      (fault) => isBy(fault.spread, seq) && isBehind(fault, seq),
    )
  );
}

/** The last resort for a failure in event `seq` that no trace explains. A loss that was repaired unnoticed does not count. */
export function presumedDisk(faults: readonly DiskFault[], seq: number, off: readonly unknown[]): Exemption | null {
  const mayMatter = (fault: DiskFault) => isBehind(fault, seq) || (fault.isEstimated && isBy(fault.spread, seq));
  return presumeCause(
    faults.filter((fault) => fault.seq <= seq && mayMatter(fault)),
    off,
  );
}

/** The latest disk that had a value which is now lost, unless its server has since caught up without harm. */
export function diskThatHad(faults: readonly DiskFault[], value: string | null): Exemption | null {
  if (value === null) return null;
  return findCause(
    faults,
    ({ lost, regained, harmed }) => (regained === null || harmed !== null) && mentions(lost, value),
  );
}

/** The disk fault behind a failure that a property has just found. */
export function diskCause(
  { diskModel }: ProtocolPlugin,
  faults: readonly DiskFault[],
  failure: FoundFailure,
  { choice, node }: Moment,
): Exemption | null {
  const { params, world } = failure;
  // What goes wrong in a crash or a restart depends only on that server's own disk.
  const isLocal = choice?.type === 'restart' || choice?.type === 'crash';
  const canAffect = (fault: DiskFault) =>
    (!isLocal || fault.node === node) && diskModel?.affects?.(fault, failure) !== false;
  // A failure of one transaction or key needs a disk that knew of it.
  const subjects = [params['tid'], params['key']].filter((name) => typeof name === 'string');
  const lacksData = (fault: DiskFault) =>
    isBehind(fault, world.seq) &&
    canAffect(fault) &&
    (subjects.length === 0 || subjects.some((name) => mentions(fault.lost, name)));
  return (
    findCause(faults, (fault) => fault.seq === world.seq) ??
    findPossibleCause(
      faults,
      (fault) => (fault.node === node || namesNode(params, fault.node)) && lacksData(fault),
      (fault) => fault.harmed !== null && canAffect(fault),
      (fault) => fault.spread !== null && lacksData(fault),
    )
  );
}

/** Records that `cause` has made a property fail in event `seq`, if it is a disk fault that had spread before. */
export function withHarm(faults: readonly DiskFault[], cause: Exemption, seq: number): readonly DiskFault[] {
  const index = faults.findLastIndex(
    ({ kind, node, at }) => kind === cause.kind && node === cause.node && at === cause.at,
  );
  const fault = faults[index];
  if (fault === undefined || fault.harmed !== null) return faults;
  return fault.seq < seq && fault.spread !== null ? faults.with(index, { ...fault, harmed: seq }) : faults;
}

/** Moves the events so far before event 0, for a run that continues from a checkpoint. */
export function diskFaultAtStart(fault: DiskFault): DiskFault {
  const past = (event: number | null) => (event === null ? null : -1);
  const { spread, regained, expired, harmed } = fault;
  return {
    ...fault,
    seq: -1,
    spread: past(spread),
    regained: past(regained),
    expired: past(expired),
    harmed: past(harmed),
  };
}
