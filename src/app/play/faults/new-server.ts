/** Add a server and Replace…: starts a server, and has a client make it a member. */
import type { Branch } from '#app/run/branch.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { sitesIn } from '#model/sites.ts';
import { freeServerName } from '#model/server-names.ts';
import { serversIn, withCurrentNodes } from '#model/servers.ts';
import { routeCommand } from './route-command.ts';

export interface NewServer {
  readonly name: NodeId;
  /** Null if the cluster has no sites. */
  readonly site: string | null;
  /** The member that it replaces, if any. */
  readonly replaced: NodeId | null;
}

export interface NewServerSteps {
  /** The choices of each step: the server's start, and then one step per request. */
  readonly steps: readonly (readonly Choice[])[];
  readonly hasMajority: boolean;
}

/** A name like those of the replaced member or of the site's servers. The site is by default the replaced member's. */
export function suggestServer(branch: Branch, seq: number, replaced: NodeId | null, chosen?: string): NewServer {
  const { world } = branch.moments[seq]!;
  const servers = serversIn(world, branch.scenario);
  const sites = sitesIn(world.network);
  const site = chosen ?? sites?.of[replaced ?? servers[0]!] ?? null;
  const model = replaced ?? servers.findLast((id) => sites === null || sites.of[id] === site) ?? servers.at(-1)!;
  // The plan may add servers of its own later.
  const planned = branch.scenario.plan.flatMap(([, line]) => (line.type === 'server' ? line.node : []));
  const nodes = withCurrentNodes(branch.scenario, world);
  return { name: freeServerName({ ...nodes, servers: [...servers, ...planned] }, model), site, replaced };
}

/** Without sites, the server starts beside the one that is asked to add it, so it has none of the old member's cuts. */
export function stepsToAdd(branch: Branch, seq: number, { name, site, replaced }: NewServer): NewServerSteps {
  const { plugin, scenario, moments } = branch;
  const { world } = moments[seq]!;
  const { to, commands, hasMajority } = plugin.actions!.admit!(name, replaced, {
    scenario,
    world,
  });
  const start: Choice = { type: 'server', node: name, to: site === null ? to : `zone:${site}` };
  const first = routeCommand(branch, seq, to, commands[0]!);
  if (first === null) return { steps: [[start]], hasMajority };
  const { status, state } = world.nodes[to]!;
  // During an election, a request could be redirected to the old leader and get lost there.
  const mustWait = hasMajority && status === 'up' && plugin.protocol.leads(state) === null;
  // One client sends all requests, so that each waits for the one before it.
  const [request, ...later] = commands.map((command): Choice => ({
    type: 'request',
    node: first.sender.client,
    command,
    ...(mustWait && { held: true }),
  }));
  const opening = mustWait ? first.choices.with(-1, request!) : first.choices;
  return { steps: [[start], opening, ...later.map((one) => [one])], hasMajority };
}
