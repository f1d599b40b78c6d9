/** The life of one request at the client: its attempts, timeouts and retries, until it ends. */
import { randomAt, streamNamed } from '#base/named-random.ts';
import { firstValue, heapKey, valueAt, withoutValue, withValue } from '#base/sorted-map.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import type { Millis, NodeId, Outcome } from '#model/protocol.ts';
import { breakerAdmits, recordAttempt } from './breaker.ts';
import { ruleOn, type GeneratorTurn, type LoadCommand, type OpenRequest, type Workload } from './generator-state.ts';
import { thinkTime } from './schedule.ts';
import { generatorConfig, type GeneratorConfig } from './settings.ts';
import { methodOf, nextVisit, uriOf } from './users.ts';
import type { LoadRequest, LoadResponse } from './wire.ts';

const JITTER = streamNamed('jitter');
/** A tag holds the request's number and the attempt, which is always less than this. */
const TAGS_PER_REQUEST = 100;
const RESERVED_BLOCK = 1_000;
const ENDED_KEPT = 1_000;

/** A retry costs this many tokens, and each request earns the budget's percentage in tokens. */
export const RETRY_COST = 100;
/** A client can save up this many retries, and starts with them. */
export const RETRY_RESERVE = 10;

/** An error response does not say whether the request took effect. */
const HISTORY_OUTCOMES: { readonly [outcome in RequestOutcome]: Outcome } = {
  ok: 'ok',
  refused: 'fail',
  failed: 'unknown',
  unknown: 'unknown',
};

/** Why a request begins: it arrived by the schedule, its user stopped thinking, or a command asked for it. */
export type Origin<P> =
  | 'arrival'
  | 'closed'
  | { readonly command: Extract<LoadCommand<P>, { readonly uri: string }>; readonly to: NodeId | null };

export function beginRequest<P>(
  turn: GeneratorTurn<P>,
  workload: Workload<P>,
  user: number,
  intended: Millis,
  origin: Origin<P>,
): void {
  const { state, clock } = turn;
  const { env } = state;
  const config = generatorConfig(env);
  const number = (state.requests += 1);
  if (number > state.reserved) turn.persist({ kind: 'client', reserved: (state.reserved += RESERVED_BLOCK) });
  const visit = nextVisit(env, user, valueAt(state.users, user));
  state.users = withValue(state.users, user, visit);
  state.tokens = Math.min(RETRY_RESERVE * RETRY_COST, state.tokens + config.clientRetryBudget);
  const { sequence, session, cookie } = visit;
  const given = typeof origin === 'string' ? null : origin;
  const id = `${env.self}.${number}`;
  const chosen = given === null ? workload.choose?.(env, user, sequence, number) : undefined;
  const method =
    given === null ? (chosen?.method ?? methodOf(env, user, sequence)) : given.command.op === 'get' ? 'GET' : 'POST';
  const uri = given?.command.uri ?? chosen?.uri ?? uriOf(env, user, sequence);
  const oldest = firstValue(state.open)?.number ?? number;
  const request: LoadRequest<P> = {
    type: 'Request',
    id,
    attempt: 1,
    tag: number * TAGS_PER_REQUEST + 1,
    user,
    sequence,
    source: given?.command.source ?? visit.source,
    session,
    cookie,
    method,
    uri,
    deadline: attemptDeadline(config, clock, clock),
    payload: given?.command.payload ?? workload.payload({ id, user, sequence, method, uri, number, oldest }, env),
  };
  turn.claim('request-begun', { id, number });
  if (workload.operation !== undefined) turn.invoke(id, workload.operation(request));
  const targets = workload.targets(env);
  send(turn, workload, {
    number,
    request,
    to: given?.to ?? targets[(user - 1) % targets.length]!,
    begun: clock,
    intended: Math.min(intended, clock),
    isClosed: origin === 'closed',
    outcome: 'refused',
    waitsFor: 'response',
    due: request.deadline,
  });
}

function attemptDeadline({ clientTimeout, clientDeadline }: GeneratorConfig, begun: Millis, now: Millis): Millis {
  return Math.min(now + clientTimeout, clientDeadline > 0 ? begun + clientDeadline : Infinity);
}

function send<P>(turn: GeneratorTurn<P>, workload: Workload<P>, open: OpenRequest<P>): void {
  const { number, request, to } = open;
  const { id, user, attempt, method, uri } = request;
  if (!breakerAdmits(turn, number, id)) return endRequest(turn, workload, open, null, attempt - 1);
  waitFor(turn, open);
  turn.claim('request-sent', { id, attempt });
  turn.note('load-sends', { id, user, to, attempt, method, uri });
  turn.send(to, request);
}

function waitFor<P>({ state }: GeneratorTurn<P>, open: OpenRequest<P>): void {
  state.open = withValue(state.open, open.number, open);
  if (open.waitsFor === 'retry' || ruleOn(state.env, 'request-timeout'))
    state.alarms = withValue(state.alarms, heapKey(open.due, open.number), open);
}

function cancelAlarm<P>({ state }: GeneratorTurn<P>, { due, number }: OpenRequest<P>): void {
  state.alarms = withoutValue(state.alarms, heapKey(due, number));
}

/** Handles the timeout of an attempt, or the end of the pause before a retry. */
export function onAlarm<P>(turn: GeneratorTurn<P>, workload: Workload<P>, open: OpenRequest<P>): void {
  cancelAlarm(turn, open);
  if (open.waitsFor === 'retry') return retry(turn, workload, open);
  const { number, to, request } = open;
  const { id, attempt, tag } = request;
  turn.note('load-times-out', { id, attempt, to });
  if (generatorConfig(turn.state.env).clientCancels) turn.send(to, { type: 'Cancel', id, tag });
  recordAttempt(turn, number, id, true);
  retryOrEnd(turn, workload, { ...open, outcome: 'unknown' }, null);
}

/** An HTTP client closes the connection when an attempt times out, so only a response to the current attempt counts. */
export function onResponse<P>(
  turn: GeneratorTurn<P>,
  workload: Workload<P>,
  from: NodeId,
  response: LoadResponse,
): void {
  const { state } = turn;
  const { id, tag, status, cookie } = response;
  const number = Math.floor(tag / TAGS_PER_REQUEST);
  const open = valueAt(state.open, number);
  if (open === undefined || open.request.tag !== tag || open.waitsFor === 'retry') {
    const known = ruleOn(state.env, 'discard-late-responses') ? undefined : (open ?? valueAt(state.ended, number));
    if (known === undefined || status !== 'ok') return turn.note('load-ignores', { id, from });
    cancelAlarm(turn, known);
    if (known === open) recordAttempt(turn, number, id, false);
    return endRequest(turn, workload, known === open ? open : { ...known, isClosed: false }, response);
  }
  cancelAlarm(turn, open);
  recordAttempt(turn, number, id, status !== 'ok');
  if (cookie !== null) keepCookie(turn, open.request, cookie);
  if (status === 'ok') return endRequest(turn, workload, open, response);
  retryOrEnd(turn, workload, open.outcome === 'refused' ? { ...open, outcome: status } : open, response);
}

function keepCookie({ state }: GeneratorTurn, { user, session }: LoadRequest<unknown>, cookie: string): void {
  const visit = valueAt(state.users, user)!;
  if (visit.session === session && visit.cookie !== cookie)
    state.users = withValue(state.users, user, { ...visit, cookie });
}

/** The longest pause after the given attempt: it doubles each time. Full jitter picks a random part of it. */
export function longestBackoff({ clientBackoff, clientMaxBackoff }: GeneratorConfig, attempt: number): Millis {
  return Math.min(clientMaxBackoff, clientBackoff * (1 << (attempt - 1)));
}

function retryOrEnd<P>(
  turn: GeneratorTurn<P>,
  workload: Workload<P>,
  open: OpenRequest<P>,
  response: LoadResponse | null,
): void {
  const { state, clock } = turn;
  const config = generatorConfig(state.env);
  const { id, user, sequence, attempt } = open.request;
  if (attempt > config.clientRetries) return endRequest(turn, workload, open, response);
  const share = config.clientJitter ? randomAt(state.env.seed!, JITTER + attempt, user, sequence) : 1;
  const delay = Math.round(share * longestBackoff(config, attempt));
  const due = clock + delay;
  if (attemptDeadline(config, open.begun, due) <= due) return endRequest(turn, workload, open, response);
  if (delay === 0) return retry(turn, workload, open);
  turn.note('load-backs-off', { id, delay });
  waitFor(turn, { ...open, waitsFor: 'retry', due });
}

function retry<P>(turn: GeneratorTurn<P>, workload: Workload<P>, open: OpenRequest<P>): void {
  const { state, clock } = turn;
  const config = generatorConfig(state.env);
  const { id, attempt, tag } = open.request;
  const deadline = attemptDeadline(config, open.begun, clock);
  if (deadline <= clock) return endRequest(turn, workload, open, null);
  if (config.clientRetryBudget > 0 && ruleOn(state.env, 'client-retry-budget')) {
    if (state.tokens < RETRY_COST) {
      turn.note('load-budget-spent', { id });
      return endRequest(turn, workload, open, null);
    }
    state.tokens -= RETRY_COST;
  }
  const targets = workload.targets(state.env);
  const to = targets[(targets.indexOf(open.to) + 1) % targets.length]!;
  const request = { ...open.request, attempt: attempt + 1, tag: tag + 1, deadline };
  send(turn, workload, { ...open, request, to, waitsFor: 'response', due: deadline });
}

function endRequest<P>(
  turn: GeneratorTurn<P>,
  workload: Workload<P>,
  open: OpenRequest<P>,
  response: LoadResponse | null,
  attempts = open.request.attempt,
): void {
  const { state, clock } = turn;
  const { number, request, begun, intended } = open;
  const { id, user, sequence } = request;
  const outcome = response?.status === 'ok' ? 'ok' : open.outcome;
  // A clock that was set back must not produce a negative latency.
  const latency = Math.max(0, clock - begun);
  state.open = withoutValue(state.open, number);
  if (!ruleOn(state.env, 'discard-late-responses'))
    state.ended = withoutValue(withValue(state.ended, number, open), number - ENDED_KEPT);
  turn.claim('request-ended', { id, number, outcome, latency, intendedLatency: latency + begun - intended });
  turn.note('load-ends', { id, outcome, latency, attempts, server: response?.server ?? null });
  if (workload.operation !== undefined) turn.reply(id, HISTORY_OUTCOMES[outcome], response?.result ?? null);
  const { env, schedule } = state;
  if (!open.isClosed || schedule.loop !== 'closed' || user > schedule.users * env.clients.length) return;
  // Time must pass between a user's requests, even if they are refused instantly.
  const due = clock + Math.max(thinkTime(env, schedule, user, sequence), latency === 0 ? 1 : 0);
  state.thinking = withValue(state.thinking, heapKey(due, user), { user, due });
}
