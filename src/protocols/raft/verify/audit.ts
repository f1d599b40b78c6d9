/** Raft's audit: every member has the leader's values, and a majority of the voters is enough to serve. */
import type { Rng } from '#base/rng.ts';
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { initialConfig, membersOf } from '#protocols/raft/node/configuration.ts';
import { lastIndex } from '#protocols/raft/node/log.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { ServerState, State } from '#protocols/raft/node/state.ts';
import { isAdmin } from '#protocols/shared/client/node/members.ts';
import {
  areClientsQuiet,
  isAdminRequestInFlight,
  OTHER_WRITES,
  replicatedLogAudit,
} from '#protocols/shared/client/verify/audit.ts';
import { runningServers } from '#protocols/shared/kit/verify/audit.ts';
import { SETTLING_TIMEOUTS } from './liveness.ts';

/** The drill would need too many writes to cause snapshots that are further apart. */
const MAX_SNAPSHOT_ENTRIES = 16;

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
  const every = numberSetting(env, 'snapshotEvery');
  const hasDrill =
    leader !== undefined && leader.config.voters.length > 2 && every > 0 && every <= MAX_SNAPSHOT_ENTRIES;
  return {
    ...replicatedLogAudit(run, members, config.voters),
    obstacle: leader !== undefined && evictsOwnSession(run, leader) ? 'settings' : null,
    departed: env.servers.filter((id) => wasRemoved(run, id)),
    isChanging: () => isAdminRequestInFlight(run) || leader === undefined || isChangingMembers(leader),
    administration: [...OTHER_WRITES, ...changes],
    ...(hasDrill && { drill: { plan: (rng) => compactionDrill(rng, run, leader) } }),
    // A membership change goes on even if its client has crashed.
    isReady: (running) =>
      areClientsQuiet(run) &&
      leader?.leading?.change === null &&
      states.every((state) => !running.includes(state.env.self) || state.lastApplied === end),
  };
}

function isChangingMembers({ leading, config, configIndex, commitIndex }: ServerState): boolean {
  return leading!.change !== null || configIndex > commitIndex || config.old !== null;
}

/**
 * A follower's responses are lost while it compacts its log further than the leader has. The leader then needs it for a
 * majority, and so cannot hide a stall by committing with the others until it has a newer snapshot to send.
 */
function compactionDrill(
  rng: Rng,
  { world }: AuditedRun,
  { env, config, snapshot, log }: ServerState,
): readonly Planned[] {
  const leader = env.self;
  const followers = config.voters.filter((id) => id !== leader);
  const follower = rng.pick(followers);
  const spare = followers.filter((id) => id !== follower).slice(0, Math.floor(followers.length / 2));
  const client = Object.keys(world.nodes).findLast((id) => !env.servers.includes(id));
  const timeout = numberSetting(env, 'electionTimeout');
  const every = numberSetting(env, 'snapshotEvery');
  const lines = ['0 latency 5ms'];
  let at = timeout;
  const after = (wait: Millis, line: string) => lines.push(`${(at += wait)} ${line}`);
  const write = (count: number) => {
    for (let sent = 0; sent < count; sent += 1)
      after(40 + numberSetting(env, 'diskLatency'), `request ${client}>${leader} put x drill${at}`);
  };
  // The follower acknowledges the last entry that the leader will discard, but does not hear that it is committed.
  const kept = Math.floor(every / 4);
  write(every - ((lastIndex(log) - snapshot.lastIndex + kept) % every));
  after(12, `cut ${leader}>${follower}`);
  write(kept + 1);
  // It gets the rest in one message, and so takes its snapshot one entry later.
  after(timeout, `cut ${follower}>${leader}`);
  after(0, `mend ${leader}>${follower}`);
  after(timeout, 'heal');
  after(timeout, `crash ${spare.join()}`);
  write(1);
  after((SETTLING_TIMEOUTS + 2) * timeout, `restart ${spare.join()}`);
  return parsePlan(lines.join('\n'));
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
