/** A router turns a user's request into calls to the shard that owns its key. Its own work takes no time. */
import { EMPTY_SORTED, valueAt } from '#base/sorted-map.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/kit/node/code.ts';
import { responseTo, type LoadResponse } from '#protocols/load/node/wire.ts';
import { answerProbe, isProbe } from '#protocols/proxy/node/wire.ts';
import {
  askCache,
  endCall,
  nextCall,
  MAX_TOKENS,
  replaceLeader,
  RESEND_INTERVAL_MS,
  resendOverdue,
  retryCall,
  startCall,
} from './calls.ts';
import { initialLayout, ownerOf, type Layout } from './layout.ts';
import { RouterTurn, type Job, type RouterState } from './router-state.ts';
import { storeConfig } from './settings.ts';
import { CACHE, topologyOf } from './topology.ts';
import type { Item, KeyCommand, Message, Operation, Put, Reply } from './wire.ts';

export const routerCode: NodeCode<RouterState, Message, never> = {
  boot(env) {
    const { routers, shards } = topologyOf(env.config);
    const [tag, leaders] = [routers.indexOf(env.self), shards.map((copies) => copies[0]!)];
    const idle = { jobs: EMPTY_SORTED, avoided: {}, tokens: MAX_TOKENS, isTimerSet: false };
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
  else if (isProbe(message)) turn.send(from, answerProbe(message, true, turn.state.jobs.size));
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
    startCall(turn, from, request, firstCommand(turn, payload));
}

function firstCommand({ state }: RouterTurn, operation: Operation): KeyCommand {
  if (operation.op !== 'update') return operation;
  const { key, value: holder } = operation;
  return storeConfig(state.env).locks === 'none' ? { op: 'get', key } : { op: 'lock', key, holder };
}

/** Tags start again after a restart, so the id must match too. */
function onReply(turn: RouterTurn, from: NodeId, { id, tag, outcome }: Reply): void {
  const job = valueAt(turn.state.jobs, tag);
  if (job === undefined || job.call.id !== id) return;
  switch (outcome.status) {
    case 'ok':
      return onResult(turn, job, outcome.item);
    case 'granted': {
      const lock = { token: outcome.token, read: outcome.item?.version ?? 0 };
      return nextCall(turn, job, { ...(job.request.payload as Put), op: 'put', lock });
    }
    case 'locked':
      return retryCall(turn, job, false);
    case 'fenced':
      turn.note('write-fenced', { id, key: job.request.payload.key });
      return nextCall(turn, job, firstCommand(turn, job.request.payload));
    case 'miss':
      return nextCall(turn, job, firstCommand(turn, job.request.payload));
    case 'not-leader':
      replaceLeader(turn, job.shard, from, outcome.leader);
      return retryCall(turn, outcome.mayHaveRun ? job : { ...job, inDoubt: job.inDoubt - 1 }, outcome.leader !== null);
    case 'wrong-shard':
      learnLayout(turn, outcome.layout);
      return retryCall(
        turn,
        { ...job, inDoubt: job.inDoubt - 1 },
        ownerOf(turn.state.layout, job.request.payload.key) !== job.shard,
      );
    case 'overloaded':
      return respond(turn, job, job.call.command.op === 'put' && job.inDoubt > 1 ? 'failed' : 'refused', null);
    default:
      return respond(turn, job, 'failed', null);
  }
}

function onResult(turn: RouterTurn, job: Job, item: Item | null): void {
  const { payload } = job.request;
  if (payload.op === 'update' && job.call.command.op === 'get')
    return nextCall(turn, job, { ...payload, op: 'put', lock: { token: 0, read: item?.version ?? 0 } });
  if (job.to !== CACHE && storeConfig(turn.state.env).cache) turn.send(CACHE, { type: 'Fill', key: payload.key, item });
  respond(turn, job, 'ok', item);
}

function respond(turn: RouterTurn, job: Job, status: LoadResponse['status'], item: Item | null): void {
  endCall(turn, job);
  turn.send(job.from, responseTo(job.request, turn.state.env.self, status, item));
}
