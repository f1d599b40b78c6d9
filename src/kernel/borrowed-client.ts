/**
 * A routed request may move the plan's own client to another side of the network. The plan's author did not put it
 * there, so the later lines must not be stranded with it.
 */
import { nodesOf } from '#model/choice-nodes.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, isCut } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type World } from '#model/world.ts';

/**
 * The best-connected server on the side from which this client was borrowed, in its own site if possible. It is
 * undefined unless the client is still away.
 */
export function homeOf(scenario: Scenario, world: World, client: NodeId): NodeId | undefined {
  if (world.borrowed?.node !== client) return undefined;
  const reach = (id: NodeId): number => contactsOf(world, id, serversIn(world, scenario)).length;
  const { sites } = scenario;
  const isLocal = (id: NodeId): number => Number(sites?.of[id] === sites?.of[client]);
  const [home] = world.borrowed.from.toSorted((a, b) => isLocal(b) - isLocal(a) || reach(b) - reach(a));
  return home !== undefined && isCut(world, client, home) ? home : undefined;
}

/** A borrowed client returns for a request that names it, and is reconnected together with its server. */
export function withBorrowedClient(
  scenario: Scenario,
  world: World,
  line: Choice,
  choices: readonly Choice[],
): readonly Choice[] {
  if (world.borrowed === undefined || 'routed' in line) return choices;
  const { node, to } = world.borrowed;
  const home = homeOf(scenario, world, node);
  if (home === undefined) return choices;
  if (choices.some((one) => one.type === 'request' && one.node === node && one.to !== to))
    return [{ type: 'client', node, to: home }, ...choices];
  const restored = choices.flatMap((one) => (one.type === 'mend' ? one.links : []));
  const isLeftBehind = serversIn(world, scenario).some(
    (id) => restored.includes(linkId(to, id)) && isCut(world, node, id) && !restored.includes(linkId(node, id)),
  );
  return isLeftBehind ? [...choices, { type: 'client', node, to }] : choices;
}

/** The value of `world.borrowed` after a plan line that stands for these choices. */
export function borrowedAfter(
  scenario: Scenario,
  world: World,
  line: Choice,
  [choice]: readonly Choice[],
): World['borrowed'] {
  const { borrowed } = world;
  if (line.type !== 'request') return borrowed && placesClient(line, borrowed.node) ? undefined : borrowed;
  if (!line.routed || choice?.type !== 'client' || choice.node !== line.node) return borrowed;
  const { node, to } = choice;
  const isAway = homeOf(scenario, world, node) !== undefined;
  return {
    node,
    to,
    from: isAway ? borrowed!.from : serversIn(world, scenario).filter((id) => !isCut(world, node, id)),
  };
}

/** Whether the line decides again where the client is. `isolate n1` lists it only as one of the other nodes. */
function placesClient(line: Choice, client: NodeId): boolean {
  if (line.type === 'partition') return !line.keepsCuts || line.groups.some((group) => group.join() === client);
  return line.type === 'heal' || ((line.type === 'client' || line.type === 'cut') && nodesOf(line).includes(client));
}
