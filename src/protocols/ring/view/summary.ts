/** The two lines below the picture: where keys belong, and the fact that matters most at this event. */
import { getOwn } from '#base/own.ts';
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { KeyColumn, ServerRing } from '#model/server-ring.ts';
import { versionOf } from '#protocols/ring/node/membership.ts';
import { positionOf } from '#protocols/ring/node/routes.ts';
import { numberSetting, quorumOf } from '#protocols/ring/node/settings.ts';
import { clientOf } from '#protocols/ring/story/scene.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { acknowledgedVersions, containsVersion, versionNamed } from '#protocols/ring/verify/causal-history.ts';
import type { RingContents } from './contents.ts';
import { valuesOf } from './evidence.ts';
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
  const detail =
    event ?? (operation && (mergeText(contents, operation, says) ?? quorumText(contents, operation, says)));
  if (isPlain) return [says.everywhere, detail ?? ''];
  const key = operation?.command.key ?? (columns.length === 1 ? columns[0]!.key : null);
  if (key === null) return [says.rule(numberSetting(observed, 'copies')), detail ?? says.keys(columns.length)];
  return [says.belongs(key, routes.at(positionOf(key)).natural), detail ?? says.live(columns[0]!.live)];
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
  const values = writes.slice(-MOST_WRITES).map(({ value }) => value!);
  return says.wrote(client, values);
}

function quorumText({ observed }: RingContents, { op, command }: OperationFocus, says: Says): string {
  const { key } = command;
  if (command.op !== 'get') return says.needs.put(quorumOf(observed, 'put'));
  const needs = says.needs.get(quorumOf(observed, 'get'));
  const { reads, behind } = observed.staleness;
  const answer = getOwn(observed.answered, key)?.findLast((one) => one.op === op);
  // A read that misses an acknowledged write is counted below instead.
  const newer = (getOwn(observed.shown, key) ?? [])
    .flatMap((id) => versionNamed(observed, key, id) ?? [])
    .findLast((one) => answer !== undefined && one.acked === null && !containsVersion(observed, key, answer.ids)(one));
  if (newer?.value != null) return says.alreadyRead(key, newer.value);
  return behind[0] === reads ? needs : joinSentences([needs, says.stale(reads - behind[0]!, reads)]);
}
