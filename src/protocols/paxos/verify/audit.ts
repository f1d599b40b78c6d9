/** The audit of Paxos: a new proposal through any server learns the value that was chosen. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { isPaxosCommand } from '#protocols/paxos/node/commands.ts';
import { assignRoles, isQuorum } from '#protocols/paxos/node/roles.ts';
import { booleanSetting, numberSetting } from '#protocols/paxos/node/settings.ts';
import type { ServerDurable } from '#protocols/paxos/node/state.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';
import { syncedDisks, timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { longestAttempt } from './liveness.ts';

export function paxosAudit(run: AuditedRun): AuditPlan {
  const { env, operations, hasInitialDisks } = run;
  const roles = assignRoles(env);
  const proposed = operations.flatMap(({ command }) =>
    isPaxosCommand(command) && command.op === 'propose' ? command.value : [],
  );
  const learned = operations.flatMap(({ returned }) => (returned?.outcome === 'ok' ? (returned.result ?? []) : []));
  // Otherwise a client can be redirected to the same proposer until it gives up.
  const triesAllServers =
    booleanSetting(env, 'rotateServers') &&
    numberSetting(env, 'giveUpAfter') > env.servers.length * numberSetting(env, 'retryAfter');
  return {
    patience: timesLongest(run, 50, 'electionTimeout', 'phaseTimeout', 'backoff') + catchUpTime(run, roles.proposers),
    servers: env.servers,
    survivesPowerFailure: true,
    tolerates(down) {
      const isUp = (id: string) => !down.includes(id);
      const hasProposer = triesAllServers ? roles.proposers.some(isUp) : roles.proposers.every(isUp);
      return hasProposer && isQuorum(roles, 1, isUp) && isQuorum(roles, 2, isUp);
    },
    read: () => 'propose audit',
    correctResult(_key, result) {
      if (!hasInitialDisks && !proposed.some((value) => value === result)) return proposed[0];
      return learned.find((value) => value !== result);
    },
  };
}

/** Without rejections, a proposer that is behind the acceptors can only catch up one round at a time. */
function catchUpTime(run: AuditedRun, proposers: readonly NodeId[]): Millis {
  if (booleanSetting(run.env, 'nack')) return 0;
  const disks = syncedDisks<ServerDurable>(run);
  const highest = Math.max(0, ...[...disks.values()].map(({ promised }) => roundOf(promised)));
  const reached = proposers.map((id) => Math.max(disks.get(id)?.round ?? 0, roundOf(disks.get(id)?.promised ?? 0)));
  return (highest - Math.min(highest, ...reached)) * longestAttempt(run.env);
}
