/** Finds how a repeated step differs from the original, so that its meaning never changes silently. */
import { foundersOf } from '#app/play/start/founders.ts';
import { groupsOf, isCut } from '#app/run/sides.ts';
import type { StepNote } from '#app/share/steps.ts';
import { envOf } from '#kernel/initial-world.ts';
import { leaderOf } from '#kernel/plan.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { isMajority, isResized, leads, membersOf } from './cast.ts';
import type { Setup, Situation } from './counterpart.ts';

type Nodes = readonly NodeId[];

/** A choice in its run. `world` is the world before it. */
export interface Occurrence extends Situation {
  readonly choice: Choice;
  readonly after: World;
}

/** `partnerOf` gives the server that stands in for an original one. Runs of different protocols have no common roles. */
export function notesOn(original: Occurrence, repeated: Occurrence, partnerOf: (id: NodeId) => NodeId): StepNote[] {
  if (original.scenario.protocol !== repeated.scenario.protocol) return [];
  const notes = [
    ...targetPairs(original, repeated, partnerOf).flatMap(([was, node]) => targetNote(original, was, repeated, node)),
    ...splitNote(original, repeated),
    ...extentNote(original, repeated),
  ];
  return [...new Map(notes.map((note) => ['node' in note ? note.node : note.kind, note])).values()];
}

/** The servers that a choice is aimed at. A fault of many links is aimed at the server that they have in common, if any. */
function targetsOf({ choice, scenario }: Occurrence): Nodes {
  const isServer = (id: NodeId): boolean => scenario.servers.includes(id);
  if ('groups' in choice) {
    const [smallest] = choice.groups.map((group) => group.filter(isServer)).toSorted((a, b) => a.length - b.length);
    return smallest?.length === 1 ? smallest : [];
  }
  const named = nodesOf(choice).filter(isServer);
  const mentionsOf = (id: NodeId): number => named.filter((other) => other === id).length;
  const most = Math.max(...named.map(mentionsOf));
  return [...new Set(named)].filter((id) => mentionsOf(id) === most);
}

function targetPairs(
  original: Occurrence,
  repeated: Occurrence,
  partnerOf: (id: NodeId) => NodeId,
): readonly (readonly [NodeId, NodeId])[] {
  const { choice } = original;
  const named = nodesOf(repeated.choice);
  // A request or a message may have found its server in another way than through the partners.
  const isByPosition = !('groups' in choice || 'links' in choice);
  return targetsOf(original)
    .map((id) => [id, isByPosition ? named[nodesOf(choice).indexOf(id)] : partnerOf(id)] as const)
    .flatMap(([id, node]) => (node !== undefined && repeated.scenario.servers.includes(node) ? [[id, node]] : []));
}

/** Only the most important difference is reported. */
function targetNote(original: Occurrence, was: NodeId, repeated: Occurrence, node: NodeId): StepNote[] {
  const { status } = repeated.world.nodes[node]!;
  if (status !== original.world.nodes[was]!.status) return [{ kind: 'status', node, status }];
  if (leads(original, was) !== leads(repeated, node)) return [{ kind: 'role', node, leads: leads(repeated, node) }];
  const side = memberSideOf(repeated, repeated.world, node);
  const hadMajority = isMajority(original, memberSideOf(original, original.world, was));
  if (side.length === 0 || isMajority(repeated, side) === hadMajority) return [];
  return [{ kind: 'side', node, size: side.length, total: membersOf(repeated).length }];
}

/** A fault of one server's links can shrink to a single link, or spread to the servers on its side. */
function extentNote(original: Occurrence, repeated: Occurrence): StepNote[] {
  const { choice, scenario } = repeated;
  if (choice.type === 'cut' || !('links' in choice) || CATEGORY[choice.type] !== 'fault') return [];
  const servers = new Set(nodesOf(choice).filter((id) => scenario.servers.includes(id)));
  if (targetsOf(original).length !== 1 || targetsOf(repeated).length === 1 || scenario.servers.length <= 2) return [];
  return [{ kind: servers.size === 2 ? 'one-link' : 'several-servers' }];
}

/** Compares what a change of links does to the sides, to the majority and to the leader. */
function splitNote(original: Occurrence, repeated: Occurrence): StepNote[] {
  const was = effectOnSides(original);
  const now = effectOnSides(repeated);
  if (!('groups' in original.choice) && was.added === 0 && now.added === 0) return [];
  if (was.added !== now.added || was.hasMajority !== now.hasMajority) return [{ kind: 'split', sizes: now.sizes }];
  const oldLeader = leaderOf(original.plugin.protocol, original.world);
  if (oldLeader === null || CATEGORY[original.choice.type] === 'repair') return [];
  const leader = leaderOf(repeated.plugin.protocol, repeated.world);
  if (leader === null) return [{ kind: 'leaderless' }];
  const side = memberSideOf(repeated, repeated.after, leader);
  if (isMajority(repeated, side) === isMajority(original, memberSideOf(original, original.after, oldLeader))) return [];
  return [{ kind: 'leader-side', node: leader, size: side.length, total: membersOf(repeated).length }];
}

function effectOnSides(occurrence: Occurrence): { sizes: readonly number[]; added: number; hasMajority: boolean } {
  const sides = sidesIn(occurrence, occurrence.after);
  return {
    sizes: sides.map(({ length }) => length).toSorted((a, b) => b - a),
    added: sides.length - sidesIn(occurrence, occurrence.world).length,
    hasMajority: sides.some((side) => isMajority(occurrence, side)),
  };
}

function sidesIn(at: Situation, { links }: World): readonly Nodes[] {
  return groupsOf(membersOf(at), (a, b) => isCut(links, a, b));
}

function memberSideOf(at: Situation, world: World, node: NodeId): Nodes {
  return sidesIn(at, world).find((side) => side.includes(node)) ?? [];
}

/** A server's fault may no longer affect the same keys if they are divided among other servers. */
export function keysNote(original: Occurrence, to: Setup): StepNote[] {
  const ownersIn = ({ plugin, scenario }: Setup): string | undefined =>
    plugin.keyOwners?.(envOf(plugin.protocol, scenario, scenario.servers[0]!)).join();
  const { choice, scenario } = original;
  const isServerFault =
    CATEGORY[choice.type] === 'fault' && nodesOf(choice).some((id) => scenario.servers.includes(id));
  if (!isServerFault || !isResized(original, to) || ownersIn(original) === ownersIn(to)) return [];
  return [{ kind: 'keys', servers: foundersOf(to.plugin, to.scenario).length }];
}
