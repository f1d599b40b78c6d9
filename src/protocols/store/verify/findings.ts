/** What the checks of responses and of the shards' data remember, and the failures that they have found. */
import { withField } from '#base/copies.ts';
import { EMPTY_MAP, type PersistentMap } from '#base/persistent-map.ts';
import { append, sequence, type Sequence } from '#base/sequence.ts';
import type { WrongAnswer } from '#model/load/load.ts';
import type { Draft, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import type { StoreConfig } from '#protocols/store/node/settings.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { NO_RESPONSES, type Responses } from './responses.ts';

/** Further wrong answers of one property are only counted. */
const MOST_LISTED = 100_000;

/** The property that each problem violates. */
const PROPERTY_OF = {
  'stale-read': 'NoStaleReads',
  'lost-write': 'AcknowledgedWritesSurvive',
  'lost-update': 'NoLostUpdates',
  'write-out-of-order': 'ValidResponses',
  'applied-twice': 'ValidResponses',
  'unknown-value': 'ValidResponses',
  'refused-write-applied': 'ValidResponses',
  'chunk-missing': 'FilesReadBackIntact',
  'wrong-chunks': 'FilesReadBackIntact',
  'dangling-reference': 'NoDanglingReferences',
  'wrong-restore': 'RestoredStateExisted',
  'skewed-restore': 'RestoredStateExisted',
} as const;

export type Problem = keyof typeof PROPERTY_OF;
export type AnswerProperty = (typeof PROPERTY_OF)[Problem];

/** These concern the shards' state. What users then get to see is counted under the other properties. */
const UNCOUNTED: readonly AnswerProperty[] = ['NoDanglingReferences', 'RestoredStateExisted'];

/** A setting or an event that explains a failure, and with which the store does not guarantee the property. */
export type Cause =
  | 'asynchronous-replication'
  | 'reads-from-any-copy'
  | 'cached-reads'
  | 'no-fencing'
  | 'no-locks'
  | 'restored-backup'
  | 'deleted-keys'
  | 'skewed-clocks'
  | 'duplicated-messages';

export type AnswerParams = {
  readonly problem: Problem;
  readonly id: OpId;
  readonly key: string;
  /** The write whose value was found, and the one that should have been found instead. */
  readonly value: OpId | null;
  readonly newer: OpId | null;
  readonly chunk?: string;
  /** Null for a violation. */
  readonly cause: Cause | null;
};

/** `successor` is set once the leader has handed its shard over. */
export type Takeover = StoreClaims['takes-over'] & {
  readonly node: NodeId;
  readonly at: Millis;
  readonly previous: Takeover | null;
  readonly successor?: NodeId;
};

/** A restore or a deletion in one shard. */
export interface Reset {
  readonly shard: number;
  readonly task: number;
  readonly version: number;
  /** The version that a restore has returned to. Null for a deletion. */
  readonly after: number | null;
  /** Whether the shard had already carried out the same command of the operator. */
  readonly isRepeat: boolean;
  /** What the affected keys hold afterwards. */
  readonly items: PersistentMap<Item | null>;
}

export type ResetClaim = StoreClaims['restores' | 'deletes'];

/** A reset that a primary applied only as it stepped down from this tenure. */
export interface UnconfirmedReset {
  readonly tenure: string;
  readonly claim: ResetClaim;
}

/** What has happened in the run so far that can explain a failure. `failover` concerns only asynchronous primaries. */
export type Circumstance = 'duplicates' | 'skew' | 'move' | 'failover';

export interface Answers extends Responses {
  /** The latest takeover of each shard. */
  readonly takeovers: { readonly [shard: string]: Takeover };
  /** The keys with a write that a failover may have rolled back, or that a replaced primary has served. */
  readonly exposed: PersistentMap<true>;
  readonly resets: readonly Reset[];
  /** The task numbers under which the monitor has sent each restore or deletion. The last list is still open. */
  readonly commands: readonly (readonly number[])[];
  readonly unconfirmed: readonly UnconfirmedReset[];
  readonly circumstances: readonly Circumstance[];
  /** The lost updates that leaders have reported, by the request that caused each. */
  readonly overwrites: PersistentMap<AnswerParams>;
  readonly counts: { readonly [property: string]: number };
  readonly listed: Sequence<WrongAnswer>;
  /** For each property, its first violation in the current event, or else its first failure. Null if there is none. */
  readonly latest: { readonly [property: string]: AnswerParams } | null;
}

/** An event, and the run's settings. */
export type Context = { readonly moment: Moment; readonly config: StoreConfig };

export const NO_ANSWERS: Answers = {
  ...NO_RESPONSES,
  takeovers: {},
  exposed: EMPTY_MAP,
  resets: [],
  commands: [[]],
  unconfirmed: [],
  circumstances: [],
  overwrites: EMPTY_MAP,
  counts: {},
  listed: sequence(),
  latest: null,
};

/** Listing the fields is faster than a spread. */
export function draftOf(answers: Answers): Draft<Answers> {
  const {
    newest,
    highest,
    ledgers,
    takeovers,
    exposed,
    resets,
    commands,
    unconfirmed,
    circumstances,
    overwrites,
    counts,
    listed,
    latest,
  } = answers;
  return {
    newest,
    highest,
    ledgers,
    takeovers,
    exposed,
    resets,
    commands,
    unconfirmed,
    circumstances,
    overwrites,
    counts,
    listed,
    latest,
  };
}

export function remember(all: Draft<Answers>, circumstance: Circumstance): Draft<Answers> {
  if (!all.circumstances.includes(circumstance)) all.circumstances = [...all.circumstances, circumstance];
  return all;
}

export function report(all: Draft<Answers>, { world: { now: at, seq } }: Moment, params: AnswerParams): void {
  const property = PROPERTY_OF[params.problem];
  const first = all.latest?.[property];
  if (first === undefined || (first.cause !== null && params.cause === null))
    all.latest = withField(all.latest ?? {}, property, params);
  if (UNCOUNTED.includes(property)) return;
  const count = (all.counts[property] ?? 0) + 1;
  all.counts = withField(all.counts, property, count);
  if (count <= MOST_LISTED) all.listed = append(all.listed, { at, seq, property, params });
}
