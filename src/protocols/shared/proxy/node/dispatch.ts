/** Finds a server for a request: by its session, by the algorithm, or after a wait in a queue. */
import { ALL_FULL, NO_SERVER, pick, recordOpen, type Picked } from '#balancing/picker.ts';
import { stickKey } from '#balancing/pool.ts';
import { streamNamed } from '#base/named-random.ts';
import { lookUp, withEntry } from '#base/persistent-map.ts';
import { firstValue, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { responseTo, type LoadRequest } from '#protocols/shared/load/node/wire.ts';
import { lacks } from './corrections.ts';
import type { PickReason, RejectReason } from './notes.ts';
import { admit } from './passive-checks.ts';
import type { ProxyConfig } from './settings.ts';
import type { BalancerState } from './state.ts';
import { endOfPause, isEjected, isFull, isUsable, statusesOf, turnsSessionsAway } from './status.ts';
import { startTry } from './tries.ts';
import { earlier, type Job, type ProxyTurn } from './turn.ts';
import { CLOSED } from './wire.ts';

const PICKS = streamNamed('balancer picks');

/** The server that the request's session is tied to, or `NO_SERVER`. A cookie holds the server's node name. */
export function sessionServer({ pool }: ProxyConfig, state: BalancerState, { cookie, source }: LoadRequest): number {
  const key = stickKey(pool, source);
  if (key !== null) return lookUp(state.sources, key) ?? NO_SERVER;
  const server = pool.sticky === 'cookie' && cookie !== null ? state.nodes.indexOf(cookie) : -1;
  return server < 0 ? NO_SERVER : server;
}

function keepsSession(turn: ProxyTurn, server: number): boolean {
  const { pool } = turn.config;
  const backend = turn.backend(server);
  if (backend.mode === 'draining' && !turn.follows('drain-keeps-sessions')) return false;
  return isUsable(pool, server, backend, turn.clock) && !turnsSessionsAway(turn.config, server, backend);
}

/** Asks the picker without changing its state. */
export function choose(turn: ProxyTurn, job: Job, tried = job.tried): Picked {
  const { config, state, clock: now } = turn;
  const { source, uri, session } = job.request;
  const random = Math.floor(turn.random(PICKS, job) * 0x1_0000_0000);
  const servers = statusesOf(config, state, now);
  return pick(config.pool, state.picker, { servers, tried, source, uri, session, random, now });
}

/** The generic balancer returns to a server that it has tried if there is no other. nginx does so only with a lone server. */
function chooseAny(turn: ProxyTurn, job: Job): Picked {
  const picked = choose(turn, job);
  const { product, servers } = turn.config.pool;
  const mayReturn = product === 'generic' || (job.extraTries > 0 && servers.length === 1);
  const startsOver = picked.server === NO_SERVER && job.tried.length > 0 && mayReturn;
  return startsOver ? choose(turn, job, []) : picked;
}

export function dispatch(turn: ProxyTurn, job: Job): void {
  const { config, state } = turn;
  const { pool } = config;
  const own = job.tried.length === 0 ? sessionServer(config, state, job.request) : NO_SERVER;
  job.isSticky = own !== NO_SERVER && keepsSession(turn, own);
  const picked = job.isSticky ? { server: own, state: recordOpen(pool, state.picker, own) } : chooseAny(turn, job);
  const { server } = picked;
  state.picker = picked.state;
  if (server === NO_SERVER) return reject(turn, job, 'no-server');
  if (server === ALL_FULL || isFull(pool, server, turn.backend(server))) return enqueue(turn, job, server);
  assign(turn, job, server, job.isSticky ? 'sticky' : pool.algorithm);
}

export function assign(turn: ProxyTurn, job: Job, server: number, reason: PickReason): void {
  const { config, state, clock: at } = turn;
  const { id, source, method } = job.request;
  turn.note('picks-server', { id, server: turn.nodeOf(server), open: turn.backend(server).open, at, reason });
  const key = stickKey(config.pool, source);
  if (key !== null && reason !== 'hedge' && lookUp(state.sources, key) !== server)
    state.sources = withEntry(state.sources, key, server);
  if (job.tried.length === 0 && method === 'GET') job.hedgeAt = turn.after(config.hedgeAfterMs);
  startTry(turn, job, server, admit(turn, server), 0);
}

/** Sends an error that the balancer itself has produced. Without a status, it closes the client's connection. */
export function respondWithError(turn: ProxyTurn, job: Job, status: number | null): void {
  if (!turn.follows('report-failures')) return;
  turn.send(
    job.from,
    responseTo(job.request, turn.state.env.self, job.mayHaveRun ? 'failed' : 'refused', status ?? CLOSED),
  );
}

export function reject(turn: ProxyTurn, job: Job, reason: RejectReason, server: NodeId | null = null): void {
  const { mode, product } = turn.config.pool;
  const status = mode === 'tcp' ? null : reason === 'no-server' && product === 'nginx' ? 502 : 503;
  turn.note('rejects-request', { id: job.request.id, status, reason, server });
  respondWithError(turn, job, status);
}

function enqueue(turn: ProxyTurn, job: Job, server: number): void {
  const { pool, queueLimit } = turn.config;
  const isShared = server === ALL_FULL;
  const node = isShared ? null : turn.nodeOf(server);
  const holder = isShared ? turn.state : turn.edit(server);
  const limit = isShared ? queueLimit : pool.servers[server]!.maxQueue || queueLimit;
  if (limit > 0 && holder.queue.size >= limit) return reject(turn, job, 'queue-full', node);
  holder.queue = withValue(holder.queue, job.number, job.number);
  job.waiting = { kind: 'queue', server, due: turn.after(pool.queueTimeoutMs) };
  turn.note('queues-request', { id: job.request.id, length: holder.queue.size, server: node });
}

export function stopWaiting(turn: ProxyTurn, job: Job): void {
  const { waiting } = job;
  job.waiting = null;
  if (waiting?.kind !== 'queue') return;
  const holder = waiting.server === ALL_FULL ? turn.state : turn.edit(waiting.server);
  holder.queue = withoutValue(holder.queue, job.number);
}

/** When the next ejected server returns, or null if no request waits for one. No message announces that. */
export function nextReturn({ state, config: { pool }, clock }: ProxyTurn): Millis | null {
  if (state.queue.size === 0 || lacks(state.env, 'serve-queue-after-pause')) return null;
  return state.backends
    .map(({ health }, server) => (isEjected(pool, server, health, clock) ? endOfPause(pool, server, health) : null))
    .reduce(earlier, null);
}

/** Gives a free connection to the request that has waited longest for it. Returns false if there is none to give. */
export function serveQueues(turn: ProxyTurn): boolean {
  const { state, config } = turn;
  const { pool } = config;
  const shared = firstValue(state.queue);
  let server = state.backends.findIndex((backend, index) => backend.queue.size > 0 && !isFull(pool, index, backend));
  if (server < 0 && shared === undefined) return false;
  let number = shared!;
  if (server >= 0) {
    const own = firstValue(turn.backend(server).queue)!;
    const isOpenToAll = shared !== undefined && shared < own && statusesOf(config, state, turn.clock)[server]!.up;
    if (!isOpenToAll) number = own;
  } else {
    ({ server } = choose(turn, turn.load(number), []));
    if (server < 0 || isFull(pool, server, turn.backend(server))) return false;
  }
  const job = turn.load(number);
  stopWaiting(turn, job);
  state.picker = recordOpen(pool, state.picker, server);
  assign(turn, job, server, 'queue');
  turn.store(job);
  return true;
}
