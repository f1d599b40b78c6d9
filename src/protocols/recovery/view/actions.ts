/** The requests on the primary's card, and the operator's main commands on every database server's. */
import { nextNumber, type ActionOffer, type Actions } from '#model/actions.ts';
import { printTarget } from '#protocols/recovery/node/commands.ts';
import { archiveOf } from '#protocols/recovery/node/settings.ts';
import type { Database, Durable, Message, ServerState, State } from '#protocols/recovery/node/state.ts';
import { isOnHistory, targetBeforeDelete } from '#protocols/recovery/node/wal.ts';
import { serversWithQuorum } from '#protocols/shared/client/view/routes.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { archiveIn, type Cluster } from './measurements.ts';

export const recoveryActions: Actions<State, Message, Durable> = {
  offers(to, { world, used, keys }) {
    const state = memoryOf(world.nodes[to]);
    if (state === null || state.role === 'archive') return [];
    if (state.role !== 'primary') return archiveOf(state.env) === null ? [] : standbyOffers(state, world);
    const [key, value] = [keys?.[0] ?? 'a', nextNumber(used)];
    const requests: readonly ActionOffer[] = [
      { kind: 'write', about: `${key} = ${value}`, request: { to, command: `put ${key} ${value}` } },
      { kind: 'read', about: key, request: { to, command: `get ${key}` } },
    ];
    if (archiveOf(state.env) === null) return requests;
    return [...requests, { kind: 'takeBackup', operation: 'basebackup' }, ...restoreOffers(state.db, world)];
  },
  route: (_command, context) => serversWithQuorum(context, ({ role }) => role === 'primary'),
};

/** A replica or a paused recovery can be promoted, and a spare can be restored. Either then becomes the primary. */
function standbyOffers({ role, recovery }: ServerState, world: Cluster): readonly ActionOffer[] {
  if (recovery === null ? role === 'replica' : recovery.phase === 'paused')
    return [{ kind: 'promote', operation: 'promote' }];
  const { segments, backups } = archiveIn(world);
  if (recovery !== null || backups.length === 0) return [];
  const latest: ActionOffer = { kind: 'restoreLatest', operation: 'restore latest' };
  const hasDeletion = targetBeforeDelete(segments.flatMap(({ records }) => records)) !== null;
  return hasDeletion ? [{ kind: 'restore', operation: 'restore before-delete action=promote' }, latest] : [latest];
}

/** The open segment is archived first. `wal=keep` lets the restore succeed even if it overtakes that segment. */
function restoreOffers({ history, unarchived, open }: Database, world: Cluster): readonly ActionOffer[] {
  const { segments, backups } = archiveIn(world);
  const closed = [...segments, ...unarchived].flatMap(({ timeline, records }) =>
    records.filter(({ lsn }) => isOnHistory(history, timeline, lsn)),
  );
  const target = targetBeforeDelete([...closed, ...open]);
  if (target === null || backups.length === 0) return [];
  const operation = `restore ${printTarget(target)} wal=keep action=promote`;
  return [{ kind: 'restore', operation, ...(open.length > 0 && { preparation: 'switch-wal' }) }];
}
