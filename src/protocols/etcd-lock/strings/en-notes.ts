/** English for what etcd's servers and clients did, and why. */
import { quantity } from '#base/english.ts';
import type { EtcdRule, NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import { isOrAre, list } from '#protocols/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/kit/strings/texts.ts';

export const englishNotes = noteTexts<NoteParams, EtcdRule>({
  'lease-granted': ({ lease, client, ttl }, node) => `${node} grants lease ${lease} to ${client}
    It runs out after ${ttl} ms without a keep-alive. The lease is in the log; its deadline is the leader’s alone.`,
  'lease-renewed': ({ lease, client, ttl, expired, cleared }, node) => `${node} renews lease ${lease} of ${client}
    ${expired ? `It promises ${ttl} ms more, although the revocation of this lease is under way.` : `The deadline is ${ttl} ms from now. ${cleared ? 'Its checkpoint is cleared.' : 'Nothing is written to the log.'}`}`,
  'keep-alive-waits': ({ lease, client }, node) => `${node} does not renew lease ${lease}
    Its revocation is under way. When that is applied, ${client} is told that the lease has ended.`,
  'lease-not-found': ({ lease, client }, node) => `${node} does not find lease ${lease} of ${client}
    Its store has no such lease, and so no key of it.`,
  'lease-ran-out': ({ lease, client, logged, confirms }, node) => `Lease ${lease} of ${client} runs out at ${node}
    ${logged ? `${node} ${confirms ? 'first makes sure that it still leads, by a round of heartbeats' : 'proposes to revoke it'}. The lease and its keys stay until the revocation is applied.` : `${node} deletes it and its keys in its own store. The other servers keep them.`}`,
  'revocation-confirmed': ({ lease, client }, node) => `${node} proposes to revoke lease ${lease} of ${client}
    A majority has confirmed it as the leader since the lease ran out, so no successor had renewed the lease by then.`,
  'lease-revoked': ({ lease, client, keys, revision, operator }, node) => `${node} revokes lease ${lease} of ${client}
    ${operator ? 'An operator has asked for it. ' : ''}${keys.length === 0 ? 'It had no keys.' : `${list(keys)} ${isOrAre(keys)} deleted at revision ${revision}.`}`,
  'revocation-dropped': ({ lease, client }, node) => `${node} leaves lease ${lease} of ${client} alone
    Its own deadline for the lease has passed, but Raft says that it no longer leads. Keep-alives may go to another server.`,
  'revocation-forwarded': ({ lease, client, leader }, node) => `${node} proposes to revoke lease ${lease} of ${client}
    Its lessor does not know yet that ${leader} leads, and its old deadline has passed. The proposal is forwarded to ${leader}.`,
  'lessor-promoted': ({ leases, millis, checkpoints }, node) => `${node} takes over ${quantity(leases, 'lease')}
    It does not know when the last keep-alives came. ${millis === null ? 'It counts each TTL from when it learned of the lease.' : `So each lease${checkpoints > 0 ? ' without a checkpoint' : ''} gets ${millis} ms: a whole TTL and an election timeout.`}`,
  'checkpoint-proposed': ({ lease, client, remaining }, node) => `${node} proposes a checkpoint of lease ${lease}
    The lease of ${client} has at most ${remaining} ms left. With that in the log, the next leader need not begin its TTL anew.`,
  'checkpoint-cleared': ({ lease, client }, node) => `${node} proposes to clear the checkpoint of lease ${lease}
    The keep-alive of ${client} waits for that entry. Otherwise the next leader would shorten a lease that has been renewed.`,
  'checkpoint-used': (
    { lease, client, remaining, millis },
    node,
  ) => `${node} gives lease ${lease} of ${client} ${millis} ms
    That is the ${remaining} ms of its latest checkpoint and an election timeout.`,
  'lessor-demoted': (_, node) => `${node} drops the deadlines of all leases
    Its lessor has now learned that it no longer leads.`,
  'key-created': ({ client, key, revision, owner }, node, off) => `${node} creates ${key} for ${client}
    Its create revision is ${revision}. The ${allOn(off, 'oldest-owns') ? 'oldest key' : 'first key by name'} under the prefix is ${owner === key ? 'this one' : owner}, and that owns the lock.`,
  'key-exists': ({ client, key, created, again }, node) => `${node} finds that ${key} exists
    ${again === null ? `The request of ${client} has come before. The key keeps its place, revision ${created}.` : `It puts the key again at revision ${again}, and answers with that. The key’s create revision is still ${created}.`}`,
  'key-deleted': ({ client, key, revision }, node) => `${node} ${revision === null ? 'does not find' : 'deletes'} ${key}
    ${client} gives up its place. ${revision === null ? 'There is nothing to delete.' : `The store is at revision ${revision}.`}`,
  'guard-skipped': ({ client, lock }, node) => `${node} does not check the lock of ${client}
    The key with which it got ${lock} is gone, but its transaction has no comparison.`,
  'watch-set': ({ client, key, gone }, node) => `${node} watches ${key} for ${client}
    ${gone ? 'The key that the client saw is gone already, and the watch tells only of what happens from now on.' : 'When it applies the deletion of that key, it tells the client.'}`,
  'watch-fires': ({ client, key, past, snapshot }, node) => `${node} tells ${client} that ${key} is deleted
    ${past ? 'That happened before the watch arrived, but after the revision at which the watch begins.' : `${client} has a watch on that key${snapshot ? ', and the snapshot that has just come no longer has it' : ''}.`}`,
  'waits-for-key': ({ key, revision }, node, off) => `${node} waits for the deletion of ${key}
    At revision ${revision} that was the ${allOn(off, 'wait-for-next-older') ? 'next older' : 'oldest'} key under the prefix.`,
  'no-older-key': ({ key, checks }, node) => `${node} finds no older key
    ${checks ? `It reads its own key ${key}: its lease may have ended while it waited.` : `It does not look whether its own key ${key} still exists.`}`,
  'header-token': ({ key, created, revision }, node) => `${node} takes revision ${revision} as its token
    That is the store’s revision in the header of the latest answer. Its key ${key} was created at revision ${created}.`,
  'own-key-lost': ({ key, exists }, node) => `${node} does not take the lock
    ${exists ? `It has given up the lease of its key ${key}.` : `Its key ${key} is gone: the lease ended while it waited.`}`,
});
