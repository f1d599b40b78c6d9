/** What the checks of responses and of the shards' data remember, and the failures that they have found. */
import { withField } from '#base/copies.ts';
import { append, sequence, type Sequence } from '#base/sequence.ts';
import type { WrongAnswer } from '#model/load.ts';
import type { Draft, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { History, StoreClaims } from '#protocols/store/node/notes.ts';
import { NO_RESPONSES, type Responses } from './responses.ts';

/** Further wrong answers of one property are only counted. */
const MOST_LISTED = 100_000;

/** The property that each problem violates. */
export const PROPERTY_OF = {
  'stale-read': 'NoStaleReads',
  'lost-write': 'AcknowledgedWritesSurvive',
  'lost-update': 'NoLostUpdates',
  'write-out-of-order': 'ValidResponses',
  'applied-twice': 'ValidResponses',
  'unknown-value': 'ValidResponses',
  'refused-write-applied': 'ValidResponses',
} as const;

export type Problem = keyof typeof PROPERTY_OF;

/** A setting or an event that explains a failure, and with which the store does not guarantee the property. */
export type Cause =
  | 'asynchronous-replication'
  | 'reads-from-any-copy'
  | 'cached-reads'
  | 'no-fencing'
  | 'no-locks'
  | 'restored-backup'
  | 'duplicated-messages';

export type AnswerParams = {
  readonly problem: Problem;
  readonly id: OpId;
  readonly key: string;
  /** The write whose value the request returned, and the later one that it should at least have seen. */
  readonly value: OpId | null;
  readonly newer: OpId | null;
  /** Null for a violation. */
  readonly cause: Cause | null;
};

export type Takeover = StoreClaims['takes-over'] & { readonly isFailover: boolean };

/** `history` is that of the copy that applied the restore, if it is known. */
export type Restore = Omit<StoreClaims['restores'], 'task' | 'items'> & { readonly history: History | null };

export interface Answers extends Responses {
  /** The latest takeover of each shard. */
  readonly takeovers: { readonly [shard: string]: Takeover };
  readonly restores: readonly Restore[];
  readonly hasDuplicates: boolean;
  readonly counts: { readonly [property: string]: number };
  readonly listed: Sequence<WrongAnswer>;
  /** For each property, a failure in the latest event that had one: its first violation, or else its first. */
  readonly latest: { readonly [property: string]: WrongAnswer };
}

export const NO_ANSWERS: Answers = {
  ...NO_RESPONSES,
  takeovers: {},
  restores: [],
  hasDuplicates: false,
  counts: {},
  listed: sequence(),
  latest: {},
};

/** Listing the fields is faster than a spread. */
export function draftOf(answers: Answers): Draft<Answers> {
  const { newest, ledgers, takeovers, restores, hasDuplicates, counts, listed, latest } = answers;
  return { newest, ledgers, takeovers, restores, hasDuplicates, counts, listed, latest };
}

export function report(all: Draft<Answers>, { world: { now: at, seq } }: Moment, params: AnswerParams): void {
  const property = PROPERTY_OF[params.problem];
  const wrong: WrongAnswer = { at, seq, property, params };
  const [count, latest] = [(all.counts[property] ?? 0) + 1, all.latest[property]];
  all.counts = withField(all.counts, property, count);
  if (count <= MOST_LISTED) all.listed = append(all.listed, wrong);
  if (latest?.seq !== seq || (latest.params['cause'] !== null && params.cause === null))
    all.latest = withField(all.latest, property, wrong);
}
