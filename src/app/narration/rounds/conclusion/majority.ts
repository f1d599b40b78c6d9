/** Finds out whether a request has failed because its servers had no majority. */
import type { MissingMajority } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { serversAsked } from '#model/operation-relations.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { sitesIn } from '#model/sites.ts';
import type { EndOfRun, Summary, Voters } from '#model/story/conclusion.ts';
import type { Moment, World } from '#model/world.ts';

/** A majority that was there for only a moment, before a crash or after a repair, could not serve the request. */
const LEAST_SHARE_OF_WAIT = 0.9;

interface Request {
  readonly client: NodeId;
  readonly asked: readonly NodeId[];
}

/** Null unless the request has ended without success, and had no majority for nearly all of the time that it took. */
export function findMissingMajority(
  { moments, scenario }: Pick<EndOfRun, 'moments' | 'scenario'>,
  { votersFor }: Summary,
  operation: Operation,
): MissingMajority | null {
  const { client, command, invoked, returned } = operation;
  if (votersFor === undefined || returned === null || returned.outcome === 'ok') return null;
  const request = { client, asked: serversAsked(operation, moments) };
  const changes = moments.slice(invoked.seq, returned.seq).filter((one, index) => index === 0 || mayChangeReach(one));
  const periods = changes.flatMap(({ world }, index) => {
    const [missing] = votersFor(command, world).flatMap(
      (one) => examine(world, serversIn(world, scenario), one, request) ?? [],
    );
    return missing === undefined
      ? []
      : [{ missing, length: (changes[index + 1]?.world.now ?? returned.at) - world.now }];
  });
  const total = periods.reduce((sum, { length }) => sum + length, 0);
  if (total < LEAST_SHARE_OF_WAIT * (returned.at - invoked.at)) return null;
  return periods.toSorted((a, b) => b.length - a.length)[0]?.missing ?? null;
}

const mayChangeReach = ({ choice }: Moment): boolean => choice?.type !== 'deliver' && choice?.type !== 'fire';

function examine(
  world: World,
  servers: readonly NodeId[],
  { nodes, proposers = nodes }: Voters,
  { client, asked }: Request,
): MissingMajority | null {
  const running = runningAmong(world, nodes);
  const group = { size: nodes.length, names: nodes.length === servers.length ? null : nodes };
  const isMajority = (some: readonly NodeId[]): boolean => 2 * some.length > nodes.length;
  if (!isMajority(running))
    return { kind: 'stopped', running: running.length, sites: sitesDownIn(world, servers), ...group };
  const able = runningAmong(world, proposers).filter((node) => isMajority(contactsOf(world, node, running)));
  if (able.length === 0) return { kind: 'split', ...group };
  const reached = contactsOf(world, client, asked);
  // A server that reaches one of them may forward the request.
  const isCutOff = reached.length > 0 && reached.every((node) => contactsOf(world, node, able).length === 0);
  return isCutOff ? { kind: 'minority', client, reached } : null;
}

/** The sites that have servers, all of which are down. */
function sitesDownIn({ network, nodes }: World, servers: readonly NodeId[]): readonly string[] {
  const sites = sitesIn(network);
  if (sites === null) return [];
  return [...Map.groupBy(servers, (id) => sites.of[id]!)].flatMap(([site, own]) =>
    own.every((id) => nodes[id]!.status === 'down') ? [site] : [],
  );
}
