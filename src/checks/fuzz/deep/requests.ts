/** What clients and administrators do in the deep search. */
import { envOf } from '#kernel/initial-world.ts';
import { resolveLine, takesOperation } from '#kernel/plan.ts';
import type { ChoiceOf } from '#model/choice.ts';
import { clientsIn, freeClientNames } from '#model/clients.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Cluster } from './cluster.ts';
import { drawDuration, pickLeader, pickServer, type Search } from './search.ts';
import type { Walk } from './walk.ts';

type Request = ChoiceOf<'request'>;

/** False if a plan could not contain the request, for example because it was meant for other settings. */
function isValid({ plugin: { protocol }, scenario }: Cluster, { node, command }: Request): boolean {
  if (scenario.servers.includes(node)) return takesOperation(protocol, scenario, node, command);
  try {
    protocol.checkCommand?.(command, envOf(protocol, scenario, node));
    return true;
  } catch {
    return false;
  }
}

/** Returns false if no node could take the request. */
export function send(walk: Walk, line: Request): boolean {
  const { cluster, world } = walk;
  const requests = resolveLine(cluster.plugin.protocol, cluster.scenario, world, line) as readonly Request[];
  return requests.map((one) => isValid(cluster, one) && walk.act(one)).includes(true);
}

/** Any client may send a command, through any server. */
function fromClient(search: Search, walk: Walk, command: string, client?: NodeId): Request {
  const node = client ?? search.rng.pick(clientsIn(walk.world, walk.cluster.scenario));
  return { type: 'request', node, command, ...(search.rng.once(2) && { to: pickServer(search, walk) }) };
}

/** Reads or writes one key. */
export function access(search: Search, walk: Walk, client?: NodeId): void {
  const { accesses } = walk.cluster;
  if (accesses.length > 0) send(walk, fromClient(search, walk, search.rng.pick(accesses), client));
}

/** Usually sends one of the random test's requests. A transaction may be put together from the parts of others. */
export function request(search: Search, walk: Walk, client?: NodeId): void {
  const { rng } = search;
  const { requests } = walk.cluster;
  if (requests.length === 0 || rng.once(3)) return access(search, walk, client);
  let { command } = rng.pick(rng.pick(requests));
  if (command.includes('; ') && rng.once(2)) {
    const parts = requests.flat().flatMap((other) => (other.command.includes('; ') ? other.command.split('; ') : []));
    command = `${rng.pick(parts)}; ${rng.pick(parts)}`;
  }
  send(walk, fromClient(search, walk, command, client));
}

export function addClient(search: Search, walk: Walk): void {
  const { scenario } = walk.cluster;
  const [node] = freeClientNames({ ...scenario, clients: clientsIn(walk.world, scenario) });
  const isAdded = node !== undefined && walk.act({ type: 'client', node, to: pickServer(search, walk) });
  request(search, walk, isAdded ? node : undefined);
}

/** An administrator's command and the one that undoes it, as far as the subject has them. */
export function drawAdministration(search: Search, walk: Walk): readonly Request[] {
  const { rng } = search;
  const { administration, operations, plugin, scenario } = walk.cluster;
  if (operations.length > 0 && (administration === undefined || rng.once(3))) return [rng.pick(rng.pick(operations))];
  const node = (rng.once(2) ? pickLeader : pickServer)(search, walk);
  return (administration?.(rng, scenario) ?? []).map((command) =>
    plugin.protocol.operates?.(command) ? { type: 'request', node, command } : fromClient(search, walk, command),
  );
}

/** Gives an administrator's command. It may be repeated or undone later, whether or not it has finished. */
export function administer(search: Search, walk: Walk): void {
  const lines = drawAdministration(search, walk);
  if (lines.length === 0) return request(search, walk);
  if (!send(walk, lines[0]!)) return;
  for (const line of lines) if (search.rng.once(2)) walk.schedule(drawDuration(search, walk), line);
}

export function startLoads(walk: Walk): void {
  for (const load of walk.cluster.loads) send(walk, load);
}
