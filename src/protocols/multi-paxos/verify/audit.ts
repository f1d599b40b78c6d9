/** The audit of Multi-Paxos: every member has the same values, and a majority of the members is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { initialMembers, membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import type { State } from '#protocols/multi-paxos/node/state.ts';
import { areClientsQuiet, keyValueAudit, leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { countRequests, runningServers, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

export function multiPaxosAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const [latest] = states.toSorted((a, b) => b.commitUpTo - a.commitUpTo);
  const members = latest === undefined ? initialMembers(env) : membersNow(latest);
  return {
    ...keyValueAudit(run),
    readCopy: (key) => `get ${key} local`,
    freshness: 'ReadSafety',
    patience: timesLongest(run, 50, 'electionTimeout'),
    servers: members,
    survivesPowerFailure: true,
    retired: env.servers.filter((id) => !members.includes(id)),
    tolerates: (down) => leavesMajority(members, down),
    needsAllFirst: countRequests(run, 'add', 'remove', 'members') > 0,
    isReady: (running) =>
      areClientsQuiet(run) &&
      states.every(({ env: { self }, applied }) => !running.includes(self) || applied === latest!.commitUpTo),
  };
}
