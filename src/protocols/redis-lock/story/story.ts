/** How the runs of the Redis lock are narrated in rounds. */
import { NOTES, type ReplicationNotes } from '#protocols/redis-lock/node/notes.ts';
import { redisLock } from '#protocols/redis-lock/redis-lock.ts';
import { replicationStoryStrings } from '#protocols/redis-lock/strings/en-story.ts';
import { explained, explainedOnce } from '#protocols/shared/kit/story/notes.ts';
import { step, stepOfOperation, type LockLines, type LockScene } from '#protocols/shared/locks/story/scene.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';
import type { KeyspaceState } from '#protocols/shared/redis/node/state.ts';
import { causeOfLoss, keyLines, libraryLines, type RedisNotes } from '#protocols/shared/redis/story/story.ts';

type Notes = RedisNotes & ReplicationNotes;

function lostKeys(kept: readonly string[], { was, node }: LockScene): readonly string[] {
  return Object.keys((was.nodes[node]!.state as KeyspaceState).keys).filter((lock) => !kept.includes(lock));
}

export const redisLockRoundTable = lockRoundTable<Notes>((shared, language) => {
  const strings = replicationStoryStrings[language];
  const { names } = shared;
  const replication: LockLines<Notes> = {
    'replicas-confirm': {
      ...stepOfOperation(strings.names.wait),
      say: ({ replicas, lock, client }, { node }) => strings.confirms(node, replicas, lock, client),
    },
    promoted: {
      ...step(names.failover),
      say: ({ locks }, { node }) => strings.promoted(node, locks),
      why: () => strings.whyPromoted,
    },
    'already-master': explained(names.operator),
    'read-only': explainedOnce(names.failed),
    'follows-master': {
      ...step(names.failover),
      skip: ({ wasMaster }) => !wasMaster,
      say: ({ master }, { node }) => strings.stepsDown(node, master),
    },
    'keys-copied': {
      ...step(strings.names.sync),
      skip: ({ locks }, scene) => lostKeys(locks, scene).length === 0,
      say: ({ master, locks }, group) => strings.losesKeys(group.node, master, lostKeys(locks, group)),
    },
  };
  return {
    grantor: 'server',
    notes: NOTES,
    timeouts: ['answers'],
    lines: { ...keyLines(shared, language), ...libraryLines(shared, language), ...replication },
    causeOfLoss: causeOfLoss(language),
    leader: { title: shared.master, protocol: redisLock },
  };
});
