/** Explanations of the notes of routers, storage nodes and the monitor. */
import { groupedQuantity } from '#base/english.ts';
import { noteTexts } from '#protocols/kit/strings/texts.ts';
import type { StoreNotes } from '#protocols/store/node/notes.ts';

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
  'proposes-batch': ({ count }, node) => `${node} proposes ${groupedQuantity(count, 'call')}
    The calls that it has collected become one entry of the shard’s log.`,
  'answers-batch': ({ count }, node) => `${node} answers ${groupedQuantity(count, 'call')}
    It has applied their log entry.`,
  'cache-hit': ({ id, key }, node) => `${node} answers ${id}
    It has an entry for ${key} that has not expired.`,
  'cache-miss': ({ id, key }, node) => `${node} cannot answer ${id}
    It has no current entry for ${key}, so the router has to ask the shard.`,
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
  'monitor-busy': (_params, node) => `${node} ignores the command
    A move, backup or restore is in progress. Repeat the command when it has finished.`,
  'ends-backup': ({ count }, node) => `${node} has completed a backup
    It has stored ${groupedQuantity(count, 'key')} on its disk.`,
  'ends-restore': (_params, node) => `${node} has restored the backup
    The writes since the backup are gone.`,
  'no-usable-backup': ({ hasBackup }, node) => `${node} cannot restore a backup
    ${hasBackup ? 'Keys have moved between shards since its backup was made.' : 'It has not made one yet.'}`,
  'too-few-spares': ({ count }, node) => `${node} cannot add these shards
    It has ${groupedQuantity(count, 'spare shard')} left.`,
  'monitor-rejects-command': ({ text, why }, node) => `${node} cannot run this command
    “${text.replaceAll('\n', ' ')}”: ${why.en}.`,
});
