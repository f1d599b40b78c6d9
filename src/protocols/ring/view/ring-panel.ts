/** The ring panel: the owner of each arc, the keys and whether their copies agree, and the ranges that are moving. */
import { keyCount } from '#base/key-table.ts';
import { joinPhrases } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { RingArc, RingKey, RingOwner, RingPanel, Statement, Tone } from '#model/panels/panels.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { memoryOf } from '#protocols/ring/verify/records.ts';
import { statusOf, versionOf } from '#protocols/ring/node/membership.ts';
import { CIRCLE, positionOf, routesOf, type Arc } from '#protocols/ring/node/routes.ts';
import type { ServerState } from '#protocols/ring/node/state.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { agreementOf, type RingContents } from './contents.ts';
import { serverRingOf } from './seats.ts';

export function ringPanelOf(
  contents: RingContents,
  strings: ViewStrings,
): Pick<RingPanel, 'owners' | 'arcs' | 'keys' | 'servers'> {
  const { ring, routes, keys, change } = contents;
  const owners = Object.keys(ring).filter((node) => statusOf(ring, node) !== 'gone');
  return {
    owners: owners.toSorted(compareNodes).map((node) => ownerOf(contents, node, strings)),
    arcs: (change?.isJoin === false ? change.before : routes).arcs.map((arc) => arcOf(contents, arc, strings)),
    keys: keys.map((key) => keyOf(contents, key, strings)),
    servers: serverRingOf(contents, strings),
  };
}

const TONES = { normal: 'following', joining: 'learning', leaving: 'seeking', gone: 'idle' } as const;

/** A server's colour. It is `blocked` if an operation that it coordinates has timed out without a quorum. */
export function toneOf({ requests, disk, env }: ServerState): Tone {
  const blocked = Object.values(requests).some(({ answered, rounds }) => !answered && rounds > 0);
  return blocked ? 'blocked' : TONES[statusOf(disk.ring, env.self)];
}

const shareOf = ({ from, to }: Pick<Arc, 'from' | 'to'>) => ((to - from + CIRCLE) % CIRCLE || CIRCLE) / CIRCLE;

function ownerOf({ world, ring, routes, disks }: RingContents, node: NodeId, strings: ViewStrings): RingOwner {
  const state = memoryOf(world.nodes[node]);
  const status = statusOf(ring, node);
  const name = strings.statuses[status];
  const own = routes.arcs.filter(({ owner, natural }) => owner === node && natural.length > 0);
  const share = own.reduce((sum, arc) => sum + shareOf(arc), 0);
  return {
    id: node,
    node,
    label: status === 'normal' ? node : joinPhrases([node, name]),
    tone: state === null ? 'down' : toneOf(state),
    share,
    load: null,
    text: strings.ring.owner(node, name, share, keyCount(disks.get(node)?.store)),
  };
}

function arcOf({ observed, routes, disks, behind, change }: RingContents, arc: Arc, strings: ViewStrings): RingArc {
  const { from, to } = arc;
  const { natural, future } = routes.at(to);
  const [before = arc.owner, after = before] = [change?.before.replicasAt(to)[0], change?.after.replicasAt(to)[0]];
  const list = natural.join(' ');
  const moving = list !== future.join(' ');
  const others = behind.filter((node) => routesOf(observed, disks.get(node)!.ring).at(to).natural.join(' ') !== list);
  return {
    from: from / CIRCLE,
    to: to / CIRCLE,
    owner: natural[0] ?? arc.owner,
    ...(before === after ? {} : { move: { from: before, to: after } }),
    copies: natural,
    state: others.length > 0 ? 'stale' : moving ? 'moving' : 'settled',
    label: list,
    text: strings.ring.arc(shareOf(arc), natural, moving ? future : null, others),
  };
}

function keyOf(contents: RingContents, key: string, strings: ViewStrings): RingKey {
  const { state, natural, hinted } = agreementOf(contents, key);
  return { at: positionOf(key) / CIRCLE, label: key, state, text: strings.ring.key(key, state, natural, hinted) };
}

export function membershipLines(
  { ring, disks, behind }: RingContents,
  { ring: says, statuses }: ViewStrings,
): readonly Statement[] {
  const moving = Object.entries(ring).filter(([, { status }]) => status === 'joining' || status === 'leaving');
  return [
    statement('plain', says.version(versionOf(ring)), 'Dynamo §4.3'),
    ...moving.map(([node, { status }]) => statement('warn', says.moving(node, statuses[status]), undefined, node)),
    ...behind.map((node) => statement('warn', says.behind(node, versionOf(disks.get(node)!.ring)), undefined, node)),
  ];
}
