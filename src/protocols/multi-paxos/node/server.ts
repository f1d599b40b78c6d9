/** A server of Multi-Paxos: boots from its disk, dispatches each input, and then proposes what it can. */
import type { Env, Input, Millis, Step } from '#model/protocol.ts';
import { keyValueStore } from '#protocols/shared/client/node/key-value.ts';
import { initialMachine } from '#protocols/shared/client/node/machine.ts';
import type { Embedding } from '#protocols/shared/kit/node/group.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import { onAccept, onPrepare } from './acceptor.ts';
import { changesBetween, initialMembers, membersNow } from './configuration.ts';
import { lacks } from './corrections.ts';
import * as election from './election.ts';
import { scheduleHeartbeat, resetElectionTimer } from './leadership.ts';
import { onRetry, onSlotNack, onSlotPromise, startNextSlot, yieldSlot } from './per-slot.ts';
import { onAcceptReply, propose } from './proposing.ts';
import { advance, hasBacklog, installSnapshot, onCatchUp, onCommit, onEntries } from './replica.ts';
import { onClientCall, progressReads, restartReads } from './requests.ts';
import { hasLeader, isPerSlot, booleanSetting } from './settings.ts';
import { knownSlots, noSlots } from './slots.ts';
import { ServerTurn, initialState } from './state.ts';
import type { Message, MultiPaxosTimer, ServerDurable, ServerState } from './state.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** The disk of a server that has never run. */
export function emptyDisk(env: Env, application = keyValueStore): ServerDurable {
  const snapshot = {
    upTo: 0,
    machine: initialMachine(application, env),
    configs: [{ from: 1, members: initialMembers(env) }],
  };
  return { kind: 'server', round: 0, promised: 0, promises: noSlots(), accepted: noSlots(), snapshot };
}

/** Restores promises, votes and the highest ballot used from disk. Decisions have to be learned again. */
export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis, embedding?: Embedding): Result {
  // The server may have granted a lease before the crash, which leaves nothing on disk. At time 0 there was no earlier
  // run.
  const mayHaveRun = clock > 0 && (durable !== null || !lacks(env, 'honour-lease-without-disk'));
  const heardAt = mayHaveRun && booleanSetting(env, 'lease') ? clock : null;
  const turn = new ServerTurn(initialState(env, durable ?? emptyDisk(env, embedding?.application), heardAt), clock);
  if (durable !== null) {
    const { promised, accepted, snapshot } = durable;
    turn.note('restarted', { promised, accepted: knownSlots(accepted).length, upTo: snapshot.upTo });
  }
  if (hasLeader(env)) resetElectionTimer(turn);
  else scheduleHeartbeat(turn);
  return turn.end();
}

const HANDLERS: Handlers<ServerTurn, Message, MultiPaxosTimer> = {
  client: onClientCall,
  messages: {
    Prepare(turn, from, prepare) {
      onPrepare(turn, from, prepare);
      if (prepare.toSlot !== null) yieldSlot(turn, prepare.toSlot, prepare.ballot);
    },
    PrepareReply: (turn, from, reply) =>
      (reply.toSlot === null ? election.onPrepareReply : onSlotPromise)(turn, from, reply),
    Accept(turn, from, accept) {
      onAccept(turn, from, accept);
      if (isPerSlot(turn.state.env)) yieldSlot(turn, accept.slot, accept.ballot);
    },
    AcceptReply: onAcceptReply,
    Nack: (turn, from, nack) =>
      (isPerSlot(turn.state.env) && nack.slot !== null ? onSlotNack : election.onNack)(turn, from, nack),
    Commit: onCommit,
    Heartbeat: election.onHeartbeat,
    HeartbeatReply: election.onHeartbeatReply,
    CatchUp: onCatchUp,
    Entries: onEntries,
    InstallSnapshot: (turn, from, { snapshot }) => installSnapshot(turn, from, snapshot),
  },
  timers: { election: election.onElectionTimeout, heartbeat: election.onHeartbeatTimer, retry: onRetry },
};

export function stepServer(state: ServerState, input: Input<Message>, embedding?: Embedding): Result {
  const turn = new ServerTurn(state, input.clock, embedding);
  handle(turn, input, HANDLERS);
  return conclude(turn, state);
}

/** Finishes every step. `state` is the state before the step. */
export function conclude(turn: ServerTurn, state: ServerState): Result {
  if (hasBacklog(turn.state)) advance(turn);
  if (isPerSlot(state.env)) goOnPerSlot(turn, state);
  else goOn(turn, state);
  return turn.end();
}

/** New information may open a slot: the leader proposes until nothing changes any more. */
function goOn(turn: ServerTurn, was: ServerState): void {
  const { state } = turn;
  if (state.role !== 'leading') return;
  if (state.commitUpTo === was.commitUpTo && state.queue === was.queue && state.role === was.role) return;
  untilSettled(turn, propose);
  if (membersNow(was) !== membersNow(state)) election.askMembers(turn);
  if (changesBetween(state.configs, was.commitUpTo + 1, state.commitUpTo + 1)) restartReads(turn);
  progressReads(turn);
  election.leaveIfRemoved(turn);
}

function untilSettled(turn: ServerTurn, propose: (turn: ServerTurn) => void): void {
  for (let at = -1; at !== turn.state.commitUpTo;) {
    at = turn.state.commitUpTo;
    propose(turn);
  }
}

/** When a slot is decided, the failure count is reset for the next one. */
function goOnPerSlot(turn: ServerTurn, was: ServerState): void {
  const { state } = turn;
  if (state.commitUpTo !== was.commitUpTo) {
    if (Object.values(state.proposals).some(({ slot }) => slot <= state.commitUpTo)) state.proposals = {};
    state.failures = 0;
  }
  untilSettled(turn, startNextSlot);
  if (hasLeader(state.env)) return election.leaveIfRemoved(turn);
  const idle = Object.keys(state.proposals).length === 0 && state.queue.length === 0;
  if (idle && was.queue.length > 0) turn.cancelTimer('retry');
}
