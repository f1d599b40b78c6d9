/** The moves of the search: the faults and repairs with which each begins, and the requests that it sends. */
import type { Choice } from '#model/choice.ts';
import { clientsIn, freeClientNames } from '#model/clients.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Tactics, Team } from '#model/question.ts';
import { isLinkOpen } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId, type Link, type World } from '#model/world.ts';

export interface Move {
  /** Choices that the world does not permit are left out. */
  readonly setup: readonly Choice[];
  readonly team: Team | null;
  /** Messages are delivered early, so that no timer fires while one is in flight. */
  readonly isRushed?: true;
}

/** Waiting comes first. Then each team is tried as it is, after a power failure of all servers, and in a rush. */
export function* movesIn(world: World, scenario: Scenario, tactics: Tactics): Generator<Move> {
  const servers = serversIn(world, scenario);
  const repairs = repairsFor(world, scenario);
  const restart = (node: NodeId): Choice => ({ type: 'restart', node });
  const wake = (nodes: readonly NodeId[]): readonly Choice[] =>
    nodes.flatMap((node): Choice[] => {
      const { status } = world.nodes[node]!;
      return status === 'up' ? [] : [{ type: status === 'paused' ? 'resume' : 'restart', node }];
    });
  const failPower = (node: NodeId): Choice => {
    const lose = world.nodes[node]!.unsynced.length;
    return lose === 0 ? { type: 'crash', node } : { type: 'crash', node, lose };
  };
  const heal: readonly Choice[] = Object.values(world.links).some(({ cut }) => cut) ? [{ type: 'heal' }] : [];
  const separate = (group: readonly NodeId[], from: readonly NodeId[]): readonly Choice[] => {
    const others = from.filter((id) => !group.includes(id));
    return others.length === 0 ? heal : [{ type: 'partition', groups: [group, others] }];
  };
  const gently = (team: Team): Move => ({
    setup: [...repairs, ...(team.setup ?? [...separate(team.group, servers), ...wake(team.group)])],
    team,
  });
  const harshly = (team: Team): Move => {
    const { group } = team;
    const links = group.flatMap((a) => group.filter((b) => a < b).map((b) => linkId(a, b)));
    const reset: readonly Choice[] = links.length === 0 ? [] : [{ type: 'reset', links }];
    const split = separate(group, Object.keys(world.nodes));
    return { setup: [...servers.map(failPower), ...split, ...repairs, ...reset, ...group.map(restart)], team };
  };

  yield { setup: [], team: null };
  const recovery = [...heal, ...repairs, ...wake(servers)];
  if (recovery.length > 0) yield { setup: recovery, team: null };
  const teams = tactics.teams(world);
  for (const some of [teams.slice(0, 2), teams.slice(2)]) {
    yield* some.map(gently);
    yield* some.filter(({ setup }) => setup === undefined).map(harshly);
  }
  for (const team of teams.slice(0, 2)) yield { ...gently(team), isRushed: true };
}

/** Restores slow disks, and ends every network fault except cuts. */
function repairsFor({ links, network, nodes, packets }: World, scenario: Scenario): readonly Choice[] {
  const where = (test: (link: Link) => boolean): readonly string[] =>
    Object.keys(links).filter((id) => test(links[id]!));
  const choices: Choice[] = [
    { type: 'releaseLink', links: where(({ held }) => held) },
    { type: 'slow', links: where(({ latency }) => latency !== null), latency: null },
    { type: 'lossy', links: where(({ loss }) => loss !== null), loss: null },
    ...packets.filter(({ held }) => held).map(({ id }): Choice => ({ type: 'release', packet: id })),
  ];
  for (const [node, { disk }] of Object.entries(nodes))
    if (disk !== undefined) choices.push({ type: 'slowDisk', node, latency: null });
  if (network.loss > 0) choices.push({ type: 'loss', probability: 0 });
  if (network.latency[1] > scenario.network.latency[1])
    choices.push({ type: 'latency', latency: scenario.network.latency });
  return choices.filter((choice) => !('links' in choice) || choice.links.length > 0);
}

/** Sends a request from an idle client, or else from a new one, or else from one that restarts for it. */
export function requestChoices(world: World, scenario: Scenario, to: NodeId, command: string): readonly Choice[] {
  const clients = clientsIn(world, scenario);
  const idle = clients.find((id) => world.nodes[id]!.status === 'up' && !('deadline' in world.nodes[id]!.timers));
  const free = idle ?? freeClientNames({ ...scenario, clients })[0];
  const node = free ?? clients[0]!;
  const choices: Choice[] =
    free === undefined
      ? [
          { type: 'crash', node },
          { type: 'restart', node },
        ]
      : [];
  if (idle === undefined || !isLinkOpen(world, node, to) || !isLinkOpen(world, to, node))
    choices.push({ type: 'client', node, to });
  return [...choices, { type: 'request', node, to, command }];
}
