/**
 * The audit of primary-backup replication: the primary serves, every replica has its values, and no write is missing
 * that the settings protect. It acts as the operator only where the products need one.
 */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Choice } from '#model/choice.ts';
import type { Operation } from '#model/operation.ts';
import type { NodeId } from '#model/protocol.ts';
import { candidateOf, lastIndex, stampOf } from '#protocols/primary-backup/node/log.ts';
import { majorityOf, policyOf } from '#protocols/primary-backup/node/presets.ts';
import type { ClientState, Policy, ServerState } from '#protocols/primary-backup/node/state.ts';
import { keyValueAudit } from '#protocols/shared/client/verify/audit.ts';
import { countRequests, request, runningServers } from '#protocols/shared/kit/verify/audit.ts';

export function primaryBackupAudit(run: AuditedRun): AuditPlan {
  const policy = policyOf(run.env);
  const { members, monitor, concern, failover } = policy;
  const states = runningServers<ServerState>(run).filter(({ role }) => role !== 'monitor');
  const [primary] = states.filter(({ role }) => role === 'primary').sort((a, b) => b.epoch - a.epoch);
  const isSafe = survivesFailover(run, policy);
  const isProtected = (write: Operation) =>
    write.invoked.seq > run.began
      ? !(policy.writableReplicas && wasQueuedForServer(run, write))
      : isSafe && !Object.hasOwn(write.command as object, 'options');
  // Unless the read concern is local, a read returns a write only once a majority has it.
  const neededToRead = policy.readConcern === 'local' ? 1 : majorityOf(members);
  const needed = Math.max(policy.quorum, concern.replicas + 1, policy.minReplicas + 1, neededToRead);
  return {
    ...keyValueAudit(run, isProtected),
    // An option that is changed on one server may stop it from serving.
    obstacle: countRequests(run, 'set') > 0 ? 'operator' : null,
    readCopy: (key) => `get ${key} local`,
    patience: 10_000 + 10 * Math.max(policy.failoverTimeout, policy.applyDelay),
    servers: members,
    primaries: [primary?.env.self ?? members[0]!],
    tolerates: (down) =>
      failover !== 'operator' &&
      !down.includes(monitor!) &&
      members.length - down.length >= needed &&
      concern.among.length === members.length,
    // With asynchronous replication, a write may have reached only the servers that would stay down.
    needsAllFirst: true,
    repairs:
      primary === undefined
        ? promotion(policy, states)
        : [...states.flatMap((state) => repairsOf(state, primary)), ...newSessions(run, primary)],
    isReady: (running) =>
      primary !== undefined &&
      states.every(({ env, applied }) => !running.includes(env.self) || applied === lastIndex(primary.log)),
  };
}

/** A client may begin a command for a chosen server, which can be a writable replica, only after the audit has begun. */
function wasQueuedForServer({ actions }: AuditedRun, { client, command }: Operation): boolean {
  const words = Object.values(command as object).join(' ');
  return actions.some(
    (one) => one.type === 'request' && one.node === client && one.to !== undefined && one.command === words,
  );
}

/** Whether an acknowledged write is on a disk that every failover considers. */
function survivesFailover(
  run: AuditedRun,
  { concern, onTimeout, degradesAlone, promotionApplies, writableReplicas, failover, quorum, members }: Policy,
): boolean {
  const mayDegrade = onTimeout === 'degrade' && (concern.timeout !== null || degradesAlone);
  const overrides = ['cancel', 'follow', 'rewind', 'rebuild', ...(failover === 'election' ? [] : ['promote'])];
  const hasErrantWrite = writableReplicas && run.actions.some((one) => one.type === 'request' && one.to !== undefined);
  const isSynced =
    concern.fsync && concern.level !== 'received' && (concern.level === 'synced' || concern.needsApply !== true);
  const overlaps = failover === 'operator' || concern.replicas + 1 + quorum > members.length;
  return (
    concern.replicas > 0 &&
    overlaps &&
    isSynced &&
    promotionApplies &&
    !mayDegrade &&
    !hasErrantWrite &&
    countRequests(run, ...overrides) === 0
  );
}

function promotion({ failover }: Policy, states: readonly ServerState[]): readonly Choice[] {
  const [best] = states
    .map(({ env, log }) => candidateOf(env.self, log))
    .sort((a, b) => b.epoch - a.epoch || b.index - a.index);
  const resumed = states.flatMap(resumption);
  return failover === 'operator' && best !== undefined ? [...resumed, request(best.id, 'promote')] : resumed;
}

function resumption({ env: { self }, paused, link, role }: ServerState): readonly Choice[] {
  return [
    ...(paused.fsync ? [request(self, 'resume-fsync')] : []),
    ...(paused.apply ? [request(self, 'resume-apply')] : []),
    ...(role === 'replica' && link === 'stopped' ? [request(self, 'connect')] : []),
  ];
}

function repairsOf(state: ServerState, { env: { self: primary } }: ServerState): readonly Choice[] {
  const { env, role, policy, blocked, errant } = state;
  if (env.self === primary) return resumption(state);
  const isUnfenced = role === 'primary' && (policy.failover === 'operator' || policy.fencing === 'none');
  const isAstray = policy.failover === 'operator' && state.primary !== primary;
  const needsCopy = isUnfenced || isAstray || blocked !== null || errant !== null;
  return [...resumption(state), ...(needsCopy ? [request(env.self, `rebuild ${primary}`)] : [])];
}

/** With read-your-writes, a client that has seen a discarded history would wait for it forever, so it is restarted. */
function newSessions({ env, world }: AuditedRun, { log }: ServerState): readonly Choice[] {
  if (env.config['readYourWrites'] !== true) return [];
  const isAhead = (node: NodeId) =>
    ((world.nodes[node]!.state as ClientState | null)?.seen ?? 0) > stampOf(log, lastIndex(log));
  return Object.keys(world.nodes)
    .filter(isAhead)
    .flatMap((node): Choice[] => [
      { type: 'crash', node },
      { type: 'restart', node },
    ]);
}
