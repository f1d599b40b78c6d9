/** The audit of a lock service: two clients in turn take each lock, update the resource under it and release it. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import { leavesMajority } from '#protocols/shared/client/verify/audit.ts';
import { request, timesLongest } from '#protocols/shared/kit/verify/audit.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import { lockServers, resourceOf } from '#protocols/shared/locks/node/cluster.ts';
import type { LockCommand } from '#protocols/shared/locks/node/commands.ts';

/** `needsAll` is set for a service that does not fail over by itself. */
export function lockAudit(run: AuditedRun, needsAll = false): AuditPlan {
  const { env } = run;
  const servers = lockServers(env);
  const clients = runningClients(run);
  const commands = commandsIn(run);
  const used = commands.flatMap(({ op, lock }) => (['cycle', 'lock', 'rlock'].includes(op) ? lock : []));
  // An ACL may deny the lock to a client.
  const locks = [...new Set(['x', ...used])].filter(
    (name) => !commands.some(({ op, lock }) => op === 'acl' && lock === name),
  );
  const idle = clients.filter(({ current }) => current === null);
  return {
    obstacle: resourceOf(env) === null ? 'settings' : null,
    // A lock-delay can outlast several of a client's attempts.
    patience: Math.max(timesLongest(run, 4, 'giveUpAfter'), 2 * Number(env.config['lockDelay'] ?? 0)),
    servers,
    tolerates: (down) => !needsAll && down.every((id) => servers.includes(id)) && leavesMajority(servers, down),
    repairs: idle.flatMap((client) =>
      Object.keys(client.beliefs).map((lock) => request(client.env.self, `unlock ${lock}`)),
    ),
    isReady: () => idle.length === clients.length && idle.every(({ beliefs }) => Object.keys(beliefs).length === 0),
    // The second client shows that the first has released the lock.
    keys: locks.flatMap((lock) => [lock, lock]),
    write: (lock) => `cycle ${lock}`,
  };
}

function runningClients({ env, world }: AuditedRun): readonly ClientState[] {
  return env.clients.flatMap((id) => (world.nodes[id]!.state as ClientState | null) ?? []);
}

/** Includes the queued commands, which take effect during the audit. */
export function commandsIn(run: AuditedRun): readonly LockCommand[] {
  const queued = runningClients(run).flatMap(({ queue }) => queue);
  return [...run.operations, ...queued].map(({ command }) => command as LockCommand);
}
