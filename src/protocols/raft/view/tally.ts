/** Counts votes or copies, for the stage and the rounds. */
import type { Env, NodeId } from '#model/protocol.ts';
import type { Tally } from '#model/story.ts';
import { halves, majority } from '#protocols/raft/node/configuration.ts';
import type { Configuration } from '#protocols/raft/node/state.ts';

/** A joint configuration has two counts, unless the rule that it needs both majorities is off. */
export function tallyIn(env: Env, config: Configuration, nodes: readonly NodeId[]): Tally {
  const [first, second] = halves(env, config).map((voters) => ({
    nodes: nodes.filter((node) => voters.includes(node)),
    need: majority(env, voters.length),
    of: voters.length,
  }));
  return second === undefined ? first! : { ...second, old: first! };
}
