/** ZAB's audit: every server has the same values after a sync, and a majority of the voters is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { keyValueAudit, leavesMajority, OTHER_WRITES } from '#protocols/shared/client/verify/audit.ts';
import { clientsNeverRetry, runningServers } from '#protocols/shared/kit/verify/audit.ts';
import { ticksToMillis, votersOf } from '#protocols/zab/node/settings.ts';
import type { State } from '#protocols/zab/node/state.ts';

export function zabAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const leader = states.find(({ role, phase }) => role === 'LEADING' && phase === 'BROADCAST');
  // A server that has accepted a later epoch refuses the leader for as long as it leads. In ZooKeeper,
  // `Learner.registerWithLeader` throws, and `Leader.getEpochToPropose` keeps the epoch once a quorum has connected.
  const refusing = states.filter(({ acceptedEpoch }) => acceptedEpoch > (leader?.currentEpoch ?? Infinity));
  const { read: _, ...writes } = keyValueAudit(run);
  return {
    ...writes,
    readCopy: (key) => `get ${key} sync`,
    patience: 10_000 + 10 * ticksToMillis(env, 'initLimit'),
    servers: env.servers.filter((id) => !refusing.some((state) => state.env.self === id)),
    survivesPowerFailure: true,
    overlapsReads: clientsNeverRetry(run),
    tolerates: (down) => leavesMajority(votersOf(env), down),
    administration: OTHER_WRITES,
    isReady: (running) => states.every((state) => !running.includes(state.env.self) || state.phase === 'BROADCAST'),
  };
}
