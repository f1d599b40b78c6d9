/** The servers on which an operation relied, and whether small or sloppy quorums explain that a read missed a write. */
import type { Env, NodeId } from '#model/protocol.ts';
import { booleanSetting, numberSetting, overlaps, quorumOf } from '#protocols/ring/node/settings.ts';
import type { Request } from '#protocols/ring/node/state.ts';

type Cluster = Pick<Env, 'config'>;

export interface UsedQuorum {
  readonly replicas: readonly NodeId[];
  readonly fallbacks: number;
}

/** Quorums are recorded only if this is true, because they would add states to model checking. */
export function mayMissWrites(cluster: Cluster): boolean {
  return !overlaps(cluster) || booleanSetting(cluster, 'sloppy');
}

/**
 * A fallback server is one that was asked in place of another, so a former owner counts as neither that nor a replica.
 * `asked` lacks the coordinator if it has only used its own copy in this step.
 */
export function usedQuorum(
  nodes: readonly NodeId[],
  owners: readonly NodeId[],
  asked: Request['asked'] = {},
): UsedQuorum {
  const fallbacks = nodes.filter((node) => (node in asked ? asked[node] !== null : !owners.includes(node)));
  const replicas = nodes.filter((node) => owners.includes(node) && !fallbacks.includes(node));
  return { replicas, fallbacks: fallbacks.length };
}

/** The part of a write's quorum that should still have the write. */
export function remainingQuorum(write: {
  readonly quorum?: UsedQuorum;
  readonly movedFrom?: readonly NodeId[];
}): UsedQuorum {
  const { quorum = usedQuorum([], []), movedFrom = [] } = write;
  return { ...quorum, replicas: quorum.replicas.filter((node) => !movedFrom.includes(node)) };
}

/** `lacking` is the number of replicas that still lack the write. */
export function settingBehind(
  cluster: Cluster,
  write: UsedQuorum,
  read: UsedQuorum,
  lacking: number,
): 'small-quorums' | 'sloppy-quorums' | null {
  // The quorums did overlap, so a replica has lost the write.
  if (read.replicas.some((node) => write.replicas.includes(node))) return null;
  const [asked, written] = [quorumOf(cluster, 'get') - read.fallbacks, quorumOf(cluster, 'put') - write.fallbacks];
  // The read did not wait for its quorum, which would have found the write.
  if (read.replicas.length < asked && lacking < asked) return null;
  if (!overlaps(cluster)) return 'small-quorums';
  return booleanSetting(cluster, 'sloppy') && asked + written <= numberSetting(cluster, 'copies')
    ? 'sloppy-quorums'
    : null;
}
