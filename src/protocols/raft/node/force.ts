/**
 * Forces a new cluster, which is an operator's last resort after the majority is lost for good. It is not part of Raft, and
 * it gives up Raft's guarantees. Unlike etcd's `--force-new-cluster`, the server keeps its whole log, because it stores no
 * commit index.
 */
import type { NodeId } from '#model/protocol.ts';
import { adoptConfig } from './configuration.ts';
import { becomeFollower, campaign } from './election.ts';
import { appended, lastIndex } from './log.ts';
import type { ServerTurn } from './server-turn.ts';
import type { ServerState } from './state.ts';

export const FORCE_NEW_CLUSTER = 'force-new-cluster';

/** The server appends a configuration of itself alone, and elects itself in the term of that entry. */
export function forceNewCluster(turn: ServerTurn): void {
  const { state } = turn;
  const { self, servers } = state.env;
  becomeFollower(turn);
  // @why forces-new-cluster
  const index = lastIndex(state.log) + 1;
  // @why forces-new-cluster
  const term = state.currentTerm + 1;
  const config = { voters: [self], old: null, learners: [], expelled: servers.filter((id) => id !== self) };
  turn.note('forces-new-cluster', { index, term });
  state.log = appended(state.log, [{ index, term, kind: 'config', config, client: null, seq: 0 }]);
  adoptConfig(turn);
  campaign(turn);
}

/** The new cluster ignores the servers that it left behind, unless its leader is adding one of them again. */
export function isExpelled({ config, leading }: ServerState, id: NodeId): boolean {
  return config.expelled !== undefined && config.expelled.includes(id) && leading?.peers[id] === undefined;
}
