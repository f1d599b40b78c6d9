/** Serves the clients of the standalone protocol: writes, reads at the primary or a replica, and Redis's WAIT. */
import type { NodeId, Plain } from '#model/protocol.ts';
import type { RefusalCode } from '#protocols/shared/client/node/refusal-codes.ts';
import type { DataCommand, WaitCommand } from './commands.ts';
import { cancelWaits, hasLease, liveReplicas, overtakers, startWaiting, startWrite } from './commit.ts';
import { lacks } from './corrections.ts';
import { dataOf, writeAtReplica } from './errant.ts';
import { EPOCH_STAMP, lastIndex, stampOf } from './log.ts';
import type { Request } from './messages.ts';
import { configOf, ownReadOnly } from './presets.ts';
import { knownPrimary } from './roles.ts';
import type { Policy, ServerState, WaitingRead } from './state.ts';
import { replay, storeAt } from './storage.ts';
import type { ServerTurn } from './turn.ts';

const WAIT_AT_REPLICA = 'ERR WAIT cannot be used with replica instances';

export function onRequest(turn: ServerTurn, request: Request): void {
  const { state } = turn;
  const { client, seq, seen, direct } = request;
  const { role } = state;
  const given = request.command as DataCommand | WaitCommand;
  if (role === 'monitor' || (role === 'replica' && !direct)) return turnAway(turn, request);
  if (role === 'primary' && !hasLease(turn)) {
    turn.note('no-lease', { client });
    return turn.send(client, { type: 'ClientReply', seq, status: 'busy' });
  }
  if (isPostponed(state, given)) {
    turn.note('request-postponed', { client, kind: state.leaving!.kind });
    return turn.send(client, { type: 'ClientReply', seq, status: 'busy' });
  }
  if (given.op === 'WAIT')
    return role === 'primary' ? startWait(turn, request, given) : turnAway(turn, request, WAIT_AT_REPLICA);
  const { options, ...command } = given;
  const policy = options === undefined ? state.policy : policyWith(turn, options);
  const concern = command.op === 'get' ? (command.read === 'local' ? 'local' : policy.readConcern) : null;
  if (concern === 'local' || concern === 'majority')
    return startRead(turn, { client, seq, command, seen, majority: concern === 'majority' });
  if (role !== 'primary')
    return (ownReadOnly(state) ?? !policy.writableReplicas)
      ? turnAway(turn, request)
      : writeAtReplica(turn, request, command);
  if (ownReadOnly(state) === true) {
    turn.note('read-only', { client });
    return refuse(turn, request, policy.readOnlyError);
  }
  if (policy.minReplicas > 0 && liveReplicas(turn) < policy.minReplicas) {
    turn.note('too-few-replicas', { replicas: liveReplicas(turn), required: policy.minReplicas });
    return refuse(turn, request, 'NOREPLICAS');
  }
  // A linearizable read goes through the log and waits for a majority.
  startWrite(turn, command, client, seq, (concern === null ? policy : policyWith(turn, { w: 'majority' })).concern);
}

/** A primary that is leaving adds nothing to its log. PostgreSQL does not answer reads either while it shuts down. */
function isPostponed({ leaving, role, policy }: ServerState, command: DataCommand | WaitCommand): boolean {
  if (leaving === null || role !== 'primary' || command.op === 'WAIT') return false;
  if (command.op !== 'get' || (leaving.kind === 'shutdown' && policy.shutdown.isFinalEntryLogged)) return true;
  return command.read !== 'local' && (command.options?.['readConcern'] ?? policy.readConcern) === 'linearizable';
}

function policyWith({ host, state }: ServerTurn, options: { readonly [key: string]: Plain }): Policy {
  return host.policy({ servers: state.env.servers, config: { ...configOf(state), ...options } });
}

function turnAway(turn: ServerTurn, request: Request, error = turn.state.policy.readOnlyError): void {
  const { client, seq, direct } = request;
  const primary = knownPrimary(turn.state);
  turn.note('not-primary', { client, primary });
  if (direct && turn.state.role === 'replica') refuse(turn, request, error);
  else turn.send(client, { type: 'ClientReply', seq, status: 'redirect', leader: primary });
}

function refuse(turn: ServerTurn, { client, seq }: Pick<Request, 'client' | 'seq'>, why: RefusalCode): void {
  turn.send(client, { type: 'ClientReply', seq, status: 'refused', why });
}

/** WAIT concerns everything up to the client's last command, which has already been acknowledged. */
function startWait(turn: ServerTurn, { client, seq, seen }: Request, { replicas, timeout }: WaitCommand): void {
  const { log, policy } = turn.state;
  const concern = { ...policy.concern, replicas, fsync: false, timeout: timeout || null };
  startWaiting(turn, { kind: 'wait', index: Math.min(seen, lastIndex(log)), client, seq, concern });
}

export function onCancel(turn: ServerTurn, client: NodeId): void {
  cancelWaits(turn, (waiter) => waiter.client === client);
}

function startRead(turn: ServerTurn, read: WaitingRead): void {
  const { state } = turn;
  const { client, majority } = read;
  if (state.role === 'replica' && state.link !== 'streaming' && !state.policy.servesStale) {
    turn.note('read-refused', { client });
    return refuse(turn, read, 'MASTERDOWN');
  }
  if (tryRead(turn, read)) return;
  turn.note('read-waits', { client, majority });
  state.reads = [...state.reads.filter((other) => other.client !== client), read];
}

export function serveWaitingReads(turn: ServerTurn): void {
  const { state } = turn;
  if (state.reads.length > 0 && (state.role !== 'primary' || hasLease(turn)))
    state.reads = state.reads.filter((read) => !tryRead(turn, read));
}

/**
 * A primary has the latest data, but may not yet know that a majority has it. If the entry that the client has
 * seen is lost, it waits only for the entries that are left.
 */
function waitsForSeen(state: ServerState, index: number, { seen, majority }: WaitingRead): boolean {
  const { env, role, log } = state;
  if (role === 'replica') return true;
  if (lacks(env, 'majority-read-waits-at-primary')) return false;
  return majority && (!isLost(state, seen) || index < lastIndex(log));
}

/** A restart can lose entries of the primary's own epoch, and the operator can abandon a later epoch. */
function isLost({ env, policy, epoch, log }: ServerState, seen: number): boolean {
  const seenEpoch = Math.floor(seen / EPOCH_STAMP);
  if (seenEpoch === epoch) return seen % EPOCH_STAMP > lastIndex(log);
  if (lacks(env, 'failback-abandons-epoch')) return false;
  return seenEpoch > epoch && policy.failover === 'operator';
}

/** Returns false if the server is behind what the client has seen, or no longer has the state that a majority had. */
function tryRead(turn: ServerTurn, read: WaitingRead): boolean {
  const { client, seq, command, seen, majority } = read;
  const { state, host } = turn;
  const { log, role, applied } = state;
  const index = majority ? Math.min(state.majority, applied) : applied;
  const stamp = stampOf(log, index);
  if (index < log.base.index || (stamp < seen && waitsForSeen(state, index, read))) return false;
  const ahead = role === 'primary' && !majority ? overtakers(state, lastIndex(log)) : [];
  const store = state.errant === null ? replay(turn, storeAt(turn, index), ahead) : dataOf(state);
  const { result } = host.application.apply(store, command, index, state.env);
  turn.note('read-served', { client, index, hidden: lastIndex(log) - index - ahead.length, role });
  const also = ahead.map((entry) => entry.index);
  // An errant row does not come from the log.
  if (state.errant === null || !Object.hasOwn(state.errant.rows, (command as DataCommand).key))
    turn.claim('read', { op: `${client}.${seq}`, index, also, concern: majority ? 'majority' : 'local' });
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', result, stamp });
  return true;
}
