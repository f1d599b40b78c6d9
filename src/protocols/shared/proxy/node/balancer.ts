/**
 * A load balancer that any protocol can put in front of its servers. They receive the load generator's requests, and must
 * respond to the probes in `wire.ts`. The protocol also needs `proxyConnections` and `usesSeed`.
 */
import { startPicker } from '#balancing/picker.ts';
import { cachedPerObject } from '#base/maps.ts';
import { EMPTY_MAP } from '#base/persistent-map.ts';
import { EMPTY_SORTED, valueAt, valuesOf } from '#base/sorted-map.ts';
import type { Env, Input, Millis, NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import type { LoadRequest, LoadResponse } from '#protocols/shared/load/node/wire.ts';
import { finishCheck, initialHealth, onCheckConnected, onCheckTimer, startChecks } from './active-checks.ts';
import { dispatch, nextReturn, reject, serveQueues, stopWaiting } from './dispatch.ts';
import { onCommand, type OperatorParser } from './operator.ts';
import { countSuccess } from './passive-checks.ts';
import { abandon, hedge, onFailure, onResponse } from './retries.ts';
import { MAX_OPEN_REQUESTS, refillBudget, RETRY_COST, RETRY_RESERVE, type ProxyConfig } from './settings.ts';
import type { BalancerState, Try } from './state.ts';
import { cancelTry, MAX_TRIES, moveTry, openConnection, sendRequest } from './tries.ts';
import { earlier, jobOf, ProxyTurn, type Job } from './turn.ts';
import { answerProbe, isProbe, type ProxyMessage } from './wire.ts';

/** Keeps a step within `LIMITS.effects`. Further requests are handled in another step at the same time. */
const REQUESTS_PER_STEP = 50;

export function balancerCode(
  readConfig: (env: Env) => ProxyConfig,
  parse: OperatorParser,
): NodeCode<BalancerState, ProxyMessage, never> {
  const configOf = cachedPerObject(readConfig);
  return {
    boot(env, _disk, clock) {
      const config = configOf(env);
      const turn = new ProxyTurn(initialState(env, config, clock), clock, config);
      startChecks(turn);
      if (config.loadReportIntervalMs > 0) turn.setTimer('load-report', config.loadReportIntervalMs);
      return turn.end();
    },
    step(state, input) {
      const turn = new ProxyTurn(state, input.clock, configOf(state.env));
      const isAlarm = input.type === 'timer' && input.timer === 'timeout';
      if (isAlarm) turn.state.wakeAt = null;
      else onInput(turn, input, parse);
      // A user can fire the timer early, which makes the alarm that it was set for ring now.
      handleDue(turn, isAlarm ? Math.max(input.clock, state.wakeAt ?? input.clock) : input.clock);
      return turn.end();
    },
  };
}

/** A run begins with open connections. After a restart, the balancer has to connect again. */
function initialState(env: Env, { pool, nodes }: ProxyConfig, clock: Millis): BalancerState {
  return {
    kind: 'server',
    role: 'balancer',
    env,
    nodes,
    backends: pool.servers.map(({ down, weight }, server) => ({
      mode: down ? 'disabled' : 'enabled',
      weight,
      open: 0,
      queue: EMPTY_SORTED,
      isConnected: clock === 0,
      handshake: null,
      health: initialHealth(pool, server),
      reported: 0,
      sentSinceReport: 0,
    })),
    picker: startPicker(pool),
    received: 0,
    requests: EMPTY_SORTED,
    alarms: EMPTY_SORTED,
    wakeAt: null,
    queue: EMPTY_SORTED,
    tokens: RETRY_RESERVE * RETRY_COST,
    sources: EMPTY_MAP,
    idle: [],
  };
}

function onInput(turn: ProxyTurn, input: Input<ProxyMessage>, parse: OperatorParser): void {
  const { nodes } = turn.state;
  switch (input.type) {
    case 'message':
      return onMessage(turn, input.from, input.message);
    case 'request':
      return onCommand(turn, input.command, parse);
    case 'disconnected':
      return nodes.includes(input.peer) ? onDisconnected(turn, nodes.indexOf(input.peer)) : undefined;
    case 'timer':
      if (input.timer !== 'load-report') return onCheckTimer(turn, nodes.indexOf(input.timer.split(':')[1]!));
      turn.sendAll(nodes, { type: 'LoadQuery' });
      turn.setTimer('load-report', turn.config.loadReportIntervalMs);
  }
}

/** A client's cancellation needs no handling, because it arrives just after the deadline has ended the request. */
function onMessage(turn: ProxyTurn, from: NodeId, message: ProxyMessage): void {
  if (message.type === 'Request') return onRequest(turn, from, message);
  if (message.type === 'Response') return onServerResponse(turn, from, message);
  if (isProbe(message)) return turn.send(from, answerProbe(message, true, turn.state.requests.size));
  const server = turn.state.nodes.indexOf(from);
  if (message.type === 'Accept') {
    endHandshake(turn, server, true);
    onCheckConnected(turn, server);
  } else if (message.type === 'HealthReport') {
    const { check, serial } = turn.backend(server).health;
    if (check === 'sent' && serial === message.serial) finishCheck(turn, server, message.isHealthy);
  } else if (message.type === 'LoadReport') {
    Object.assign(turn.edit(server), { reported: message.load, sentSinceReport: 0 });
    turn.note('load-reported', { server: from, load: message.load });
  }
}

function onRequest(turn: ProxyTurn, from: NodeId, request: LoadRequest): void {
  const { state, clock } = turn;
  state.received += 1;
  state.tokens = refillBudget(state.tokens, turn.config);
  const job: Job = {
    number: state.received,
    from,
    request,
    arrived: clock,
    tried: [],
    tries: [],
    waiting: null,
    hedgeAt: null,
    isSticky: false,
    mayHaveRun: false,
    extraTries: 0,
    isAnswered: false,
    due: null,
  };
  if (turn.dropsExpired && request.deadline <= clock) abandon(turn, job);
  else if (state.requests.size >= MAX_OPEN_REQUESTS) reject(turn, job, 'too-many-requests');
  else dispatch(turn, job);
  turn.store(job);
}

/** Request numbers start again after a restart, so the id and the server must match too. */
function onServerResponse(turn: ProxyTurn, from: NodeId, response: LoadResponse): void {
  const pending = valueAt(turn.state.requests, Math.floor(response.tag / MAX_TRIES));
  const one = pending?.tries.find(({ tag, stage }) => tag === response.tag && stage === 'sent');
  if (one === undefined || pending!.request.id !== response.id || turn.nodeOf(one.server) !== from)
    return turn.note('ignores-response', { id: response.id, server: from });
  const job = jobOf(pending!);
  onResponse(turn, job, one, response);
  turn.store(job);
}

/** Moves the request's try at this server to a new stage, to be handled at once. */
function interrupt(turn: ProxyTurn, number: number, server: number, from: Try['stage'], to: Try['stage']): void {
  const job = turn.load(number);
  const one = job.tries.find((other) => other.server === server && other.stage === from);
  if (one === undefined) return;
  moveTry(job, one, to, turn.clock);
  turn.store(job);
}

function endHandshake(turn: ProxyTurn, server: number, isConnected: boolean): void {
  const waiting = valuesOf(turn.backend(server).handshake ?? EMPTY_SORTED);
  Object.assign(turn.edit(server), { isConnected, handshake: null });
  for (const number of waiting) interrupt(turn, number, server, 'connecting', isConnected ? 'accepted' : 'refused');
}

/** The server has crashed, or refuses the handshake because it is down. */
function onDisconnected(turn: ProxyTurn, server: number): void {
  const { isConnected, open, health } = turn.backend(server);
  if (turn.state.idle.includes(server)) turn.state.idle = turn.state.idle.filter((other) => other !== server);
  if (isConnected) {
    turn.note('connection-closed', { server: turn.nodeOf(server), open });
    for (const { number } of valuesOf(turn.state.requests)) interrupt(turn, number, server, 'sent', 'reset');
  }
  endHandshake(turn, server, false);
  if (health.check !== 'idle') finishCheck(turn, server, false);
}

/** Handles the requests that are due by `limit`, serves the queues, and sets the timer. */
function handleDue(turn: ProxyTurn, limit: Millis): void {
  for (let handled = 0; handled < REQUESTS_PER_STEP; handled += 1) {
    const pending = turn.mostUrgent;
    if (pending !== undefined && pending.due! <= limit) {
      const job = jobOf(pending);
      advance(turn, job, limit);
      turn.store(job);
    } else if (!serveQueues(turn)) return turn.wakeAt(earlier(pending?.due ?? null, nextReturn(turn)));
  }
  turn.wakeAt(turn.clock);
}

/** Handles one of the things that are due for a request. */
function advance(turn: ProxyTurn, job: Job, limit: Millis): void {
  if (turn.dropsExpired && job.request.deadline <= limit) return abandon(turn, job);
  const one = job.tries.find(({ due }) => due !== null && due <= limit);
  if (one !== undefined) return advanceTry(turn, job, one);
  const { waiting } = job;
  if (waiting === null) return hedge(turn, job);
  stopWaiting(turn, job);
  if (waiting.kind === 'queue') reject(turn, job, 'queue-timeout');
  else dispatch(turn, job);
}

function advanceTry(turn: ProxyTurn, job: Job, one: Try): void {
  switch (one.stage) {
    case 'pausing':
      return openConnection(turn, job, one);
    case 'accepted':
      if (!turn.backend(one.server).isConnected) return onFailure(turn, job, one, 'connect-error', null);
      if (turn.config.pool.mode === 'tcp') countSuccess(turn, one);
      return sendRequest(turn, job, one);
    case 'connecting':
      return onFailure(turn, job, one, 'connect-timeout', null);
    case 'refused':
      return onFailure(turn, job, one, 'connect-error', null);
    case 'reset':
      return onFailure(turn, job, one, 'reset', null);
    case 'sent':
      if (turn.config.cancels) cancelTry(turn, job, one);
      return onFailure(turn, job, one, 'timeout', null);
  }
}
