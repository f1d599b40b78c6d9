/** The audit of the database lock, in which an operator frees the rows that nothing else can. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { booleanSetting, expiryOf } from '#protocols/row-lock/node/settings.ts';
import { databaseOf, type RowTypes } from '#protocols/row-lock/node/state.ts';
import { request } from '#protocols/shared/kit/verify/audit.ts';
import { lockAudit } from '#protocols/shared/locks/verify/audit.ts';
import { clientOf, serverOf, type LockWorld } from '#protocols/shared/locks/verify/records.ts';

export function rowAudit(run: AuditedRun): AuditPlan {
  const plan = lockAudit(run);
  const repairs = absentOwners(run).map((client) => request(databaseOf(run.env), `end-session ${client}`));
  return {
    ...plan,
    repairs: [...plan.repairs!, ...repairs],
    isReady: (running) => repairs.length === 0 && plan.isReady!(running),
  };
}

/** Without expiry, a row stays locked if its client has crashed, or if an asynchronous commit has lost the unlock. */
function absentOwners({ env, world }: AuditedRun): readonly NodeId[] {
  if (expiryOf(env) !== 'never') return [];
  const { nodes } = world as LockWorld<RowTypes>;
  const database = nodes[databaseOf(env)]!;
  const mayHaveLostUnlock = database.boots > 1 && !booleanSetting(env, 'synchronousCommit');
  return Object.entries(serverOf(database)?.rows ?? {}).flatMap(([lock, { owner }]) => {
    const client = owner && clientOf(nodes[owner.client]);
    if (client === null || client.current !== null || lock in client.beliefs) return [];
    return mayHaveLostUnlock || client.boots > 1 ? [client.env.self] : [];
  });
}
