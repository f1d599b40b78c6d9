/** English strings that explain the steps of the master and the client library. */
import { plural } from '#base/english.ts';
import type { EventKind, Refusal, Right } from '#protocols/chubby/node/messages.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';

export const shown = (contents: string | null) => (contents === null ? 'empty' : `“${contents}”`);

const BLOCKS = {
  'fail-over': () => 'Some sessions have neither acknowledged the fail-over event nor expired yet.',
  held: (file: string) => `Another session holds ${file}. The call blocks on the master until the lock is available.`,
  'lock-delay': (file: string) => `${file} is unavailable until its lock-delay ends.`,
};

export const RIGHT_TO: { readonly [right in Right]: string } = {
  read: 'read',
  write: 'write and lock',
  acl: 'change the ACL of',
};

export const REFUSALS: { readonly [why in Refusal]: (file: string, handle: boolean) => string } = {
  permission: (file, handle) =>
    handle
      ? `Its handle on ${file} was opened without the required permission.`
      : `The ACL of ${file} does not permit it.`,
  'invalid-handle': (file) => `Its handle refers to a file ${file} that has been deleted. It has to close that handle.`,
  'no-file': (file) => `There is no file ${file}.`,
  locked: (file) => `The lock on ${file} is held, so the file cannot be deleted.`,
  held: (file) => `Another session holds ${file}, and TryAcquire does not wait.`,
  'lock-delay': (file) => `${file} is unavailable until its lock-delay ends, and TryAcquire does not wait.`,
};

export const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => `${file} has been written. The event does not carry the contents.`,
  'child-added': (file) => `${file} has been added to the directory.`,
  'child-removed': (file) => `${file} has been removed from the directory.`,
  'child-changed': (file) => `${file} in the directory has been changed.`,
  'handle-invalid': (file) => `The handle on ${file} is no longer valid.`,
  'lock-acquired': (file) => `Another session has acquired the lock on ${file}.`,
  'conflicting-request': (file) =>
    `Another session has requested the lock on ${file}. The holder may release it, but does not have to.`,
  'master-failed-over': (file) => `There is a new master, and events for ${file} may have been lost.`,
};

const IMPOSSIBLE = {
  open: (file: string) => `It already has ${file} open and must close it first.`,
  close: (file: string) => `It has no handle on ${file}.`,
  sequencer: (file: string) => `It does not hold ${file}.`,
};

const sequencer = (file: string, shared: boolean, generation: number) =>
  `${file}, ${shared ? 'shared' : 'exclusive'}, generation ${generation}`;

export const englishNotes = noteTexts<NoteParams, ChubbyRule>({
  'becomes-master': ({ sessions, lease, waits }, node) => `${node} becomes the master
    ${sessions === 0 ? 'It has recorded its epoch in the database, which contains no sessions.' : `It recovers ${sessions === 1 ? 'one session' : `${sessions} sessions`} from the database, with a lease of ${lease} ms${waits ? ', the longest that the former master could have granted' : ', although the former master may have granted more'}.`}
    ${sessions === 0 ? '' : waits ? 'It serves no calls until every session has acknowledged the fail-over event or expired.' : 'It serves calls immediately, although it does not know what clients have cached.'}`,
  'fail-over-complete': (_, node) => `${node} serves calls again
    Every session has acknowledged the fail-over event or has ended.`,
  'ceases-as-master': (_, node) => `${node} is no longer the master
    It has learned of a higher ballot, so it discards its leases, KeepAlives and blocked calls.`,
  'master-lease-over': (_, node) => `${node} has no master lease
    A majority has not acknowledged a recent heartbeat, so it cannot assume that it is still the master. It stops extending leases and serving reads.`,
  'master-lease-back': ({ lease }, node) => `${node} regains its master lease
    ${lease === null ? 'The lapse was brief, so only clients that are reconnecting after a fail-over get more time.' : `Clients could not renew in the meantime, so each session gets ${lease} ms from now.`}`,
  'not-master': ({ client, lapsed }, node) => `${node} does not reply to ${client}
    ${lapsed ? 'Its master lease has expired.' : 'It is not the master.'}`,
  'other-epoch': ({ client, older }, node) => `${node} refuses a request from ${client}
    It was meant for ${older ? 'an earlier' : 'a later'} master. ${node} replies with its own epoch.`,
  'old-call': ({ client }, node) => `${node} ignores a request from ${client}
    It has already received this request or a later one.`,
  'session-created': ({ client, session }, node) => `${node} creates a session for ${client}
    ${session} is stored in the database, so it survives a fail-over.`,
  'keepalive-held': ({ client }, node) => `${node} holds ${client}’s KeepAlive
    It will reply when the lease has nearly expired, or as soon as it has an event for ${client}.`,
  'lease-extended': ({ client, lease, events, shortened: shrunk }, node) => `${node} replies to ${client}’s KeepAlive
    The lease now ends in ${lease} ms${shrunk ? `, earlier than ${node} had guaranteed` : ''}.${events === 0 ? '' : ` The reply carries ${events === 1 ? 'an event' : `${events} events`}.`}`,
  'ends-session': ({ client, why }, node) => `${node} proposes to end ${client}’s session
    ${why === 'expired' ? 'The lease has expired.' : 'An operator requested this.'} The session’s locks are released once the cell commits the proposal.`,
  'session-is-over': ({ client }, node) => `${node} refuses a request from ${client}
    The request’s session has ended or is being ended.`,
  'lock-delayed': ({ file, delay }, node) => `${node} keeps ${file} unavailable for ${delay} ms
    The holder’s session ended without releasing the lock, so some of its requests may still be in flight.`,
  'lock-delay-over': ({ file }, node) => `${node} proposes to make ${file} available again
    Its lock-delay has passed.`,
  'call-blocked': ({ client, file, why }, node) => `${node} blocks ${client}’s call
    ${BLOCKS[why](file)}`,
  'lock-granted': ({ client, file, generation, shared }, node) => `${node} grants ${file} to ${client}
    Its sequencer is: ${sequencer(file, shared, generation)}. The generation increases whenever the lock goes from free to held.`,
  'lock-released': ({ client, file, held }, node) => `${node} acknowledges ${client}’s release of ${file}
    ${held ? 'A normal release does not start a lock-delay.' : 'Its session did not hold the lock, so nothing changes.'}`,
  'file-read': ({ client, file, contents, cachable }, node) => `${node} reads ${file} for ${client}
    The file is ${shown(contents)}. ${cachable ? `${node} records that ${client} may cache it.` : `The file is about to change, so ${client} may not cache it.`}`,
  'write-waits': ({ client, file, caches }, node) => `${node} blocks ${client}’s change
    ${list(caches)} may have cached ${file}. The change waits until each invalidation is acknowledged or its session has ended.`,
  'file-written': ({ client, file, contents }, node, off) => `${node} acknowledges ${client}’s write
    ${file} is now ${shown(contents)}.${allOn(off, 'invalidate-before-write') ? '' : ' The write did not wait for caches to be invalidated.'}`,
  'call-refused': ({ client, file, why, handle }, node) => `${node} refuses a call from ${client}
    ${REFUSALS[why](file, handle)}`,
  'file-deleted': ({ client, file }, node) => `${node} acknowledges ${client}’s deletion of ${file}
    Handles on the file stay invalid, even if a new file with the same name is created.`,
  'acl-changed': ({ client, file, right, clients }, node) => `${node} acknowledges ${client}’s new ACL for ${file}
    ${clients === null ? 'Any client' : clients.length === 0 ? 'No client' : `Only ${list(clients)}`} may ${RIGHT_TO[right]} ${file}. Open handles keep their rights.`,
  'handle-opened': (
    { client, file, created, ephemeral, rights, events },
    node,
  ) => `${node} ${created ? 'creates and opens' : 'opens'} ${file} for ${client}
    The handle has the ${plural(rights.length, 'right')} ${list(rights)}${events ? ', and subscribes to events' : ''}. ${node} keeps it in memory only.
    ${ephemeral ? `${file} is ephemeral: it is deleted when no client has it open or locked.` : ''}`,
  'handle-closed': ({ client, file }, node) => `${node} closes ${client}’s handle on ${file}
    It raises no more events for that handle.`,
  'handle-recreated': ({ client, file }, node) => `${node} recreates ${client}’s handle on ${file}
    A former master opened it. The handle itself identifies the file and the rights.`,
  'handle-stays-closed': ({ client, file }, node) => `${node} does not recreate ${client}’s handle on ${file}
    ${client} has closed it, and this packet was sent before the close.`,
  'keeps-ephemerals': ({ files, delay }, node) => `${node} keeps ${list(files)} for at least ${delay} ms
    The database does not record which clients have an ephemeral file open. Clients have this long to refresh their handles.`,
  'refresh-time-over': (_, node) => `${node} no longer waits for handles to be refreshed
    Once the fail-over is complete, it deletes each ephemeral file that no client has open or locked.`,
  'deletes-ephemeral': ({ file }, node) => `${node} proposes to delete ${file}
    The file is ephemeral, and ${node} knows of no handles on it.`,
  'ephemeral-deleted': ({ file }, node) => `${node} has deleted the ephemeral file ${file}
    Its contents and its ACL are gone.`,
  'event-raised': ({ clients, kind, file }, node) => `${node} has an event for ${list(clients)}
    ${EVENTS[kind](file)}
    The event is delivered in a KeepAlive reply.`,
  'sequencer-checked': (
    { client, file, generation, shared, valid },
    node,
  ) => `${node} tells ${client} that the sequencer is ${valid ? 'valid' : 'not valid'}
    The sequencer is: ${sequencer(file, shared, generation)}. ${valid ? 'The lock is' : 'The lock is not'} held in that mode and generation.`,

  'asks-about-sequencer': ({ client, file, generation }, node) => `${node} checks ${client}’s sequencer with the cell
    The sequencer is: ${sequencer(file, false, generation)}. ${node} serves no requests until the master replies.`,
  'check-pending': ({ client, full }, node) => `${node} drops a request from ${client}
    ${full ? 'Too many requests are waiting for the master.' : 'The same request is already waiting for the master.'}`,
  'sequencer-judged': (
    { client, file, generation, valid },
    node,
  ) => `${node} learns that ${client}’s sequencer is ${valid ? 'valid' : 'not valid'}
    ${valid ? `${file} was held in generation ${generation} when the master replied.` : `${file} is no longer held in generation ${generation}, so the request is not executed.`}`,

  'seeks-master': (_, node) => `${node} asks all replicas which one is the master
    It does not know the master, or a reply is overdue.`,
  'finds-master': ({ master }, node) => `${node} learns that ${master} is the master
    From now on its requests carry that master’s epoch.`,
  'local-lease': (
    { lease, left },
    node,
    off,
  ) => `${node} ${left > 0 ? `relies on its session for ${left} ms` : 'gains no time from this reply'}
    The master granted ${lease} ms. ${allOn(off, 'client-lease-shorter') ? `${node} subtracts the round-trip time of the KeepAlive, and allows for the master’s clock running faster.` : `${node} counts the full lease from now, ignoring the time that the reply was in flight.`}`,
  'in-jeopardy': ({ grace }, node) => `${node}’s session is in jeopardy
    Its local lease has expired, and it cannot tell whether the master has ended the session. It empties its cache and blocks its calls.
    It keeps trying to reach a master for a grace period of ${grace} ms.`,
  'ignores-lease-end': (_, node) => `${node} continues without a lease
    Its local lease has expired, but it keeps using its locks and its cache.`,
  'safe-again': (_, node) => `${node}’s session is safe again
    A master has replied within the grace period. The application was only delayed.`,
  'session-expired': ({ why }, node) => `${node}’s session has expired
    ${why === 'grace' ? 'No master has extended its lease within the grace period.' : 'The master has ended it.'} ${node} gives up its locks and its cache, and requests a new session.`,
  'cache-invalidated': (
    { file },
    node,
  ) => `${node} ${file === null ? 'empties its cache' : `drops ${file} from its cache`}
    ${file === null ? 'There is a new master, and invalidations may have been lost.' : 'The file is about to be changed or deleted.'} The next KeepAlive acknowledges that.`,
  'cache-hit': ({ file, contents }, node) => `${node} reads ${file} from its cache
    Its copy is ${shown(contents)}. No message is sent.`,
  'file-received': ({ file, contents, cached }, node) => `${node} has read ${file}
    The file is ${shown(contents)}. ${cached ? 'It keeps a copy in its cache.' : 'It does not cache it, because the file is being changed.'}`,
  'call-abandoned': ({ file, op, write, why }, node) => `${node} abandons “${op} ${file}”
    ${why === 'expired' ? 'Its session has expired.' : 'The operation timed out.'} ${write ? 'The outcome is unknown.' : 'The operation fails.'}`,
  'call-impossible': ({ file, op }, node) => `${node} cannot run this command
    ${IMPOSSIBLE[op](file)}`,
  'sequencer-given': ({ file, shared, generation }, node) => `${node} gets a sequencer from its library
    The sequencer is: ${sequencer(file, shared, generation)}. Any server that receives it can ask the master whether it is still valid.`,
  'event-received': ({ kind, file }, node) => `${node} receives an event
    ${EVENTS[kind](file)}`,
});
