/** The words beside a server's copy that explain what happened to it. An uneventful first write has none. */
import { valueAt } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import { booleanSetting, conflicts } from '#protocols/ring/node/settings.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import {
  acknowledgedVersions,
  containsVersion,
  idsOn,
  versionNamed,
  type KnownVersion,
} from '#protocols/ring/verify/causal-history.ts';
import { diskOf, memoryOf } from '#protocols/ring/verify/records.ts';
import { isRepaired } from '#protocols/ring/verify/repairs.ts';
import { answerOf, idsNotIn, idsOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { agreementOf, type RingContents } from './contents.ts';
import type { OperationFocus } from './focus.ts';

type Says = ViewStrings['walk'];

export const valuesOf = (item: Item | null): readonly string[] => [answerOf(item) ?? []].flat();

export function isUnsynced({ world }: RingContents, node: NodeId, key: string, item: Item): boolean {
  const record = world.nodes[node]!;
  if (record.unsynced.length === 0) return false;
  const disk = diskOf(record);
  return disk === null || idsNotIn(idsOf(item), idsOn(disk, key, true)).length > 0;
}

/** A copy's timestamp, or else its version number if another version has the same one. */
export function versionNote(contents: RingContents, key: string, item: Item, says: Says): string {
  if (item.anonymous[0] !== undefined) return says.timestamp(item.anonymous[0].at);
  const dot = reusedDot(contents, key, item);
  return dot === null ? '' : says.version(dot);
}

/** The number of one of the copy's versions, if another version has it too. */
function reusedDot({ observed }: RingContents, key: string, item: Item): string | null {
  const versions = valueAt(observed.versions, key) ?? [];
  const ids = idsOf(item);
  const reused = versions
    .filter(({ id }) => ids.includes(id))
    .find(({ id, dot }) => versions.some((other) => other.id !== id && other.dot?.join() === dot?.join()));
  return reused?.dot?.join(':') ?? null;
}

/** Whether a copy has a reused number, and no later write has seen it. It only looks stale, because of that number. */
export function hasTwin(contents: RingContents, key: string, item: Item): boolean {
  const versions = valueAt(contents.observed.versions, key) ?? [];
  const ids = idsOf(item);
  const isSuperseded = versions.some(({ past }) => past.some((id) => ids.includes(id)));
  return !isSuperseded && reusedDot(contents, key, item) !== null;
}

/** The values that a server had before. They are lost if nothing that it has now was entitled to replace them. */
export function formerValues({ focus, observed, disks }: RingContents, node: NodeId, key: string) {
  const former = focus.former[node];
  if (former?.key !== key || former.home !== null || valuesOf(former.item).length === 0) return null;
  const ids = disks.has(node) ? idsOn(disks.get(node)!, key, true) : [];
  if (idsNotIn(idsOf(former.item), ids).length === 0) return null;
  const isKept = containsVersion(observed, key, ids);
  const versions = idsOf(former.item).flatMap((id) => versionNamed(observed, key, id) ?? []);
  // A server without a copy may have deleted it on purpose.
  const lost = ids.length === 0 ? [] : versions.filter((one) => !isKept(one)).flatMap(({ value }) => value ?? []);
  return { values: valuesOf(former.item), lost };
}

/** The server's part in the operation, if it is unusual. */
export function decisionRemark(
  contents: RingContents,
  { op, command, decision }: OperationFocus,
  node: NodeId,
  says: Says,
): string {
  if (decision?.note === 'read-done') {
    const matters = ['differs', 'hinted'].includes(agreementOf(contents, command.key).state);
    return matters && decision.with.nodes.includes(node) ? says.inReadQuorum : '';
  }
  if (decision?.node !== node) {
    const request = memoryOf(contents.world.nodes[node])?.requests[op];
    const isDirect =
      request !== undefined && request.via === undefined && !request.path?.length && request.rounds === 0;
    return isDirect && booleanSetting(contents.observed, 'smartClients') ? says.askedBy(request.client) : '';
  }
  if (decision.note === 'stamp-too-small') return says.discarded(decision.with.value, decision.with.at);
  const { nodes, needs } = decision.with;
  const outcome = decision.note === 'read-failed' ? 'gives-up' : decision.note;
  return nodes.length < needs ? says.shortOfQuorum[outcome](nodes.length, needs) : '';
}

/** The replica whose hint the server has deleted, for as long as that replica lacks the write. */
export function undeliveredTo({ focus, observed, disks }: RingContents, node: NodeId, key: string): NodeId | null {
  const former = focus.former[node];
  if (former?.key !== key || former.home === null) return null;
  if (valueAt(disks.get(node)?.hints[former.home], key) !== undefined) return null;
  return isRepaired(observed, disks.get(former.home) ?? null, { key, ids: idsOf(former.item) }) ? null : former.home;
}

/** Under last-writer-wins, the latest acknowledged write, if the server's copy is of an earlier one with a greater timestamp. */
export function outrankedWrite({ observed, disks }: RingContents, node: NodeId, key: string): KnownVersion | null {
  if (conflicts(observed) !== 'last-writer-wins' || !disks.has(node)) return null;
  const kept = versionNamed(observed, key, idsOn(disks.get(node)!, key, false)[0] ?? '');
  if (kept?.acked == null) return null;
  const writes = acknowledgedVersions(observed, key).toSorted((a, b) => a.acked! - b.acked!);
  const latest = writes.at(-1);
  const isOutranked =
    latest !== undefined && latest.op !== kept.op && latest.acked! > kept.acked && latest.at < kept.at;
  return isOutranked ? latest : null;
}
