/** English strings for the properties of the store's responses. */
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { AnswerParams, AnswerProperty, Cause, Problem } from '#protocols/store/verify/findings.ts';
import type { StoreCondition } from '#protocols/store/verify/properties.ts';

const LOSSES: { readonly [cause in Cause]?: string } = {
  'restored-backup': 'a restore has undone it',
  'deleted-keys': 'the operator has deleted its key',
};

const valueText = (write: string | null): string => (write === null ? 'no value' : `the value of ${write}`);

const PROBLEMS: { readonly [problem in Problem]: (params: AnswerParams) => string } = {
  'stale-read': ({ id, key, value, newer }) =>
    `Read ${id} returned ${valueText(value)} for ${key}, although a later write, ${newer}, was visible before it began.`,
  'lost-write': ({ id, key, cause }) =>
    `Write ${id} to ${key} was acknowledged, but ${(cause && LOSSES[cause]) ?? 'its shard now serves without it'}.`,
  'lost-update': ({ id, key }) =>
    `Request ${id} overwrote a value of ${key} that was written after it had read that key.`,
  'write-out-of-order': ({ key, value, newer }) =>
    `Write ${value} to ${key} is ordered before write ${newer}, which was visible when it began.`,
  'applied-twice': ({ key, value }) => `Write ${value} to ${key} has been applied twice, with two different versions.`,
  'unknown-value': ({ id, key }) => `Request ${id} returned a result that no write to ${key} accounts for.`,
  'refused-write-applied': ({ key, value }) =>
    `Write ${value} to ${key} was refused, but a read has returned its value.`,
  'chunk-missing': ({ id, key, chunk }) => `Read ${id} failed, because ${chunk} of the file ${key} no longer exists.`,
  'wrong-chunks': ({ id, key, value }) =>
    `Request ${id} returned other chunks for ${key} than write ${value} had stored.`,
  'dangling-reference': ({ key, value, chunk }) =>
    `The file ${key}, written by ${value}, contains ${chunk}, but its shard no longer counts that reference.`,
  'wrong-restore': ({ key, value, newer }) =>
    `The restore left ${key} with ${valueText(value)}, but at the restored time it had ${valueText(newer)}.`,
  'skewed-restore': ({ key, value }) =>
    `The restore kept write ${value} to ${key}, but not an earlier write to another shard, which was visible when ${value} began.`,
};

const describe = (params: AnswerParams): string => PROBLEMS[params.problem](params);

export const propertiesEnglish = propertyTexts<{ [name in AnswerProperty]: AnswerParams }>(
  {
    AcknowledgedWritesSurvive: `Acknowledged writes survive
      Once a write has been acknowledged, its shard never goes back to an older value of the key, whether or not anyone reads it.`,
    NoStaleReads: `No stale reads
      A read never returns an older value than one that was acknowledged or read before it began.`,
    NoLostUpdates: `No lost updates
      No other write comes between the read and the write of a read-modify-write request, and its write is kept.`,
    ValidResponses: `Valid responses
      Every value comes from a write that took effect once, in real-time order, and was not refused.`,
    FilesReadBackIntact: `Files read back intact
      With deduplication, a read finds all the chunks that the file was written with.`,
    NoDanglingReferences: `No dangling references
      A chunk’s reference count includes every file that contains it. A request that fails halfway may leave a count too high, but never too low.`,
    RestoredStateExisted: `The restored state existed
      A restore gives every key the value that it had at one instant, which is the same in all shards.`,
  },
  {
    AcknowledgedWritesSurvive: describe,
    NoStaleReads: describe,
    NoLostUpdates: describe,
    ValidResponses: describe,
    FilesReadBackIntact: describe,
    NoDanglingReferences: describe,
    RestoredStateExisted: describe,
  },
);

export const failuresEnglish: { readonly [name in AnswerProperty]: { what: string; guarantee: string } } = {
  AcknowledgedWritesSurvive: { what: 'An acknowledged write was lost.', guarantee: 'durability' },
  NoStaleReads: { what: 'A read was stale.', guarantee: 'fresh reads' },
  NoLostUpdates: { what: 'An update was lost.', guarantee: 'atomic updates' },
  ValidResponses: { what: 'Responses contradict each other.', guarantee: 'a single order of writes' },
  FilesReadBackIntact: { what: 'A file could not be read back.', guarantee: 'intact files' },
  NoDanglingReferences: { what: 'A file has lost a reference to a chunk.', guarantee: 'intact files' },
  RestoredStateExisted: { what: 'A restore produced a state that never existed.', guarantee: 'consistent backups' },
};

export const conditionsEnglish: { readonly [kind in StoreCondition]: () => string } = {
  'asynchronous-replication': () => 'with asynchronous replication',
  'cached-reads': () => 'when a cache answers reads',
  'no-fencing': () => 'with locks that have no fencing',
  'restored-backup': () => 'after a backup has been restored',
  'deleted-keys': () => 'after the operator has deleted keys',
  'skewed-clocks': () => 'when the servers’ clocks disagree',
  'faults-or-overload': () => 'during faults or overload',
  'no-deduplication': () => 'without deduplication',
  'no-locks': () => 'without locks',
  'no-updates': () => 'unless the workload has read-modify-write requests',
  'duplicated-messages': () => 'when the network duplicates messages',
  'reads-from-any-copy': () => 'when any copy may answer reads',
};
