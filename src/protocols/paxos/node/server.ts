/** A Paxos server: boots from its disk, and passes each input to the role that handles it. */
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import { ballotOf } from '#protocols/shared/ballots/node/ballot.ts';
import { withReturnPath, type ReturnPath } from '#protocols/shared/client/node/return-path.ts';
import { handle, type Handlers } from '#protocols/shared/kit/node/handlers.ts';
import { answerAccept, answerPrepare, sendVote } from './acceptor.ts';
import { assignRoles } from './roles.ts';
import { commandText, isPaxosCommand } from './commands.ts';
import { lacks } from './corrections.ts';
import * as leader from './leader.ts';
import * as learner from './learner.ts';
import * as proposer from './proposer.ts';
import { ruleOn } from './rules.ts';
import { booleanSetting } from './settings.ts';
import { EMPTY_DISK, ServerTurn, initialState } from './state.ts';
import type { Message, MessageOf, PaxosTimer, Request, ServerDurable, ServerState } from './state.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** Restores only what is on disk: the chosen value has to be learned again. */
export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis): Result {
  const disk = durable ?? EMPTY_DISK;
  const { promised, vBal, vVal, round } = disk;
  // P1a: never reuses a ballot that may have been used before the crash.
  const used = round === 0 ? 0 : ballotOf(round, env.self, env.servers);
  const seen = ruleOn(env, 'fresh-ballot-after-restart') ? Math.max(promised, used) : 0;
  const turn = new ServerTurn(initialState(env, assignRoles(env), disk, seen), clock);
  if (durable !== null) turn.note('restarted', { promised, vBal, vVal, round });
  if (vVal !== null) learner.countVote(turn, env.self, { ballot: vBal, value: vVal });
  leader.startElectionTimer(turn);
  learner.startQueryTimer(turn);
  return turn.end();
}

const HANDLERS: Handlers<ServerTurn, Message, PaxosTimer> = {
  client: onClientCall,
  relay(turn, from, { client, ...answer }) {
    if (client === undefined) return;
    turn.note('reply-relayed', { client, from });
    turn.send(client, answer);
  },
  messages: {
    Prepare: onPrepare,
    Promise: proposer.onAnswer,
    Accept: onAccept,
    Accepted: proposer.onAnswer,
    Nack: proposer.onAnswer,
    // Sent by the proposer that counted the votes, or by a server that was asked.
    Chosen: (turn, from, choice) => learner.learn(turn, choice, 'told', from, []),
    Query: learner.onQuery,
    Heartbeat: leader.onHeartbeat,
  },
  timers: {
    retry: proposer.onRetryTimer,
    prepare: (turn) => proposer.onPhaseTimer(turn, 'prepare'),
    accept: (turn) => proposer.onPhaseTimer(turn, 'accept'),
    heartbeat: leader.onHeartbeatTimer,
    election: leader.onElectionTimer,
    query: learner.onQueryTimer,
  },
};

function onPrepare(turn: ServerTurn, from: NodeId, { ballot }: MessageOf<'Prepare'>): void {
  turn.state.seen = Math.max(turn.state.seen, ballot);
  const answer = answerPrepare(turn, from, ballot);
  if (answer !== null) turn.send(from, answer);
  proposer.abandonProposal(turn, from, ballot);
}

function onAccept(turn: ServerTurn, from: NodeId, accept: MessageOf<'Accept'>): void {
  const { ballot } = accept;
  turn.state.seen = Math.max(turn.state.seen, ballot);
  const answer = answerAccept(turn, from, accept);
  if (answer?.type === 'Nack') turn.send(from, answer);
  if (answer?.type === 'Accepted') {
    sendVote(turn, from, accept);
    learner.countVote(turn, turn.state.env.self, accept);
  }
  proposer.abandonProposal(turn, from, ballot);
}

export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  handle(turn, input, HANDLERS);
  const { env, roles, chosen, ballot, phase } = turn.state;
  // §2.3: a distinguished learner informs the others. Here it is the proposer whose own ballot succeeded.
  const counted = state.chosen === null && phase === 'done' && chosen?.ballot === ballot;
  if (counted && env.config['learning'] === 'via-proposer') turn.sendAll(roles.learners, { type: 'Chosen', ...chosen });
  return turn.end();
}

/** Proposes a client's value, replies with the chosen value, or redirects the client to a server that may propose. */
function onClientCall(turn: ServerTurn, from: NodeId, call: MessageOf<'RegisterClient' | 'ClientRequest'>): void {
  const { state } = turn;
  const { env, roles, chosen, requests, ballot, leaderId } = state;
  if (call.type === 'RegisterClient' || !isPaxosCommand(call.command)) return;
  const { client, seq, command } = call;
  rememberReturnPath(turn, { client, seq, via: from });
  if (chosen !== null) return learner.answer(turn, { client, seq, command }, chosen.value);
  // Every proposer may propose, unless one is distinguished.
  const mayPropose = !booleanSetting(env, 'distinguished') || leaderId === env.self;
  if (!mayPropose || !roles.proposers.includes(env.self)) return pointElsewhere(turn, from, call);
  if (requests.some((known) => known.client === client && known.seq >= seq))
    return turn.note('request-known', { client, seq });
  const request: Request = { client, seq, command, asked: ballot };
  // A client has one operation at a time, so it no longer waits for an older one.
  state.requests = [...requests.filter((other) => other.client !== client), request];
  turn.note('request-taken', { client, seq, command: commandText(command), phase: state.phase });
  proposer.serveRequest(turn, request);
}

function rememberReturnPath({ state }: ServerTurn, path: ReturnPath): void {
  if (path.via === path.client && state.returnPaths === undefined) return;
  if (lacks(state.env, 'proposer-replies-through-forwarder')) return;
  state.returnPaths = withReturnPath(state.returnPaths ?? [], path);
}

/** A proposer redirects to the distinguished proposer, if it knows it. Any other server redirects to some proposer. */
function pointElsewhere(turn: ServerTurn, from: NodeId, call: MessageOf<'ClientRequest'>): void {
  const { env, roles, leaderId } = turn.state;
  const { client, seq } = call;
  // A client that was added during the run is not in the list.
  const place = env.clients.includes(client) ? env.clients.indexOf(client) : env.clients.length;
  const to = roles.proposers.includes(env.self) ? leaderId : (roles.proposers[place % roles.proposers.length] ?? null);
  if (to === null || from !== client || env.config['followers'] !== 'forward')
    return leader.redirect(turn, client, seq, to);
  turn.note('handed-on', { client, to });
  turn.send(to, call);
}
