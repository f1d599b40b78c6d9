/** The audit of backup and recovery: the latest primary serves, and has every write that no restore may have undone. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { MAX_UNREPLICATED } from '#protocols/recovery/node/replication.ts';
import type { ServerState } from '#protocols/recovery/node/state.ts';
import { keyValueAudit } from '#protocols/shared/client/verify/audit.ts';
import { countRequests, request, runningServers } from '#protocols/shared/kit/verify/audit.ts';

const endOf = ({ db }: ServerState): number => (db.received.at(-1) ?? db.last).lsn;

/** Whether the primary has discarded its records for the replica, which had missed more than it could keep. */
function hasMissedTooMuch(replica: ServerState, primary: ServerState): boolean {
  // A late message may have narrowed the gap since the primary stopped streaming.
  if (!primary.streams) return endOf(primary) > MAX_UNREPLICATED;
  // After a restart, the primary streams again until its next write reveals the gap.
  return primary.db.unreplicated.length === 0 && endOf(primary) - endOf(replica) > MAX_UNREPLICATED;
}

export function recoveryAudit(run: AuditedRun): AuditPlan {
  const states = runningServers<ServerState>(run);
  const timelineOf = ({ db }: ServerState) => db.history.at(-1)?.timeline ?? 0;
  const [primary] = states.filter(({ role }) => role === 'primary').sort((a, b) => timelineOf(b) - timelineOf(a));
  const standby = states.find(({ role, recovery }) => role === 'replica' || recovery?.phase === 'paused');
  const isRecovering = states.some(({ recovery }) => recovery !== null && recovery.phase !== 'paused');
  const hasOneHistory = countRequests(run, 'restore', 'promote') === 0;
  const isIntact = hasOneHistory && countRequests(run, 'delete-all') === 0;
  // A client may still have had a `delete-all` in its queue when the audit began.
  const mistakes = run.operations.filter(({ command }) => opOf(command) === 'delete-all');
  const safeAfter = Math.max(run.began, ...mistakes.map(({ invoked, returned }) => (returned ?? invoked).seq));
  const primaries = [primary?.env.self ?? run.env.servers[0]!];
  const isHopeless = states.length === run.env.servers.length && !primary && !standby && !isRecovering;
  const isLeftBehind = primary && standby && hasMissedTooMuch(standby, primary);
  return {
    ...keyValueAudit(run, ({ invoked }) => isIntact || invoked.seq > safeAfter),
    // Failed restores have erased every database.
    obstacle: isHopeless && !hasOneHistory ? 'operator' : null,
    patience: 10_000 + 2 * Number(run.env.config['recovery_min_apply_delay']),
    // The replica does not follow every new timeline.
    servers: hasOneHistory && standby && !isLeftBehind ? [...primaries, standby.env.self] : primaries,
    primaries,
    repairs: !primary && standby && !isRecovering ? [request(standby.env.self, 'promote')] : [],
    isReady: () => primary !== undefined && !isRecovering,
    readCopy: (key) => `get ${key}`,
  };
}
