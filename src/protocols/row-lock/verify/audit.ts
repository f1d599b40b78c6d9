/** The audit of the database lock, in which an operator frees the rows that nothing else can. */
import type { AuditedRun, AuditPlan } from '#model/audit.ts';
import type { NodeId } from '#model/protocol.ts';
import { booleanSetting, expiryOf } from '#protocols/row-lock/node/settings.ts';
import { databaseOf, type Message, type RowTypes } from '#protocols/row-lock/node/state.ts';
import { request } from '#protocols/shared/kit/verify/audit.ts';
import { lockAudit } from '#protocols/shared/locks/verify/audit.ts';
import { clientOf, serverOf, type LockWorld } from '#protocols/shared/locks/verify/records.ts';

export function rowAudit(run: AuditedRun): AuditPlan {
  const plan = lockAudit(run, true);
  const repairs = absentOwners(run).map((client) => request(databaseOf(run.env), `end-session ${client}`));
  return {
    ...plan,
    // The audit is tried first, because its own attempts close a small gap.
    ...(run.world.seq > run.began && areTokensBehind(run) && { obstacle: 'settings' }),
    repairs: [...plan.repairs!, ...repairs],
    isReady: (running) => repairs.length === 0 && !mayGainAbsentOwner(run) && plan.isReady!(running),
  };
}

/** Without expiry, a row stays locked if its client has crashed, or if an asynchronous commit has lost the unlock. */
function absentOwners(run: AuditedRun): readonly NodeId[] {
  const { env, world } = run;
  if (expiryOf(env) !== 'never') return [];
  const { nodes } = world as LockWorld<RowTypes>;
  const database = nodes[databaseOf(env)]!;
  return Object.entries(serverOf(database)?.rows ?? {}).flatMap(([lock, { owner }]) => {
    const client = owner && clientOf(nodes[owner.client]);
    if (client === null || client.current !== null || lock in client.beliefs) return [];
    return mayHaveLostCommits(run) || client.boots > 1 ? [client.env.self] : [];
  });
}

/** A request that a client sent before it crashed can still take a row, which the operator must then free. */
function mayGainAbsentOwner({ env, world }: AuditedRun): boolean {
  if (expiryOf(env) !== 'never') return false;
  return world.packets.some(
    ({ from, message }) => (message as Message).type === 'Take' && world.nodes[from]!.boots > 1,
  );
}

function mayHaveLostCommits({ env, world }: AuditedRun): boolean {
  return world.nodes[databaseOf(env)]!.boots > 1 && !booleanSetting(env, 'synchronousCommit');
}

/** After lost commits, the resource refuses every holder until the tokens have caught up with those that it has seen. */
function areTokensBehind(run: AuditedRun): boolean {
  if (!mayHaveLostCommits(run)) return false;
  const { nodes } = run.world as LockWorld<RowTypes>;
  const rows = serverOf(nodes[databaseOf(run.env)])?.rows ?? {};
  const items = Object.values(nodes).flatMap(({ durable }) =>
    durable?.kind === 'resource' ? Object.entries(durable.items) : [],
  );
  return items.some(([lock, { highest }]) => (rows[lock]?.token ?? 0) < highest);
}
