/** The primary's writes: adding them to the log, waiting for replicas, and acknowledging them. */
import { withLast } from '#base/copies.ts';
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import type { RefusalCode } from '#protocols/shared/client/node/refusal-codes.ts';
import { lacks } from './corrections.ts';
import { appended, branchAt, entriesBetween, entryAt, lastIndex, offsetAt, stampOf } from './log.ts';
import { majorityOf } from './presets.ts';
import type { EarlyEnd, Entry, ServerState, Span, Waiter, WriteConcern } from './state.ts';
import { applyUpTo, replay, storeEntries, syncApplied } from './storage.ts';
import type { ServerTurn } from './turn.ts';

/** The bytes that an entry takes in addition to its command. */
const HEADER_BYTES = 24;

/** Keeps a step within `LIMITS.effects`. Only a group has this many waits, because a client has one at a time. */
const WAITS_PER_STEP = 100;

export function waitsPerStep({ env }: ServerState): number {
  return lacks(env, 'waits-end-in-batches') ? Infinity : WAITS_PER_STEP;
}

export function addEntry(
  { state }: ServerTurn,
  command: Plain,
  op: OpId | null,
  bytes = 0,
  adopts?: readonly Span[],
): number {
  const { log, epoch, branch } = state;
  const index = lastIndex(log) + 1;
  const offset = offsetAt(log, index - 1) + HEADER_BYTES + bytes;
  const entry = { index, epoch, branch, offset, command, op };
  state.log = appended(log, [adopts === undefined ? entry : { ...entry, adopts }]);
  return index;
}

export function startWrite(
  turn: ServerTurn,
  command: Plain,
  client: NodeId | null,
  seq: number,
  concern: WriteConcern,
): void {
  const { state } = turn;
  const text = turn.host.application.text(command);
  const index = addEntry(turn, command, client === null ? null : `${client}.${seq}`, text.length);
  const { replicas, level, fsync } = concern;
  turn.note('write-logged', { index, command: text, replicas: state.degraded ? 0 : replicas, level, fsync });
  storeEntries(turn, fsync);
  startWaiting(turn, { kind: 'write', index, client, seq, concern });
}

export function startWaiting(
  { state, clock }: ServerTurn,
  { kind, index, client, seq, concern }: Omit<Waiter, 'deadline' | 'ended' | 'result'>,
): void {
  const ended = state.degraded ? 'degraded' : null;
  const deadline =
    concern.timeout === null || concern.replicas === 0 || state.degraded ? null : clock + concern.timeout;
  state.waiting = withLast(state.waiting, { kind, index, client, seq, concern, deadline, ended, result: null });
}

/** The replicas that count for the concern and have reached its level at this index. */
export function confirming(
  { peers, policy }: ServerState,
  index: number,
  { replicas, level, needsApply, among, pick }: WriteConcern,
  mustBeConnected = !policy.keepsConfirmations,
): readonly NodeId[] {
  const found: NodeId[] = [];
  let left = pick === 'first' ? replicas : among.length;
  for (const id of among) {
    const peer = peers[id];
    if (peer === undefined || (mustBeConnected && !peer.connected)) continue;
    if (left === 0) break;
    left -= 1;
    if (peer[level] >= index && (needsApply !== true || peer.applied >= index)) found.push(id);
  }
  return found;
}

export function hasLease({ state, clock }: ServerTurn): boolean {
  return state.policy.fencing !== 'lease' || clock < state.leaseEnds;
}

/** The number of connected replicas that have responded lately. By default, those that count for `min-replicas-to-write`. */
export function liveReplicas({ state: { peers, policy }, clock }: ServerTurn, maxLag: Millis = policy.maxLag): number {
  return Object.values(peers).filter(({ connected, heard }) => connected && clock - heard <= maxLag).length;
}

/** Acknowledges the writes whose wait is over, and applies the entries that other clients may now see. */
export function settle(turn: ServerTurn): void {
  const { state } = turn;
  if (state.policy.tracksMajority) advanceMajority(state);
  if (state.policy.onTimeout === 'degrade') switchSemiSync(turn);
  if (state.waiting.length === 0) {
    applyAsPrimary(turn, lastIndex(state.log));
    return setAlarm(turn);
  }
  const over: Waiter[] = [];
  const unapplied: Waiter[] = [];
  const most = waitsPerStep(state);
  for (const waiter of state.waiting) {
    if (over.length < most && isOver(turn, waiter) && !unapplied.some((earlier) => conflict(turn, earlier, waiter)))
      over.push(waiter);
    else if (waiter.kind === 'write' && (unapplied.length > 0 || isHidden(turn, waiter))) unapplied.push(waiter);
  }
  const before = state.applied;
  const results = applyAsPrimary(turn, (unapplied[0]?.index ?? lastIndex(state.log) + 1) - 1);
  const withResult = (waiter: Waiter): Waiter => {
    const result = results[waiter.index - before - 1] ?? null;
    return result === null ? waiter : { ...waiter, result };
  };
  if (over.length > 0 || results.length > 0)
    state.waiting = state.waiting.filter((waiter) => !over.includes(waiter)).map(withResult);
  for (const waiter of over) {
    if (waiter.kind === 'write') acknowledge(turn, withResult(waiter));
    else answerWait(turn, waiter);
  }
  if (over.length < most) return setAlarm(turn);
  // The next step continues with the remaining waits, and sets the alarm again.
  state.alarm = null;
  turn.setTimer('wait', 0);
}

/** A primary that truncates its log at a restart must know which entries it had committed. */
function applyAsPrimary(turn: ServerTurn, index: number): readonly Plain[] {
  const results = applyUpTo(turn, index);
  if (results.length > 0 && turn.state.policy.restartsAs === 'truncated') syncApplied(turn);
  return results;
}

function isOver(turn: ServerTurn, { kind, index, concern, ended }: Waiter): boolean {
  const { state } = turn;
  if ((concern.fsync && state.synced < index) || !hasLease(turn)) return false;
  if (ended !== null || (kind === 'write' && !turn.obeys('wait-for-replicas'))) return true;
  return confirming(state, index, concern).length >= requiredReplicas(turn, concern);
}

function requiredReplicas(turn: ServerTurn, { replicas, isBestEffort }: WriteConcern): number {
  const { env, policy } = turn.state;
  if (lacks(env, 'wait-ends-without-replicas')) return replicas;
  return isBestEffort === true ? Math.min(replicas, liveReplicas(turn, policy.failoverTimeout)) : replicas;
}

function isHidden(turn: ServerTurn, { index, concern }: Waiter): boolean {
  const { policy, synced, applied } = turn.state;
  if (index <= applied) return false;
  return (concern.fsync && synced < index) || (policy.hidesWaiting && turn.obeys('hide-until-acknowledged'));
}

/** A write to the same key waits for the earlier one, as it would for a row lock. */
function conflict({ host, state: { log } }: ServerTurn, earlier: Waiter, later: Waiter): boolean {
  if (later.kind !== 'write' || later.index < earlier.index) return false;
  return host.conflict(entryAt(log, earlier.index)!.command, entryAt(log, later.index)!.command);
}

/** The acknowledged entries up to `index` that have overtaken a hidden write, and so are visible but not yet applied. */
export function overtakers({ log, applied, waiting }: ServerState, index: number): readonly Entry[] {
  return entriesBetween(log, applied, index).filter(
    (entry) => !waiting.some((waiter) => waiter.kind === 'write' && waiter.index === entry.index),
  );
}

function acknowledge(turn: ServerTurn, waiter: Waiter): void {
  const { state } = turn;
  const { index, client, seq, concern } = waiter;
  const { level, fsync } = concern;
  const required = requiredReplicas(turn, concern);
  const confirmedBy = confirming(state, index, concern);
  const replicas = confirmedBy.length;
  const early = replicas >= required ? null : waiter.ended;
  const op = client === null ? null : `${client}.${seq}`;
  const { branch, epoch } = state;
  turn.note('write-acknowledged', { index, replicas, level, early });
  turn.claim('acknowledged', { op, index, branch, epoch, required, confirmedBy, level, fsync, early });
  if (client === null) return;
  const result = index <= state.applied ? waiter.result : resultAhead(turn, index);
  turn.send(client, { type: 'ClientReply', seq, status: 'ok', result, stamp: stampOf(state.log, index) });
}

function resultAhead(turn: ServerTurn, index: number): Plain {
  const { state, host } = turn;
  const store = replay(turn, state.store, overtakers(state, index - 1));
  return host.application.apply(store, entryAt(state.log, index)!.command, index, state.env).result;
}

function answerWait(turn: ServerTurn, { index, client, seq, concern }: Waiter): void {
  const counts = { index, replicas: confirming(turn.state, index, concern).length, required: concern.replicas };
  turn.note('wait-returns', counts);
  turn.claim('waited', { op: `${client}.${seq}`, ...counts });
  turn.send(client!, { type: 'ClientReply', seq, status: 'ok', result: counts.replicas });
}

/** An entry from an earlier epoch counts only together with a later one, because another primary could still replace it. */
function advanceMajority(state: ServerTurn['state']): void {
  const { peers, synced, policy, log } = state;
  if (state.majority === lastIndex(log)) return;
  const positions = [synced, ...Object.values(peers).map((peer) => peer.synced)].sort((a, b) => b - a);
  // The majority includes the primary, so that its own restart cannot lose what a majority read has returned.
  const index = Math.min(synced, positions[majorityOf(policy.members) - 1]!);
  if (index > state.majority && branchAt(log, index)?.epoch === state.epoch) state.majority = index;
}

function switchSemiSync(turn: ServerTurn): void {
  const { state } = turn;
  const { concern, degradesAlone } = state.policy;
  const haveEnough = (index: number) => confirming(state, index, concern, true).length >= concern.replicas;
  if (state.degraded && haveEnough(lastIndex(state.log))) {
    state.degraded = false;
    turn.note('semi-sync-on', {});
  } else if (!state.degraded && degradesAlone && !haveEnough(0)) degrade(turn, 'degraded');
}

function degrade(turn: ServerTurn, why: EarlyEnd): void {
  turn.state.degraded = true;
  turn.note('semi-sync-off', { timedOut: why === 'timeout' });
  endWaits(turn, () => true, why, null);
}

export function cancelWaits(turn: ServerTurn, isChosen: (waiter: Waiter) => boolean): void {
  const { policy, waiting } = turn.state;
  if (policy.canCancel) return endWaits(turn, isChosen, 'cancelled', policy.cancelError);
  for (const { index } of waiting.filter(isChosen)) turn.note('cancel-ignored', { index });
}

/** Ends the sessions of all waiting writes. A wait that cannot be cancelled continues without its client. */
export function terminateWaits(turn: ServerTurn): void {
  const { state } = turn;
  for (const waiter of state.waiting) failWait(turn, waiter, 'connection lost');
  state.waiting = state.policy.canCancel ? [] : state.waiting.map((waiter) => ({ ...waiter, client: null }));
}

/** Ends the chosen waits early. With an `error`, a write's client gets that instead of an acknowledgement. */
function endWaits(
  turn: ServerTurn,
  isChosen: (waiter: Waiter) => boolean,
  ended: EarlyEnd,
  error: RefusalCode | null,
): void {
  turn.state.waiting = turn.state.waiting.flatMap((waiter) => {
    if (!isChosen(waiter)) return [waiter];
    if (error === null || waiter.kind === 'wait') return [{ ...waiter, ended, deadline: null }];
    failWait(turn, waiter, error);
    return [];
  });
}

/** The error does not undo the write. */
export function failWait(turn: ServerTurn, { index, client, seq }: Waiter, why: RefusalCode): void {
  turn.note('write-error', { index, why });
  if (client !== null) turn.send(client, { type: 'WriteError', seq, why });
}

/** Keeps the `wait` timer set for the earliest deadline. */
function setAlarm(turn: ServerTurn): void {
  const { state } = turn;
  let alarm = typeof state.leaving?.deadline === 'number' ? state.leaving.deadline : null;
  for (const { deadline } of state.waiting) if (deadline !== null && deadline < (alarm ?? Infinity)) alarm = deadline;
  if (alarm === state.alarm) return;
  state.alarm = alarm;
  if (alarm === null) turn.cancelTimer('wait');
  else turn.setTimer('wait', Math.max(0, Math.ceil(alarm - turn.clock)));
}

export function onWaitTimeout(turn: ServerTurn): void {
  const { state } = turn;
  const { alarm, policy, leaving } = state;
  if (alarm === null) return;
  state.alarm = null;
  if (leaving?.deadline === alarm) state.leaving = { ...leaving, deadline: 'passed' };
  const isLate = ({ deadline }: Waiter) => deadline !== null && deadline <= alarm;
  if (policy.onTimeout === 'degrade') return degrade(turn, 'timeout');
  if (policy.onTimeout === 'error') return endWaits(turn, isLate, 'timeout', 'WriteConcernTimeout');
  for (const { index } of state.waiting.filter(isLate)) turn.note('wait-continues', { index });
  state.waiting = state.waiting.map((waiter) => (isLate(waiter) ? { ...waiter, deadline: null } : waiter));
}
