/** Raft's audit: every member has the leader's values, and a majority of the voters is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { initialConfig, membersOf } from '#protocols/raft/node/configuration.ts';
import type { State } from '#protocols/raft/node/state.ts';
import { areClientsQuiet, keyValueAudit, leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { countRequests, runningServers, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

export function raftAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const [leader] = states.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  const [latest] = states.toSorted((a, b) => b.commitIndex - a.commitIndex);
  const config = latest?.config ?? initialConfig(env);
  const members = membersOf(config);
  const end = leader && leader.log.base + leader.log.entries.length;
  const follower = config.voters.find((id) => id !== leader?.env.self);
  return {
    ...keyValueAudit(run),
    readCopy: (key) => `get ${key} local`,
    freshness: 'ReadSafety',
    patience: timesLongest(run, 50, 'electionTimeout'),
    servers: members,
    survivesPowerFailure: true,
    retired: env.servers.filter((id) => !members.includes(id)),
    tolerates: (down) => leavesMajority(config.voters, down),
    needsAllFirst: countRequests(run, 'add', 'learner', 'remove', 'members') > 0,
    administration: follower === undefined ? [] : [`remove ${follower}`, `add ${follower}`, `transfer ${follower}`],
    isReady: (running) =>
      areClientsQuiet(run) && states.every((state) => !running.includes(state.env.self) || state.lastApplied === end),
  };
}
