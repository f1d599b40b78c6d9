/**
 * The ledger of holders and waiters according to the service, and of accesses to the resource. It is built only from
 * the nodes' claims.
 */
import { rememberLatest } from '#base/latest.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import type { Access, Ending, LockChange, LockClaims } from '#protocols/shared/locks/node/claims.ts';
import type { Mode } from '#protocols/shared/locks/node/commands.ts';
import { remember, type LockMoment } from './records.ts';

export interface GrantRecord {
  /** Grants are numbered from 1 in the order in which they began. */
  readonly serial: number;
  readonly id: string;
  readonly lock: string;
  readonly client: NodeId;
  readonly mode: Mode;
  readonly token: number | null;
  readonly from: Millis;
  /** When the lease or the client's session was last renewed. Initially this is the start of the grant. */
  readonly renewed: Millis;
  /** Null while the grant is valid. */
  readonly end: { readonly at: Millis; readonly why: Ending; readonly by: NodeId | null } | null;
}

export interface Place {
  readonly id: string;
  readonly lock: string;
  readonly client: NodeId;
  readonly mode: Mode;
  readonly attempt: string;
  readonly granted: boolean;
}

/**
 * `serial` identifies the grant, and is null if it was never issued or has been forgotten. `stale` is true if the grant
 * was not valid.
 */
export type AccessRecord = Access & { readonly at: Millis; readonly serial: number | null; readonly stale: boolean };

/** The clients that were notified of one release. */
export interface Wakeup {
  readonly lock: string;
  readonly by: string;
  readonly clients: readonly { readonly client: NodeId; readonly mode: Mode }[];
}

export interface Ledger {
  /** The index of the latest log entry whose changes have been recorded. */
  readonly index: number;
  readonly grants: readonly GrantRecord[];
  /** The places in the queues, in order of creation and including holders. */
  readonly queue: readonly Place[];
  /** `id` is the grant that was renewed. If it is absent, all of the client's grants were renewed. */
  readonly renewals: readonly { readonly client: NodeId; readonly id?: string; readonly at: Millis }[];
  readonly accesses: readonly AccessRecord[];
  readonly wakeups: readonly Wakeup[];
}

export const EMPTY_LEDGER: Ledger = { index: 0, grants: [], queue: [], renewals: [], accesses: [], wakeups: [] };

export const isInForce = ({ end }: GrantRecord): boolean => end === null;

/** Cached because it is called at every moment, and most grants have ended. */
export const inForceAmong = rememberLatest((grants: readonly GrantRecord[]): readonly GrantRecord[] =>
  grants.filter(isInForce),
);

/** Lists the fields explicitly, because a spread is several times slower. */
function changedLedger(ledger: Ledger, change: Partial<Ledger>): Ledger {
  return {
    index: change.index ?? ledger.index,
    grants: change.grants ?? ledger.grants,
    queue: change.queue ?? ledger.queue,
    renewals: change.renewals ?? ledger.renewals,
    accesses: change.accesses ?? ledger.accesses,
    wakeups: change.wakeups ?? ledger.wakeups,
  };
}

/**
 * Lists the fields explicitly, because a spread would create a different hidden class and slow down every scan of the
 * list.
 */
function changedGrant(grant: GrantRecord, renewed: Millis, end: GrantRecord['end']): GrantRecord {
  const { serial, id, lock, client, mode, token, from } = grant;
  return { serial, id, lock, client, mode, token, from, renewed, end };
}

export function grantNamed({ grants }: Ledger, id: string): GrantRecord | undefined {
  return grants.findLast((grant) => grant.id === id);
}

export const isGranted = (ledger: Ledger, id: string): boolean => grantNamed(ledger, id)?.end === null;

/**
 * A server claims an entry's changes after it has saved the snapshot that covers them. If it crashes in between, it never
 * applies that entry again. So the claims of log entries that were cut off count too, up to the next disk write.
 */
function lockClaimsOf(moment: LockMoment): readonly LockClaims['locks'][] {
  const { effects, cutOff } = moment;
  const made = claims<LockClaims['locks']>(moment, 'locks');
  if (cutOff === undefined || !effects.some((one) => one.type === 'note' && one.note === 'snapshot-taken')) return made;
  const end = cutOff.findIndex(({ type }) => type === 'persist' || type === 'write');
  const missed = claims<LockClaims['locks']>({ effects: end < 0 ? cutOff : cutOff.slice(0, end) }, 'locks');
  return [...made, ...missed.filter(({ index }) => index !== null)];
}

/** Returns the same ledger if the moment has no claims. */
export function withClaims(before: Ledger, moment: LockMoment): Ledger {
  const { node, world } = moment;
  let ledger = before;
  for (const { index, changes } of lockClaimsOf(moment)) {
    // Every server applies each entry, and again after a restart. Only the first time counts.
    if (index !== null && index <= ledger.index) continue;
    ledger = withChanges(index === null ? ledger : changedLedger(ledger, { index }), changes, world.now);
  }
  for (const woke of claims<LockClaims['woke']>(moment, 'woke')) ledger = withWakeup(ledger, node!, woke);
  return ledger;
}

export function withChanges(ledger: Ledger, changes: readonly LockChange[], at: Millis): Ledger {
  return changes.reduce((all, change) => withChange(all, change, at), ledger);
}

function withChange(ledger: Ledger, change: LockChange, at: Millis): Ledger {
  const { grants, queue } = ledger;
  if (change.type === 'renewed') return withRenewal(ledger, change, at);
  if (change.type === 'accessed') return withAccess(ledger, change, at);
  const { id, lock } = change;
  switch (change.type) {
    case 'queued': {
      const { client, mode, attempt } = change;
      if (queue.some((place) => place.id === id)) return ledger;
      return changedLedger(ledger, { queue: [...queue, { id, lock, client, mode, attempt, granted: false }] });
    }
    case 'granted': {
      const { client, mode, token } = change;
      if (isGranted(ledger, id)) return ledger;
      const grant = {
        serial: (grants.at(-1)?.serial ?? 0) + 1,
        id,
        lock,
        client,
        mode,
        token,
        from: at,
        renewed: at,
        end: null,
      };
      return changedLedger(ledger, {
        grants: remember<GrantRecord>(grants, grant, (old) => !isInForce(old)),
        queue: queue.map((place) => (place.id === id ? { ...place, granted: true } : place)),
      });
    }
    case 'ended': {
      const end = { at: change.at ?? at, why: change.why, by: change.by ?? null };
      return changedLedger(ledger, {
        grants: grants.map((grant) =>
          isInForce(grant) && grant.id === id ? changedGrant(grant, grant.renewed, end) : grant,
        ),
        queue: queue.filter((place) => place.id !== id),
      });
    }
  }
}

function withRenewal(ledger: Ledger, { client, id }: { client: NodeId; id?: string }, at: Millis): Ledger {
  return changedLedger(ledger, {
    grants: ledger.grants.map((grant) =>
      isInForce(grant) && grant.client === client && (id ?? grant.id) === grant.id
        ? changedGrant(grant, at, null)
        : grant,
    ),
    renewals: remember(ledger.renewals, id === undefined ? { client, at } : { client, at, id }),
  });
}

function withAccess(ledger: Ledger, access: Access, at: Millis): Ledger {
  const grant = grantNamed(ledger, access.grant);
  const record = { at, serial: grant?.serial ?? null, stale: grant?.end !== null, ...access };
  return changedLedger(ledger, { accesses: remember(ledger.accesses, record) });
}

function withWakeup(ledger: Ledger, client: NodeId, { lock, by, mode }: LockClaims['woke']): Ledger {
  const known = ledger.wakeups.find((one) => one.lock === lock && one.by === by);
  if (known?.clients.some((one) => one.client === client)) return ledger;
  const others = ledger.wakeups.filter((one) => one !== known);
  return changedLedger(ledger, {
    wakeups: remember(others, { lock, by, clients: [...(known?.clients ?? []), { client, mode }] }),
  });
}
