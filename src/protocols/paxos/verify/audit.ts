/** The audit of Paxos: a new proposal through any server learns the value that was chosen. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { isPaxosCommand } from '#protocols/paxos/node/commands.ts';
import { assignRoles, isQuorum } from '#protocols/paxos/node/roles.ts';
import { booleanSetting, numberSetting } from '#protocols/paxos/node/settings.ts';
import { timesLongest } from '#protocols/shared/kit/verify/audit.ts';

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
    patience: timesLongest(run, 50, 'electionTimeout', 'phaseTimeout', 'backoff'),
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
