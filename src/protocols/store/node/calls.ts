/** How a router gets a call to a shard: finding the leader, following redirects, and resending within a budget. */
import { withField } from '#base/copies.ts';
import { valuesOf, withoutValue, withValue } from '#base/sorted-map.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { responseTo, type LoadResponse } from '#protocols/shared/load/node/wire.ts';
import { lacks } from './corrections.ts';
import { isChunkKey, ownerOf, slotOf } from './layout.ts';
import type { Job, RouterTurn } from './router-state.ts';
import { delayBetweenZones, storeConfig } from './settings.ts';
import { CACHE, shardName, topologyOf } from './topology.ts';
import { SENDERS, type Call, type Item, type KeyCommand } from './wire.ts';

/** How often a router looks for overdue calls, and how long it pauses while a shard has no leader. */
export const RESEND_INTERVAL_MS = 25;
/** A resend after a timeout costs this many tokens, and each request earns the budget's percentage in tokens. */
const RETRY_COST = 100;
/** The budget starts full and holds at most 100 resends. */
export const MAX_TOKENS = 100 * RETRY_COST;
const AVOID_MS = 2_000;
const LONGEST_REFUSAL_MS = 2_000;
const SEARCH_PHASE_MS = 2_000;
const LONGEST_LOCK_PAUSE_MS = 500;
/** Keeps a step within `LIMITS.effects`. */
const MOST_RESENDS = 300;

export function newCall({ state }: RouterTurn, request: Job['request'], command: KeyCommand): Job['call'] {
  const { id, user, sequence, attempt, deadline } = request;
  return { type: 'Call', id, tag: (state.tag += SENDERS), user, sequence, attempt, deadline, command };
}

/** Starts a read at the cache. Returns false if there is none, or it has recently failed to reply. */
export function askCache(turn: RouterTurn, from: NodeId, request: Job['request'], command: KeyCommand): boolean {
  const { state, clock } = turn;
  const { cache, routerTimeout } = storeConfig(state.env);
  if (!cache || (state.avoided[CACHE] ?? 0) > clock) return false;
  const [call, due] = [newCall(turn, request, command), clock + routerTimeout];
  const job = { from, request, call, shard: 0, to: CACHE, sends: 1, inDoubt: 0, isPaused: false, due };
  state.jobs = withValue(state.jobs, call.tag, job);
  turn.send(CACHE, call);
  return true;
}

/** Ends the job's call, and makes another for the same request. */
export function nextCall(turn: RouterTurn, job: Job, command: KeyCommand): void {
  endCall(turn, job);
  startCall(turn, job.from, job.request, command);
}

export function startCall(turn: RouterTurn, from: NodeId, request: Job['request'], command: KeyCommand): void {
  const { shard, to } = send(turn, { from, request, call: newCall(turn, request, command), sends: 0, inDoubt: 0 });
  turn.note('routes-call', { id: request.id, key: command.key, shard: shardName(shard), to });
  const { loads } = turn.state;
  if (loads.length === 0) return;
  const slot = slotOf(command.key);
  turn.state.loads = loads.with(slot, loads[slot]! + 1);
}

function isLocalRead({ state }: RouterTurn, { command }: Call): boolean {
  return command.op === 'get' && storeConfig(state.env).readFrom === 'any';
}

function pickCopy({ state, clock }: RouterTurn, shard: number, offset: number): NodeId {
  const all = topologyOf(state.env.config).shards[shard]!;
  const responsive = all.filter((node) => (state.avoided[node] ?? 0) <= clock);
  const copies = responsive.length > 0 ? responsive : all;
  return copies[offset % copies.length]!;
}

/** A call may cross zones on its way to the leader, and again when the leader replicates it. */
export function shardTimeout(env: Pick<Env, 'config'>): Millis {
  const config = storeConfig(env);
  return config.routerTimeout + 4 * delayBetweenZones(config);
}

function send(turn: RouterTurn, job: Pick<Job, 'from' | 'request' | 'call' | 'sends' | 'inDoubt'>): Job {
  const { state, clock } = turn;
  const { from, request, call, sends, inDoubt } = job;
  const shard = ownerOf(state.layout, call.command.key);
  const to = isLocalRead(turn, call)
    ? pickCopy(turn, shard, Math.floor(call.tag / SENDERS) + sends)
    : state.leaders[shard]!;
  const due = clock + shardTimeout(state.env);
  const sent = { from, request, call, shard, to, sends: sends + 1, inDoubt: inDoubt + 1, isPaused: false, due };
  state.jobs = withValue(state.jobs, call.tag, sent);
  turn.send(to, call);
  return sent;
}

export function endCall({ state }: RouterTurn, { call }: Job): void {
  state.jobs = withoutValue(state.jobs, call.tag);
}

export function respond(turn: RouterTurn, job: Job, status: LoadResponse['status'], item: Item | null): void {
  endCall(turn, job);
  turn.send(job.from, responseTo(job.request, turn.state.env.self, status, item));
}

/** Ends a successful request, and gives its result to the cache. */
export function respondWith(turn: RouterTurn, job: Job, item: Item | null): void {
  const { key } = job.request.payload;
  if (job.to !== CACHE && storeConfig(turn.state.env).cache) turn.send(CACHE, { type: 'Fill', key, item });
  respond(turn, job, 'ok', item);
}

/** Sends a rejected call again: at once if there is a better place to try, but never in a tight loop. */
export function retryCall(turn: RouterTurn, job: Job, hasNews: boolean): void {
  const { state, clock } = turn;
  if (hasNews && job.sends === 1) send(turn, job);
  else state.jobs = withValue(state.jobs, job.call.tag, { ...job, isPaused: true, due: clock });
}

/** The pause grows with each try, so that the requests that wait for a hot key do not overload its shard. */
export function waitForLock({ state, clock }: RouterTurn, job: Job): void {
  const due = clock + Math.min(LONGEST_LOCK_PAUSE_MS, RESEND_INTERVAL_MS * (job.sends - 1) * (job.sends - 1));
  state.jobs = withValue(state.jobs, job.call.tag, { ...job, isPaused: true, due });
}

/** Stops taking `node` for the shard's leader. Without a hint, another copy is tried. */
export function replaceLeader(turn: RouterTurn, shard: number, node: NodeId, hint: NodeId | null): void {
  const { state, clock } = turn;
  if (state.leaders[shard] !== node) return;
  const copies = topologyOf(state.env.config).shards[shard]!;
  const since = state.searchingSince[shard] ?? clock;
  const next = copies[(copies.indexOf(node) + 1 + copiesToSkip(turn, since, copies.length - 1)) % copies.length]!;
  state.searchingSince = state.searchingSince.with(shard, since);
  state.leaders = state.leaders.with(shard, hint ?? next);
}

/** The next copy may be cut off together with an old leader and redirect to it, so a long search tries the others in turn. */
function copiesToSkip({ state, clock }: RouterTurn, since: Millis, others: number): number {
  if (lacks(state.env, 'router-tries-every-copy')) return 0;
  return Math.floor(Math.abs(clock - since) / SEARCH_PHASE_MS) % Math.max(1, others);
}

export function endSearch(turn: RouterTurn, { shard, call }: Job, from: NodeId): void {
  const { state } = turn;
  if (state.searchingSince[shard] !== null && from === state.leaders[shard] && !isLocalRead(turn, call))
    state.searchingSince = state.searchingSince.with(shard, null);
}

/** A leader that refuses every call may have been replaced without knowing it. If not, the next copy redirects to it. */
export function trackRefusals(turn: RouterTurn, { shard, call }: Job, from: NodeId, isRefused: boolean): void {
  const { state, clock } = turn;
  const since = state.refusedSince[shard] ?? null;
  if ((since === null && !isRefused) || from !== state.leaders[shard] || isLocalRead(turn, call)) return;
  if (lacks(state.env, 'router-leaves-refusing-leader')) return;
  const isOverdue = isRefused && since !== null && clock - since >= LONGEST_REFUSAL_MS;
  if (isOverdue) replaceLeader(turn, shard, from, null);
  state.refusedSince = state.refusedSince.with(shard, isRefused && !isOverdue ? (since ?? clock) : null);
}

/** Drops the requests whose users have stopped waiting, and resends the calls that are due. */
export function resendOverdue(turn: RouterTurn): void {
  const { state, clock } = turn;
  let [expired, denied, resent] = [0, 0, 0];
  for (const job of valuesOf(state.jobs)) {
    if (job.isAbandoned || job.request.deadline <= clock) {
      abandon(turn, job);
      if (!job.isAbandoned && !isChunkKey(job.call.command.key)) expired += 1;
    } else if (job.due > clock || resent >= MOST_RESENDS) continue;
    else if (job.to === CACHE) {
      leaveSilentNode(turn, job);
      nextCall(turn, job, { op: 'get', key: job.request.payload.key });
      resent += 1;
    } else if (job.isPaused || onTimeout(turn, job)) {
      turn.note('resends-call', { id: job.call.id, to: send(turn, job).to });
      resent += 1;
    } else denied += 1;
  }
  if (expired > 0) turn.note('drops-expired-requests', { count: expired });
  if (denied > 0) turn.note('router-budget-spent', { count: denied });
}

/** A call's first attempt still runs to its timeout, because nothing else tells the router that a node is silent. */
function abandon(turn: RouterTurn, job: Job): void {
  const { state, clock } = turn;
  if (job.sends !== 1 || job.isPaused || lacks(state.env, 'timeout-outlasts-request')) return endCall(turn, job);
  if (job.due <= clock) {
    leaveSilentNode(turn, job);
    endCall(turn, job);
  } else if (!job.isAbandoned) state.jobs = withValue(state.jobs, job.call.tag, { ...job, isAbandoned: true });
}

function leaveSilentNode(turn: RouterTurn, { to, call, shard }: Job): void {
  const { state, clock } = turn;
  if (to === CACHE || isLocalRead(turn, call)) state.avoided = withField(state.avoided, to, clock + AVOID_MS);
  else replaceLeader(turn, shard, to, null);
}

/** Returns false if the budget allows no resend. The call then waits for another timeout. */
function onTimeout(turn: RouterTurn, job: Job): boolean {
  const { state, clock } = turn;
  const { routerRetryBudget } = storeConfig(state.env);
  leaveSilentNode(turn, job);
  if (routerRetryBudget === 0) return true;
  const isAllowed = state.tokens >= RETRY_COST;
  if (isAllowed) state.tokens -= RETRY_COST;
  else state.jobs = withValue(state.jobs, job.call.tag, { ...job, due: clock + shardTimeout(state.env) });
  return isAllowed;
}
