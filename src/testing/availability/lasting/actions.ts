/** What a user can do in the page, as lines for `Trial.act`. A semicolon separates the lines of one action. */
import type { NodeId } from '#model/protocol.ts';
import { cutBetween, except, subsets, subsetsUpTo } from '#testing/availability/faults.ts';
import type { Trial } from '#testing/availability/trial.ts';
import type { Cluster } from './clusters.ts';
import { membershipsIn } from './quorums.ts';

/** The actions that are possible now. c1 is the user's client, and c2 the administrator. */
export function actionsIn(trial: Trial, cluster: Cluster): readonly string[] {
  const { servers, clients } = trial.scenario;
  const { nodes, links } = trial.world;
  const members = membershipsIn(trial).at(-1)!;
  const ofServer = (id: NodeId) => [
    ...{
      up: [`crash ${id}`, `pause ${id}`, `crash ${id}; restart ${id} empty`, `request c2>${id} ${cluster.write} 5`],
      paused: [`crash ${id}`, `resume ${id}`],
      down: [`restart ${id}`, `restart ${id} empty`],
    }[nodes[id]!.status],
    cutBetween([id], [...servers, ...clients]),
    `cut c1-${id}`,
    `cut ${id}>c1`,
    ...['rate 0.25', 'rate 4', 'jump 10s'].map((change) => `clock ${id} ${change}`),
    ...(cluster.commands?.(id, members.includes(id), nodes[id]!.status === 'up') ?? []),
  ];
  return [
    ...servers.flatMap(ofServer),
    ...subsetsUpTo(servers, servers.length >> 1).map(
      (side) => `partition ${side.join()} | ${except(servers, side).join()}`,
    ),
    ...subsets(servers, 2).flatMap(([a, b]) => [
      `cut ${a}-${b}`,
      `cut ${a}>${b}`,
      `cut ${b}>${a}`,
      `slow ${a}-${b} 500ms`,
    ]),
    'latency 50ms',
    'latency 200ms',
    ...(Object.values(links).some(({ cut }) => cut) ? ['heal'] : []),
  ];
}

/** The ends of the dialogs' ranges. Some of them multiply the events of a run, so they are only tried alone. */
export function extremesIn({ scenario: { servers } }: Trial): readonly string[] {
  return [
    ...servers.flatMap((id) => ['rate 0.01', 'rate 100', 'jump -60s'].map((change) => `clock ${id} ${change}`)),
    ...subsets(servers, 2).flatMap(([a, b]) => [`slow ${a}-${b} 60s`, `lossy ${a}-${b} 100%`]),
    'latency 1ms',
    'latency 1s',
    'loss 100%',
    'reorder on; duplication 100%',
  ];
}

/** The action without its nodes and numbers. */
export function kindOf(action: string): string {
  return action.replace(/[nc]\d|[\d.,|>\s-]/g, '');
}
