/** English strings for the properties of the store's responses. */
import { propertyTexts } from '#protocols/kit/strings/texts.ts';
import type { AnswerParams, Problem } from '#protocols/store/verify/answers.ts';
import type { AnswerProperty, StoreCondition } from '#protocols/store/verify/properties.ts';

const PROBLEMS: { readonly [problem in Problem]: (params: AnswerParams) => string } = {
  'stale-read': ({ id, value, newer }) =>
    `Read ${id} returned ${value === null ? 'nothing' : `the value of ${value}`}, although the later write ${newer} was visible before it began.`,
  'lost-write': ({ id }) => `Write ${id} was acknowledged, but its shard now serves without it.`,
  'lost-update': ({ id }) => `Request ${id} overwrote a value that was written after it had read the key under a lock.`,
  'write-out-of-order': ({ value }) => `Write ${value} is ordered before a write that was visible when it began.`,
  'applied-twice': ({ value }) => `Write ${value} has been seen with two different versions.`,
  'unknown-value': ({ id }) => `Request ${id} returned a value and version that no write accounts for.`,
  'refused-write-applied': ({ id }) => `Write ${id} was refused, although a read has returned its value.`,
};

const describe = (params: AnswerParams): string => PROBLEMS[params.problem](params);

export const propertiesEnglish = propertyTexts<{ [name in AnswerProperty]: AnswerParams }>(
  {
    AcknowledgedWritesSurvive: `Acknowledged writes survive
      Every later leader of a shard has all the writes that were acknowledged to users.`,
    NoStaleReads: `No stale reads
      A read never returns an older value than one that was acknowledged or read before it began.`,
    NoLostUpdates: `No lost updates
      Under a lock, no other write comes between a request’s read and its write.`,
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
  'reads-from-any-copy': () => 'when any copy may answer reads',
};
