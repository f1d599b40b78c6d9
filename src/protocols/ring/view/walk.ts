/** The clockwise walk of a read or write from its key to the replicas, and what each of them has. */
import { valueAt } from '#base/key-table.ts';
import { joinPhrases } from '#base/prose.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { KeyColumn, KeyCopy, RingWalk, WalkStop } from '#model/panels/server-ring.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { idsOf } from '#protocols/shared/conflicts/node/items.ts';
import { allReplicasOf, CIRCLE, positionOf, tokensOf } from '#protocols/ring/node/routes.ts';
import type { Request } from '#protocols/ring/node/state.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { acknowledgedVersions, containsVersion, idsOn } from '#protocols/ring/verify/causal-history.ts';
import { memoryOf } from '#protocols/ring/verify/records.ts';
import { compareCopies, deliveriesIn } from './census.ts';
import type { RingContents } from './contents.ts';
import {
  decisionRemark,
  formerValues,
  hasTwin,
  isUnsynced,
  outrankedWrite,
  undeliveredTo,
  valuesOf,
  versionNote,
} from './evidence.ts';
import type { OperationFocus } from './focus.ts';

type Says = ViewStrings['walk'];

export function walkOf(
  contents: RingContents,
  operation: OperationFocus,
  columns: readonly KeyColumn[],
  says: Says,
): RingWalk {
  const { world, observed, routes } = contents;
  const { op, command } = operation;
  const { key } = command;
  const position = positionOf(key);
  const { natural, future } = routes.at(position);
  const distanceTo = (node: NodeId) =>
    Math.min(...tokensOf(observed, node).map((token) => (token - position + CIRCLE) % CIRCLE));
  const replicas = command.op === 'get' ? natural : allReplicasOf({ natural, future });
  const requests = observed.servers.flatMap((id) => Object.values(memoryOf(world.nodes[id])?.requests ?? {}));
  const stop = (node: NodeId, home: NodeId, reason: string): WalkStop => ({
    node,
    at: ((position + distanceTo(node)) % CIRCLE) / CIRCLE,
    order: replicas.indexOf(home) + 1,
    isFallback: node !== home,
    reason,
    remark: remarkOn(contents, operation, node, home, says),
    value: valueOn(contents, key, node, home, requests, says),
    copy: markStale(contents, node, key, columns.find((column) => column.key === key)?.cells[node]),
  });
  const stops = [
    ...replicas.map((node, index) => stop(node, node, natural.includes(node) ? says.replica(index, key) : says.future)),
    ...[...fallbacksOf(contents, key, op)]
      .filter(([node, home]) => !replicas.includes(node) && replicas.includes(home))
      .map(([node, home]) => stop(node, home, says.fallback(home))),
  ].map((one) => nameLostWrite(contents, key, nameMissingSiblings(contents, key, one, says), says));
  return { key, at: position / CIRCLE, stops: stops.toSorted((a, b) => distanceTo(a.node) - distanceTo(b.node)) };
}

/** The replicas for which a server keeps a hint of the key. */
function hintsOn({ disks }: RingContents, node: NodeId, key: string): readonly NodeId[] {
  const hints = disks.get(node)?.hints ?? {};
  return Object.keys(hints).filter((home) => valueAt(hints[home], key) !== undefined);
}

function remarkOn(contents: RingContents, operation: OperationFocus, node: NodeId, home: NodeId, says: Says): string {
  const { key } = operation.command;
  const hints = hintsOn(contents, node, key).filter((other) => other !== home);
  const { lost = [] } = formerValues(contents, node, key) ?? {};
  if (lost.length > 0) return says.overwrote(key, lost);
  const undelivered = undeliveredTo(contents, node, key);
  if (undelivered !== null) return says.deletedHint(undelivered);
  return (
    decisionRemark(contents, operation, node, says) ||
    (hints.length > 0 ? says.keepsHints(hints.toSorted(compareNodes)) : '')
  );
}

/** A copy that lacks an acknowledged write is stale until its update has arrived. */
function markStale(
  { observed, disks }: RingContents,
  node: NodeId,
  key: string,
  copy: KeyCopy | undefined,
): KeyCopy | undefined {
  if (copy?.state !== 'coming' || !copy.isStored) return copy;
  const isKept = containsVersion(observed, key, idsOn(disks.get(node)!, key, false));
  return acknowledgedVersions(observed, key).every(isKept) ? copy : { ...copy, state: 'stale' };
}

/** The copies agree after a write has lost to a wrong clock, so nothing else in the picture would show the loss. */
function nameLostWrite(contents: RingContents, key: string, stop: WalkStop, says: Says): WalkStop {
  const lost = outrankedWrite(contents, stop.node, key);
  if (lost === null || stop.copy === undefined) return stop;
  return { ...stop, copy: { ...stop.copy, state: 'lost' }, remark: stop.remark || says.outranks(lost.value!, lost.at) };
}

/** Calling a concurrent version stale would suggest that it is going to be replaced. */
function nameMissingSiblings(contents: RingContents, key: string, stop: WalkStop, says: Says): WalkStop {
  const { node, copy, value } = stop;
  if (copy?.state !== 'stale') return stop;
  const { item } = valueAt(contents.disks.get(node)!.store, key)!;
  const siblings = compareCopies(contents, key).missingSiblings(item);
  if (siblings.length === 0)
    return hasTwin(contents, key, item) ? { ...stop, copy: { ...copy, state: 'conflict' } } : stop;
  return { ...stop, copy: { ...copy, state: 'conflict' }, value: { ...value, note: says.lacksSiblings(siblings) } };
}

/**
 * The servers that were asked in place of a replica or keep a hint for it, each mapped to that replica. If concurrent
 * writes ask one server, the request that can reach it counts.
 */
function fallbacksOf(contents: RingContents, key: string, op: OpId): Map<NodeId, NodeId> {
  const { world, observed } = contents;
  const request = observed.servers.map((id) => memoryOf(world.nodes[id])?.requests[op]).find(Boolean);
  const asked = Object.entries(request?.asked ?? {}).flatMap(([node, home]) =>
    home === null ? [] : [[node, home] as const],
  );
  const arriving = world.packets.flatMap(({ from, to, message }) =>
    message.type === 'Put' && message.key === key && message.home !== null && reaches(world, from, to)
      ? [[to, message.home] as const]
      : [],
  );
  const hinted = [...contents.disks.keys()].flatMap((node) =>
    hintsOn(contents, node, key).map((home) => [node, home] as const),
  );
  return new Map([...asked, ...arriving, ...hinted]);
}

function valueOn(
  contents: RingContents,
  key: string,
  node: NodeId,
  home: NodeId,
  requests: readonly Request[],
  says: Says,
): WalkStop['value'] {
  const disk = contents.disks.get(node);
  // A server responds to a read with any copy that it has, such as one that it has yet to hand over.
  const places = [disk?.hints[home], disk?.store, ...Object.values(disk?.hints ?? {})];
  const item = places.map((slots) => valueAt(slots, key)?.item).find((found) => found !== undefined);
  const isComing = deliveriesIn(contents.world).some((one) => one.to === node && one.key === key);
  const former = formerValues(contents, node, key);
  const was = former === null || former.lost.length > 0 ? '' : says.was(former.values);
  if (item === undefined)
    return isComing
      ? { text: says.coming, short: '…', state: 'none' }
      : { text: says.nothing, note: was, state: 'none' };
  const isVolatile = isUnsynced(contents, node, key, item);
  const isPending = requests.some(({ answered, version }) => !answered && idsOf(item).includes(version ?? ''));
  const values = valuesOf(item);
  const hint = node !== home && hintsOn(contents, node, key).includes(home) ? says.hint(home) : '';
  const notes = [isVolatile ? says.unsynced : '', versionNote(contents, key, item, says) || hint || was];
  return {
    text: says.value(key, values),
    short: values.join(' | ') || '–',
    note: joinPhrases(notes.filter(Boolean)),
    state: isPending || isVolatile ? 'pending' : 'stored',
  };
}
