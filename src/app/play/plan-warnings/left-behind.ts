/** The line `client` copies only the cuts that exist when it runs, so a later one can part the client from its server. */
import { begin } from '#kernel/begin.ts';
import { refusal } from '#kernel/permits.ts';
import { resolveLine } from '#kernel/plan.ts';
import { nodeOf, nodesOf } from '#model/choice-nodes.ts';
import { parseAlias, zoneIn, type Choice, type ChoiceOf } from '#model/choice.ts';
import { hasWorkload } from '#model/clients.ts';
import { possibleNamesIn } from '#model/name-syntax.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { serversIn } from '#model/servers.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type World } from '#model/world.ts';
import { changesCuts, cutsLinks, type Line } from './line.ts';
import { planWarningStrings } from './strings/en.ts';
import { hasOpenRequest } from './waiting-request.ts';

type Placement = ChoiceOf<'client'>;

/** The lines that place clients and those that may then leave one behind, or none if nothing follows a placement. */
export function findPlacingLines(lines: readonly Line[]): readonly Line[] {
  const first = lines.findIndex(({ choice }) => choice.type === 'client');
  const last = lines.findLastIndex(({ choice }) => changesCuts(choice));
  const between = first < 0 ? [] : lines.slice(first, last + 1);
  return between.filter(({ choice }) => choice.type === 'client' || changesCuts(choice));
}

/** `worlds` has the world in which each of the placing lines runs, if that is known. */
export function findLeftBehind(
  protocol: Protocol,
  scenario: Scenario,
  lines: readonly Line[],
  worlds: ReadonlyMap<Choice, World>,
): ReadonlyMap<Line, Sentence> {
  const warnings = new Map<Line, Sentence>();
  const placed = new Map<NodeId, Placement>();
  for (const line of findPlacingLines(lines)) {
    const was = worlds.get(line.choice);
    if (was === undefined) continue;
    const choice = resolveLine(protocol, scenario, was, line.choice)[0]!;
    if (refusal(scenario, was, choice, protocol) !== null) continue;
    if (choice.type === 'client') {
      placed.set(choice.node, choice);
      continue;
    }
    const { world } = begin(protocol, scenario, was, choice, line.at);
    const parted = [...placed.values()].filter((one) =>
      listDifferences(scenario, world, one).some((link) => !listDifferences(scenario, was, one).includes(link)),
    );
    // A line that names the client moves it on purpose.
    for (const { node } of parted) if (names(line, node)) placed.delete(node);
    const left = parted.filter(({ node }) => placed.has(node) && isUsedAfter(line, lines, was, node));
    if (left.length === 0) continue;
    const corrected = withClientsInGroups(line, left);
    const print = (one: Choice): string => printPlan([[line.at, one]]);
    const instead = corrected === null ? [line.typed, ...left.map(print)] : [print(corrected)];
    const pairs = left.map(({ node, to }) => [node, to] as const);
    warnings.set(
      line,
      sentence((language) => planWarningStrings[language].leftBehind(line.typed, pairs, instead)),
    );
  }
  return warnings;
}

/** The client's links to servers that are not cut as its server's are. */
function listDifferences(scenario: Scenario, world: World, { node, to }: Placement): readonly string[] {
  const { links } = world;
  const servers = serversIn(world, scenario);
  const linksOf = (id: NodeId): readonly string[] => servers.flatMap((one) => [linkId(id, one), linkId(one, id)]);
  const copied = linksOf(to);
  return linksOf(node).filter((link, at) => (links[link]?.cut ?? false) !== (links[copied[at]!]?.cut ?? false));
}

/** `isolate n1` is translated to a line that lists every client, which its author did not. */
function names({ choice, typed }: Line, client: NodeId): boolean {
  return nodesOf(choice).includes(client) && possibleNamesIn(typed).includes(client);
}

/** Whether the client sends anything from where `line` leaves it, or has no other purpose than to be there. */
function isUsedAfter(line: Line, lines: readonly Line[], world: World, client: NodeId): boolean {
  const isRequest = ({ choice }: Line): boolean =>
    choice.type === 'request' && nodeOf(choice)!.split(',').includes(client);
  const moves = (one: Line): boolean =>
    one.choice.type === 'heal' || ((one.choice.type === 'client' || changesCuts(one.choice)) && names(one, client));
  const next = lines.slice(lines.indexOf(line) + 1).find((one) => isRequest(one) || moves(one));
  if (next !== undefined && isRequest(next)) return true;
  if (next?.at === line.at) return false;
  if (hasWorkload(world, client)) return true;
  return cutsLinks(line.choice) && (hasOpenRequest(world, client) || (next === undefined && !lines.some(isRequest)));
}

/** The partition with each client in its server's group. Null if it lists a client elsewhere, or names roles or zones. */
function withClientsInGroups({ choice: planned }: Line, left: readonly Placement[]): Choice | null {
  if (planned.type !== 'partition') return null;
  const listed = planned.groups.flat();
  const isPlain = listed.every((id) => parseAlias(id) === null && zoneIn(id) === null);
  if (!isPlain || left.some(({ node, to }) => listed.includes(node) || !listed.includes(to))) return null;
  const clientsAt = (group: readonly NodeId[]) => left.filter(({ to }) => group.includes(to)).map(({ node }) => node);
  return { ...planned, groups: planned.groups.map((group) => [...group, ...clientsAt(group)]) };
}
