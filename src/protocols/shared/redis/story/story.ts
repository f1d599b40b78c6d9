/** The lines about keys and the client library, which the Redis lock and Redlock share. */
import type { Language } from '#model/language.ts';
import type { Tally } from '#model/story/story.ts';
import type { CauseOfLoss } from '#protocols/shared/locks/story/client-lines.ts';
import {
  clientIn,
  oncePerOperation,
  step,
  type LockLines,
  type LockScene,
} from '#protocols/shared/locks/story/scene.ts';
import type { LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import type { KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import type { Command } from '#protocols/shared/redis/node/state.ts';
import { redisStoryStrings } from '#protocols/shared/redis/strings/en-story.ts';

export type RedisNotes = KeyNotes & LibraryNotes;

/** The attempt that the event's command belongs to. */
export const attemptOf = ({ moment }: Pick<LockScene, 'moment'>): string => (moment.packet!.message as Command).grant;

/** `quorum` counts the masters that have the key which the event has set. */
export function keyLines(
  { names }: LockStoryStrings,
  language: Language,
  quorum: (lock: string, scene: LockScene) => Tally | undefined = () => undefined,
): LockLines<RedisNotes> {
  const strings = redisStoryStrings[language];
  return {
    'key-set': {
      name: strings.names.set,
      weight: 'step',
      same: ({ replaced }, scene) => [attemptOf(scene), replaced],
      say: ({ client, lock, ttl, replaced }, { nodes }) => strings.sets(nodes, client, lock, ttl, replaced),
      quorum: ({ lock }, group) => quorum(lock, group),
    },
    'key-exists': {
      name: names.busy,
      weight: 'detail',
      same: ({ client, lock, holder }, scene) => oncePerOperation({ client, lock, holder }, scene),
      say: ({ client, lock, holder }, { nodes }) => strings.refuses(nodes, client, lock, holder),
      why: () => strings.whyPolls,
    },
    'key-deleted': ({ client, lock, holder, own }) => ({
      name: names.released,
      weight: own ? 'detail' : 'step',
      same: (_, scene) => [attemptOf(scene), holder, own],
      say: (_, { nodes }) => strings.deletes(nodes, client, lock, holder, own),
    }),
    'key-left-alone': {
      name: names.unlock,
      weight: 'detail',
      same: oncePerOperation,
      // A client that is still asking also unlocks after each failed attempt.
      skip: ({ client, holder, extend }, { world }) =>
        extend || holder === null || holder === client || clientIn(world, client)?.current != null,
      say: ({ client, lock, holder }, { nodes }) => strings.keeps(nodes, client, lock, holder!),
    },
    'key-expired': {
      name: names.expiry,
      weight: 'step',
      same: ({ lock, holder }, scene) => oncePerOperation({ client: holder, lock }, scene),
      say: ({ holder, lock }, { nodes }) => strings.expires(nodes, holder, lock),
      why: () => strings.whyExpiry,
    },
    'key-removed': {
      ...step(names.operator),
      say: ({ holder, lock }, { nodes }) => strings.removes(nodes, holder, lock),
    },
  };
}

export function libraryLines({ names }: LockStoryStrings, language: Language): LockLines<RedisNotes> {
  const strings = redisStoryStrings[language];
  const failure = {
    weight: 'step',
    same: ({ lock, why }: RedisNotes['extension-fails'], scene: LockScene) => oncePerOperation({ lock, why }, scene),
  } as const;
  return {
    'try-fails': {
      ...failure,
      name: strings.names.attemptFails,
      // A plain refusal was narrated when the master refused.
      skip: ({ why, agreed }) => why === 'refused' && agreed === 0,
      say: (failed, { node }) => strings.attemptFails(node, failed),
    },
    'extension-fails': {
      ...failure,
      name: names.renewal,
      say: (failed, { node }) => strings.extensionFails(node, failed.lock, failed),
    },
    'validity-over': {
      ...step(names.expiry),
      skip: ({ stops }) => stops,
      say: ({ lock }, { node }) => strings.ignoresValidity(node, lock),
    },
  };
}

export function causeOfLoss(language: Language): CauseOfLoss<RedisNotes> {
  const strings = redisStoryStrings[language];
  return (scene) =>
    scene.also('validity-over')
      ? strings.validityOver(scene.node)
      : scene.also('extension-fails')
        ? strings.extensionRefused(scene.node)
        : null;
}
