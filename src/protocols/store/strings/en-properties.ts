/** English strings for the properties of the store's responses. */
import { propertyTexts } from '#protocols/kit/strings/texts.ts';
import type { AnswerParams, Problem } from '#protocols/store/verify/findings.ts';
import type { AnswerProperty, StoreCondition } from '#protocols/store/verify/properties.ts';

const PROBLEMS: { readonly [problem in Problem]: (params: AnswerParams) => string } = {
  'stale-read': ({ id, key, value, newer }) =>
    `Read ${id} returned ${value === null ? 'nothing' : `the value of ${value}`} for ${key}, although the later write ${newer} was visible before it began.`,
  'lost-write': ({ id, key, cause }) =>
    `Write ${id} to ${key} was acknowledged, but ${cause === 'restored-backup' ? 'a restore has undone it' : 'its shard now serves without it'}.`,
  'lost-update': ({ id, key }) =>
    `Request ${id} overwrote a value of ${key} that was written after it had read that key.`,
  'write-out-of-order': ({ key, value, newer }) =>
    `Write ${value} to ${key} is ordered before write ${newer}, which was visible when it began.`,
  'applied-twice': ({ key, value }) => `Write ${value} to ${key} has been applied twice, with two different versions.`,
  'unknown-value': ({ id, key }) => `Request ${id} returned a result that no write to ${key} accounts for.`,
  'refused-write-applied': ({ key, value }) =>
    `Write ${value} to ${key} was refused, but a read has returned its value.`,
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
  },
  { AcknowledgedWritesSurvive: describe, NoStaleReads: describe, NoLostUpdates: describe, ValidResponses: describe },
);

export const failuresEnglish: { readonly [name in AnswerProperty]: { what: string; guarantee: string } } = {
  AcknowledgedWritesSurvive: { what: 'An acknowledged write was lost.', guarantee: 'durability' },
  NoStaleReads: { what: 'A read was stale.', guarantee: 'fresh reads' },
  NoLostUpdates: { what: 'An update was lost.', guarantee: 'atomic updates' },
  ValidResponses: { what: 'Responses contradict each other.', guarantee: 'a single order of writes' },
};

export const conditionsEnglish: { readonly [kind in StoreCondition]: () => string } = {
  'asynchronous-replication': () => 'with asynchronous replication',
  'cached-reads': () => 'when a cache answers reads',
  'no-fencing': () => 'with locks that have no fencing',
  'restored-backup': () => 'after a backup has been restored',
  'no-locks': () => 'without locks',
  'no-updates': () => 'unless the workload has read-modify-write requests',
  'duplicated-messages': () => 'when the network duplicates messages',
  'reads-from-any-copy': () => 'when any copy may answer reads',
};
