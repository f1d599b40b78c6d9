/** A router turns a user's request into calls to the shard that owns its key. Its own work takes no time. */
import { EMPTY_SORTED, valueAt, valuesOf } from '#base/sorted-map.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { answerProbe, isProbe } from '#protocols/shared/proxy/node/wire.ts';
import {
  askCache,
  endCall,
  endSearch,
  MAX_TOKENS,
  replaceLeader,
  RESEND_INTERVAL_MS,
  resendOverdue,
  respond,
  respondWith,
  retryCall,
  startCall,
  trackRefusals,
  waitForLock,
} from './calls.ts';
import { getChunks, onChunkReply, putChunks, releaseChunks } from './files.ts';
import { initialLayout, ownerOf, type Layout } from './layout.ts';
import { RouterTurn, type Job, type RouterState } from './router-state.ts';
import { storeConfig } from './settings.ts';
import { CACHE, topologyOf } from './topology.ts';
import { SENDERS } from './wire.ts';
import type { CheckFile, Item, KeyCommand, Message, Operation, Outcome, Put, Reply, Result } from './wire.ts';

/** A router that restarts skips this many tags per millisecond, so that no new call is taken for a duplicate. */
const TAGS_PER_MS = 64;

export const routerCode: NodeCode<RouterState, Message, never> = {
  boot(env, _disk, clock) {
    const { routers, shards } = topologyOf(env.config);
    const tag = routers.indexOf(env.self) + Math.max(0, clock) * TAGS_PER_MS * SENDERS;
    const leaders = shards.map((copies) => copies[0]!);
    const idle = {
      jobs: EMPTY_SORTED,
      avoided: {},
      searchingSince: shards.map(() => null),
      refusedSince: shards.map(() => null),
      tokens: MAX_TOKENS,
      isTimerSet: false,
      chunksPut: 0,
      duplicateChunks: 0,
    };
    const layout = initialLayout(env.config);
    const loads = layout.sharding === 'directory' ? layout.table.map(() => 0) : [];
    return [{ kind: 'server', role: 'router', env, tag, layout, loads, leaders, ...idle }, []];
  },
  step(before, input) {
    const turn = new RouterTurn(before, input.clock);
    const { state } = turn;
    if (input.type === 'message') onMessage(turn, input.from, input.message);
    else if (input.type === 'timer') {
      state.isTimerSet = false;
      resendOverdue(turn);
    }
    if (!state.isTimerSet && state.jobs.size > 0) {
      state.isTimerSet = true;
      turn.setTimer('resend', RESEND_INTERVAL_MS);
    }
    return turn.end();
  },
};

function onMessage(turn: RouterTurn, from: NodeId, message: Message): void {
  if (message.type === 'Request') onRequest(turn, from, message as Job['request']);
  else if (message.type === 'Replies') for (const reply of message.replies) onReply(turn, from, reply);
  else if (message.type === 'Ping') onPing(turn, from, message.layout);
  else if (isProbe(message)) turn.send(from, answerProbe(message, true, loadOf(turn.state)));
}

function loadOf({ jobs }: RouterState): number {
  return valuesOf(jobs).filter(({ isAbandoned }) => !isAbandoned).length;
}

function learnLayout({ state }: RouterTurn, layout: Layout): void {
  if (layout.version > state.layout.version) state.layout = layout;
}

function onPing(turn: RouterTurn, from: NodeId, layout: Layout): void {
  const { loads } = turn.state;
  learnLayout(turn, layout);
  turn.send(from, { type: 'Pong', epoch: null, loads });
  turn.state.loads = loads.map(() => 0);
}

function onRequest(turn: RouterTurn, from: NodeId, request: Job['request']): void {
  const { state, clock } = turn;
  const { payload, deadline } = request;
  if (deadline <= clock) return turn.note('drops-expired-requests', { count: 1 });
  state.tokens = Math.min(MAX_TOKENS, state.tokens + storeConfig(state.env).routerRetryBudget);
  if (payload.op !== 'get' || !askCache(turn, from, request, payload))
    issue(turn, from, request, firstCommand(turn, payload));
}

function firstCommand({ state }: RouterTurn, operation: Operation): KeyCommand {
  if (operation.op !== 'update') return operation;
  const { key, value: holder } = operation;
  return storeConfig(state.env).locks === 'none' ? { op: 'get', key } : { op: 'lock', key, holder };
}

function issue(turn: RouterTurn, from: NodeId, request: Job['request'], command: KeyCommand): void {
  if (command.op === 'put' && command.chunks !== undefined) putChunks(turn, from, request, command);
  else startCall(turn, from, request, command);
}

/** Ends the job's call and makes the request's next one, which by default starts the request again. */
function proceed(turn: RouterTurn, job: Job, command = firstCommand(turn, job.request.payload)): void {
  endCall(turn, job);
  issue(turn, job.from, job.request, command);
}

function writeAfterRead(turn: RouterTurn, job: Job, token: number, item: Item | null): void {
  proceed(turn, job, { ...(job.request.payload as Put), op: 'put', lock: { token, read: item?.version ?? 0 } });
}

/** A clock that was set back can make a restarted router reuse a tag, so the id must match too. */
function onReply(turn: RouterTurn, from: NodeId, { id, tag, outcome }: Reply): void {
  const job = valueAt(turn.state.jobs, tag);
  if (job === undefined || job.call.id !== id) return;
  trackRefusals(turn, job, from, outcome.status === 'overloaded');
  if (outcome.status === 'not-leader') replaceLeader(turn, job.shard, from, outcome.leader);
  else if (outcome.status === 'wrong-shard') learnLayout(turn, outcome.layout);
  else if (outcome.status !== 'overloaded') endSearch(turn, job, from);
  if (job.isAbandoned) return endCall(turn, job);
  const { command } = job.call;
  if (outcome.status === 'not-leader') {
    retryCall(turn, outcome.mayHaveRun ? job : { ...job, inDoubt: job.inDoubt - 1 }, outcome.leader !== null);
  } else if (outcome.status === 'wrong-shard') {
    retryCall(turn, { ...job, inDoubt: job.inDoubt - 1 }, ownerOf(turn.state.layout, command.key) !== job.shard);
  } else if (command.op === 'put-chunk' || command.op === 'get-chunk' || command.op === 'release-chunk')
    onChunkReply(turn, job, command, outcome);
  else onOutcome(turn, job, outcome);
}

function onOutcome(turn: RouterTurn, job: Job, outcome: Outcome): void {
  const { id, command } = job.call;
  const mayHaveWritten = command.op === 'put' && job.inDoubt > 1;
  switch (outcome.status) {
    case 'ok':
      return onResult(turn, job, outcome);
    case 'granted':
      return writeAfterRead(turn, job, outcome.token, outcome.item);
    case 'locked':
      return waitForLock(turn, job);
    case 'fenced':
      turn.note('write-fenced', { id, key: command.key });
      return proceed(turn, job);
    case 'miss':
      return proceed(turn, job);
    case 'restored':
      return mayHaveWritten ? respond(turn, job, 'failed', null) : proceed(turn, job);
    case 'damaged': {
      const missing = { id, key: command.key, chunk: (command as CheckFile).chunk };
      turn.note('chunk-missing', missing);
      turn.claim('chunk-missing', missing);
      return respond(turn, job, 'failed', null);
    }
    case 'overloaded':
      return respond(turn, job, mayHaveWritten ? 'failed' : 'refused', null);
    default:
      return respond(turn, job, 'failed', null);
  }
}

/** The cache holds whole files, so a hit needs no chunks. */
function onResult(turn: RouterTurn, job: Job, { item, replaced }: Result): void {
  const { op } = job.request.payload;
  if (op === 'update' && job.call.command.op === 'get') return writeAfterRead(turn, job, 0, item);
  if (op === 'get' && item?.chunks !== undefined && job.to !== CACHE) return getChunks(turn, job, item);
  respondWith(turn, job, item);
  if (replaced !== undefined) releaseChunks(turn, job, replaced);
}
