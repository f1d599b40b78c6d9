/** The audit of Multi-Paxos: every member has the same values, and a majority of the members is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { initialMembers, membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { ServerDurable, State } from '#protocols/multi-paxos/node/state.ts';
import {
  areClientsQuiet,
  leavesMajority,
  OTHER_WRITES,
  replicatedLogAudit,
} from '#protocols/shared/client/verify/audit.ts';
import { runningServers, syncedDisks } from '#protocols/shared/kit/verify/audit.ts';

export function multiPaxosAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const [latest] = states.toSorted((a, b) => b.commitUpTo - a.commitUpTo);
  const members = latest === undefined ? initialMembers(env) : membersNow(latest);
  return {
    ...replicatedLogAudit(run, members, members),
    departed: departedServers(run),
    administration: [...OTHER_WRITES, ...(members.length > 1 ? [`remove ${members[1]}`, `add ${members[1]}`] : [])],
    recoversOnRequest: isPerSlot(env),
    isReady: (running) =>
      areClientsQuiet(run) &&
      states.every(({ env: { self }, applied }) => !running.includes(self) || applied === latest!.commitUpTo),
  };
}

/** The former members decide the slots of the window, so they are needed until a majority of the new ones have stored those. */
function departedServers(run: AuditedRun): readonly NodeId[] {
  const disks = syncedDisks<ServerDurable>(run);
  const [newest] = [...disks.values()].map(({ snapshot }) => snapshot).sort((a, b) => b.upTo - a.upTo);
  if (newest === undefined) return [];
  const { from, members } = newest.configs.at(-1)!;
  const behind = members.filter((id) => (disks.get(id)?.snapshot.upTo ?? 0) + 1 < from);
  if (!leavesMajority(members, behind)) return [];
  const proposed = [...disks.values()]
    .flatMap(({ accepted }) => knownSlots(accepted, newest.upTo + 1))
    .flatMap(([, { value }]) => (value.kind === 'config' ? value.members : []));
  return run.env.servers.filter((id) => !members.includes(id) && !proposed.includes(id));
}
