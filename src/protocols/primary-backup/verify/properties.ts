/** The properties of primary-backup replication. Most can fail without being violated, depending on the configuration. */
import { valueAt, type KeyTable } from '#base/key-table.ts';
import { differingKeys } from '#base/key-table-diff.ts';
import { exemptionOf, type Assumption, type Exemption } from '#model/property.ts';
import type { Params, Plain } from '#model/protocol.ts';
import { unquote } from '#model/setting-value.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { execute, isKeyValue, keyValueText } from '#protocols/shared/client/node/key-value.ts';
import { firstViolation, propertiesFromTable, propertyMakers } from '#protocols/shared/kit/verify/properties.ts';
import type { PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { faultFreePremise, latencyIn } from '#protocols/shared/kit/verify/fault-free.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { errantKeys } from '#protocols/primary-backup/node/errant.ts';
import {
  branchAt,
  commonIndex,
  entriesBetween,
  EPOCH_STAMP,
  isInSpans,
  lastIndex,
  locate,
  stampOf,
} from '#protocols/primary-backup/node/log.ts';
import type { DataCommand } from '#protocols/primary-backup/node/commands.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import { SOURCES } from '#protocols/primary-backup/node/notes.ts';
import { configOf } from '#protocols/primary-backup/node/presets.ts';
import { productOf, valuesOf } from '#protocols/primary-backup/node/settings.ts';
import type { Durable, Log, ServerState, State } from '#protocols/primary-backup/node/state.ts';
import { catchUpLimit, laggard, TOLERANCE } from './catch-up.ts';
import { commandBehind, explainLoss, explainUnfenced, keepsLease } from './faults.ts';
import { hasEntry, type Reason, type Relied } from './guarantees.ts';
import { claimed, ownKey, type ClusterMoment, type ClusterWorld, type Ledger, type Observed } from './observer.ts';
import { clientOf, commandOf, hasNote, isMajorityRead, wrongReply } from './replies.ts';
import { allowsReplicaWrites, majorityAmong } from './requirements.ts';

const { always, converges, sometimes, where } = propertyMakers<State, Message, Durable, Observed>();

/** Each check puts the reason why its failure is allowed, or null, in the parameter `reason`. */
const BY_REASON = {
  exemption: ({ reason, fault }: Params): Exemption | null =>
    (fault as Exemption | null | undefined) ?? (typeof reason === 'string' ? exemptionOf(reason) : null),
};

/** Describes the latest losses by the worst of them: one that was guaranteed not to happen, or else the first. */
function lossIn({ lost, fresh }: Ledger) {
  if (fresh.length === 0) return null;
  const { op, command, node, primary, cause, reason, fault } =
    fresh.find((entry) => entry.reason === null) ?? fresh[0]!;
  return { count: lost.length, op, command: keyValueText(command), node, primary, cause, reason, fault };
}

const PROPERTIES = {
  AcknowledgedWritesSurvive: {
    ...where(
      (_moment, _was, { writes }) => writes.all.length > 0,
      always(SOURCES.standby, (_moment, _was, { writes }) => lossIn(writes)),
    ),
    ...BY_REASON,
    severity: 4,
    accumulates: true as const,
    lostWriteExemption: ({ policy }: Observed) =>
      exemptionOf(policy?.unsynced === 'none' ? 'no-persistence' : 'no-fsync'),
  },
  OnePrimary: {
    ...where(
      (moment) => claimed(moment, 'acknowledged').length > 0,
      always(
        SOURCES.standby,
        'facts',
        (moment, _was, observed) => sharedEpoch(moment, observed) ?? staleAcknowledgement(moment, observed),
      ),
    ),
    ...BY_REASON,
    severity: 3,
  },
  ReadValuesSurvive: {
    ...where(
      (_moment, _was, { reads }) => reads.all.length > 0,
      always(SOURCES.semiSync, (_moment, _was, { reads }) => lossIn(reads)),
    ),
    ...BY_REASON,
    severity: 2,
  },
  ReadYourWrites: {
    ...where(
      (moment, _was, { own }) =>
        claimed(moment, 'read').some(({ op }) => valueAt(own, ownKey(op, commandOf(moment.world, op))) !== undefined),
      always(SOURCES.replicaSet, 'facts', missedOwnWrite),
    ),
    ...BY_REASON,
    severity: 1,
  },
  LogMatching: always(SOURCES.replicaSet, 'states', ({ node, world }, was) => {
    const state = node === null ? null : memoryOf(world.nodes[node]);
    if (state === null || state.log.history === latestOf(was.nodes[node!])?.log.history) return null;
    return firstViolation(state.policy.members, (other) => {
      const index = other === node ? null : firstMismatch(state.log, latestOf(world.nodes[other])?.log);
      return index === null ? null : { node: node!, other, index };
    });
  }),
  StateMatchesLog: always(SOURCES.redis, (moment, was, observed) => {
    const state = moment.node === null ? null : memoryOf(moment.world.nodes[moment.node]);
    return (
      state &&
      (wrongState(state, memoryOf(was.nodes[moment.node!])) ??
        wrongSnapshot(moment, state) ??
        wrongReply(moment, state, observed, observed.own))
    );
  }),
  ReplicasCatchUp: {
    ...converges(SOURCES.standby, ({ choice, node, world }, _was, observed) => {
      const { target } = observed.catchUp;
      if (target === null || (choice !== null && choice.type !== 'fire') || node !== target.primary) return null;
      const state = laggard(world, target);
      const waited = world.now - target.at;
      if (state === null || waited <= catchUpLimit(state.policy, latencyIn(world))) return null;
      const reason = whyBehind(state, memoryOf(world.nodes[target.primary])!, observed);
      return { node: state.env.self, primary: target.primary, index: target.index, reason };
    }),
    ...BY_REASON,
    waits: ({ catchUp }: Observed) => catchUp.target !== null,
    meetsDeadline: ({ world }: ClusterMoment, _was: unknown, { catchUp: { target } }: Observed) =>
      target !== null && target.index > 0 && laggard(world, target) === null,
    unmetPremise: (world: ClusterMoment['world']) => faultFreePremise(world, TOLERANCE),
    severity: 1,
  },
  CopiesAgree: {
    ...where(
      (_moment, _was, { policy }) => policy?.writableReplicas === true || policy?.rejoin === 'continue',
      always(SOURCES.semiSync, 'states', newErrantRow),
    ),
    ...BY_REASON,
    severity: 2,
  },
  Failover: sometimes(SOURCES.standby, 'facts', (moment) =>
    claimed(moment, 'promoted').length > 0 ? { node: moment.node! } : null,
  ),
  WriteAcknowledged: sometimes(SOURCES.standby, 'facts', (moment) =>
    claimed(moment, 'acknowledged').length > 0 ? { node: moment.node! } : null,
  ),
};

export type PrimaryBackupProperty = keyof typeof PROPERTIES;
export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

export const PRIMARY_BACKUP_PROPERTIES = propertiesFromTable<State, Message, Durable, Observed, PrimaryBackupProperty>(
  PROPERTIES,
  {
    LogMatching: appliesAtReplica,
    StateMatchesLog: (moment, was) => applier(moment, was) !== null,
    CopiesAgree: (moment, was, { policy }) =>
      (policy?.writableReplicas === true || policy?.rejoin === 'continue') && appliesAtReplica(moment, was),
  },
);

/** The server that applied entries in this event, if any. */
function applier({ node, world }: ClusterMoment, was: ClusterMoment['world']): ServerState | null {
  const [before, after] = [memoryOf(was.nodes[node ?? '']), memoryOf(world.nodes[node ?? ''])];
  return before !== null && after !== null && after.applied > before.applied ? after : null;
}

function appliesAtReplica(moment: ClusterMoment, was: ClusterMoment['world']): boolean {
  return applier(moment, was)?.role === 'replica';
}

/** A failover or a switchover has promoted a server to an epoch that another one has already given to a different server. */
function sharedEpoch(moment: ClusterMoment, { promotions, policy }: Observed) {
  const last = promotions.at(-1);
  if (claimed(moment, 'promoted').length === 0 || last?.isManual !== false || policy!.failover === 'operator')
    return null;
  const first = promotions.find(({ node, epoch, isManual }) => epoch === last.epoch && node !== last.node && !isManual);
  return first === undefined ? null : { node: last.node, primary: first.node, epoch: last.epoch };
}

/** An old primary may still acknowledge a write that the new one has. */
function staleAcknowledgement(moment: ClusterMoment, observed: Observed) {
  const { current, pending, policy } = observed;
  if (current === null || current.node === moment.node) return null;
  const log = latestOf(moment.world.nodes[current.node])?.log;
  return firstViolation(claimed(moment, 'acknowledged'), ({ op, atReplica }) => {
    const write = op === null || atReplica ? null : pending[clientOf(op)];
    if (write?.op !== op || write == null || log === undefined || hasEntry(log, write)) return null;
    const isSafe = explainLoss(observed, moment.world, write, current.cause, policy!).reason === null;
    if (!isSafe && keepsLease(observed, write)) return null;
    const excuse = isSafe ? { reason: null, fault: null } : explainUnfenced(observed, moment.world, write);
    return { node: write.node, primary: current.node, command: keyValueText(write.command), ...excuse };
  });
}

function missedOwnWrite(moment: ClusterMoment, _was: unknown, observed: Observed) {
  const { own, current, off } = observed;
  const state = memoryOf(moment.world.nodes[moment.node ?? '']);
  return firstViolation(claimed(moment, 'read'), (read) => {
    const { op, index, also } = read;
    const command = commandOf(moment.world, op) as DataCommand;
    const write = valueAt(own, ownKey(op, command));
    if (state === null || write === undefined) return null;
    const place = locate(state.log, write.index, write.branch);
    if (place !== null && (place <= index || also.includes(place))) return null;
    if (isInSpans(state.errant?.spans, write.index, write.branch)) return null;
    const { role, env, epoch } = state;
    const failure = { node: env.self, client: clientOf(op), command: keyValueText(write.command) };
    const isMajority = isMajorityRead(state, command, read);
    const tenure = { node: env.self, epoch };
    const isReplaced = role === 'primary' && env.self !== current?.node;
    const stale =
      isReplaced && !keepsLease(observed, tenure)
        ? explainUnfenced(observed, moment.world, tenure)
        : { reason: whyLagging(state, write, isMajority, place !== null), fault: null };
    if (stale.reason !== null) return { ...failure, ...stale };
    if (write.reason !== undefined) return { ...failure, reason: write.reason, fault: write.fault ?? null };
    // The write does not count as lost while the promoted server has it, although that server has no lease.
    if (isReplaced && place === null && keepsLease(observed, tenure))
      return { ...failure, reason: 'operator-command' as const, fault: null };
    // A replica compares only positions, and a diverged log can pass the write's position without containing it.
    // Majority reads rule that out, unless the operator has bypassed the election.
    const hasPassed = place === null && stampOf(state.log, index) >= write.epoch * EPOCH_STAMP + write.index;
    const isDiverged = role === 'replica' && hasPassed && (!isMajority || commandBehind(observed, write) !== null);
    return { ...failure, reason: isDiverged && off.length === 0 ? 'diverged-read' : null, fault: null };
  });
}

/** Why the current primary or a replica may answer a read without the client's write. `hasIt` is true if its log has the write. */
function whyLagging(state: ServerState, write: Relied, isMajority: boolean, hasIt: boolean): Reason | null {
  const { role, env, branch, policy, paused } = state;
  // A write at a replica has no position in the log that another replica could wait for.
  if (env.config['readYourWrites'] === true)
    return role === 'replica' && write.weakness === 'replica-write' ? write.weakness : null;
  if (role === 'primary') {
    const isOnMajority = write.level === 'synced' && write.required >= majorityAmong(policy.members).required;
    return isMajority && !(isOnMajority && write.branch === branch) ? 'majority-read' : null;
  }
  // PostgreSQL's `remote_apply` makes a write visible on the standbys that have confirmed it.
  const wasApplied = write.level === 'applied' && write.fsync && write.confirmedBy?.includes(env.self) === true;
  return wasApplied && hasIt && !paused.apply ? null : 'replica-read';
}

/** Why a server needs the operator before it can catch up. The logs must bear out the reason that it gives itself. */
function whyBehind(state: ServerState, primary: ServerState, { promotions }: Observed): Reason | null {
  const { role, policy, blocked, log, epoch } = state;
  if (role === 'primary')
    return policy.fencing === 'none' || promotions.some((one) => one.isManual && one.epoch >= epoch)
      ? 'no-fencing'
      : null;
  if (state.primary !== primary.env.self) {
    const isLeftBehind =
      !policy.repoints || state.left !== null || promotions.some((one) => one.isManual && one.epoch >= epoch);
    return isLeftBehind ? (blocked ?? 'not-repointed') : null;
  }
  const common = commonIndex(primary.log, log.history, lastIndex(log));
  if (blocked === 'log-removed') return common < primary.log.base.index ? blocked : null;
  return common < lastIndex(log) || epoch > primary.epoch ? blocked : null;
}

function newErrantRow(moment: ClusterMoment) {
  const state = memoryOf(moment.world.nodes[moment.node ?? '']);
  if (state?.errant == null) return null;
  const isWrite = hasNote(moment, 'written-at-replica');
  const keys = errantKeys(state);
  if (keys.length === 0 || (!isWrite && !hasNote(moment, 'keeps-extra-writes'))) return null;
  const isAllowed = isWrite ? allowsReplicaWrites(configOf(state)) : valuesOf(state.env.config).rejoin === 'continue';
  const reason: Reason = isWrite ? 'replica-write' : 'errant';
  return { node: state.env.self, keys, reason: isAllowed ? reason : null };
}

/** The first position at which two logs differ although they share a later entry. */
function firstMismatch(log: Log, other: Log | undefined): number | null {
  const shared = log.history.findLastIndex(({ id }) => other?.history.some((branch) => branch.id === id));
  for (let i = 0; i <= shared; i++) {
    const [ours, theirs] = [log.history[i]!, other!.history[i]!];
    if (ours.id !== theirs.id || ours.start !== theirs.start) return Math.min(ours.start, theirs.start);
  }
  return null;
}

function matches(store: KeyTable<string>, log: Log, from: Pick<Log['base'], 'index' | 'store'>, upTo: number): boolean {
  let expected = from.store;
  for (const { command } of entriesBetween(log, from.index, upTo))
    if (isKeyValue(command)) [expected] = execute(expected, command);
  return differingKeys(store, expected).length === 0;
}

/** Replays only the newly applied entries, unless the server has restarted or has discarded entries. */
function wrongState({ env, log, store, applied }: ServerState, before: ServerState | null) {
  if (before?.store === store && before.applied === applied) return null;
  const continues =
    before !== null &&
    before.applied >= log.base.index &&
    before.applied <= applied &&
    branchAt(before.log, before.applied)?.id === branchAt(log, before.applied)?.id;
  const from = continues ? { index: before.applied, store: before.store } : log.base;
  return matches(store, log, from, applied) ? null : { node: env.self, index: applied, isSnapshot: false };
}

function wrongSnapshot({ effects }: ClusterMoment, { env, log }: ServerState) {
  for (const effect of effects) {
    if (effect.type !== 'send' || effect.message.type !== 'Snapshot') continue;
    const { index, store } = effect.message.log.base;
    if (index >= log.base.index && !matches(store, log, log.base, index))
      return { node: env.self, index, isSnapshot: true };
  }
  return null;
}

/** Only MongoDB's strongest settings make both writes and reads go through a majority. */
export function guaranteeOf({ config }: Pick<Scenario, 'config'>): Guarantee | null {
  const { w, readConcern, failover } = valuesOf(config);
  const isStrongest = unquote(w) === 'majority' && readConcern === 'linearizable' && failover === 'election';
  return productOf(config) === 'mongodb' && isStrongest ? 'linearizable' : null;
}

const requestIn = ({ packet }: Moment): Plain => {
  const message = packet?.message as Message | undefined;
  return message?.type === 'ClientRequest' ? message.command : null;
};

/** A request with weaker options ends the guarantee of linearizability for its key. The properties consider each write by itself. */
export const SAME_OPTIONS: Assumption = {
  kind: 'weaker-command',
  except: [...Object.keys(PROPERTIES), 'no-error', 'audit'],
  keyOf: (moment) => (requestIn(moment) as DataCommand).key,
  isBrokenBy(moment, was) {
    const command = requestIn(moment);
    const state = isKeyValue(command) ? memoryOf((was as ClusterWorld).nodes[moment.packet!.to]) : null;
    if (state === null || guaranteeOf(state.env) === null) return false;
    const { op, read, options } = command as DataCommand & { readonly read?: string };
    const { w, readConcern } = valuesOf({ ...configOf(state), ...options });
    return op === 'get' ? read === 'local' || readConcern !== 'linearizable' : unquote(w) !== 'majority';
  },
};
