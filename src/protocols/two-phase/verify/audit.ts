/** The audit of two-phase commit: no key stays locked, and each has the value that the committed transactions give it. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { countRequests, timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import { transactionAudit } from '#protocols/shared/transactions/verify/audit.ts';
import { acceptorsIn, coordinatorsIn, participantsIn } from '#protocols/two-phase/node/settings.ts';

export function twoPhaseAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  return {
    ...transactionAudit(run),
    // An operator's heuristic decision may contradict the response that the client received.
    ...(countRequests(run, 'heuristic') > 0 && { correctResult: undefined }),
    patience:
      timesLongest(run, 10, 'voteTimeout', 'prepareTimeout', 'lockTimeout', 'decisionTimeout', 'resendAfter') + 5_000,
    servers: coordinatorsIn(env),
    survivesPowerFailure: true,
    // Only Paxos Commit can finish the transactions of a coordinator that stays down.
    tolerates: (down) =>
      env.config['paxosCommit'] === true &&
      !participantsIn(env).some((id) => down.includes(id)) &&
      coordinatorsIn(env).some((id) => !down.includes(id)) &&
      leavesMajority(acceptorsIn(env), down),
  };
}
