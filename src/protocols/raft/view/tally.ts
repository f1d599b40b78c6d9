/** Counts votes, copies or replies, for the stage and the rounds. */
import type { Env, NodeId } from '#model/protocol.ts';
import type { Tally } from '#model/story/story.ts';
import { halves, majority } from '#protocols/raft/node/configuration.ts';
import { lastIndex } from '#protocols/raft/node/log.ts';
import type { Configuration, ServerState } from '#protocols/raft/node/state.ts';

/** A joint configuration has two counts, unless the rule that it needs both majorities is off. */
export function tallyIn(env: Env, config: Configuration, nodes: readonly NodeId[]): Tally {
  const [first, second] = halves(env, config).map((voters) => ({
    nodes: nodes.filter((node) => voters.includes(node)),
    need: majority(env, voters.length),
    of: voters.length,
  }));
  return second === undefined ? first! : { ...second, old: first! };
}

/** The entry whose copies a leader is counting. Copies of an entry from an earlier term do not commit it (§3.6.2). */
export function awaitedIndex({ commitIndex, leading, log }: ServerState): number | null {
  const index = Math.max(commitIndex + 1, leading?.termStart ?? Infinity);
  return index > lastIndex(log) ? null : index;
}

/** The leader, and the followers that have replied to a heartbeat round. By default, that is the oldest pending read's. */
export function readTally({ env, config, leading, reads }: ServerState, round?: number): Tally | null {
  const awaited = round ?? reads.find((read) => read.round !== null)?.round;
  if (leading === null || awaited == null) return null;
  const followers = Object.keys(leading.peers).filter((id) => leading.peers[id]!.round >= awaited);
  return tallyIn(env, config, [env.self, ...followers]);
}
