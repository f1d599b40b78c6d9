/** The audit of Multi-Paxos: every member has the same values, and a majority of the members is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { initialMembers, membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { Message, ServerDurable, ServerState, State } from '#protocols/multi-paxos/node/state.ts';
import {
  areClientsQuiet,
  isAdminRequestInFlight,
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
    isChanging: () => isAdminRequestInFlight(run) || latest === undefined || isChangingMembers(run, states, latest),
    administration: [...OTHER_WRITES, ...(members.length > 1 ? [`remove ${members[1]}`, `add ${members[1]}`] : [])],
    recoversOnRequest: isPerSlot(env),
    isReady: (running) =>
      areClientsQuiet(run) &&
      states.every(({ env: { self }, applied }) => !running.includes(self) || applied === latest!.commitUpTo),
  };
}

/** A proposer keeps trying after its client has given up, and a former member can lose slot after slot for a long time. */
function isChangingMembers({ world }: AuditedRun, states: readonly ServerState[], latest: ServerState): boolean {
  const { from, members } = latest.configs.at(-1)!;
  if (states.some(({ env, commitUpTo }) => members.includes(env.self) && commitUpTo + 1 < from)) return true;
  const held = states.flatMap(({ queue, own, proposals, accepted }) => [
    ...queue,
    ...Object.values(own),
    ...Object.values(proposals).map(({ value }) => value),
    ...knownSlots(accepted, latest.commitUpTo + 1).map(([, { value }]) => value),
  ]);
  const sent = world.packets
    .map(({ message }) => message as Message)
    .flatMap((message) => (message.type === 'Accept' ? message.value : []));
  return [...held, ...sent].some((value) => value?.kind === 'config');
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
