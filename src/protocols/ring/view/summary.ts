/** The two lines below the picture: where keys belong, and the fact that matters most at this event. */
import { lastItems } from '#base/cut-list.ts';
import { valueAt } from '#base/key-table.ts';
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { KeyColumn, ServerRing } from '#model/panels/server-ring.ts';
import { localTime } from '#model/world.ts';
import { statusOf, versionOf } from '#protocols/ring/node/membership.ts';
import { positionOf } from '#protocols/ring/node/routes.ts';
import { conflicts, numberSetting, quorumOf } from '#protocols/ring/node/settings.ts';
import { clientOf } from '#protocols/ring/story/scene.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { acknowledgedVersions, containsVersion, idsOn, versionNamed } from '#protocols/ring/verify/causal-history.ts';
import type { RingContents } from './contents.ts';
import { formerValues, valuesOf } from './evidence.ts';
import type { OperationFocus } from './focus.ts';

type Says = ViewStrings['summary'];

const MOST_WRITES = 3;

export function summaryOf(
  contents: RingContents,
  columns: readonly KeyColumn[],
  isPlain: boolean,
  says: Says,
): ServerRing['summary'] {
  const {
    observed,
    routes,
    focus: { operation },
  } = contents;
  const event = reversalText(contents, says) ?? comparisonText(contents, columns, says);
  const detail = event ?? (operation && operationText(contents, operation, says));
  if (isPlain) return [says.everywhere, detail ?? ''];
  const key = operation?.command.key ?? (columns.length === 1 ? columns[0]!.key : null);
  if (key === null)
    return [
      says.rule(numberSetting(observed, 'copies')),
      detail ?? joinText(contents, says) ?? says.keys(columns.length),
    ];
  return [says.belongs(key, routes.at(positionOf(key)).natural), detail ?? says.live(columns[0]!.live)];
}

function operationText(contents: RingContents, operation: OperationFocus, says: Says): string {
  const kind = operation.command.op === 'get' ? 'get' : 'put';
  const needs = says.needs[kind](quorumOf(contents.observed, kind));
  return (
    (kind === 'get' ? stalenessText(contents, operation, needs, says) : undefined) ??
    replacementText(contents, operation.command.key, says) ??
    mergeText(contents, operation, says) ??
    needs
  );
}

function joinText({ focus: { change, faultSeq }, ring }: RingContents, says: Says): string | undefined {
  if (change === null || change.seq < faultSeq) return undefined;
  return statusOf(ring, change.node) === 'normal' ? says.joined(change.node) : undefined;
}

/**
 * With version vectors, a write may replace only the versions that it has seen. This says so if a server replaced
 * another version, or if a wrong clock suggests that timestamps decided.
 */
function replacementText(contents: RingContents, key: string, says: Says): string | undefined {
  const { world, observed, disks } = contents;
  if (conflicts(observed) === 'last-writer-wins') return undefined;
  const isSkewed = observed.servers.some((id) => localTime(world.nodes[id]!.clock, world.now) !== world.now);
  for (const [node, disk] of disks) {
    const former = formerValues(contents, node, key);
    const [id, ...others] = idsOn(disk, key, true);
    const version = id === undefined || others.length > 0 ? undefined : versionNamed(observed, key, id);
    if (former === null || version?.value == null) continue;
    if (former.lost.length > 0) return says.hadNotSeen(clientOf(version.op), version.value, former.lost);
    if (isSkewed && version.past.length > 0) return says.descends(version.value, former.values);
  }
  return undefined;
}

function reversalText({ focus: { reverted }, disks }: RingContents, says: Says): string | undefined {
  if (reverted === undefined) return undefined;
  const { node, was, version } = reverted;
  return versionOf(disks.get(node)?.ring ?? {}) === version ? says.reverted(node, was, version) : undefined;
}

/** The latest comparison of hash trees since the last request or change, if it found a difference or overlooked one. */
function comparisonText(
  { observed, focus }: RingContents,
  columns: readonly KeyColumn[],
  says: Says,
): string | undefined {
  const differ = (pair: readonly NodeId[]): boolean =>
    columns.some(({ cells }) => ['stale', 'stored'].every((state) => pair.some((id) => cells[id]?.state === state)));
  const since = Math.max(observed.changed, focus.operationAt);
  const latest = observed.comparisons.findLast(({ at, equal, pair }) => at >= since && (!equal || differ(pair)));
  return (
    latest && (latest.equal ? says.treesMatch(latest.pair) : says.treesDiffer(latest.pair, latest.compared.length))
  );
}

/** After a write that replaced siblings, the client's latest values show what the merge brought back. */
function mergeText({ observed, focus }: RingContents, { op, command }: OperationFocus, says: Says): string | undefined {
  const isMerge = Object.values(focus.former).some(({ key, item }) => key === command.key && valuesOf(item).length > 1);
  const client = clientOf(op);
  const writes = acknowledgedVersions(observed, command.key).filter((one) => clientOf(one.op) === client);
  if (!isMerge || writes.length < 2 || writes.at(-1)!.op !== op) return undefined;
  const values = lastItems(
    writes.map(({ value }) => value!),
    MOST_WRITES,
  );
  return says.wrote(client, values);
}

function stalenessText(
  { observed }: RingContents,
  { op, command }: OperationFocus,
  needs: string,
  says: Says,
): string | undefined {
  const { key } = command;
  const { reads, behind } = observed.staleness;
  const answer = valueAt(observed.answered, key)?.findLast((one) => one.op === op);
  // A read that misses an acknowledged write is counted below instead.
  const newer = (valueAt(observed.shown, key) ?? [])
    .flatMap((id) => versionNamed(observed, key, id) ?? [])
    .findLast((one) => answer !== undefined && one.acked === null && !containsVersion(observed, key, answer.ids)(one));
  if (newer?.value != null) return says.alreadyRead(key, newer.value);
  return behind[0] === reads ? undefined : joinSentences([needs, says.stale(reads - behind[0]!, reads)]);
}
