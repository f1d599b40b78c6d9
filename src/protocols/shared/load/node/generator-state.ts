/** The load generator's state, commands, notes and rules. One generator is one client node with many users. */
import type { SortedMap } from '#base/sorted-map.ts';
import type { LoadClaims, Loop, RequestOutcome } from '#model/load/load.ts';
import { ruleChecker, type Env, type Millis, type NodeId, type OpId, type Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { LoadMessage, LoadRequest } from './wire.ts';

export interface NewRequest extends Pick<LoadRequest, 'id' | 'user' | 'sequence' | 'method' | 'uri'> {
  readonly number: number;
  /** The lowest number among the client's open requests, including this one. It will never retry an earlier one. */
  readonly oldest: number;
}

/** What a protocol tells the generator about its requests. */
export interface Workload<P> {
  /** Parses a user's command. `parseLoadCommand` handles all but the protocol's own payloads. May throw a TextError. */
  parse(text: string): LoadCommand<P>;
  /** The nodes that accept requests. Each user keeps to one, and moves to the next for a retry. */
  targets(env: Env): readonly NodeId[];
  /** Replaces the method and URI that the settings would give the user's request. `number` is the one in its id. */
  choose?(env: Env, user: number, sequence: number, number: number): Pick<LoadRequest, 'method' | 'uri'>;
  payload(request: NewRequest, env: Env): P;
  /** The request as an operation of the clients' history. Without this, requests are not part of the history. */
  operation?(request: LoadRequest<P>): Plain;
}

/** A command applies only to the client that receives it. Rates are per second. */
export type LoadCommand<P = Plain> =
  /** `load 60/s`, `load 200/s over 5s` or `load off`. */
  | { readonly op: 'load'; readonly rate: number; readonly over: Millis }
  /** `burst 500/s for 2s`. */
  | { readonly op: 'burst'; readonly rate: number; readonly for: Millis }
  /** `users 100` or `users 100 think 1s`. */
  | { readonly op: 'users'; readonly users: number; readonly think: Millis | null }
  /** `users 1 at 100/s`. */
  | { readonly op: 'paced'; readonly users: number; readonly rate: number }
  /** `workload 400ms` or `workload off`, which the clients of all protocols accept. */
  | { readonly op: 'workload'; readonly every: Millis | null }
  /** One request: `get /cart` or `post /cart from 10.0.0.7`. */
  | { readonly op: 'get' | 'post'; readonly uri: string; readonly source: string | null; readonly payload?: P };

/** This client's share of the load. The rate changes linearly from `from` to `rate` between `start` and `end`. */
export interface Schedule {
  readonly loop: Loop;
  readonly isEven: boolean;
  readonly users: number;
  readonly think: Millis;
  readonly from: number;
  readonly rate: number;
  readonly start: Millis;
  readonly end: Millis;
  /** It replaces the rate for `length` ms from `start`, and again every `every` ms unless that is null. */
  readonly burst: {
    readonly rate: number;
    readonly start: Millis;
    readonly length: Millis;
    readonly every: Millis | null;
  } | null;
}

/** A request that has begun and not ended. */
export interface OpenRequest<P = Plain> {
  /** The number in its id. */
  readonly number: number;
  /** The latest attempt. */
  readonly request: LoadRequest<P>;
  readonly to: NodeId;
  readonly begun: Millis;
  readonly intended: Millis;
  /** Its user belongs to a closed loop, and thinks when it ends. */
  readonly isClosed: boolean;
  /** Its outcome if no further attempt succeeds. It is `refused` only while no attempt can have been executed. */
  readonly outcome: Exclude<RequestOutcome, 'ok'>;
  readonly waitsFor: 'response' | 'retry';
  /** When the attempt times out, or when the next one is sent. */
  readonly due: Millis;
}

export interface Breaker {
  readonly state: 'closed' | 'open' | 'half-open';
  /** The results of the latest attempts, oldest first. True is a failure. */
  readonly failures: readonly boolean[];
  /** When an open breaker lets a trial request through. */
  readonly until: Millis;
  /** The number of that request. */
  readonly trial: number;
}

export interface GeneratorState<P = Plain> {
  readonly kind: 'client';
  readonly env: Env;
  readonly schedule: Schedule;
  /** The arrivals so far, and the exact time of the next one. */
  readonly arrivals: number;
  readonly nextArrival: number | null;
  /** The number of the latest request, and the highest one that the disk allows. */
  readonly requests: number;
  readonly reserved: number;
  /** By request number. */
  readonly open: SortedMap<OpenRequest<P>>;
  /** The same requests, by when they are due. */
  readonly alarms: SortedMap<OpenRequest<P>>;
  /** The users of a closed loop, by when they send their next request. */
  readonly thinking: SortedMap<{ readonly user: number; readonly due: Millis }>;
  /** The latest request of each user, with the session's cookie. */
  readonly users: SortedMap<Pick<LoadRequest, 'sequence' | 'source' | 'session' | 'cookie'>>;
  /** The latest ended requests. They are kept only while `discard-late-responses` is off. */
  readonly ended: SortedMap<OpenRequest<P>>;
  /** The retry budget, in hundredths of a retry. */
  readonly tokens: number;
  readonly breaker: Breaker;
  /** When the timer fires. */
  readonly wakeAt: Millis | null;
}

/** Request numbers are reserved in blocks, so that none is used again after a crash. */
export interface GeneratorDurable {
  readonly kind: 'client';
  readonly reserved: number;
}

export const GENERATOR_TIMERS = ['load'] as const;

export type GeneratorRule = 'request-timeout' | 'discard-late-responses' | 'client-retry-budget';

export const ruleOn = ruleChecker<GeneratorRule>();

export interface GeneratorNoteParams {
  'load-not-understood': { text: string; why: Sentence };
  'load-changes': { loop: Loop; rate: number; users: number; think: Millis; over: Millis };
  'load-bursts': { rate: number; length: Millis };
  'load-sends': { id: OpId; user: number; to: NodeId; attempt: number; method: string; uri: string };
  'load-ends': { id: OpId; outcome: RequestOutcome; latency: Millis; attempts: number; server: NodeId | null };
  'load-times-out': { id: OpId; attempt: number; to: NodeId };
  'load-backs-off': { id: OpId; delay: Millis };
  'load-budget-spent': { id: OpId };
  'load-ignores': { id: OpId; from: NodeId };
  'load-breaker-opens': { openFor: Millis };
  'load-breaker-rejects': { id: OpId };
  'load-breaker-tries': { id: OpId };
  'load-breaker-closes': { id: OpId };
}

export type GeneratorTurn<P = unknown> = NamedTurn<
  GeneratorState<P>,
  LoadMessage<P>,
  GeneratorDurable,
  GeneratorNoteParams,
  (typeof GENERATOR_TIMERS)[number],
  LoadClaims
>;
