/** Starts a server and dispatches its inputs. Every turn ends by doing whatever has become possible. */
import type { KeyTable } from '#base/key-table.ts';
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import { addEntry, onWaitTimeout, settle } from './commit.ts';
import { lacks } from './corrections.ts';
import { reconcile } from './errant.ts';
import {
  checkMajority,
  leaseOf,
  onElectionTimeout,
  onPing,
  onPong,
  onPromote,
  onRequestEpoch,
  onRequestVote,
  onVote,
  onVotesDue,
  recordLease,
} from './failover.ts';
import { continueLeaving, onTakeover } from './leaving.ts';
import { emptyLog, lastIndex } from './log.ts';
import type { Message } from './messages.ts';
import { announce, loseReplica, onAck, sendHeartbeats, stream, trimLog } from './primary.ts';
import {
  applyAndReport,
  checkConnection,
  connect,
  isLinked,
  losePrimary,
  onAppend,
  onApplyDelayEnd,
  onCatchUp,
  onSnapshot,
  resetElectionTimer,
} from './replica.ts';
import { onCancel, onRequest, serveWaitingReads } from './requests.ts';
import { knownPrimary, lead, onAnnounce, onFollow, onReject, onWatch } from './roles.ts';
import type { Policy, ServerDurable, ServerState, ServerTimer } from './state.ts';
import { applyUpTo, compactTo, discardAfter, finishSync, syncAll } from './storage.ts';
import { ServerTurn, type Host } from './turn.ts';

export type ServerStep = Step<ServerState, Message, ServerDurable>;

/** Each start numbers its connection attempts in a range of its own. */
const ATTEMPTS_PER_START = 1_000_000;

/** At the start of a run, the first server is the primary and the others are already connected to it. */
export function bootServer(env: Env, found: ServerDurable | null, clock: Millis, host: Host): ServerStep {
  const policy = host.policy({ servers: env.servers, config: { ...env.config, ...found?.overrides } });
  const disk = found ?? firstDisk(env, policy, host.application.initial(env));
  const turn = new ServerTurn(stateFrom(env, policy, disk, clock), clock, host);
  const { state } = turn;
  const isStart = found === null && clock === 0;
  const committed = Math.max(disk.applied, disk.log.base.index);
  if (state.role === 'replica' && policy.purgesRelayLog) discardAfter(turn, committed, 'relay-log');
  if (state.role === 'primary' && !isStart && !resumesAsPrimary(state)) {
    if (policy.restartsAs === 'truncated') discardAfter(turn, committed, 'restart');
    state.role = 'replica';
    state.primary = null;
  }
  const { role, epoch } = state;
  const last = lastIndex(state.log);
  applyUpTo(turn, reconcile(turn, last));
  if (role === 'primary') lead(turn, isStart);
  if (policy.backlogBytes !== null && !isStart) loseBacklog(turn, found === null);
  syncAll(turn);
  if (!isStart) turn.note('restarted', { role, epoch, last, hasLog: policy.unsynced !== 'none' });
  // A monitor may have granted a lease just before it stopped.
  if (role === 'monitor') recordLease(turn);
  else turn.setTimer('heartbeat', policy.heartbeat);
  if (role === 'primary') {
    if (isStart) state.leaseEnds = leaseOf(policy);
    turn.fact({ type: 'leads', epoch });
    announce(turn);
  } else resetElectionTimer(turn);
  if (role === 'replica' && isStart) state.link = 'streaming';
  else if (role === 'replica') connect(turn);
  return turn.end();
}

/**
 * MongoDB sends entries before it syncs them, so a replica may have some that the primary has lost. Writing others at
 * the same positions of the same epoch would mislead a failover, which compares only epochs and lengths.
 * Redis does resume, and guarantees nothing about a failover.
 */
function resumesAsPrimary({ env, policy }: ServerState): boolean {
  const needsNewEpoch = policy.tracksMajority && policy.monitor !== null && !lacks(env, 'new-epoch-after-restart');
  return policy.restartsAs === 'primary' && !needsNewEpoch;
}

/** Redis keeps its backlog only in memory. An empty entry makes every replica's position older than the new backlog. */
function loseBacklog(turn: ServerTurn, isDiskEmpty: boolean): void {
  const { state } = turn;
  const { forgetsPosition } = state.policy;
  if (state.role === 'replica' && (forgetsPosition || isDiskEmpty)) state.repair = 'no-position';
  if (state.role === 'primary' && forgetsPosition) {
    state.sent = addEntry(turn, null, null);
    applyUpTo(turn, state.sent);
  }
  compactTo(turn, state.applied);
}

function firstDisk({ self, servers }: Env, { monitor }: Policy, store: KeyTable<string>): ServerDurable {
  const primary = servers[0]!;
  const role = self === primary ? 'primary' : self === monitor ? 'monitor' : 'replica';
  const log = emptyLog(store);
  return {
    kind: 'server',
    overrides: {},
    role,
    epoch: 1,
    primary,
    left: null,
    branches: 0,
    log,
    applied: 0,
    majority: 0,
    rolledBack: [],
    errant: null,
    pinned: null,
  };
}

function stateFrom(env: Env, policy: Policy, disk: ServerDurable, clock: Millis): ServerState {
  const { overrides, role, epoch, primary, left, branches, log, rolledBack } = disk;
  const last = lastIndex(log);
  return {
    kind: 'server',
    env,
    policy,
    overrides,
    unsaved: {},
    leaving: null,
    role,
    epoch,
    primary,
    left,
    branch: '',
    branches,
    log,
    synced: last,
    applied: log.base.index,
    store: log.base.store,
    errant: disk.errant,
    majority: Math.min(disk.majority, last),
    saved: policy.unsynced === 'none' ? log : null,
    rolledBack,
    syncing: null,
    fsync: null,
    paused: { fsync: false, apply: false },
    reads: [],
    clients: env.clients,
    campaign: null,
    pinned: disk.pinned,
    peers: {},
    sent: 0,
    waiting: [],
    alarm: null,
    degraded: false,
    leaseEnds: 0,
    link: 'closed',
    attempt: lacks(env, 'attempts-outlast-restart') ? 0 : (env.restartId ?? 0) * ATTEMPTS_PER_START,
    heard: clock,
    blocked: null,
    repair: null,
    delayed: [],
    ripe: last,
    catchUp: null,
  };
}

export function stepServer(state: ServerState, input: Input<Message>, host: Host): ServerStep {
  const turn = new ServerTurn(state, input.clock, host);
  if (input.type === 'message') onMessage(turn, input.from, input.message);
  else if (input.type === 'timer') TIMERS[input.timer as ServerTimer](turn);
  else if (input.type === 'disconnected') {
    if (state.role === 'primary') loseReplica(turn, input.peer, false);
    else if (input.peer === state.primary) losePrimary(turn, false);
  }
  return conclude(turn, state);
}

/** `before` is the state at the start of the turn. */
export function conclude(turn: ServerTurn, before: ServerState): ServerStep {
  const { state } = turn;
  if (state.role === 'primary') {
    settle(turn);
    stream(turn, state.majority !== before.majority);
    trimLog(turn);
  } else if (state.role === 'replica') applyAndReport(turn, before);
  serveWaitingReads(turn);
  if (state.leaving !== null) continueLeaving(turn, state.leaving);
  return turn.end();
}

const TIMERS: { readonly [timer in ServerTimer]: (turn: ServerTurn) => void } = {
  heartbeat(turn) {
    const { state } = turn;
    turn.setTimer('heartbeat', state.policy.heartbeat);
    if (state.role === 'primary') checkMajority(turn);
    if (state.role === 'primary') sendHeartbeats(turn);
    else checkConnection(turn);
  },
  fsync: finishSync,
  apply: onApplyDelayEnd,
  wait: onWaitTimeout,
  election: onElectionTimeout,
  votes: onVotesDue,
};

function onMessage(turn: ServerTurn, from: NodeId, message: Message): void {
  switch (message.type) {
    case 'Append':
      return onAppend(turn, from, message);
    case 'Ack':
      return onAck(turn, from, message);
    case 'ClientRequest':
      return onRequest(turn, message);
    case 'Follow':
      return onFollow(turn, from, message);
    case 'CatchUp':
      return onCatchUp(turn, from, message);
    case 'Snapshot':
      return onSnapshot(turn, from, message);
    case 'Reject':
      return onReject(turn, from, message);
    case 'Announce':
      return onAnnounce(turn, from, message);
    case 'Ping':
      return onPing(turn, from, message);
    case 'Pong':
      return onPong(turn, message);
    case 'RequestVote':
      return onRequestVote(turn, from, message);
    case 'Vote':
      return onVote(turn, from, message);
    case 'Promote':
      return onPromote(turn, message);
    case 'Takeover':
      return onTakeover(turn, from, message);
    case 'RequestEpoch':
      return onRequestEpoch(turn, from, message);
    case 'Hello':
      return turn.send(from, { type: 'HelloReply', epoch: turn.state.epoch, primary: knownPrimary(turn.state) });
    case 'Watch':
      return onWatch(turn, from);
    case 'Cancel':
      return onCancel(turn, from);
    default: // The other messages are for clients.
  }
}

/** The servers to which this one has a connection. */
export function peersOfServer(state: ServerState): readonly NodeId[] {
  const { role, peers, primary } = state;
  if (role === 'primary') return Object.keys(peers).filter((id) => peers[id]!.connected);
  return isLinked(state) ? [primary!] : [];
}

const DATAGRAMS: ReadonlySet<Message['type']> = new Set([
  'Announce',
  'Watch',
  'Ping',
  'Pong',
  'RequestVote',
  'Vote',
  'RequestEpoch',
  'Promote',
]);

/** The log and the clients' requests travel on connections. The messages of a failover can be lost or reordered. */
export function channelOf({ type }: Message): 'connection' | 'datagram' {
  return DATAGRAMS.has(type) ? 'datagram' : 'connection';
}

export function hasSilentCuts({ cuts }: Env['config']): boolean {
  return cuts !== 'reset';
}
