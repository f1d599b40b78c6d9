/** What a run under load leads with. Measured and stepped runs gather the same facts, and one function words them. */
import type { Choice } from '#model/choice.ts';
import type { Outage } from './outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

type Tone = 'good' | 'warn' | 'bad';

type Totals = { readonly [count in 'begun' | 'ok' | 'refused' | 'failed' | 'unknown']: number };

/** A line of the plan, or an action of the user. */
export type PlanMark = {
  readonly at: Millis;
  readonly kind: 'plan';
  readonly choice: Choice;
  readonly skipped: boolean;
};

/** The greatest and the latest length of a node's queue, the time of the greatest, and the totals of two of its counters. */
export type QueueRecord = { readonly [figure in 'longest' | 'longestAt' | 'last' | 'wasted' | 'rejected']: number };

export const NO_QUEUE: QueueRecord = { longest: 0, longestAt: 0, last: 0, wasted: 0, rejected: 0 };

/** Requests that began and ended at about the same times without success, or were still open at the end of the run. */
export interface Unserved {
  readonly from: Millis;
  readonly to: Millis;
  readonly outcome: 'refused' | 'failed' | 'unknown' | 'waiting';
  /** The last node that they were sent or routed to, if there is one. */
  readonly lastNode: NodeId | null;
  readonly count: number;
}

/** How a run developed over time. */
export interface Course {
  readonly begunPerBucket: readonly number[];
  readonly okPerBucket: readonly number[];
  readonly unserved: readonly Unserved[];
  /** After the warm-up. */
  readonly queues: { readonly [node: NodeId]: QueueRecord };
}

export interface Overload {
  /** It is empty if no particular node was the limit. */
  readonly nodes: readonly NodeId[];
  /** A clause that can follow "s1 was overloaded,". */
  readonly cause: Sentence;
}

export interface WrongCount {
  readonly property: string;
  readonly count: number;
  /** What permits the first of them, such as 'with asynchronous replication'. Null if nothing is known to. */
  readonly condition: string | null;
}

/** What stopped or failed. */
export interface ServiceFacts extends Totals, Course {
  readonly clients: readonly NodeId[];
  readonly isLoadSteady: boolean;
  readonly warmUp: Millis;
  readonly duration: Millis;
  /** The open requests if they are held up, and 0 if they are simply in progress. */
  readonly waiting: number;
  readonly marks: readonly PlanMark[];
  readonly outages: readonly Outage[];
  /** From the plugin's analysis of a report. If it is undefined, the queues decide. */
  readonly overload?: Overload | null | undefined;
}

/** Its texts are in the language of the headline. */
export interface MeasuredFacts extends ServiceFacts {
  readonly throughput: number;
  /** The rate of a steady open load, or else null. */
  readonly offered: number | null;
  readonly latency: { readonly p99: Millis; readonly max: Millis } | null;
  readonly isCutShort: boolean;
  /** The worst kind comes first. It is null if the responses are not checked. */
  readonly wrong: readonly WrongCount[] | null;
  /** The lost writes that a restore has brought back. */
  readonly restoredWrites: number;
  readonly violation: { readonly property: string; readonly title: string } | null;
  /** The plugin's main explanation of the errors. */
  readonly explanation: string | null;
}

export interface LoadHeadline {
  readonly kind: 'wrong' | 'outage' | 'overload' | 'failures' | 'degraded' | 'healthy';
  readonly tone: Tone;
  /** `text` is `lead`, which has the tone, followed by `rest`. */
  readonly lead: string;
  readonly rest: string;
  readonly text: string;
  /** When the outage or the harm that it leads with lasted, or null if there is no such time. */
  readonly period: Pick<Outage, 'from' | 'to'> | null;
  /** At most three. */
  readonly lines: readonly { readonly text: string; readonly mark: Tone | null }[];
  readonly why: readonly string[];
}

export interface HeadlineWriter {
  headline(facts: MeasuredFacts): LoadHeadline;
  /** A label for a chart: 's1 down for 6.3 s'. */
  outageLabel(outage: Outage): string;
}
