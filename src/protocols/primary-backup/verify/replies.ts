/** Finds the log entry behind a server's response, and checks the response against the log, the disks and the settings. */
import { toObject, valueAt, type KeyTable } from '#base/key-table.ts';
import { items, type Sequence } from '#base/sequence.ts';
import type { Env, NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import {
  executeOnObject,
  isKeyValue,
  keyValueText,
  mutates,
  type Store,
} from '#protocols/shared/client/node/key-value.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { diskOf, latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { DataCommand, WaitCommand } from '#protocols/primary-backup/node/commands.ts';
import { entryAt, lastIndex } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { configOf } from '#protocols/primary-backup/node/presets.ts';
import { productOf, valuesOf } from '#protocols/primary-backup/node/settings.ts';
import type { Claims, Durable, Log, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import type { Evidence } from './faults.ts';
import { hasEntry, type Position, type Relied } from './guarantees.ts';
import { allowsReplicaWrites, hidesWaiting, isSemiSync, majorityAmong, requirementOf } from './requirements.ts';

type ClusterMoment = Moment<State, Message, Durable>;
type ClusterWorld = World<State, Message, Durable>;
type Found = Omit<Relied, 'op' | 'command' | 'node' | 'at'>;

/** An event after which a branch's writes up to `index` may be acknowledged with less than the settings now require. */
export type Waiver = Position &
  (
    | { readonly reason: 'wait-cancelled'; readonly client: NodeId | null }
    /** `index` is `OPEN` until semi-synchronous replication resumes. */
    | { readonly reason: 'semi-sync-timeout' }
    /** The operator has changed an option, and these were the settings before. */
    | { readonly reason: null; readonly config: Env['config'] }
  );

const OPEN = Number.MAX_SAFE_INTEGER;

const claimed = claimsOf<Claims>();

export const clientOf = (op: OpId): NodeId => op.slice(0, op.lastIndexOf('.'));

/** Returns null if the client is no longer waiting for this operation. */
export function commandOf({ nodes }: ClusterWorld, op: OpId): Plain {
  const client = nodes[clientOf(op)]?.state;
  const current = client?.kind === 'client' ? client.current : null;
  return current !== null && op.endsWith(`.${current.seq}`) ? current.command : null;
}

export const hasNote = ({ effects }: ClusterMoment, name: string): boolean =>
  effects.some((effect) => effect.type === 'note' && effect.note === name);

/** `state` is the primary's state before the event, or after its promotion. Returns the same list if the event changes nothing. */
export function observeWaivers(known: readonly Waiver[], moment: ClusterMoment, state: ServerState): readonly Waiver[] {
  const { choice, packet, world } = moment;
  const now = memoryOf(world.nodes[state.env.self]) ?? state;
  const end = { branch: state.branch, index: lastIndex(state.log) };
  let waivers = known;
  if (choice?.type === 'request') waivers = [...waivers, { ...end, reason: null, config: configOf(state) }];
  const client = packet?.message.type === 'Cancel' ? packet.from : null;
  const isCancel = client !== null || (choice?.type === 'request' && /^\s*cancel\b/i.test(choice.command));
  // MySQL ignores a cancellation, and MongoDB reports an error.
  if (isCancel && ['postgres', 'mariadb'].includes(productOf(state.env.config)))
    waivers = [...waivers, { ...end, reason: 'wait-cancelled', client }];
  if (!isSemiSync(state.env.config)) return waivers;
  if (hasNote(moment, 'semi-sync-off')) {
    const hasTimedOut = choice?.type === 'fire' && choice.timer === 'wait';
    if (hasTimedOut || valuesOf(configOf(now)).rpl_semi_sync_master_wait_no_slave === 'OFF')
      return [...waivers, { ...end, index: OPEN, reason: 'semi-sync-timeout' }];
  } else if (hasNote(moment, 'semi-sync-on'))
    return waivers.map((one) => (one.branch === end.branch && one.index === OPEN ? { ...one, ...end } : one));
  return waivers;
}

/** A replica's confirmation counts only if it has the entry at that level, or had it until it was removed. */
function hasHeld({ faults }: Evidence, world: ClusterWorld, node: NodeId, entry: Position, isSynced: boolean): boolean {
  const has = (log: Log | undefined) => log !== undefined && hasEntry(log, entry);
  if (faults === null || has((isSynced ? diskOf : latestOf)(world.nodes[node])?.log)) return true;
  return faults.some((one) => one.node === node && 'before' in one && has(isSynced ? one.synced : one.before));
}

export function acknowledgedEntry(
  observed: Evidence & { readonly waivers: readonly Waiver[] },
  world: ClusterWorld,
  claim: Claims['acknowledged'],
  command: DataCommand,
  state: ServerState,
): Found | null {
  if (!mutates(command)) return null;
  const { op, index, branch, epoch } = claim;
  const waivers = observed.waivers.filter((one) => one.branch === branch && one.index >= index);
  const configs = [...waivers.flatMap((one) => (one.reason === null ? [one.config] : [])), configOf(state)];
  const requirements = configs.map((config) => requirementOf(config, state.policy.members, command));
  const { level, fsync } = requirements[0]!;
  const required = Math.min(...requirements.map((one) => one.required));
  const confirmedBy = claim.confirmedBy.filter(
    (node) => node !== state.env.self && hasHeld(observed, world, node, claim, level === 'synced'),
  );
  const found = { index, branch, epoch, required, confirmedBy, level, fsync };
  if (claim.atReplica) return { ...found, weakness: allowsReplicaWrites(configOf(state)) ? 'replica-write' : null };
  if (confirmedBy.length >= required) return { ...found, weakness: required === 0 ? 'asynchronous' : null };
  const waiver = waivers.findLast((one) =>
    one.reason === 'wait-cancelled' ? [null, clientOf(op!)].includes(one.client) : one.reason !== null,
  );
  return { ...found, weakness: waiver?.reason ?? null };
}

/** A read that has waited may have begun before the operator changed the server's read concern. */
export function isMajorityRead(state: ServerState, command: DataCommand, read: Claims['read']): boolean {
  if (productOf(state.env.config) !== 'mongodb' || ('read' in command && command.read === 'local')) return false;
  const configured = 'readConcern' in state.overrides ? read.concern : valuesOf(state.env.config).readConcern;
  return (command.options?.['readConcern'] ?? configured) !== 'local';
}

/** The write that produced the value which a read returns, or null if the key has never been written. */
export function readEntry(
  { off }: Evidence,
  writes: Sequence<Relied>,
  read: Claims['read'],
  command: DataCommand,
  state: ServerState,
): Found | null {
  const { log, policy, role, waiting } = state;
  const isWrite = (other: Plain) => isKeyValue(other) && other.key === command.key && other.op !== 'get';
  const source =
    log.entries.findLast(
      (entry) => (entry.index <= read.index || read.also.includes(entry.index)) && isWrite(entry.command),
    ) ??
    (log.base.index === 0
      ? undefined
      : items(writes).findLast((one) => one.index <= log.base.index && isWrite(one.command) && hasEntry(log, one)));
  if (source === undefined) return null;
  const { index, branch, epoch } = source;
  const entry = { index, branch, epoch };
  if (isMajorityRead(state, command, read)) return { ...entry, ...majorityAmong(policy.members), weakness: null };
  // A write that is still waiting should have been hidden. Its readers are owed what its own client is owed.
  const isHidden = hidesWaiting(configOf(state));
  const concern = isHidden ? waiting.find((waiter) => waiter.index === index)?.concern : undefined;
  const early = off.includes('hide-until-acknowledged') && { confirmedBy: [] };
  if (concern !== undefined && concern.replicas > 0) {
    const { replicas: required, level, fsync } = concern;
    return { ...entry, ...early, required, level, fsync, weakness: null };
  }
  const weakness = role !== 'primary' ? 'replica-read' : isHidden ? 'visible-unconfirmed' : 'visible-early';
  return { ...entry, required: 0, level: 'received', fsync: false, weakness };
}

/** The result of a command after the entries up to `index` and those in `also`. */
function resultAfter({ base, entries }: Log, index: number, also: readonly number[], command: DataCommand): Plain {
  const { key } = command;
  const value = valueAt(base.store, key);
  let row: Store = value === undefined ? {} : { [key]: value };
  for (const { index: at, command: other } of entries)
    if ((at <= index || also.includes(at)) && isKeyValue(other) && other.key === key)
      [row] = executeOnObject(row, other);
  return executeOnObject(row, command)[1];
}

/** Errant rows do not come from the log, and an entry that has been compacted away cannot be checked any more. */
function followsFromLog(moment: ClusterMoment, { log, errant }: ServerState, op: OpId, result: Plain): boolean {
  const command = commandOf(moment.world, op);
  if (!isKeyValue(command)) return true;
  const read = claimed(moment, 'read').find((one) => one.op === op);
  if (read !== undefined)
    return read.index < log.base.index || result === resultAfter(log, read.index, read.also, command);
  // A linearizable read that the client has repeated is in the log twice.
  const writes = claimed(moment, 'acknowledged').filter((one) => one.op === op);
  if (writes.length === 0) return command.op === 'get' && errant?.rows[command.key] === result;
  return writes.some(({ index, atReplica }) => {
    if (atReplica || index <= log.base.index) return true;
    const isLogged = keyValueText(entryAt(log, index)?.command ?? null) === keyValueText(command);
    return isLogged && result === resultAfter(log, index - 1, [], command);
  });
}

/** WAIT may count only the replicas that have had the writes of the client's connection to this primary. */
function mostReplicas(observed: Evidence, own: KeyTable<Relied>, world: ClusterWorld, state: ServerState, op: OpId) {
  const client = world.nodes[clientOf(op)]!.state;
  const offset = client?.kind === 'client' ? client.offset : 0;
  const writes = Object.values(toObject(own)).filter(
    (write) => clientOf(write.op) === clientOf(op) && write.branch === state.branch && write.index <= offset,
  );
  const hasAll = (node: NodeId) => writes.every((write) => hasHeld(observed, world, node, write, false));
  return state.policy.members.filter((node) => node !== state.env.self && hasAll(node)).length;
}

/** A successful response that is not the result of the log at the position where the server has executed the request. */
export function wrongReply(moment: ClusterMoment, state: ServerState, observed: Evidence, own: KeyTable<Relied>) {
  for (const effect of moment.effects) {
    if (effect.type !== 'send' || effect.message.type !== 'ClientReply' || effect.message.status !== 'ok') continue;
    const op = `${effect.to}.${effect.message.seq}`;
    const isWait = (commandOf(moment.world, op) as WaitCommand | null)?.op === 'WAIT';
    if (isWait && Number(effect.message.result) > mostReplicas(observed, own, moment.world, state, op))
      return { node: state.env.self, op, command: 'WAIT' };
    if (!followsFromLog(moment, state, op, effect.message.result))
      return { node: state.env.self, op, command: keyValueText(commandOf(moment.world, op)) };
  }
  return null;
}
