/** A ZAB server, which boots from its disk and dispatches each input (QuorumPeer.java, run). */
import type { Env, Input, Millis, NodeId } from '#model/protocol.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import type { Embedding } from '#protocols/shared/kit/node/group.ts';
import { countOwnAcks, onAck, onClientCall, onConnectRequest, onRequest, tryToCommit } from './broadcast.ts';
import { onExpired, onSynced, syncAtLeader } from './deliver.ts';
import { ackProposals, onSnapshotTimer, onSyncTimer, snapshotAtStart } from './disk.ts';
import { lookForLeader, onFinalizeTimer, onNotification, onNotifyTimer } from './election.ts';
import * as leaders from './leader.ts';
import * as learners from './learner.ts';
import { checkObservers } from './settings.ts';
import { ServerTurn } from './server-turn.ts';
import {
  emptyDisk,
  initialState,
  type Message,
  type Packet,
  type ServerDurable,
  type ServerState,
  type ZabTimer,
} from './state.ts';
import { epochOf, isEpochStart } from './zxid.ts';

export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis, embedding?: Embedding) {
  checkObservers(env);
  const turn = new ServerTurn(initialState(env, durable ?? emptyDisk(env, embedding?.application)), clock, embedding);
  const { acceptedEpoch, currentEpoch, snapshot } = turn.state;
  const lastZxid = turn.history();
  if (durable !== null) turn.note('restarted', { acceptedEpoch, currentEpoch, lastZxid, snapshotZxid: snapshot.zxid });
  if (epochOf(lastZxid) > currentEpoch || currentEpoch > acceptedEpoch) {
    turn.note('cannot-start', { acceptedEpoch, currentEpoch, lastZxid });
    turn.state.role = 'STOPPED';
    return turn.end();
  }
  snapshotAtStart(turn);
  lookForLeader(turn);
  return conclude(turn);
}

export function stepServer(state: ServerState, input: Input<Message>, embedding?: Embedding) {
  const turn = new ServerTurn(state, input.clock, embedding);
  if (state.role === 'STOPPED') return turn.end();
  if (input.type === 'message') onMessage(turn, input.from, input.message);
  else if (input.type === 'disconnected') onDisconnected(turn, input.peer);
  else if (input.type === 'timer') ON_TIMER[input.timer as ZabTimer](turn);
  return conclude(turn);
}

/**
 * Finishes a step: starts or ends an election if needed, and acknowledges the transactions that have become durable.
 */
export function conclude(turn: ServerTurn) {
  for (;;) {
    const { elected, durable, state } = turn;
    if (turn.looks) {
      turn.looks = false;
      lookForLeader(turn);
    } else if (elected !== null) {
      turn.elected = null;
      if (elected === state.env.self) leaders.startLeading(turn);
      else learners.startFollowing(turn, elected);
    } else if (durable.length > 0) {
      turn.durable = [];
      if (state.leading === null) ackProposals(turn, durable);
      else countOwnAcks(turn, durable);
    } else return turn.end();
  }
}

/** The nodes that this server has a connection to. */
export function peersOf({ following, leading, clients }: ServerState): readonly NodeId[] {
  if (following !== null) return [following.leader, ...clients];
  return leading === null ? clients : [...Object.keys(leading.learners), ...clients];
}

const ON_TIMER: { readonly [T in ZabTimer]: (turn: ServerTurn) => void } = {
  notify: onNotifyTimer,
  finalize: onFinalizeTimer,
  connect: learners.onConnectTimer,
  init: leaders.onInitTimer,
  read: learners.onReadTimer,
  tick: leaders.onTick,
  sync: onSyncTimer,
  snapshot: onSnapshotTimer,
  commit(turn) {
    if (turn.state.leading !== null) tryToCommit(turn);
  },
};

function onDisconnected(turn: ServerTurn, peer: NodeId): void {
  const { following, leading, role, clients, waiting } = turn.state;
  const leads = leading?.learners[peer] !== undefined;
  if (clients.includes(peer)) {
    // The client's request may still be executed, but no reply is sent.
    turn.state.clients = clients.filter((id) => id !== peer);
    turn.state.waiting = waiting.filter(({ client }) => client !== peer);
    return turn.note('client-left', { client: peer });
  }
  if (following?.leader !== peer && !leads) return;
  turn.note('connection-lost', { peer, role });
  if (leads) leaders.dropLearner(turn, peer);
  else learners.onLeaderLost(turn);
}

function onMessage(turn: ServerTurn, from: NodeId, message: Message): void {
  if (isClientCall(message)) return onClientCall(turn, message);
  if (message.type === 'ConnectRequest') return onConnectRequest(turn, from, message.seen);
  if (isClientAnswer(message) || message.type === 'ConnectResponse') return;
  if (message.type === 'Notification') return onNotification(turn, from, message);
  if (message.type === 'FOLLOWERINFO' || message.type === 'OBSERVERINFO')
    return leaders.onLearnerInfo(turn, from, message);
  const { following, leading, role } = turn.state;
  let handlers: Handlers = {};
  if (following?.leader === from) {
    if (message.type === 'REFUSED') {
      turn.note('connection-refused', { from, role, received: true });
      return learners.onRefused(turn);
    }
    learners.leaderAnswered(turn);
    handlers = FROM_LEADER;
  } else if (leading?.learners[from] !== undefined) {
    leaders.learnerAnswered(turn, from);
    handlers = FROM_LEARNER;
  }
  const handle = (handlers[message.type] ?? ignore) as Handler<Packet>;
  handle(turn, from, message);
  const wasReplaying = following?.leader === from && following.sync?.isReplaying === true;
  if (wasReplaying && turn.state.following?.sync?.isReplaying === true) learners.onUpToDate(turn, from);
}

type Handler<P> = (turn: ServerTurn, from: NodeId, packet: P) => void;
type Handlers = { readonly [T in Packet['type']]?: Handler<Packet<T>> };

function ignore(turn: ServerTurn, from: NodeId, { type }: Packet): void {
  turn.note('out-of-place', { from, message: type, phase: turn.state.phase });
}

/** Wraps a handler so that the packet is ignored unless the condition holds. */
function when<P extends Packet>(
  fits: (turn: ServerTurn, from: NodeId, packet: P) => boolean,
  handle: Handler<P>,
): Handler<P> {
  return (turn, from, packet) => (fits(turn, from, packet) ? handle : ignore)(turn, from, packet);
}

const isReply = (_turn: ServerTurn, _from: NodeId, { reply }: { readonly reply: boolean }) => reply;
const serves = ({ state }: ServerTurn) => state.phase === 'BROADCAST';
/** True once DIFF, TRUNC or SNAP has arrived. */
const isSynchronising = (turn: ServerTurn) => turn.state.following!.sync !== null || serves(turn);

const FROM_LEADER: Handlers = {
  LEADERINFO: learners.onLeaderInfo,
  DIFF: learners.onOpening,
  TRUNC: learners.onOpening,
  SNAP: learners.onOpening,
  NEWLEADER: when(({ state }) => state.following!.sync !== null, learners.onNewLeader),
  UPTODATE: when(({ state }) => state.following!.sync?.acked === true, learners.onUpToDate),
  PROPOSAL: when(isSynchronising, learners.onProposal),
  COMMIT: when(isSynchronising, learners.onCommit),
  INFORM: when(isSynchronising, learners.onInform),
  PING: (turn, from) => turn.send(from, { type: 'PING', reply: true }),
  SYNC: when<Packet<'SYNC'>>(isReply, (turn, _from, packet) => onSynced(turn, packet)),
  EXPIRED: (turn, _from, packet) => onExpired(turn, packet),
};

const stageOf = ({ state }: ServerTurn, from: NodeId) => state.leading!.learners[from]!.stage;

const FROM_LEARNER: Handlers = {
  ACKEPOCH: when((turn, from) => stageOf(turn, from) === 'informed', leaders.onAckEpoch),
  ACK: (turn, from, { zxid }) => {
    if (!isEpochStart(zxid)) onAck(turn, from, zxid);
    else if (stageOf(turn, from) === 'syncing') leaders.onNewLeaderAck(turn, from);
  },
  PING: when<Packet<'PING'>>(isReply, () => {}),
  REQUEST: onRequest,
  SYNC: when<Packet<'SYNC'>>(serves, syncAtLeader),
};
