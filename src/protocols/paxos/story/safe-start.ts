/** Initial disks may hold votes that no run of Paxos could have cast, and then two values can be chosen. */
import type { Env, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { isQuorum, type Roles } from '#protocols/paxos/node/roles.ts';
import { EMPTY_DISK, type ServerDurable } from '#protocols/paxos/node/state.ts';
import { format } from '#protocols/paxos/text/format.ts';
import { proposerOf, roundOf } from '#protocols/shared/ballots/node/ballot.ts';

/** True if, for every initial vote, no other value can be chosen in a lower ballot or proposed in the same one. */
export function isSafeStart({ disks, servers }: Scenario, roles: Roles, env: Env): boolean {
  const parsed = new Map(Object.entries(disks).map(([node, disk]) => [node, format(disk, env)]));
  const diskOf = (node: NodeId): ServerDurable => parsed.get(node) ?? EMPTY_DISK;
  const votes = [...parsed.values()].filter(({ vVal }) => vVal !== null);
  const canBeChosen = ({ vBal }: ServerDurable): boolean =>
    isQuorum(roles, 2, (node) => diskOf(node).vBal === vBal || diskOf(node).promised <= vBal);
  return votes.every(({ vBal, vVal }) => {
    const proposer = diskOf(proposerOf(vBal, servers)!);
    const isBallotUsedUp = proposer.promised >= vBal || proposer.round >= roundOf(vBal);
    const willBeFound = isQuorum(roles, 2, (node) => diskOf(node).vBal >= vBal);
    const rivals = votes.filter((other) => other.vVal !== vVal && other.vBal <= vBal);
    return (
      (isBallotUsedUp || willBeFound) &&
      isQuorum(roles, 1, (node) => diskOf(node).promised >= vBal) &&
      rivals.every((other) => other.vBal < vBal && !canBeChosen(other))
    );
  });
}
