/** The audit of Multi-Paxos: every member has the same values, and a majority of the members is enough to serve. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { initialMembers, membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { hasLeader, isPerSlot } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots, lastSlot } from '#protocols/multi-paxos/node/slots.ts';
import type { Message, ServerDurable, ServerState, State } from '#protocols/multi-paxos/node/state.ts';
import {
  areClientsQuiet,
  isAdminRequestInFlight,
  leavesMajority,
  OTHER_WRITES,
  replicatedLogAudit,
} from '#protocols/shared/client/verify/audit.ts';
import { runningServers, syncedDisks, timesLongest } from '#protocols/shared/kit/verify/audit.ts';

/** Competing proposers need a few attempts for a slot, and each attempt times out after two to four back-offs. */
const BACK_OFFS_PER_SLOT = 10;

export function multiPaxosAudit(run: AuditedRun): AuditPlan {
  const { env } = run;
  const states = runningServers<State>(run);
  const [latest] = states.toSorted((a, b) => b.commitUpTo - a.commitUpTo);
  const members = latest === undefined ? initialMembers(env) : membersNow(latest);
  const plan = replicatedLogAudit(run, members, members);
  return {
    ...plan,
    patience: plan.patience + catchUpTime(run, latest),
    departed: departedServers(run),
    isChanging: () => isAdminRequestInFlight(run) || latest === undefined || isChangingMembers(run, states, latest),
    administration: [...OTHER_WRITES, ...(members.length > 1 ? [`remove ${members[1]}`, `add ${members[1]}`] : [])],
    recoversOnRequest: isPerSlot(env),
    isReady: (running) =>
      areClientsQuiet(run) &&
      states.every(({ env: { self }, applied }) => !running.includes(self) || applied === latest!.commitUpTo),
  };
}

/** After a power failure, the per-slot variants decide every slot since the snapshot again, one at a time. */
function catchUpTime(run: AuditedRun, latest: ServerState | undefined): Millis {
  if (!isPerSlot(run.env)) return 0;
  const disks = [...syncedDisks<ServerDurable>(run).values()];
  const decided = Math.max(latest?.commitUpTo ?? 0, ...disks.map(({ snapshot }) => snapshot.upTo));
  const last = Math.max(decided, ...disks.map(({ accepted }) => lastSlot(accepted)));
  // A leader needs two round trips for a slot, and keeps its place only if each is shorter than the election timeout.
  const perSlot = hasLeader(run.env)
    ? timesLongest(run, 2, 'electionTimeout')
    : timesLongest(run, BACK_OFFS_PER_SLOT, 'backOff');
  return (last - decided) * perSlot;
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
