/** Finds the acknowledged updates that no copy reflects any more. */
import { toObject, valueAt, type KeyTable } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import { diskFaultIn } from '#model/cause.ts';
import type { Exemption } from '#model/property.ts';
import type { Env, NodeId, OpId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { commandText } from '#protocols/multi-primary/node/commands.ts';
import type { Copy } from '#protocols/multi-primary/node/copy.ts';
import type { Durable, Message, State } from '#protocols/multi-primary/node/state.ts';
import { cellsOf } from '#protocols/shared/conflicts/node/items.ts';
import { copiesIn, mayRemoveCopy } from '#protocols/shared/kit/verify/copies.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { findLosses, findUpdate, hasSeen, listUpdates, type Change, type Loss, type Update } from './updates.ts';

type ClusterWorld = World<State, Message, Durable>;
type ClusterMoment = Moment<State, Message, Durable>;

/** The part of the observer's state that is needed here. */
interface Observed extends Pick<Env, 'config' | 'servers'> {
  readonly updates: KeyTable<Update>;
  readonly fates: WriteFates;
  readonly change: Change | null;
}

/** An update that `node` has lost. Either a merge has discarded it (`loss`), or a crash or a replaced disk (`fault`). */
interface Dropped {
  readonly update: Update;
  readonly node: NodeId;
  readonly loss: Loss | null;
  readonly fault: Exemption | null;
}

export type LostWrite = Omit<Dropped, 'update'> & { readonly op: OpId; readonly command: string };

export interface WriteFates {
  /** The operations that have made an update, but whose clients have not received the acknowledgement. */
  readonly unacknowledged: readonly OpId[];
  /** The updates that some server has lost, while another copy may still bring them back. */
  readonly endangered: readonly Dropped[];
  readonly lost: readonly LostWrite[];
  /** The writes that the latest event added to `lost`. */
  readonly fresh: readonly LostWrite[];
}

export const NO_FATES: WriteFates = { unacknowledged: [], endangered: [], lost: [], fresh: [] };

/** Returns the same object if nothing changes. `observed` already has this moment's updates. */
export function observeFates(observed: Observed, moment: ClusterMoment, was: ClusterWorld): WriteFates {
  const { fates, change } = observed;
  let { unacknowledged } = fates;
  const made = change?.accepted?.op;
  if (made !== undefined && !isRepeated(change!.accepted!)) unacknowledged = [...unacknowledged, made];
  for (const effect of moment.effects)
    if (effect.type === 'reply' && effect.outcome === 'ok')
      unacknowledged = unacknowledged.filter((op) => op !== effect.op);
  const dropped = change === null ? [] : droppedIn(observed, moment, was);
  const suspects = [
    ...fates.endangered.filter((one) => !dropped.some(({ update }) => update === one.update)),
    ...dropped,
  ];
  if (suspects.length === 0 || !mayRemoveCopy(moment))
    return unacknowledged === fates.unacknowledged && fates.fresh.length === 0
      ? fates
      : { ...fates, unacknowledged, fresh: [] };
  const { servers, messages } = copiesIn(moment.world);
  const [endangered, fresh]: [Dropped[], LostWrite[]] = [[], []];
  for (const suspect of suspects) {
    const { update, ...how } = suspect;
    const { op, write } = update;
    if ([...fates.lost, ...fresh].some((one) => one.op === op)) continue;
    const isIn = (copy: Copy | undefined) => copy !== undefined && reflects(observed, copy, update);
    if (observed.servers.every((id) => isIn(copyOn(moment.world, id, write.key)))) continue;
    const hasCopy =
      servers.some(({ store }) => isIn(valueAt(store, write.key))) ||
      messages.some((one) => isIn(copyIn(one, write.key)));
    if (hasCopy || unacknowledged.includes(op)) endangered.push(suspect);
    else fresh.push({ ...how, op, command: commandText(write) });
  }
  return { unacknowledged, endangered, lost: fresh.length === 0 ? fates.lost : [...fates.lost, ...fresh], fresh };
}

/** A client that gets no response sends its request again, and another server may then apply it too. */
function isRepeated({ op, previous }: Update): boolean {
  return findUpdate(previous, (earlier) => earlier.op === op) !== undefined;
}

function droppedIn({ change, updates }: Observed, moment: ClusterMoment, was: ClusterWorld): readonly Dropped[] {
  const node = moment.node!;
  const discarded = change!.losses.flatMap((loss) => {
    // A counter whose total is wrong does not tell which of its updates is missing.
    const update = loss.total === null ? findUpdate(valueAt(updates, loss.key), ({ op }) => op === loss.op) : undefined;
    return update === undefined ? [] : [{ update, node, loss, fault: null }];
  });
  if (moment.world.nodes[node]!.status !== 'down' && moment.choice?.type !== 'restart') return discarded;
  const forgotten = change!.keys.flatMap((key) => {
    const [before, after] = [was, moment.world].map((world) => copyOn(world, node, key)?.vector ?? {});
    return listUpdates(valueAt(updates, key), before).filter((update) => !hasSeen(after!, update));
  });
  return [
    ...discarded,
    ...forgotten.toReversed().map((update) => ({ update, node, loss: null, fault: diskFaultIn(moment) })),
  ];
}

export const copyOn = ({ nodes }: ClusterWorld, server: NodeId, key: string) =>
  valueAt(latestOf(nodes[server])?.store, key);

function copyIn(message: Message, key: string): Copy | undefined {
  if (message.type === 'Replicate') return message.key === key ? message.copy : undefined;
  return message.type === 'SyncResponse' ? getOwn(message.copies, key) : undefined;
}

/** Whether the copy has the operation's effect, or that of a later update which replaced it on purpose. */
function reflects(observed: Observed, copy: Copy, { op, write }: Update): boolean {
  const newest = valueAt(observed.updates, write.key);
  const later: Update[] = [];
  const isReceived = (update: Update): boolean => {
    const isOwn = update.op === op && hasSeen(copy.vector, update);
    if (isOwn && (!isNumberReused(update, later) || versionTest(copy)(op))) return true;
    later.push(update);
    return false;
  };
  return (
    findUpdate(newest, isReceived) !== undefined &&
    !findLosses(observed, '', copy, newest).some((loss) => loss.op === op && loss.total === null)
  );
}

/** In older runs, a server that has forgotten an update gives its number to another, so a version vector proves nothing. */
function isNumberReused(update: Update, later: readonly Update[]): boolean {
  const isReused = later.some((one) => one.actor === update.actor && hasSeen(update.vector, one));
  return isReused && !later.some((one) => one.server !== update.server && hasSeen(one.vector, update));
}

/** Tests whether a copy has an operation's version. A counter keeps no trace of them, so it gets the benefit of the doubt. */
export function versionTest(copy: Copy): (op: OpId) => boolean {
  if (copy.type === 'counter') return () => true;
  const items = copy.type === 'register' ? [copy.item] : Object.values(toObject(copy.elements));
  const ops = new Set(items.flatMap(cellsOf).map(({ id }) => id.slice(0, id.indexOf('@'))));
  return (op) => ops.has(op);
}
