/** How the runs of the etcd lock are narrated in rounds. */
import type { NodeId } from '#model/protocol.ts';
import { etcdLock } from '#protocols/etcd-lock/etcd-lock.ts';
import { ETCD_NOTES, type NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import { etcdStoryStrings } from '#protocols/etcd-lock/strings/en-story.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import { step, stepOfOperation, type LockLines, type LockScene } from '#protocols/shared/locks/story/scene.ts';
import { sessionEndLines, sessionLoss } from '#protocols/shared/locks/story/session-lines.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';
import type { LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import { watchBlamer } from './stuck-watch.ts';

type Notes = NoteParams & CallNotes;
type Strings = (typeof etcdStoryStrings)['en'];

const woken = (scene: LockScene<Notes>): readonly NodeId[] => notesOf(scene, 'watch-fires').map(({ client }) => client);
const cancelled = (scene: LockScene<Notes>): readonly NodeId[] =>
  notesOf(scene, 'watch-cancelled').map(({ client }) => client);

function queueLines({ names }: LockStoryStrings, strings: Strings): LockLines<Notes> {
  return {
    'key-created': ({ client, key, owner }) => ({
      ...step(owner === key ? names.granted : names.queued),
      say: (_, { node }) => strings.creates(node, client, owner === key),
      why: () => strings.whyKeys,
    }),
    'key-exists': { ...stepOfOperation(names.queued), say: ({ client }, { node }) => strings.findsKey(node, client) },
    'waits-for-key': { ...step(names.waiting), say: (_, { node }) => strings.waits(node) },
    'watch-set': {
      ...stepOfOperation(strings.names.watch),
      skip: ({ gone }) => !gone,
      say: ({ client }, { node }) => strings.watchesInVain(node, client),
    },
    'watch-fires': { ...step(names.woken), say: (_, group) => strings.notifies(group.node, woken(group)) },
    'watch-stays': {
      ...stepOfOperation(strings.names.watch),
      say: ({ server }, { node }) => strings.watchStays(node, server),
    },
    'watch-moves': {
      ...stepOfOperation(strings.names.watch),
      say: ({ from, to }, { node }) => strings.watchMoves(node, from, to),
    },
    'watch-cancelled': {
      ...step(strings.names.watch),
      say: (_, group) => strings.cancels(group.node, cancelled(group)),
    },
    'key-deleted': {
      ...step(names.released),
      skip: ({ revision }) => revision === null,
      say: ({ client }, group) => strings.deletes(group.node, client, woken(group)),
    },
    'guard-skipped': { ...step(names.write), say: ({ client }, { node }) => strings.skipsGuard(node, client) },
  };
}

function leaseLines(shared: LockStoryStrings, strings: Strings): LockLines<Notes> {
  const { names } = shared;
  const [expiry, renewal] = [step(names.expiry), stepOfOperation(names.renewal)];
  return {
    'lease-ran-out': { ...expiry, say: ({ client, logged }, { node }) => strings.runsOut(node, client, logged) },
    'lease-revoked': {
      ...step(strings.names.revoke),
      say: ({ client, keys, operator }, group) =>
        strings.revokes(group.node, client, keys.length > 0, operator, woken(group)),
    },
    'revocation-dropped': { ...expiry, say: ({ client }, { node }) => strings.dropsRevocation(node, client) },
    'revocation-forwarded': {
      ...expiry,
      say: ({ client, leader }, { node }) => strings.forwardsRevocation(node, client, leader),
    },
    'keep-alive-waits': { ...renewal, say: ({ client }, { node }) => strings.refusesKeepAlive(node, client) },
    'lease-renewed': {
      ...renewal,
      skip: ({ expired }) => !expired,
      say: ({ client }, { node }) => strings.renewsLate(node, client),
    },
    'lessor-promoted': {
      ...step(names.failover),
      skip: ({ leases, checkpoints }) => leases === 0 || checkpoints > 0,
      say: ({ leases, millis }, { node }) => shared.takesOver(node, leases, 'lease', millis !== null),
    },
    'checkpoint-used': {
      ...step(names.failover),
      say: ({ client, millis }, { node }) => strings.usesCheckpoint(node, client, millis),
    },
  };
}

export const etcdLockRoundTable = lockRoundTable<Notes>((shared, language) => {
  const strings = etcdStoryStrings[language];
  return {
    grantor: 'log',
    hasStickyClients: true,
    notes: ETCD_NOTES,
    lines: {
      ...queueLines(shared, strings),
      ...leaseLines(shared, strings),
      ...sessionEndLines(shared),
      'loses-connection': null,
    },
    causeOfLoss(scene) {
      if (scene.also('watch-fails')) return strings.watchFailed(scene.node);
      return scene.also('own-key-lost') ? strings.keyLost(scene.node) : sessionLoss(shared, scene);
    },
    blameWatch: watchBlamer(strings.causes),
    leader: { title: shared.leader, protocol: etcdLock },
  };
});
