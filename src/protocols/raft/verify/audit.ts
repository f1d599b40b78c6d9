/** Raft's audit: every member has the leader's values, and a majority of the voters is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { initialConfig, membersOf } from '#protocols/raft/node/configuration.ts';
import type { ServerState, State } from '#protocols/raft/node/state.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import { areClientsQuiet, OTHER_WRITES, replicatedLogAudit } from '#protocols/shared/client/verify/audit.ts';
import { runningServers } from '#protocols/shared/kit/verify/audit.ts';

export function raftAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const [leader] = states.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  const [latest] = states.toSorted((a, b) => b.commitIndex - a.commitIndex);
  const config = latest?.config ?? initialConfig(env);
  const members = membersOf(config);
  const end = leader && leader.log.base + leader.log.entries.length;
  const follower = config.voters.find((id) => id !== leader?.env.self);
  const changes = follower === undefined ? [] : [`remove ${follower}`, `add ${follower}`, `transfer ${follower}`];
  return {
    ...replicatedLogAudit(run, members, config.voters),
    obstacle: leader !== undefined && evictsOwnSession(run, leader) ? 'settings' : null,
    departed: env.servers.filter((id) => wasRemoved(run, id)),
    administration: [...OTHER_WRITES, ...changes],
    // A membership change goes on even if its client has crashed.
    isReady: (running) =>
      areClientsQuiet(run) &&
      leader?.leading?.change === null &&
      states.every((state) => !running.includes(state.env.self) || state.lastApplied === end),
  };
}

/**
 * Every registration opens a new session (§6.3). With room for only one, a client that retries before the response
 * arrives evicts the session that it is about to use. Returns true if that is why the audit's latest write failed.
 */
function evictsOwnSession({ env, operations, began }: AuditedRun, { log, machine }: ServerState): boolean {
  const latest = operations.at(-1);
  const entry = log.entries.at(-1);
  if (env.config['sessionLimit'] !== 1 || latest?.returned?.outcome !== 'unknown' || latest.invoked.seq <= began)
    return false;
  if (entry?.kind !== 'command' || entry.client !== latest.client) return false;
  return Object.entries(machine.sessions).some(
    ([id, { client }]) => client === entry.client && Number(id) > (entry.session ?? Infinity),
  );
}

/** §4.1: a server may be shut down once its removal is acknowledged, unless another command may have added it since. */
function wasRemoved({ operations }: AuditedRun, id: NodeId): boolean {
  let addedUntil = 0;
  let removedFrom = 0;
  for (const { command, invoked, returned } of operations) {
    if (!isAdmin(command) || (command.op !== 'members' && command.node !== id)) continue;
    const removes = command.op === 'members' ? !command.nodes.includes(id) : command.op === 'remove';
    if (!removes)
      addedUntil = Math.max(addedUntil, returned && returned.outcome !== 'unknown' ? returned.seq : Infinity);
    else if (returned?.outcome === 'ok') removedFrom = invoked.seq;
  }
  return removedFrom > addedUntil;
}
