/** One step of a balancer, with the bookkeeping that all handlers share. */
import { recordStatus } from '#balancing/picker.ts';
import { randomAt, type Stream } from '#base/named-random.ts';
import { firstValue, heapKey, valueAt, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Draft, Millis, NodeId } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { ProxyNoteParams } from './notes.ts';
import type { ProxyConfig } from './settings.ts';
import { ruleOn, type Backend, type BalancerState, type Health, type Pending, type ProxyRule } from './state.ts';
import { statusesOf } from './status.ts';
import type { ProxyMessage } from './wire.ts';

/** A copy of a request that handlers may change. `ProxyTurn.store` puts it back. */
export type Job = Draft<Pending>;

type Timer = 'timeout' | 'load-report' | `health-check:${string}`;

export function earlier(a: Millis | null, b: Millis | null): Millis | null {
  return a === null || (b !== null && b < a) ? b : a;
}

// These run several times per request. Listing the fields is faster than a spread, and gives every copy the same shape.

function copyState(state: BalancerState): Draft<BalancerState> {
  const { kind, role, env, nodes, backends, picker, received, requests, alarms, wakeAt, queue, tokens, sources, idle } =
    state;
  return { kind, role, env, nodes, backends, picker, received, requests, alarms, wakeAt, queue, tokens, sources, idle };
}

function copyBackend(backend: Backend): Draft<Backend> {
  const { mode, weight, open, queue, isConnected, handshake, health, reported, sentSinceReport } = backend;
  return { mode, weight, open, queue, isConnected, handshake, health, reported, sentSinceReport };
}

export function jobOf(pending: Pending): Job {
  const {
    number,
    from,
    request,
    arrived,
    tried,
    tries,
    waiting,
    hedgeAt,
    isSticky,
    mayHaveRun,
    extraTries,
    isAnswered,
    due,
  } = pending;
  return {
    number,
    from,
    request,
    arrived,
    tried,
    tries,
    waiting,
    hedgeAt,
    isSticky,
    mayHaveRun,
    extraTries,
    isAnswered,
    due,
  };
}

export class ProxyTurn extends NamedTurn<BalancerState, ProxyMessage, never, ProxyNoteParams, Timer> {
  declare readonly config: ProxyConfig;

  constructor(state: BalancerState, clock: Millis, config: ProxyConfig) {
    super(state, clock, copyState(state));
    this.config = config;
  }

  follows(rule: ProxyRule): boolean {
    return ruleOn(this.state.env, rule);
  }

  /**
   * A client that times out closes its connection, and nginx then drops the request. HAProxy carries on unless it has
   * `option abortonclose`.
   */
  get dropsExpired(): boolean {
    const { pool, cancels } = this.config;
    return pool.product !== 'haproxy' || pool.abortOnClose || cancels;
  }

  /** When a timeout that starts now ends. 0 means that there is none. */
  after(timeout: Millis): Millis | null {
    return timeout === 0 ? null : this.clock + timeout;
  }

  /** A number between 0 and 1 that depends only on the request and its try. */
  random(stream: Stream, { request, tried }: Pending): number {
    const seed = (this.state.env.seed ?? 0) + Math.imul(request.attempt, 0x1_0001) + (tried.length << 8);
    return randomAt(seed, stream, request.user, request.sequence);
  }

  nodeOf(server: number): NodeId {
    return this.state.nodes[server]!;
  }

  backend(server: number): Backend {
    return this.state.backends[server]!;
  }

  /** Replaces a backend with a copy, which the caller then changes. */
  edit(server: number): Draft<Backend> {
    const copy = copyBackend(this.backend(server));
    this.state.backends = this.state.backends.with(server, copy);
    return copy;
  }

  changeHealth(server: number, change: Partial<Health>): void {
    const backend = this.edit(server);
    backend.health = { ...backend.health, ...change };
  }

  /** Tells the picker that a server went up or down or has a new weight. */
  updatePicker(): void {
    const { config, state } = this;
    state.picker = recordStatus(config.pool, state.picker, statusesOf(config, state, this.clock));
  }

  load(number: number): Job {
    return jobOf(valueAt(this.state.requests, number)!);
  }

  /** Saves a request and its alarm, or forgets it if it has ended. */
  store(job: Job): void {
    const { state } = this;
    const { number, due: before } = job;
    const isOpen = job.tries.length > 0 || job.waiting !== null;
    const due = isOpen ? this.nextDue(job) : null;
    job.due = due;
    state.requests = isOpen ? withValue(state.requests, number, job) : withoutValue(state.requests, number);
    if (due === before) return;
    if (before !== null) state.alarms = withoutValue(state.alarms, heapKey(before, number));
    if (due !== null) state.alarms = withValue(state.alarms, heapKey(due, number), number);
  }

  private nextDue({ request, tries, waiting, hedgeAt }: Pending): Millis | null {
    let due = earlier(this.dropsExpired ? request.deadline : null, earlier(waiting?.due ?? null, hedgeAt));
    for (const one of tries) due = earlier(due, one.due);
    return due;
  }

  /** The request that is due first. */
  get mostUrgent(): Pending | undefined {
    const number = firstValue(this.state.alarms);
    return number === undefined ? undefined : valueAt(this.state.requests, number);
  }

  /** A timer that is already set for an earlier time is left alone, because most alarms are removed before they ring. */
  wakeAt(due: Millis | null): void {
    const { state } = this;
    if (due === null ? state.wakeAt === null : state.wakeAt !== null && state.wakeAt <= due) return;
    state.wakeAt = due;
    if (due === null) this.cancelTimer('timeout');
    else this.setTimer('timeout', Math.max(0, due - this.clock));
  }
}
