/** How many servers a cluster can lose at once, according to the quorum function that defines an outage. */
import { WriterFinder } from '#checks/summary/writer.ts';
import { replay } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Cell } from './cell.ts';
import { serversBySite } from './failures.ts';

export interface Margin {
  /** The servers that count towards a quorum. */
  readonly voters: readonly NodeId[];
  readonly quorum: number;
  /** How many voters can be down at once. */
  readonly canFail: number;
  /** The sites that have voters and can be lost, and how many more voters can then fail. */
  readonly afterSiteLoss: readonly { readonly site: string; readonly canFail: number }[];
}

/** Returns null if the runs show that a quorum is not enough, as when the timeouts are too short for the distances. */
export function findMargin(
  plugin: ProtocolPlugin,
  { cluster, cells }: { readonly cluster: Scenario; readonly cells: readonly Cell[] },
): Margin | null {
  const healthy = cells.find(({ failure, verdict }) => failure.kind === 'none' && verdict === 'survives');
  if (healthy === undefined || cells.some(failsDespiteQuorum)) return null;
  const { world } = replay(plugin.protocol, healthy.traces!.median.trace).at(-1)!;
  const leader = new WriterFinder(plugin, cluster).writerIn(world);
  if (leader === null) return null;
  const { state } = world.nodes[leader]!;
  const { voters, quorum } = probeQuorum(cluster.servers, (nodes) => plugin.writeRule!.isQuorum(state, nodes));
  const canFail = voters.length - quorum;
  const afterSiteLoss = [];
  for (const [site, servers] of serversBySite(cluster)) {
    const lost = servers.filter((id) => voters.includes(id)).length;
    if (lost === 0) continue;
    if (cells.some(({ leaderIn, verdict }) => leaderIn === site && verdict === 'cannot-lead')) return null;
    if (lost <= canFail) afterSiteLoss.push({ site, canFail: canFail - lost });
  }
  return { voters, quorum, canFail, afterSiteLoss };
}

function failsDespiteQuorum({ failure, verdict }: Cell): boolean {
  const isOnlyCrashes = ['none', 'leader-crashes', 'follower-crashes', 'site-down'].includes(failure.kind);
  return isOnlyCrashes && (verdict === 'no-leader' || verdict === 'unstable');
}

/** All voters have the same weight, so a server is a voter if it can replace a member of a smallest quorum. */
function probeQuorum(
  servers: readonly NodeId[],
  isQuorum: (nodes: readonly NodeId[]) => boolean,
): Pick<Margin, 'voters' | 'quorum'> {
  let smallest = servers;
  for (const server of servers) {
    const others = smallest.filter((id) => id !== server);
    if (isQuorum(others)) smallest = others;
  }
  const voters = servers.filter((id) => smallest.includes(id) || isQuorum([id, ...smallest.slice(1)]));
  return { voters, quorum: smallest.length };
}
