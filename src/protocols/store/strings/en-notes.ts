/** Explanations of the notes of routers, storage nodes and the monitor. */
import { groupedQuantity } from '#base/english.ts';
import { noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { NoEffect, StoreNotes } from '#protocols/store/node/notes.ts';

const seconds = (time: number): string => `${time / 1_000} s`;

const NO_BACKUP = {
  none: 'It has not made a backup yet.',
  gap: 'Its disk was replaced, so its archive lacks changes from before that time.',
  'too-early': 'Its oldest backup is from a later time.',
  future: 'That time is in the future.',
} as const;

const NO_EFFECT: { readonly [reason in NoEffect]: string } = {
  'not-serving':
    'It is not the leader, and only the leader serves calls. The slowdown applies if it becomes the leader.',
  'no-service-time': 'The service time is 0, so its calls take no time.',
  asynchronous: 'An asynchronous primary acknowledges writes without waiting for an fsync.',
  'no-writes': 'The workload has only reads, and they bypass the log, so they need no fsync.',
  'no-transfers': 'Only Raft and primary-backup replication can transfer the leadership here.',
  'not-the-leader': 'It is not the leader, so it has no leadership to transfer.',
  'leads-already': 'It is the leader already.',
  'transfer-pending': 'An earlier transfer is still in progress.',
  'no-successor': 'It is not connected to a copy that could take over.',
  'transfer-timed-out': 'No copy took over in time, so it has abandoned the transfer and serves calls again.',
};

export const notesEnglish = noteTexts<StoreNotes>({
  'routes-call': ({ id, key, shard, to }, node) => `${node} sends ${id} to ${to}
    The key ${key} belongs to shard ${shard}.`,
  'resends-call': ({ id, to }, node) => `${node} sends ${id} again, to ${to}
    The previous call timed out, or the node could not serve it.`,
  'router-budget-spent': ({ count }, node) => `${node} does not resend ${groupedQuantity(count, 'overdue call')}
    Its retry budget is used up, so it keeps waiting for the replies.`,
  'drops-expired-requests': ({ count }, node) => `${node} drops ${groupedQuantity(count, 'request')}
    The deadline has passed, so no user is waiting for a response.`,
  'redirects-call': ({ id, leader }, node) => `${node} rejects ${id}
    It is not serving as the leader, and ${leader === null ? 'does not know of one' : `refers the router to ${leader}`}.`,
  'drops-duplicate-call': ({ id }, node) => `${node} ignores a second copy of ${id}
    The first one is still waiting, and will get a reply.`,
  'reads-own-copy': ({ id, key }, node) => `${node} reads ${key} for ${id}
    It answers from its own copy, which may lack the latest writes.`,
  'read-awaits-round': ({ id, key }, node) => `${node} confirms its leadership for ${id}
    It reads ${key} once a majority has acknowledged a new round of heartbeats.`,
  'reads-after-round': ({ id, key }, node) => `${node} reads ${key} for ${id}
    A majority has confirmed that it was still the leader after the read arrived.`,
  'reads-by-lease': ({ id, key }, node) => `${node} reads ${key} for ${id}
    Its lease has not run out, so no other leader can have been elected unless the clocks misbehave.`,
  'disk-latency-set': ({ latency }, node) => `The disk of ${node} changes speed
    From now on, an fsync takes ${latency} ms.`,
  'command-without-effect': ({ text, reason }, node) => `“${text.trim().replace(/\s+/g, ' ')}” has no effect on ${node}
    ${NO_EFFECT[reason]}`,
  'proposes-batch': ({ count }, node) => `${node} proposes ${groupedQuantity(count, 'call')}
    The calls that it has collected become one entry of the shard’s log.`,
  'answers-batch': ({ count }, node) => `${node} answers ${groupedQuantity(count, 'call')}
    It has applied them from its log.`,
  'cache-hit': ({ id, key }, node) => `${node} answers ${id}
    It has an entry for ${key} that has not expired.`,
  'cache-miss': ({ id, key }, node) => `${node} cannot answer ${id}
    It has no current entry for ${key}, so the router has to ask the shard.`,
  'cache-flushed': ({ count }, node) => `${node} drops its ${groupedQuantity(count, 'entry', 'entries')}
    The monitor has restored or deleted keys, so they may be out of date.`,
  'stores-chunk': ({ id, key, wasStored }, node) => `${node} has ${wasStored ? 'reused' : 'stored'} a chunk of ${id}
    ${wasStored ? `The shard already had ${key}, so it only added a reference.` : `The shard did not have ${key} yet.`}`,
  'chunk-missing': ({ id, key, chunk }, node) => `${node} cannot answer ${id}
    The file ${key} contains ${chunk}, but no shard has that chunk.`,
  'write-fenced': ({ id, key }, node) => `${node} starts ${id} again
    The shard rejected its write, because it no longer held the lock on ${key}.`,
  'suspects-node': ({ node: other, silence }, node) => `${node} considers ${other} down
    It has had no response for ${Math.round(silence)} ms. The node may also be paused or cut off.`,
  'hears-node-again': ({ node: other }, node) => `${node} considers ${other} up again
    The node has responded to a ping.`,
  'begins-move': ({ before, after }, node) => `${node} starts to move keys
    The keys of ${groupedQuantity(before, 'shard')} will be spread over ${after}.`,
  'moves-keys': ({ count, shard, target }, node) => `${node} moves ${groupedQuantity(count, 'key')} to ${target}
    Shard ${shard} has stopped serving them.`,
  'ends-move': ({ after }, node) => `${node} has finished moving keys
    The new layout has ${groupedQuantity(after, 'shard')}.`,
  'ignores-old-primary': ({ id, shard }, node) => `${node} ignores the confirmation of “${id}”
    It comes from an earlier primary of ${shard}, and the next primary may not have the command.`,
  'queues-command': ({ text }, node) => `${node} will run “${text.trim().replace(/\s+/g, ' ')}” later
    It runs one command at a time, and an earlier one has not finished.`,
  'monitor-busy': ({ count }, node) => `${node} ignores the command
    It already has ${count} commands to run. A command cannot finish while a shard has no leader.`,
  'restarts-backup': (_, node) => `${node} starts the backup again
    A primary has restarted or been replaced since its shard was copied, so changes may be missing.`,
  'ends-backup': ({ count, time }, node) => `${node} has completed a backup
    It has stored the ${groupedQuantity(count, 'key')} that the store had at ${seconds(time)}.`,
  'archives-log': ({ count, time }, node) => `${node} archives ${groupedQuantity(count, 'change')}
    It can now restore the store to any time up to ${seconds(time)}.`,
  'begins-restore': ({ count, time }, node) => `${node} starts to restore the store
    It sends the ${groupedQuantity(count, 'key')} that the store had at ${seconds(time)} to the shards that own them now.`,
  'ends-restore': ({ time }, node) => `${node} has restored the store
    All changes after ${seconds(time)} have been undone.`,
  'no-usable-backup': ({ reason }, node) => `${node} cannot restore the store
    ${NO_BACKUP[reason]}`,
  'deletes-keys': ({ pattern }, node) => `${node} has deleted ${pattern === '*' ? 'all keys' : pattern}
    Replication has carried the deletion to every copy, so only a backup can undo it.`,
  'too-few-spares': ({ count }, node) => `${node} cannot add these shards
    It has ${groupedQuantity(count, 'spare shard')} left.`,
  'monitor-rejects-command': ({ text, why }, node) => `${node} cannot run this command
    “${text.replaceAll('\n', ' ')}”: ${why.en}.`,
});
