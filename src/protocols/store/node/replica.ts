/**
 * One copy of a shard. The leader collects calls for `linger` ms, proposes them as one entry, and replies when it has
 * applied that entry. Reads go through the log too, unless `readFrom` says otherwise (see `reads.ts`).
 */
import { withLast } from '#base/copies.ts';
import type { Input, NodeId, Step } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import type { Applied, Ready } from '#protocols/shared/kit/node/group.ts';
import { outstandingLimit } from '#protocols/zab/node/group.ts';
import { lacks } from './corrections.ts';
import { logEnv, logOf, logSettings, needsPin, type LogDisk } from './logs.ts';
import type { Batch, ShardEvent } from './machine-state.ts';
import { answerConfirmedReads, readAtLeader, readOwnCopy } from './reads.ts';
import { ReplicaTurn, reply, type Replica, type Waiting } from './replica-turn.ts';
import { storeConfig } from './settings.ts';
import { shardOfNode } from './topology.ts';
import { replyTo, type Call, type Message, type Outcome } from './wire.ts';

export type { Replica };

const NONE: readonly never[] = [];

/** A batch that waits for the window is proposed anyway once it has this many calls, so that the log can reject it. */
const MOST_MERGED_CALLS = 100;

/** More batches than this are answered together, which keeps a step within `LIMITS.effects`. */
const MOST_SEPARATE_ANSWERS = 32;

export const replicaCode: NodeCode<Replica, Message, LogDisk> = {
  boot(env, disk, clock) {
    const shard = shardOfNode(env.self)!;
    const idle = { waiting: NONE, isOverdue: false, proposed: NONE, reads: NONE, transfer: null };
    const turn = new ReplicaTurn({ env, shard, log: null, tenure: null, batches: 0, ...idle }, clock);
    adopt(turn, logOf(env).boot(logEnv(env, shard), disk, clock, logSettings(storeConfig(env))));
    return turn.end();
  },
  step: stepReplica,
};

function stepReplica(state: Replica, input: Input<Message>): Step<Replica, Message, LogDisk> {
  const turn = new ReplicaTurn(state, input.clock);
  const log = logOf(state.env);
  if (input.type === 'message') {
    const { from, message, clock } = input;
    if (message.type === 'Call') onCall(turn, from, message);
    else if (message.type === 'Ping') turn.send(from, { type: 'Pong', epoch: state.tenure?.epoch ?? null });
    else if (message.type === 'Log')
      adopt(turn, log.step(state.log, { type: 'message', from, message: message.message, clock }));
  } else if (input.type === 'timer' && input.timer === 'linger') propose(turn);
  else if (input.type !== 'request') adopt(turn, log.step(state.log, input));
  return turn.end();
}

function isLocalRead({ env }: Replica, { command }: Call): boolean {
  return command.op === 'get' && storeConfig(env).readFrom === 'any';
}

/** False if the node would only redirect the call. */
export function serves(state: Replica, call: Call): boolean {
  return state.tenure !== null || isLocalRead(state, call);
}

function knownLeader({ env, log }: Replica): NodeId | null {
  const { leader } = logOf(env).status(log);
  return leader === env.self ? null : leader;
}

function onCall(turn: ReplicaTurn, from: NodeId, call: Call): void {
  const { state } = turn;
  const { id, command } = call;
  if (isLocalRead(state, call)) return readOwnCopy(turn, { from, call }, 'reads-own-copy');
  if (state.tenure === null) {
    const leader = knownLeader(state);
    turn.note('redirects-call', { id, leader });
    return turn.send(from, replyTo(call, { status: 'not-leader', leader, mayHaveRun: false }));
  }
  const { linger, readFrom, replication } = storeConfig(state.env);
  if (readFrom !== 'leader' && command.op === 'get') return readAtLeader(turn, { from, call });
  // ZAB never rejects a proposal, so the calls that wait for it are limited here.
  if (replication === 'zab' && state.isOverdue && state.waiting.length >= MOST_MERGED_CALLS)
    return turn.send(from, replyTo(call, { status: 'not-leader', leader: null, mayHaveRun: false }));
  state.waiting = withLast(state.waiting, { from, call });
  if (linger === 0 || state.isOverdue) propose(turn);
  else if (state.waiting.length === 1) turn.setTimer('linger', linger);
}

function mustHoldBack({ env, transfer, proposed, waiting }: Replica): boolean {
  if (transfer !== null) return true;
  const { window, replication } = storeConfig(env);
  // ZAB has no window. The second half of its limit is kept for full batches.
  if (replication === 'zab')
    return proposed.length >= outstandingLimit(env) / (waiting.length < MOST_MERGED_CALLS ? 2 : 1);
  if (window === 0 || proposed.length < window) return false;
  return (replication === 'raft' || replication === 'multi-paxos') && waiting.length < MOST_MERGED_CALLS;
}

function withFork({ env, tenure }: Replica, batch: Batch): Batch {
  if (lacks(env, 'archive-follows-failover')) return batch;
  return storeConfig(env).replication === 'primary-async' ? { ...batch, fork: tenure! } : batch;
}

function propose(turn: ReplicaTurn): void {
  const { state, clock } = turn;
  const { shard, tenure, waiting: calls } = state;
  if (tenure === null || calls.length === 0) return;
  state.isOverdue = mustHoldBack(state);
  if (state.isOverdue) return;
  const name = `batch ${tenure.name}#${(state.batches += 1)}`;
  const commands = calls.map(({ call }) => call.command);
  const batch: Batch = { name, shard, tenure: tenure.name, now: clock, commands };
  state.waiting = NONE;
  turn.note('proposes-batch', { count: calls.length });
  const ready = logOf(state.env).step(state.log, { type: 'propose', clock, command: withFork(state, batch) });
  // A Multi-Paxos leader that cannot commit drops proposals once its queue is full. Their senders should try elsewhere.
  if (ready.effects.some((effect) => effect.type === 'note' && effect.note === 'too-busy'))
    reply(turn, calls, () => ({ status: 'not-leader', leader: null, mayHaveRun: false }));
  else state.proposed = withLast(state.proposed, { name, calls });
  adopt(turn, ready);
}

/** The tenure is updated first, because a primary that steps down applies entries that no other copy has. */
export function adopt(
  turn: ReplicaTurn,
  { group, effects, applied }: Ready<unknown, unknown, LogDisk, ShardEvent>,
): void {
  const { state } = turn;
  state.log = group;
  // The claims come first, so that a crash cannot leave a snapshot with an event that was never reported.
  for (const { events } of applied) for (const event of events) turn.claim(event.claim, event.with);
  for (const effect of effects) turn.perform(effect);
  updateTenure(turn);
  if (applied.length > 0 && state.proposed.length > 0) answerBatches(turn, applied);
  if (state.reads.length > 0) answerConfirmedReads(turn);
  if (state.transfer !== null && !logOf(state.env).transfer!.isPending(state.log)) {
    turn.reportNoEffect(state.transfer, 'transfer-timed-out');
    state.transfer = null;
  }
  if (state.isOverdue) propose(turn);
}

function answerBatches(turn: ReplicaTurn, applied: readonly Applied<ShardEvent>[]): void {
  const { state } = turn;
  const answers: { readonly calls: readonly Waiting[]; readonly outcomes: readonly Outcome[] }[] = [];
  for (const { command, result, epoch, index } of applied) {
    const place = state.proposed.findIndex(({ name }) => name === (command as Batch).name);
    if (place < 0) continue;
    const { calls } = state.proposed[place]!;
    state.proposed = state.proposed.toSpliced(place, 1);
    const outcomes = (result as readonly Outcome[]).map((outcome, at) =>
      outcome.status === 'done' && needsPin(state.env, calls[at]!.call.command)
        ? { ...outcome, position: { epoch, index } }
        : outcome,
    );
    answers.push({ calls, outcomes });
  }
  if (answers.length > MOST_SEPARATE_ANSWERS && !lacks(state.env, 'bounded-replies'))
    answer(
      turn,
      answers.flatMap(({ calls }) => calls),
      answers.flatMap(({ outcomes }) => outcomes),
    );
  else for (const { calls, outcomes } of answers) answer(turn, calls, outcomes);
}

function answer(turn: ReplicaTurn, calls: readonly Waiting[], outcomes: readonly Outcome[]): void {
  turn.note('answers-batch', { count: calls.length });
  if (storeConfig(turn.state.env).workload === 'ycsb-f') claimOverwrites(turn, calls, outcomes);
  reply(turn, calls, (index) => outcomes[index]!);
}

/** The response shows a lost update too, but it may never reach the user. */
function claimOverwrites(turn: ReplicaTurn, calls: readonly Waiting[], outcomes: readonly Outcome[]): void {
  const { env, shard } = turn.state;
  const writes = calls.flatMap(({ call: { id, command } }, index) => {
    const outcome = outcomes[index]!;
    const update = outcome.status === 'ok' ? outcome.item?.update : undefined;
    return command.op === 'put' && update?.read !== update?.replaced ? [{ id, key: command.key }] : [];
  });
  if (lacks(env, 'bounded-replies')) for (const write of writes) turn.claim('overwrites', { shard, writes: [write] });
  else if (writes.length > 0) turn.claim('overwrites', { shard, writes });
}

function updateTenure(turn: ReplicaTurn): void {
  const { state, clock } = turn;
  const { env, shard, proposed } = state;
  const { role, ready, epoch } = logOf(env).status(state.log);
  const leads = role === 'leader' && ready;
  if (leads ? state.tenure?.epoch === epoch : state.tenure === null) return;
  const leader = knownLeader(state);
  const waiting = [...state.waiting, ...state.reads];
  const calls = [...waiting, ...proposed.flatMap((batch) => batch.calls)];
  reply(turn, calls, (index) => ({ status: 'not-leader', leader, mayHaveRun: index >= waiting.length }));
  state.waiting = state.proposed = state.reads = NONE;
  state.isOverdue = false;
  state.transfer = null;
  // A primary that restarts keeps its epoch, so the name includes the time.
  state.tenure = leads ? { name: `${env.self}/${epoch}/${Math.floor(clock)}`, epoch, since: clock } : null;
  if (state.tenure === null) return;
  turn.claim('takes-over', { shard, epoch, tenure: state.tenure.name, history: logOf(env).machine(state.log).history });
}
