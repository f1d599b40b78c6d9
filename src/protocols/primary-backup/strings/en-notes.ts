/** Explanations of the notes that servers and clients leave. */
import { allOn, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { ClientNotes, Inapplicable, ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { Product } from '#protocols/primary-backup/node/settings.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import type { EarlyEnd, Level } from '#protocols/primary-backup/node/state.ts';

const count = (n: number, one: string, many = `${one}s`) => `${n} ${n === 1 ? one : many}`;

const REACHED: { readonly [level in Level]: string } = {
  received: 'received it',
  synced: 'synced it to disk',
  applied: 'applied it',
};

const confirmed = (replicas: number, level: Level) =>
  `${replicas === 0 ? 'no replica has' : `${count(replicas, 'replica has', 'replicas have')}`} ${REACHED[level]}`;

const EARLY: { readonly [why in EarlyEnd]: string } = {
  timeout: 'The wait timed out, and the client gets an ordinary success.',
  degraded: 'Semi-synchronous replication is off at the moment, and the client gets an ordinary success.',
  cancelled: 'The wait was cancelled, but the write is already committed locally, so the client gets a success.',
};

const ERRORS: { readonly [why: string]: string } = {
  WriteConcernTimeout: 'Too few replicas confirmed the write within wtimeout.',
  Interrupted: 'The wait was cancelled.',
  'connection lost': 'The server has closed the client’s session.',
  UNBLOCKED: 'The server stopped being the primary during the wait.',
  InterruptedDueToReplStateChange: 'The server stopped being the primary while the write was waiting.',
};

const COPY_REASONS = {
  diverged: 'has applied entries that the primary does not have',
  'log-removed': 'needs entries that are no longer in the log',
  empty: 'has no data',
  'no-position': 'does not know its position in the log after its restart',
  rebuild: 'is being rebuilt by the operator',
};

const ERROR_1236 = 'Replication stops with error 1236.';

const DIVERGED: { readonly [product in Product]?: string } = {
  postgres: 'PostgreSQL logs that the new timeline forked off before the current recovery point.',
  mariadb: ERROR_1236,
};

const REMOVED: { readonly [product in Product]?: string } = {
  postgres: 'PostgreSQL logs that the requested WAL segment has already been removed.',
  mysql: ERROR_1236,
  mariadb: ERROR_1236,
};

const REWIND_FAILED =
  'Its own log no longer goes back to the last entry that both have, so pg_rewind exits with “could not find previous WAL record”.';

const DISCARDS = {
  rollback: 'The primary does not have them, so the replica goes back to the last entry that both have.',
  'full-copy': 'The full copy from the primary does not contain them.',
  promotion: 'It had received them but not applied them, and the promotion throws them away.',
  'relay-log': 'It had not applied them, and MariaDB deletes its relay log when replication starts.',
  restart: 'It was still waiting for a replica to confirm them, and it restarts as a replica.',
};

export const INAPPLICABLE: { readonly [why in Inapplicable]: string } = {
  'is-primary': 'This command is for a replica, but this server is a primary.',
  'is-replica': 'This command is for the primary, but this server is a replica.',
  'is-monitor': 'This server is the monitor and holds no data.',
  'no-source': 'It does not know another server to follow. Name one, as in “follow n2”.',
  'no-wait': 'No write is waiting at this server.',
  'not-stopped': 'The operator has not disconnected this replica.',
  'is-leaving': 'A shutdown or a switchover is already in progress on this server.',
  'no-switchover': 'No switchover is in progress on this server.',
  'not-connected': 'The replica that would take over is not connected to this primary.',
};

const PROMOTERS = {
  operator: 'The operator promoted it.',
  monitor: 'The monitor chose it.',
  election: 'It was elected.',
};

const STEP_DOWNS = {
  'new-epoch': (epoch: number) => `It has learned that epoch ${epoch} has begun.`,
  'no-majority': () => 'It has not heard from a majority of the servers for an election timeout.',
  operator: () => 'The operator has told it to follow another server.',
  switchover: () => 'A replica has applied its whole log and can replace it.',
};

const RESTARTS = {
  primary: (epoch: number) => `As far as it knows, it is still the primary of epoch ${epoch}.`,
  replica: () => 'It starts as a replica.',
  monitor: () => 'It waits for the primary’s heartbeats.',
};

export const notesEnglish = noteTexts<ServerNotes & ClientNotes, PrimaryBackupRule>({
  restarted: (
    { role, epoch, last, hasLog },
    node,
  ) => `${node} restarts${role === 'monitor' ? '' : last === 0 ? ' with no data' : ` with its data up to entry ${last}`}
    ${RESTARTS[role](epoch)}${hasLog || role === 'monitor' ? '' : ' It has no log on disk, so it keeps only what its last snapshot contains.'}`,
  'write-logged': ({ index, command, replicas, level, fsync }, node, off) => `${node} logs ${command} as entry ${index}
    ${
      replicas > 0 && allOn(off, 'wait-for-replicas')
        ? `It acknowledges the write when ${confirmed(replicas, level)}.`
        : `It does not wait for any replica${fsync ? ', only for its own fsync' : ' or for its own disk'}.`
    }`,
  'write-acknowledged': ({ index, replicas, level, early }, node) => `${node} acknowledges entry ${index}
    ${early === null ? '' : `${EARLY[early]} `}Of the replicas that count for this write, ${replicas === 0 ? 'none has confirmed it' : `${replicas} ${replicas === 1 ? 'has' : 'have'} ${REACHED[level]}`}.`,
  'write-error': ({ index, why }, node) => `${node} reports an error for entry ${index}
    ${ERRORS[why] ?? why} The error does not undo the write, so its outcome is unknown.`,
  'wait-continues': ({ index }, node) => `${node} keeps waiting for entry ${index}
    The statement timeout has passed, but it does not apply to a commit that is waiting for a standby.`,
  'cancel-ignored': ({ index }, node) => `${node} keeps waiting for entry ${index}
    In MySQL, KILL QUERY does not end a commit’s wait for a replica.`,
  'wait-returns': ({ index, replicas, required }, node) => `${node} answers WAIT with ${replicas}
    The client asked for ${count(required, 'replica')} to have everything up to entry ${index}. WAIT only reports the number and never undoes a write.`,
  'semi-sync-off': ({ timedOut }, node) => `${node} falls back to asynchronous replication
    ${timedOut ? 'A write has waited for the whole timeout.' : 'Too few replicas are connected.'} Until the replicas catch up, it acknowledges writes without them.`,
  'semi-sync-on': (_, node) => `${node} returns to semi-synchronous replication
    Enough replicas have caught up, so writes wait for them again.`,
  'too-few-replicas': ({ replicas, required }, node) => `${node} refuses the write with NOREPLICAS
    It needs ${count(required, 'replica')} that it has heard from recently, and it has ${replicas}.`,
  'not-primary': ({ client, primary }, node) => `${node} rejects the request from ${client}
    It is not the primary. ${primary === null ? 'It is not in contact with one.' : `As far as it knows, the primary is ${primary}.`}`,
  'no-lease': ({ client }, node) => `${node} does not serve ${client}
    It has no valid lease from the monitor, so another server may be the primary by now.`,
  'read-served': ({ client, index, hidden, role }, node) => `${node} answers the read from ${client}
    The read sees the log up to entry ${index}.${hidden === 0 ? '' : ` It does not see ${count(hidden, 'later entry', 'later entries')} in this server’s log.`}${role === 'replica' ? ' A replica may be behind the primary.' : ''}`,
  'read-waits': ({ client, majority }, node) => `${node} delays the read from ${client}
    ${majority ? 'It does not yet know that a majority has the data that the read needs.' : 'It has not yet applied everything that this client has already written or read.'}`,
  'read-refused': ({ client }, node) => `${node} refuses the read from ${client} with MASTERDOWN
    It is not connected to the primary, and replica-serve-stale-data is off.`,
  received: ({ from, last }, node) => `${node} receives the log up to entry ${last}
    The new entries come from ${from}.`,
  synced: ({ index }, node) => `${node} syncs its log up to entry ${index}
    These entries now survive a power failure on this server.`,
  applied: ({ index }, node) => `${node} applies the log up to entry ${index}
    Reads at this replica now see these entries.`,
  'replica-lost': ({ replica, timedOut }, node) => `${node} loses its connection to ${replica}
    ${timedOut ? 'The replica has been silent for too long.' : 'The connection was closed.'} It no longer counts as a connected replica.`,
  'primary-lost': ({ primary, timedOut }, node) => `${node} loses its connection to ${primary}
    ${timedOut ? 'The primary has been silent for too long.' : 'The connection was closed.'}
    It will try to reconnect.`,
  follows: ({ primary, epoch }, node) => `${node} now considers ${primary} the primary
    It is in epoch ${epoch}.`,
  'sends-log': ({ to, after, entries, bytes }, node, off) => `${node} lets ${to} continue from entry ${after}
    ${allOn(off, 'check-divergence') ? 'Their logs are equal up to there.' : 'It does not check that their logs are equal.'} It sends ${count(entries, 'entry', 'entries')} (${count(bytes, 'byte')}).`,
  'sends-snapshot': ({ to, index, bytes, why }, node) => `${node} sends ${to} a full copy
    The replica ${COPY_REASONS[why]}. The snapshot is labelled with entry ${index}, and the copy takes ${count(bytes, 'byte')}.`,
  'caught-up': (
    { from, by, bytes, last },
    node,
  ) => `${node} catches up with ${from} ${by === 'log' ? 'from the log' : 'from a full copy'}
    It received ${count(bytes, 'byte')}, and its log now ends at entry ${last}.`,
  'cannot-follow': ({ primary, why, product }, node) => `${node} cannot follow ${primary}
    ${why === 'rewind-failed' ? REWIND_FAILED : `It ${COPY_REASONS[why]}. ${(why === 'diverged' ? DIVERGED : REMOVED)[product] ?? ''}`}
    It stays as it is until the operator repairs it with “${why === 'diverged' && product === 'postgres' ? 'rewind' : 'rebuild'}”.`,
  'entries-discarded': ({ after, commands, how }, node) => `${node} discards the entries after ${after}
    ${DISCARDS[how]}${commands.length === 0 ? '' : ` They include ${commands.slice(0, 5).join(', ')}${commands.length > 5 ? ` and ${commands.length - 5} more` : ''}.`}`,
  'keeps-extra-writes': ({ primary, keys }, node) => `${node} follows ${primary} but keeps its extra writes
    MySQL reports no error for transactions that the primary does not have. The copies now differ in ${keys.slice(0, 5).join(', ')}${keys.length > 5 ? ` and ${keys.length - 5} more` : ''}.`,
  'written-at-replica': ({ client, command }, node) => `${node} accepts ${command} from ${client}
    It is a replica, but read_only is OFF. The primary does not receive this write.`,
  'apply-fails': ({ index, key, exists }, node) => `${node} stops applying the log at entry ${index}
    ${exists ? `The entry inserts ${key}, but an errant write has already created that row (error 1062).` : `The entry changes ${key}, but an errant write has deleted that row (error 1032).`}
    Use “rebuild”, or repair the row and use “resume-apply”.`,
  'read-only': ({ client }, node) => `${node} refuses the write from ${client}
    It is a primary, but the operator has set read_only on it.`,
  'option-not-saved': ({ key }, node) => `${node} changes ${key} until its next restart
    The new value is not in its configuration file.`,
  'shutdown-logged': ({ index }, node) => `${node} logs a shutdown checkpoint as entry ${index}
    A PostgreSQL primary does this whenever it stops. If a standby is promoted without this entry, this server needs “rewind” to follow it.`,
  'waits-to-leave': ({ kind, timeout }, node) => `${node} begins a ${kind}
    It takes no more writes, and waits for replication to catch up${timeout === null ? '' : ` for at most ${timeout / 1_000} s`}.`,
  'request-postponed': ({ client, kind }, node) => `${node} does not serve ${client} now
    A ${kind} is in progress. The request was not executed, so the client can send it again.`,
  'switchover-aborted': ({ timedOut, isMonitorSilent }, node) => `${node} abandons the switchover
    ${timedOut ? (isMonitorSilent ? 'The monitor did not respond in time.' : 'The replicas did not catch up in time.') : 'The operator has aborted it.'} It stays the primary and takes writes again.`,
  'hands-over': ({ to }, node) => `${node} asks ${to} to take over
    It has already stepped down, so the two never take writes at the same time.`,
  'checks-monitor': ({ monitor }, node) => `${node} waits for ${monitor} before it steps down
    Its successor will need an epoch from the monitor, so it checks that the monitor responds. It takes no writes meanwhile.`,
  'requests-epoch': ({ monitor, epoch }, node) => `${node} asks ${monitor} for epoch ${epoch}
    It cannot simply take over, because the monitor may have chosen another primary by now.`,
  'grants-epoch': ({ to, epoch }, node) => `${node} gives epoch ${epoch} to ${to}
    No votes are needed, because the old primary has stepped down and ${to} has its whole log.`,
  'epoch-shared': ({ first, second, epoch }, node) => `${node} finds two primaries in epoch ${epoch}
    Both ${first} and ${second} claim it, and only a later epoch makes them step down.`,
  'withholds-lease': ({ to }, node) => `${node} does not give ${to} a lease yet
    The previous primary’s lease may still be valid.`,
  'shuts-down': ({ behind, isSaved }, node) => `${node} shuts down
    ${isSaved ? 'It has synced everything to disk.' : 'It does not write a snapshot.'}${behind.length === 0 ? '' : ` It has no confirmation of its whole log from ${behind.join(', ')}.`}`,
  'log-trimmed': ({ index }, node) => `${node} keeps only the log after entry ${index}
    A replica that needs earlier entries can no longer catch up from the log.`,
  'snapshot-saved': ({ index }, node) => `${node} saves its data up to entry ${index}
    A restart will load this data.`,
  promoted: ({ epoch, last, by }, node) => `${node} becomes the primary of epoch ${epoch}
    ${PROMOTERS[by]} It continues after entry ${last}, and marks the new epoch with an empty entry.`,
  'steps-down': ({ epoch, why }, node) => `${node} steps down
    ${STEP_DOWNS[why](epoch)}`,
  'suspects-primary': (
    { primary, quorum },
    node,
  ) => `${node} ${primary === null ? 'has no primary' : `suspects that ${primary} has failed`}
    It has not heard from a primary in time, but it cannot tell a crash from a slow or broken link.
    It checks that it can reach ${count(quorum, 'database server')} before it starts a failover.`,
  'starts-failover': ({ epoch, quorum }, node) => `${node} starts a failover to epoch ${epoch}
    It needs to know the log positions of ${count(quorum, 'database server')}.`,
  votes: ({ to, epoch, last }, node, off) => `${node} moves to epoch ${epoch}
    It tells ${to} that its log ends at entry ${last}${allOn(off, 'reject-old-epoch') ? ', and accepts nothing more from earlier primaries' : ''}.`,
  'refuses-vote': ({ to, why }, node) => `${node} does not support the failover by ${to}
    ${why === 'has-primary' ? 'From its point of view, the primary is working.' : 'It is already in that epoch or a later one.'}`,
  'awaits-pinned-entry': ({ index, voters }, node) => `${node} cannot promote ${voters.join(' or ')}
    That would undo its own command in entry ${index}, so it waits for a server that has this entry.`,
  'chooses-primary': ({ chosen, epoch, last, votes }, node, off) => `${node} chooses ${chosen} for epoch ${epoch}
    ${allOn(off, 'promote-most-advanced') ? `Of the ${count(votes, 'server')} that voted, none has a more advanced log.` : 'It takes the first server that voted.'} That log ends at entry ${last}.`,
  'command-done': ({ command }, node) => `${node} runs “${command}”
    The operator gave this command directly to the server.`,
  'command-inapplicable': ({ command, why }, node) => `${node} cannot run “${command}”
    ${INAPPLICABLE[why]}`,
  'command-invalid': ({ command, why }, node) => `${node} cannot run this command
    “${command.replaceAll('\n', ' ')}”: ${why.en}.`,
  'client-looks-for-primary': ({ to }, node) => `${node} asks ${to} who the primary is
    It sends its operation only to a server that says it is the primary.`,
  'client-switches': ({ to, epoch }, node) => `${node} connects to ${to}
    That server says it is the primary of epoch ${epoch}.`,
  'client-disconnected': ({ from, seq, isWrite }, node) => `${node} loses its connection to ${from}
    Operation ${seq} had no response. ${isWrite ? 'The write may have been executed, so the client does not send it again.' : 'It does not change any data.'}`,
  'client-cancels': (
    { to },
    node,
  ) => `${node} ${to === null ? 'has nothing to cancel' : `asks ${to} to cancel its wait`}
    ${to === null ? 'No server is working on an operation for it.' : 'Cancelling ends the wait for replicas, but it does not undo a write.'}`,
});
