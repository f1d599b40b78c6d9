/** How Redlock's runs are narrated in rounds. */
import type { Tally } from '#model/story/story.ts';
import { NOTES, type RestartNotes } from '#protocols/redlock/node/notes.ts';
import { restartStoryStrings } from '#protocols/redlock/strings/en-story.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { oncePerOperation, step, type LockScene } from '#protocols/shared/locks/story/scene.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';
import { neededToSet } from '#protocols/shared/redis/node/library.ts';
import type { KeyspaceState } from '#protocols/shared/redis/node/state.ts';
import {
  attemptOf,
  causeOfLoss,
  keyLines,
  libraryLines,
  type RedisNotes,
} from '#protocols/shared/redis/story/story.ts';

function mastersWithKey(lock: string, scene: LockScene): Tally {
  const { env } = scene.state as KeyspaceState;
  const masters = lockServers(env);
  const hasKey = (id: string): boolean =>
    (scene.world.nodes[id]!.state as KeyspaceState | null)?.keys[lock]?.grant === attemptOf(scene);
  return { nodes: masters.filter(hasKey), need: neededToSet(env, masters.length), of: masters.length };
}

export const redlockRoundTable = lockRoundTable<RedisNotes & RestartNotes>((shared, language) => {
  const strings = restartStoryStrings[language];
  return {
    grantor: 'majority',
    notes: NOTES,
    timeouts: ['answers'],
    lines: {
      ...keyLines(shared, language, mastersWithKey),
      ...libraryLines(shared, language),
      'ignores-command': {
        name: strings.restartDelay,
        weight: 'detail',
        same: oncePerOperation,
        say: ({ client }, { nodes }) => strings.staysSilent(nodes, client),
      },
      'answers-again': {
        ...step(strings.restartDelay),
        skip: ({ after }) => after !== 'wait',
        say: (_, { node }) => strings.servesAgain(node),
      },
    },
    causeOfLoss: causeOfLoss(language),
  };
});
