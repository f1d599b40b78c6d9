/** English strings that explain the steps of etcd's servers and clients. */
import { quantity } from '#base/english.ts';
import type { EtcdRule, NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import { isOrAre, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';

export const englishNotes = noteTexts<NoteParams, EtcdRule>({
  'lease-granted': ({ lease, client, ttl }, node) => `${node} grants lease ${lease} to ${client}
    It expires after ${ttl} ms without a keep-alive. The lease is stored in the log, but only the leader tracks its deadline.`,
  'lease-renewed': ({ lease, client, ttl, expired, cleared }, node) => `${node} renews ${client}’s lease ${lease}
    ${expired ? `It grants another ${ttl} ms, although the lease is already being revoked.` : `The deadline is ${ttl} ms from now. ${cleared ? 'Its checkpoint is cleared.' : 'Nothing is written to the log.'}`}`,
  'keep-alive-waits': ({ lease, client }, node) => `${node} does not renew lease ${lease}
    The lease is being revoked. Once the revocation is applied, ${client} is notified that the lease has ended.`,
  'lease-not-found': ({ lease, client }, node) => `${node} cannot find ${client}’s lease ${lease}
    Its store has no such lease, and therefore no keys attached to it.`,
  'lease-ran-out': ({ lease, client, logged, confirms }, node) => `${client}’s lease ${lease} expires on ${node}
    ${logged ? `${node} ${confirms ? 'first sends a round of heartbeats to verify that it is still the leader' : 'proposes to revoke it'}. The lease and its keys stay until the revocation is applied.` : `${node} deletes it and its keys in its own store. The other servers keep them.`}`,
  'revocation-confirmed': ({ lease, client }, node) => `${node} proposes to revoke ${client}’s lease ${lease}
    A majority has confirmed its leadership since the lease expired, so no successor had renewed the lease by then.`,
  'lease-revoked': ({ lease, client, keys, revision, operator }, node) => `${node} revokes ${client}’s lease ${lease}
    ${operator ? 'An operator requested this. ' : ''}${keys.length === 0 ? 'It had no keys.' : `${list(keys)} ${isOrAre(keys)} deleted at revision ${revision}.`}`,
  'revocation-dropped': ({ lease, client }, node) => `${node} does not revoke ${client}’s lease ${lease}
    Its own deadline for the lease has passed, but Raft reports that it is no longer the leader. The keep-alives may be going to another server.`,
  'revocation-forwarded': ({ lease, client, leader }, node) => `${node} proposes to revoke ${client}’s lease ${lease}
    Its lessor does not know yet that ${leader} is the leader, and its old deadline has passed. The proposal is forwarded to ${leader}.`,
  'lessor-promoted': ({ leases, millis, checkpoints }, node) => `${node} takes over ${quantity(leases, 'lease')}
    It does not know when the last keep-alives arrived. ${millis === null ? 'It counts each TTL from when it learned of the lease.' : `So each lease${checkpoints > 0 ? ' without a checkpoint' : ''} gets ${millis} ms: a full TTL plus an election timeout.`}`,
  'checkpoint-proposed': ({ lease, client, remaining }, node) => `${node} proposes a checkpoint of lease ${lease}
    ${client}’s lease has at most ${remaining} ms left. With that in the log, the next leader does not have to reset the TTL.`,
  'checkpoint-cleared': ({ lease, client }, node) => `${node} proposes to clear the checkpoint of lease ${lease}
    ${client}’s keep-alive waits for that entry. Otherwise the next leader would shorten a lease that has been renewed.`,
  'checkpoint-used': (
    { lease, client, remaining, millis },
    node,
  ) => `${node} gives ${client}’s lease ${lease} another ${millis} ms
    That is the ${remaining} ms from its latest checkpoint, plus an election timeout.`,
  'lessor-demoted': (_, node) => `${node} drops the deadlines of all leases
    Its lessor has now learned that it is no longer the leader.`,
  'key-created': ({ client, key, revision, owner }, node, off) => `${node} creates ${key} for ${client}
    Its create revision is ${revision}. The ${allOn(off, 'oldest-owns') ? 'oldest key' : 'first key by name'} under the prefix is ${owner === key ? 'this one' : owner}, which owns the lock.`,
  'key-exists': ({ client, key, created, again }, node) => `${node} finds that ${key} already exists
    ${again === null ? `${client}’s request is a retry. The key keeps its place in the queue, at revision ${created}.` : `It puts the key again at revision ${again} and returns that revision. The key’s create revision is still ${created}.`}`,
  'key-deleted': ({ client, key, revision }, node) => `${node} ${revision === null ? 'cannot find' : 'deletes'} ${key}
    ${client} leaves the queue. ${revision === null ? 'There is nothing to delete.' : `The store is at revision ${revision}.`}`,
  'guard-skipped': ({ client, lock }, node) => `${node} does not check ${client}’s lock
    The key through which ${client} acquired ${lock} is gone, but the transaction does not compare it.`,
  'watch-set': ({ client, key, gone }, node) => `${node} watches ${key} for ${client}
    ${gone ? 'The key that the client saw has already been deleted, and the watch reports only future events.' : 'When it applies the deletion of that key, it notifies the client.'}`,
  'watch-fires': ({ client, key, past, snapshot }, node) => `${node} notifies ${client} that ${key} was deleted
    ${past ? 'That happened before the watch arrived, but after the watch’s start revision.' : `${client} has a watch on that key${snapshot ? ', which is missing from the snapshot that has just arrived' : ''}.`}`,
  'watch-cancelled': (
    { client, key, isNew },
    node,
  ) => `${node} ${isNew ? 'refuses' : 'cancels'} ${client}’s watch on ${key}
    The watch requires a leader, and ${node} ${isNew ? 'has none' : 'has had none for three election timeouts'}.`,
  'watch-stays': ({ server }, node) => `${node} leaves its watch at ${server}
    The watch is a separate stream, and its connection is still open. Only ${server} can tell ${node} that its turn has come.`,
  'watch-moves': ({ from, to }, node) => `${node} moves its watch to ${to}
    Its connection to ${from} has failed.`,
  'watch-fails': ({ key }, node) => `${node}’s watch fails with “no leader”
    The mutex deletes its key ${key} and returns the error. A new attempt would join the end of the queue.`,
  'waits-for-key': ({ key, revision }, node, off) => `${node} waits for the deletion of ${key}
    At revision ${revision} that was the ${allOn(off, 'wait-for-next-older') ? 'next older' : 'oldest'} key under the prefix.`,
  'no-older-key': ({ key, checks }, node) => `${node} finds no older key
    ${checks ? `It reads its own key ${key}, because its lease may have expired while it waited.` : `It does not check whether its own key ${key} still exists.`}`,
  'header-token': ({ key, created, revision }, node) => `${node} uses revision ${revision} as its token
    That is the store’s revision in the header of the latest response. Its key ${key} was created at revision ${created}.`,
  'own-key-lost': ({ key, exists }, node) => `${node} does not take the lock
    ${exists ? `It has given up the lease of its key ${key}.` : `Its key ${key} is gone, because the lease expired while it waited.`}`,
});
