/** English for what the master and the clients' library did, and why. */
import { plural } from '#base/english.ts';
import type { EventKind, Refusal, Right } from '#protocols/chubby/node/messages.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import { list } from '#protocols/kit/strings/en-phrases.ts';
import { allOn, noteTexts } from '#protocols/kit/strings/texts.ts';

export const shown = (contents: string | null) => (contents === null ? 'empty' : `“${contents}”`);

const BLOCKS = {
  'fail-over': () => 'Not every session has acknowledged the fail-over event or expired yet.',
  held: (file: string) => `Another session holds ${file}. The call stays at the master until the lock can be had.`,
  'lock-delay': (file: string) => `${file} is closed for its lock-delay.`,
};

export const RIGHT_TO: { readonly [right in Right]: string } = {
  read: 'read',
  write: 'write and lock',
  acl: 'change the ACL of',
};

const REFUSALS: { readonly [why in Refusal]: (file: string, handle: boolean) => string } = {
  permission: (file, handle) =>
    handle
      ? `Its handle on ${file} was opened without the right to do that.`
      : `The ACL of ${file} does not permit it.`,
  'invalid-handle': (file) => `Its handle is for a file ${file} that has been deleted. It has to close that handle.`,
  'no-file': (file) => `There is no file ${file}.`,
  locked: (file) => `The lock of ${file} is held, so the file cannot be deleted.`,
  held: (file) => `Another session holds ${file}, and TryAcquire does not wait.`,
  'lock-delay': (file) => `${file} is closed for its lock-delay, and TryAcquire does not wait.`,
};

const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => `${file} has been written. The event does not carry the contents.`,
  'child-added': (file) => `${file} has been added to the directory.`,
  'child-removed': (file) => `${file} has been removed from the directory.`,
  'child-changed': (file) => `${file} in the directory has been changed.`,
  'handle-invalid': (file) => `The handle on ${file} is no longer valid.`,
  'lock-acquired': (file) => `Another session has acquired the lock of ${file}.`,
  'conflicting-request': (file) =>
    `Another session has asked for the lock of ${file}. A holder may release it, and need not.`,
  'master-failed-over': (file) => `There is a new master, and events for ${file} may have been lost.`,
};

const IMPOSSIBLE = {
  open: (file: string) => `It has ${file} open already, and must close it first.`,
  close: (file: string) => `It has no handle on ${file}.`,
  sequencer: (file: string) => `It does not hold ${file}.`,
};

const sequencer = (file: string, shared: boolean, generation: number) =>
  `${file}, ${shared ? 'shared' : 'exclusive'}, generation ${generation}`;

export const englishNotes = noteTexts<NoteParams, ChubbyRule>({
  'becomes-master': ({ sessions, lease, waits }, node) => `${node} becomes the master
    ${sessions === 0 ? 'Its epoch is in the database, which has no session.' : `It takes ${sessions === 1 ? 'one session' : `${sessions} sessions`} from the database, with a lease of ${lease} ms: ${waits ? 'the longest that the former master may have given' : 'the former master may have promised more'}.`}
    ${sessions === 0 ? '' : waits ? 'It serves no call until each session has acknowledged the fail-over event or expired.' : 'It serves calls at once, although it does not know what clients have cached.'}`,
  'fail-over-complete': (_, node) => `${node} serves calls again
    Each session has acknowledged the fail-over event or has ended.`,
  'ceases-as-master': (_, node) => `${node} is no longer the master
    It has learned of a higher ballot, and discards its leases, KeepAlives and blocked calls.`,
  'master-lease-over': (_, node) => `${node} has no master lease
    No majority has answered its heartbeats lately, so there may be another master. It extends no lease and reads no file.`,
  'master-lease-back': ({ lease }, node) => `${node} has its master lease again
    Clients could not renew meanwhile, so each session gets ${lease} ms from now.`,
  'not-master': ({ client, lapsed }, node) => `${node} does not answer ${client}
    ${lapsed ? 'Its master lease has run out.' : 'It is not the master.'}`,
  'other-epoch': ({ client, older }, node) => `${node} refuses a request of ${client}
    It was meant for ${older ? 'an earlier' : 'a later'} master. ${node} answers with its own epoch.`,
  'old-call': ({ client }, node) => `${node} ignores a request of ${client}
    It has had this one, or a later one, before.`,
  'session-created': ({ client, session }, node) => `${node} creates a session for ${client}
    ${session} is in the database, so a later master knows it too.`,
  'keepalive-held': ({ client }, node) => `${node} holds the KeepAlive of ${client}
    It answers when the lease is nearly over, or as soon as it has an event for ${client}.`,
  'lease-extended': ({ client, lease, events, shortened: shrunk }, node) => `${node} answers the KeepAlive of ${client}
    The lease now ends in ${lease} ms${shrunk ? `, earlier than ${node} had promised` : ''}.${events === 0 ? '' : ` The reply carries ${events === 1 ? 'an event' : `${events} events`}.`}`,
  'ends-session': ({ client, why }, node) => `${node} proposes to end the session of ${client}
    ${why === 'expired' ? 'Its lease has run out.' : 'An operator asks for it.'} Its locks go when the cell has decided that.`,
  'session-is-over': ({ client }, node) => `${node} refuses a request of ${client}
    The session that it names has ended, or its end is proposed.`,
  'lock-delayed': ({ file, delay }, node) => `${node} keeps ${file} closed for ${delay} ms
    A holder’s session ended without a release, so requests of that holder may still be under way.`,
  'lock-delay-over': ({ file }, node) => `${node} proposes to open ${file} again
    Its lock-delay has passed.`,
  'call-blocked': ({ client, file, why }, node) => `${node} lets ${client} wait
    ${BLOCKS[why](file)}`,
  'lock-granted': ({ client, file, generation, shared }, node) => `${node} grants ${file} to ${client}
    Its sequencer is: ${sequencer(file, shared, generation)}. The generation rises whenever the lock goes from free to held.`,
  'lock-released': ({ client, file, held }, node) => `${node} confirms the release of ${file} to ${client}
    ${held ? 'A release starts no lock-delay.' : 'Its session did not hold the lock, so nothing changes.'}`,
  'file-read': ({ client, file, contents, cachable }, node) => `${node} reads ${file} for ${client}
    The file is ${shown(contents)}. ${cachable ? `${node} notes that ${client} may cache it.` : `The file is about to change, so ${client} may not cache it.`}`,
  'write-waits': ({ client, file, caches }, node) => `${node} lets the change by ${client} wait
    ${list(caches)} may have cached ${file}. The change waits until each invalidation is acknowledged or its session has ended.`,
  'file-written': ({ client, file, contents }, node, off) => `${node} confirms the write of ${client}
    ${file} is now ${shown(contents)}.${allOn(off, 'invalidate-before-write') ? '' : ' The write has not waited for any cache.'}`,
  'call-refused': ({ client, file, why, handle }, node) => `${node} refuses a call of ${client}
    ${REFUSALS[why](file, handle)}`,
  'file-deleted': ({ client, file }, node) => `${node} confirms to ${client} that ${file} is deleted
    Handles on it are invalid, also if a file of that name is created again.`,
  'acl-changed': ({ client, file, right, clients }, node) => `${node} confirms the new ACL of ${file} to ${client}
    ${clients === null ? 'Everybody' : clients.length === 0 ? 'Nobody' : `Only ${list(clients)}`} may ${RIGHT_TO[right]} ${file}. Handles that are open keep their rights.`,
  'handle-opened': (
    { client, file, created, ephemeral, rights, events },
    node,
  ) => `${node} ${created ? 'creates and opens' : 'opens'} ${file} for ${client}
    The handle has the ${plural(rights.length, 'right')} ${list(rights)}${events ? ', and subscribes to events' : ''}. ${node} keeps it in memory only.
    ${ephemeral ? `${file} is ephemeral: it is deleted when no client has it open or locked.` : ''}`,
  'handle-closed': ({ client, file }, node) => `${node} closes the handle of ${client} on ${file}
    It raises no more events for that handle.`,
  'handle-recreated': ({ client, file }, node) => `${node} recreates the handle of ${client} on ${file}
    A former master opened it. The handle itself says which file it is for, and with which rights.`,
  'handle-stays-closed': ({ client, file }, node) => `${node} does not recreate the handle of ${client} on ${file}
    ${client} has closed it, and this packet is older than that.`,
  'keeps-ephemerals': ({ files, delay }, node) => `${node} keeps ${list(files)} for at least ${delay} ms
    The database does not say who has an ephemeral file open. Clients have this time to refresh their handles.`,
  'refresh-time-over': (_, node) => `${node} no longer waits for handles to be refreshed
    Once the fail-over is complete, it deletes each ephemeral file that nobody has open or locked.`,
  'deletes-ephemeral': ({ file }, node) => `${node} proposes to delete ${file}
    The file is ephemeral, and ${node} knows no handle on it.`,
  'ephemeral-deleted': ({ file }, node) => `${node} has deleted the ephemeral file ${file}
    Its contents and its ACL are gone.`,
  'event-raised': ({ clients, kind, file }, node) => `${node} has an event for ${list(clients)}
    ${EVENTS[kind](file)}
    The event goes out with a KeepAlive reply.`,
  'sequencer-checked': (
    { client, file, generation, shared, valid },
    node,
  ) => `${node} tells ${client} that the sequencer is ${valid ? 'valid' : 'not valid'}
    It reads: ${sequencer(file, shared, generation)}. ${valid ? 'The lock is' : 'The lock is not'} held in that mode and generation.`,

  'asks-about-sequencer': (
    { client, file, generation },
    node,
  ) => `${node} asks the cell about the sequencer of ${client}
    It reads: ${sequencer(file, false, generation)}. Until the master answers, ${node} serves no request.`,
  'check-pending': ({ client, full }, node) => `${node} drops a request of ${client}
    ${full ? 'Too many requests wait for the master.' : 'The same request waits for the master already.'}`,
  'sequencer-judged': (
    { client, file, generation, valid },
    node,
  ) => `${node} learns that the sequencer of ${client} is ${valid ? 'valid' : 'not valid'}
    ${valid ? `${file} was held in generation ${generation} when the master answered.` : `${file} is no longer held in generation ${generation}, so the request is not executed.`}`,

  'seeks-master': (_, node) => `${node} asks all replicas for the master
    It knows none, or an answer is overdue.`,
  'finds-master': ({ master }, node) => `${node} learns that ${master} is the master
    Its requests carry the epoch of that master from now on.`,
  'local-lease': (
    { lease, left },
    node,
    off,
  ) => `${node} ${left > 0 ? `relies on its session for ${left} ms` : 'gains no time from this reply'}
    The master gave ${lease} ms. ${allOn(off, 'client-lease-shorter') ? `${node} subtracts the time that KeepAlive and reply took, and allows for a faster clock at the master.` : `${node} counts all of it from now, although the reply took time.`}`,
  'in-jeopardy': ({ grace }, node) => `The session of ${node} is in jeopardy
    Its local lease is over, and it cannot tell whether the master has ended the session. It empties its cache and blocks its calls.
    It goes on asking for a grace period of ${grace} ms.`,
  'ignores-lease-end': (_, node) => `${node} goes on without a lease
    Its local lease is over, and it still relies on its locks and its cache.`,
  'safe-again': (_, node) => `The session of ${node} is safe again
    A master has answered within the grace period. The application was only delayed.`,
  'session-expired': ({ why }, node) => `The session of ${node} has expired
    ${why === 'grace' ? 'No master has extended its lease within the grace period.' : 'The master no longer has it.'} ${node} gives up its locks and its cache, and asks for a new session.`,
  'cache-invalidated': (
    { file },
    node,
  ) => `${node} ${file === null ? 'empties its cache' : `drops ${file} from its cache`}
    ${file === null ? 'There is a new master, and invalidations may have been lost.' : 'The file is about to be changed or deleted.'} The next KeepAlive acknowledges that.`,
  'cache-hit': ({ file, contents }, node) => `${node} reads ${file} from its cache
    Its copy is ${shown(contents)}. No message is sent.`,
  'file-received': ({ file, contents, cached }, node) => `${node} has read ${file}
    The file is ${shown(contents)}. ${cached ? 'It keeps a copy in its cache.' : 'It keeps no copy, because the file is being changed.'}`,
  'call-abandoned': ({ file, op, write, why }, node) => `${node} gives up “${op} ${file}”
    ${why === 'expired' ? 'Its session has expired.' : 'The operation has taken too long.'} ${write ? 'The outcome is unknown.' : 'The operation fails.'}`,
  'call-impossible': ({ file, op }, node) => `${node} cannot carry out this command
    ${IMPOSSIBLE[op](file)}`,
  'sequencer-given': ({ file, shared, generation }, node) => `${node} gets a sequencer from its library
    It reads: ${sequencer(file, shared, generation)}. Whoever receives it can ask the master whether it is still valid.`,
  'event-received': ({ kind, file }, node) => `${node} gets an event
    ${EVENTS[kind](file)}`,
});
