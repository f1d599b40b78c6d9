/** The clockwise walk of a read or write from its key to the replicas, and what each of them has. */
import { getOwn } from '#base/own.ts';
import type { NodeId } from '#model/protocol.ts';
import type { KeyColumn, RingWalk, WalkStop } from '#model/server-ring.ts';
import { answerOf, idsOf } from '#protocols/shared/conflicts/node/items.ts';
import { allReplicasOf, CIRCLE, positionOf, tokensOf } from '#protocols/ring/node/routes.ts';
import type { Request } from '#protocols/ring/node/state.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { memoryOf } from '#protocols/ring/verify/records.ts';
import { deliveriesIn } from './census.ts';
import type { RingContents } from './contents.ts';
import type { OperationFocus } from './focus.ts';

type Says = ViewStrings['walk'];

export function walkOf(
  contents: RingContents,
  { op, command }: OperationFocus,
  columns: readonly KeyColumn[],
  says: Says,
): RingWalk {
  const { world, observed, routes } = contents;
  const { key } = command;
  const position = positionOf(key);
  const { natural, future } = routes.at(position);
  const distanceTo = (node: NodeId) =>
    Math.min(...tokensOf(observed, node).map((token) => (token - position + CIRCLE) % CIRCLE));
  const replicas = command.op === 'get' ? natural : allReplicasOf({ natural, future });
  const requests = observed.servers.flatMap((id) => Object.values(memoryOf(world.nodes[id])?.requests ?? {}));
  const request = requests.find((one) => one.op === op);
  const stop = (node: NodeId, home: NodeId, reason: string): WalkStop => ({
    node,
    at: ((position + distanceTo(node)) % CIRCLE) / CIRCLE,
    order: replicas.indexOf(home) + 1,
    isFallback: node !== home,
    reason,
    hints: hintsOn(contents, node, key)
      .filter((other) => other !== home)
      .sort(),
    value: valueOn(contents, key, node, home, requests, says),
    copy: columns.find((column) => column.key === key)?.cells[node],
  });
  const stops = [
    ...replicas.map((node, index) => stop(node, node, natural.includes(node) ? says.replica(index, key) : says.future)),
    ...[...fallbacksOf(contents, key, request)]
      .filter(([node, home]) => !replicas.includes(node) && replicas.includes(home))
      .map(([node, home]) => stop(node, home, says.fallback(home))),
  ];
  return { key, at: position / CIRCLE, stops: stops.toSorted((a, b) => distanceTo(a.node) - distanceTo(b.node)) };
}

/** The replicas for which a server keeps a hint of the key. */
function hintsOn({ disks }: RingContents, node: NodeId, key: string): readonly NodeId[] {
  const hints = disks.get(node)?.hints ?? {};
  return Object.keys(hints).filter((home) => getOwn(hints[home], key) !== undefined);
}

/** The servers that were asked in place of a replica or keep a hint for it, each mapped to that replica. */
function fallbacksOf(contents: RingContents, key: string, request: Request | undefined): Map<NodeId, NodeId> {
  const asked = Object.entries(request?.asked ?? {}).flatMap(([node, home]) =>
    home === null ? [] : [[node, home] as const],
  );
  const hinted = [...contents.disks.keys()].flatMap((node) =>
    hintsOn(contents, node, key).map((home) => [node, home] as const),
  );
  return new Map([...asked, ...hinted]);
}

function valueOn(
  { world, disks }: RingContents,
  key: string,
  node: NodeId,
  home: NodeId,
  requests: readonly Request[],
  says: Says,
): WalkStop['value'] {
  const disk = disks.get(node);
  // A server responds to a read with any copy that it has, such as one that it has yet to hand over.
  const places = [disk?.hints[home], disk?.store, ...Object.values(disk?.hints ?? {})];
  const item = places.map((slots) => getOwn(slots, key)?.item).find((found) => found !== undefined);
  if (item === undefined) {
    const isComing = deliveriesIn(world).some((one) => one.to === node && one.key === key);
    return isComing ? { text: says.coming, short: '…', state: 'none' } : { text: says.nothing, state: 'none' };
  }
  const isPending = requests.some(({ answered, version }) => !answered && idsOf(item).includes(version ?? ''));
  const values = [answerOf(item) ?? []].flat();
  return { text: says.value(key, values), short: values.join(' | ') || '–', state: isPending ? 'pending' : 'stored' };
}
